import { beforeAll } from "vitest";
import { describeContract } from "../adapters/kubernetes/contract/describe-contract.ts";
import { type ControlPlane, startControlPlane } from "./support/start-control-plane.ts";

let controlPlane: ControlPlane;

beforeAll(async () => {
  controlPlane = await startControlPlane({
    controllers: ["kube-controller-manager", "kube-scheduler"],
    flags: {
      "kube-controller-manager": {
        // The tests' nodes send no heartbeats.
        "node-monitor-grace-period": "1h",
        // The tests create namespaces faster than the default of 20 requests per second can serve them.
        "kube-api-qps": 200,
      },
    },
  });
});

describeContract(async () => ({ kubeconfig: controlPlane.kubeconfig, compact: controlPlane.etcd.compact }));
