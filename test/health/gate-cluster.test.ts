import { describe, expect, test } from "vitest";
import { gateCluster } from "../../src/health/gates/gate-cluster.ts";
import { pod } from "../support/fake-kubernetes.ts";
import { type ClusterChanges, etcdFacts, observedCluster, silent } from "../support/observed-cluster.ts";

const names = ["talos-m01", "talos-m02", "talos-m03", "talos-w01"];
const codes = (observation: ReturnType<typeof observedCluster>) =>
  gateCluster(observation).map(({ code, severity }) => `${severity} ${code}`);

describe("gateCluster()", () => {
  test("finds nothing in a healthy cluster", () => {
    expect(codes(observedCluster(names))).toEqual([]);
    expect(codes(observedCluster(["talos-m01"]))).toEqual([]);
  });

  test("reports a lost member while the quorum holds", () => {
    expect(codes(observedCluster(names, { readings: { "talos-m02": silent } }))).toEqual([
      "error node_unreachable",
      "error etcd_degraded",
    ]);
  });

  test.each([
    { used: 10, unused: 99, expected: [] },
    { used: 100, unused: 100, expected: ["warning etcd_fragmented"] },
    { used: 600, unused: 511, expected: [] },
    { used: 1400, unused: 512, expected: ["warning etcd_fragmented"] },
  ])("evaluates a database with $used MiB in use and $unused MiB unused", ({ used, unused, expected }) => {
    const sizes = { usedBytes: used * 2 ** 20, databaseBytes: (used + unused) * 2 ** 20 };
    const etcd = { ...etcdFacts("talos-m02", names.slice(0, 3)), ...sizes };
    expect(codes(observedCluster(names, { facts: { "talos-m02": { etcd } } }))).toEqual(expected);
  });

  test("reports a lost quorum", () => {
    const readings = { "talos-m02": silent, "talos-m03": silent };
    expect(codes(observedCluster(names, { readings }))).toContain("error etcd_quorum");
  });

  test("reports an unreachable Kubernetes API, and budgets as warnings", () => {
    const labels = { app: "db" };
    const kubernetes = {
      pods: [pod("db-0", { labels })],
      budgets: ["db", "all"].map((name) => ({
        ...{ namespace: "media", name, selector: { matchLabels: labels, matchExpressions: [] } },
        ...{ disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1 },
      })),
    };
    expect(codes(observedCluster(names, { kubernetes }))).toEqual(["warning budget_blocks_drain"]);
    const problem = { kind: "problem", problem: { kind: "timeout", message: "did not answer in time" } } as const;
    expect(codes({ ...observedCluster(names), kubernetes: problem })).toEqual(["error kubernetes_unreadable"]);
  });

  test("reports an alarm before the unhealthy members that it causes", () => {
    const members = names.slice(0, 3);
    const full = { alarms: [{ memberId: "a2", kind: "NOSPACE" as const }], errors: ["memberID:1 alarm:NOSPACE"] };
    const facts = Object.fromEntries(members.map((name) => [name, { etcd: { ...etcdFacts(name, members), ...full } }]));
    expect(codes(observedCluster(names, { facts }))).toEqual(["error etcd_alarm", "error etcd_quorum"]);
  });

  test("names the node that raised an alarm", () => {
    const alarms = [{ memberId: "a2", kind: "NOSPACE" as const }];
    const facts = { "talos-m01": { etcd: { ...etcdFacts("talos-m01", names.slice(0, 3)), alarms } } };
    expect(gateCluster(observedCluster(names, { facts }))).toMatchObject([
      { code: "etcd_alarm", evidence: ["talos-m02: NOSPACE"] },
    ]);
  });
});

describe("gateCluster() names etcd's state", () => {
  const three = names.slice(0, 3);
  const mute = (state: string) => ({ etcd: undefined, services: [{ id: "etcd", state, healthy: false }] });
  const leaderless = (name: string) => {
    const { members: _members, alarms: _alarms, ...status } = etcdFacts(name, three);
    return { etcd: { ...status, leaderId: "0" } };
  };

  test.each<{ name: string; changes: ClusterChanges; code: string }>([
    {
      name: "an election isn't a lost quorum",
      changes: { facts: Object.fromEntries(three.map((name) => [name, leaderless(name)])) },
      code: "etcd_no_leader",
    },
    {
      name: "a survivor that restarted",
      changes: { facts: { "talos-m01": mute("Running") }, readings: { "talos-m02": silent, "talos-m03": silent } },
      code: "etcd_quorum_lost",
    },
    {
      name: "no advice to bootstrap next to an unreachable node",
      changes: {
        facts: { "talos-m01": mute("Preparing"), "talos-m02": mute("Preparing") },
        readings: { "talos-m03": silent },
      },
      code: "etcd_unreadable",
    },
    {
      name: "a node that was bootstrapped again and has its old member id",
      changes: { facts: { "talos-m03": { etcd: etcdFacts("talos-m03", ["talos-m03"]) } } },
      code: "etcd_split",
    },
  ])("$name: $code", ({ changes, code }) => {
    expect(codes(observedCluster(names, changes)).filter((found) => found.includes("etcd_"))).toEqual([
      `error ${code}`,
    ]);
  });
});
