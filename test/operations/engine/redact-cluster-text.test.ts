import { describe, expect, test } from "vitest";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import type { GateCode } from "../../../src/health/gate.ts";
import { redactFindings } from "../../../src/health/redact-findings.ts";
import { createProgressRedactor, withRedactedErrors } from "../../../src/operations/engine/redact-cluster-text.ts";
import { createLogRedactor } from "../../../src/operations/engine/redact-logs.ts";
import { failedCall, UserError } from "../../../src/shared/errors.ts";
import { calm } from "../../support/github.ts";
import { type ClusterChanges, observedCluster } from "../../support/observed-cluster.ts";
import { redactConfigs } from "../../support/redact-configs.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { pod } from "../../support/world/world.ts";

const code = "kubernetes_failed";

test.for([
  { error: failedCall("No luck with winter-2025", "denied winter-2025", { code }), start: "No luck with winter-2025" },
  { error: new UserError("Cannot use winter-2025: denied winter-2025", { code }), start: "Cannot use <value>" },
])("withRedactedErrors() keeps only the lead of an error, whatever its words: $start", async ({ error, start }) => {
  const redactor = createRedactor();
  redactor.learnValue("winter-2025");
  const port = withRedactedErrors({ call: () => Promise.reject(error) }, redactor, []);

  await expect(port.call()).rejects.toMatchObject({ code, message: `${start}: denied <value>` });
});

describe("a secret that the pull request has guessed", () => {
  const secret = "winter-2025";
  const findingOf = (gate: GateCode) => ({ code: gate, severity: "error", message: "", evidence: [secret] }) as const;
  const withPod = (more: object) => ({ kubernetes: { pods: [{ ...pod("c-w1", "app"), ...more }] } });

  async function planWith(cluster: ClusterChanges) {
    const { redactor } = await redactConfigs({ live: { token: secret }, head: { nodeLabels: { guess: secret } } });
    const plan = await (await operateScene()).prepare("reboot w1");
    return { ...plan, redactor, observation: observedCluster(["c-w1"], cluster) };
  }

  test.each<[GateCode, string, ClusterChanges]>([
    ["check_false", "a value", {}],
    ["etcd_foreign_member", "a hostname", { facts: { "c-w1": { hostname: secret } } }],
    ["etcd_members_unexpected", "a hostname", { facts: { "c-w1": { hostname: secret } } }],
    ["lock_unavailable", "an error", {}],
    ["node_identity", "a Node", { facts: { "c-w1": { kubernetesName: secret } } }],
    ["budget_blocks_drain", "a namespace", withPod({ namespace: secret })],
    ["budget_blocks_drain", "a label", withPod({ labels: { app: secret } })],
    ["drain_without_target", "a claim", withPod({ claims: [secret] })],
    ["node_degraded", "a pod's owner", withPod({ ownerName: secret })],
    ["upgrader_at_work", "a pod", withPod({ name: secret })],
  ])("is hidden where %s quotes it from %s", async (gate, _, cluster) => {
    const findings = redactFindings({ ...(await planWith(cluster)), findings: [findingOf(gate)] });
    expect(findings).toMatchObject([{ code: gate, evidence: ["<secret>"] }]);
  });

  test("stays readable where a finding quotes the pull request, even if a node has that name", async () => {
    const plan = await planWith({ facts: { "c-w1": { hostname: secret } } });
    expect(redactFindings({ ...plan, findings: [findingOf("grants_access")] })).toMatchObject([{ evidence: [secret] }]);
  });

  test("is hidden in a check that fails after the last node", async () => {
    const { progress } = (await (await operateScene()).operate("reboot w1")) ?? expect.fail("it was killed");
    const redact = createProgressRedactor(await planWith({}));
    expect(redact({ ...progress, findings: [findingOf("check_still_false")] }).findings[0]?.evidence).toEqual([
      "<secret>",
    ]);
  });
});

test("createLogRedactor() gives no line if the node's secrets are unknown", async () => {
  const { world, prepare } = await operateScene();
  const plan = { ...(await prepare("reboot w1")), configs: [] };
  const problem = { kind: "unreachable", message: "" } as const;
  const { access } = portsOf(world, world.process("laptop"), {});
  const redact = createLogRedactor(
    { ...access, liveNodes: { read: async () => ({ kind: "problem", problem }) } },
    plan,
  );

  expect(await redact(world.at("w1").node, ["denied winter-2025"], calm)).toEqual([]);
});
