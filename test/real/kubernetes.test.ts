import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { describeContract } from "../adapters/kubernetes/contract/describe-contract.ts";
import { abortable, openNamespace } from "../adapters/kubernetes/contract/open-namespace.ts";
import { addNode } from "../adapters/kubernetes/contract/play-kubelets.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { runAlertmanager } from "./support/run-alertmanager.ts";
import { outputOf } from "./support/run-program.ts";
import { type ControlPlane, startControlPlane } from "./support/start-control-plane.ts";
import { startPodNetwork } from "./support/start-pod-network.ts";

let controlPlane: ControlPlane;
let podNetwork: Awaited<ReturnType<typeof startPodNetwork>>;

beforeAll(async () => {
  podNetwork = await startPodNetwork();
  controlPlane = await startControlPlane({
    controllers: ["kube-controller-manager", "kube-scheduler"],
    flags: {
      "kube-apiserver": podNetwork.flags,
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

describeContract(async () => ({
  ...(await openServer()),
  route({ address, port }, url) {
    if (url === undefined) podNetwork.routes.delete(`${address}:${port}`);
    else podNetwork.routes.set(`${address}:${port}`, url);
  },
  startReplicas: () => runAlertmanager({ replicas: 2 }),
}));

test("kubectl describe node shows our Events", async () => {
  const scene = await openNamespace(openServer);
  const node = await addNode(scene);
  const event = { node, type: "Normal", reason: "TalosCordon", message: "Started the step cordon" } as const;
  await scene.audit.postEvent({ ...event, at: Date.now() }, abortable);

  const folder = await temporaryFolder({ kubeconfig: controlPlane.kubeconfig() });
  const environment = { KUBECONFIG: join(folder, "kubeconfig"), HOME: folder };
  const text = await outputOf("kubectl", ["describe", "node", node], { environment });
  expect(text).toMatch(/Normal +TalosCordon +\d\w+ +talos-chatops +Started the step cordon/);
});

// The simulator doesn't know the fields of a container.
test("JobControl refuses a misspelled field", async () => {
  const { control, namespace } = await openNamespace(openServer);
  const pod = { restartPolicy: "Never", containers: [{ name: "main", image: "app", comand: ["false"] }] };
  const job = {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { namespace, name: "a" },
    spec: { template: { spec: pod } },
  };
  await expect(control.createJob(job, abortable)).rejects.toThrow(/unknown field .*comand/);
});

// These controllers run without an election, so the test writes the leader's Lease.
test("startElection() replaces the holder of a leader's Lease, and keeps its duration", async () => {
  const { probe, control, apply, read } = await openNamespace(openServer);
  const name = "kube-scheduler";
  await control.startElection(name, abortable);
  expect(await probe.leaderLease(name, abortable)).toBeUndefined();

  const spec = { holderIdentity: "m1_7f3a", leaseDurationSeconds: 20, renewTime: "2020-01-02T03:04:05.000000Z" };
  const lease = {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: { namespace: "kube-system", name },
    spec,
  };
  await apply(lease);
  expect(await probe.leaderLease(name, abortable)).toEqual({
    holder: "m1_7f3a",
    renewedAt: spec.renewTime,
    seconds: spec.leaseDurationSeconds,
  });

  await control.startElection(name, abortable);
  const after = (await read(lease)).spec;
  expect(after).toMatchObject({ holderIdentity: "talos-chatops", leaseDurationSeconds: 20 });
  expect(after.renewTime).not.toBe(spec.renewTime);
});
