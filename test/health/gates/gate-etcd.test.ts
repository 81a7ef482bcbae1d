import { describe, expect, test } from "vitest";
import { gateEtcdHealth, gateRedundancy } from "../../../src/health/gates/gate-etcd-health.ts";
import { gateNode } from "../../../src/health/gates/gate-node.ts";
import { gateOperation } from "../../../src/health/gates/gate-operation.ts";
import {
  codesOf,
  etcdFacts,
  type FactChanges,
  intent,
  node,
  nodeIntent,
  observedCluster,
  silent,
} from "../../support/observed-cluster.ts";

const two = ["talos-m01", "talos-m02"];
const three = [...two, "talos-m03"];
const five = [...three, "talos-m04", "talos-m05"];
const etcdIs = (state: string) => ({ etcd: undefined, services: [{ id: "etcd", state, healthy: false }] });

/** Three control plane nodes, of which etcd lists only the first two. */
function withoutThird(third: FactChanges) {
  const members = Object.fromEntries(two.map((name) => [name, { etcd: etcdFacts(name, two) }]));
  return observedCluster(three, { facts: { ...members, "talos-m03": third } });
}

describe("gateEtcdHealth()", () => {
  test.each([
    {
      third: etcdIs("Running"),
      code: "etcd_foreign_member",
      evidence: "etcd runs, but the other members don't list it",
    },
    { third: etcdIs("Preparing"), code: "etcd_members_unexpected", evidence: "waiting to join" },
    { third: etcdIs("Failed"), code: "etcd_members_unexpected", evidence: "not a member" },
  ])("says of a node that isn't listed: $evidence", ({ third, code, evidence }) => {
    expect(gateEtcdHealth(withoutThird(third).nodes)).toMatchObject([
      { code, severity: "error", evidence: [`talos-m03: ${evidence}`] },
    ]);
  });
});

describe("gateRedundancy()", () => {
  const lacking = (names: readonly string[], ...down: string[]) =>
    observedCluster(names, { readings: Object.fromEntries(down.map((name) => [name, silent])) }).nodes;

  test.each([
    { names: three, margin: "can't survive another failure" },
    { names: five, margin: "can lose only 1 more" },
  ])("says that etcd $margin", ({ names, margin }) => {
    expect(gateRedundancy(lacking(names, "talos-m03"))).toMatchObject([
      { message: expect.stringContaining(margin), evidence: [expect.stringContaining("talos-m03")] },
    ]);
  });

  test("leaves a lost quorum to its own gate", () => {
    expect(gateRedundancy(lacking(three, "talos-m02", "talos-m03"))).toEqual([]);
  });
});

describe("gateNode() for etcd", () => {
  const reset = { ...intent("reset", [nodeIntent("talos-m03", { leavesEtcd: true })]), removedMembers: ["talos-m03"] };
  const aboutEtcd = (findings: ReturnType<typeof gateNode>) => codesOf(findings).filter((code) => /etcd_/.test(code));

  test("refuses to take a worker down while etcd has no quorum", () => {
    const observation = observedCluster([...three, "talos-w01"], {
      facts: { "talos-m02": etcdIs("Failed"), "talos-m03": etcdIs("Failed") },
    });
    const findings = gateNode(observation, node("talos-w01"), intent("reboot", ["talos-w01"]));
    expect(aboutEtcd(findings)).toEqual(["error etcd_quorum"]);
  });

  test("resumes a reset whose member has left", () => {
    expect(aboutEtcd(gateNode(withoutThird(etcdIs("Finished")), node("talos-m03"), reset))).toEqual([]);
  });

  test("still checks the other members of that reset", () => {
    const { nodes, ...rest } = withoutThird(etcdIs("Finished"));
    const damaged = nodes.map((one) => (one.node.name === "talos-m02" ? { ...one, reading: silent } : one));

    expect(aboutEtcd(gateNode({ ...rest, nodes: damaged }, node("talos-m03"), reset))).toEqual(["error etcd_quorum"]);
  });

  test("counts a member that was to leave, but is still listed", () => {
    const observation = observedCluster(three, { readings: { "talos-m02": silent } });
    expect(aboutEtcd(gateNode(observation, node("talos-m03"), reset))).toEqual(["error etcd_quorum"]);
  });

  test.each([
    { command: "apply", name: "talos-m01", findings: ["warning etcd_two_members"] },
    { command: "apply", name: "talos-w01", findings: [] },
    { command: "upgrade", name: "talos-m01", findings: [] },
  ] as const)("evaluates $command on $name, which stays up", ({ command, name, findings }) => {
    const planned = nodeIntent(name, { disrupts: false, drains: false });
    const observation = observedCluster([...two, "talos-w01"]);

    expect(aboutEtcd(gateNode(observation, planned.node, intent(command, [planned])))).toEqual(findings);
  });

  test("refuses to upgrade a node whose own member is unhealthy", () => {
    const planned = nodeIntent("talos-m03", { target: { version: "v1.13.9" } });
    const observation = observedCluster(three, { facts: { "talos-m03": { etcd: undefined } } });

    expect(codesOf(gateNode(observation, planned.node, intent("upgrade", [planned])))).toContain(
      "error services_unhealthy",
    );
  });
});

test("gateOperation() predicts the members that remain after each reset", () => {
  const resets = ["talos-m05", "talos-m04"].map((name) => nodeIntent(name, { leavesEtcd: true }));
  expect(codesOf(gateOperation(observedCluster(five), intent("reset", resets)))).toEqual([]);
});

test("gateOperation() still counts a silent member after it has predicted a removal", () => {
  const observation = observedCluster(five, { readings: { "talos-m02": silent } });
  const planned = ["talos-m05", "talos-m04"].map((name) => nodeIntent(name, { leavesEtcd: true }));

  const messages = gateOperation(observation, intent("reset", planned)).map(({ message }) => message);

  expect(messages).toContain("Without talos-m04, etcd would have 2 of 4 members, but quorum requires 3");
});
