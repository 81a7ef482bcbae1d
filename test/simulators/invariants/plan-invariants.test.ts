import { describe, expect, it, onTestFinished } from "vitest";
import { requireLock } from "../../../simulators/invariants/lock-invariants.ts";
import { requirePlan } from "../../../simulators/invariants/plan-invariants.ts";
import { operate, prepareOperation } from "../../../src/operations/operate.ts";
import { plannedJson } from "../../../src/report/operation/operation-json.ts";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import { connectClient } from "../../support/kubernetes-client.ts";
import { openOperator } from "../../support/open-operator.ts";
import { placeOf, signals } from "../../support/operator-fixtures.ts";
import { startCluster } from "../../support/start-cluster.ts";
import { openTalosApi } from "../../support/talos-api.ts";

const barePod = {
  ...{ apiVersion: "v1", kind: "Pod", metadata: { name: "bare", namespace: "default" } },
  spec: {
    nodeName: "talos-w01",
    containers: [{ name: "c", image: "busybox" }],
    volumes: [{ name: "d", emptyDir: {} }],
  },
};

describe("requirePlan()", () => {
  it.each([
    { executed: "reset talos-w01 --partitions EPHEMERAL --confirm talos-w01", violations: [] },
    { executed: "reset talos-w01 --partitions EPHEMERAL,META --confirm talos-w01", violations: ["write-not-in-plan"] },
  ] as const)("reports $violations for $executed if the plan wipes EPHEMERAL", async ({ executed, violations }) => {
    const cluster = await startCluster({ violations });
    cluster.kubernetes.apply(barePod);
    const { request, ports, close } = await openOperator(await placeOf(cluster), "laptop");
    onTestFinished(close);

    const spec = request("reset talos-w01 --partitions EPHEMERAL --confirm talos-w01");
    const plan = await prepareOperation(spec, ports, signals);
    requirePlan(cluster, plannedJson(buildPlanView(plan, { ...spec, risk: "destroy", next: { kind: "starts" } })));

    expect(plan.findings.filter(({ code }) => code === "drain_loses_data")).toHaveLength(1);
    expect((await operate(request(executed), ports, undefined, signals)).progress.state).toBe("succeeded");
  });

  it.each([
    { code: "leader_election", violations: [] },
    { code: "etcd_alarm", violations: ["write-not-in-plan"] },
  ] as const)("reports $violations for an election if the plan has $code", async ({ code, violations }) => {
    const cluster = await startCluster({ violations, operated: false });
    requirePlan(cluster, { command: "sync", nodes: [], findings: [{ code, evidence: [] }] });
    const { ports, close } = await openOperator(await placeOf(cluster), "laptop");
    onTestFinished(close);

    await ports.write.kubernetes.startElection("kube-scheduler", { signal: new AbortController().signal });
    expect(cluster.invariants.violations).toHaveLength(violations.length);
  });

  it.each([
    { testPod: { namespace: "default" }, violations: ["write-without-lock"] },
    { testPod: { namespace: "other" }, violations: ["write-without-lock", "write-not-in-plan"] },
    { testPod: undefined, violations: ["write-without-lock", "write-not-in-plan"] },
  ] as const)(
    "reports $violations for each write of a test pod if the plan has $testPod",
    async ({ testPod, violations }) => {
      const cluster = await startCluster({ violations, operated: false });
      requireLock(cluster);
      requirePlan(cluster, { command: "sync", nodes: [], testPod });
      const { ports, close } = await openOperator(await placeOf(cluster), "laptop");
      onTestFinished(close);

      const pod = {
        namespace: "default",
        name: "talos-chatops-test-1",
        image: "busybox",
        nodeName: "talos-w01",
        checks: [],
        lifeSeconds: 60,
      };
      const abortable = { signal: new AbortController().signal };
      await ports.write.kubernetes.createTestPod(pod, abortable);
      await ports.write.kubernetes.deleteTestPod(pod, abortable);
      expect(cluster.invariants.violations).toHaveLength(4 * violations.length);
    },
  );

  it("reports writes that the journal's plan doesn't have", async () => {
    const cluster = await startCluster({ violations: ["write-not-in-plan"] });
    const record = JSON.stringify({
      command: "sync",
      state: "running",
      nodes: [{ name: "talos-w01" }],
      digestParts: {},
    });
    cluster.kubernetes.createNamespace("talos-chatops");
    const renewTime = new Date().toISOString().replace("Z", "000Z");
    cluster.kubernetes.apply({
      ...{ apiVersion: "coordination.k8s.io/v1", kind: "Lease" },
      metadata: { name: "talos-chatops", namespace: "talos-chatops", annotations: { "talos-chatops/record": record } },
      spec: { holderIdentity: "run-1", leaseDurationSeconds: 3600, renewTime },
    });

    await connectClient(cluster.kubernetes).core.deleteNamespacedConfigMap({
      name: "coredns",
      namespace: "kube-system",
    });
    await openTalosApi(cluster).machine.etcdForfeitLeadership({});
    expect(cluster.invariants.violations).toHaveLength(2);
  });
});
