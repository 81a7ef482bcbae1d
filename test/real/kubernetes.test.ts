import { beforeAll, expect, test } from "vitest";
import { describeContract } from "../adapters/kubernetes/contract/describe-contract.ts";
import { abortable, openScene } from "../adapters/kubernetes/contract/open-scene.ts";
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

const openServer = async () => ({ kubeconfig: controlPlane.kubeconfig, compact: controlPlane.etcd.compact });

describeContract(openServer);

// The simulator doesn't know the fields of a container.
test("JobControl refuses a misspelled field", async () => {
  const { control, namespace } = await openScene(openServer);
  const pod = { restartPolicy: "Never", containers: [{ name: "main", image: "app", comand: ["false"] }] };
  const job = {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { namespace, name: "a" },
    spec: { template: { spec: pod } },
  };
  await expect(control.createJob(job, abortable)).rejects.toThrow(/unknown field .*comand/);
});
