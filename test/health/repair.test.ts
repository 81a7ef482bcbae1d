import { describe, expect, it } from "vitest";
import type { GateCode } from "../../src/health/gate.ts";
import type { ClusterObservation } from "../../src/health/observation.ts";
import { canDrain, findUnhealthyNodes, tolerateForRepair } from "../../src/health/repair.ts";
import { type FactChanges, observedCluster, silent, silentKubernetes } from "../support/observed-cluster.ts";

const three = ["c-m1", "c-m2", "c-m3"];
const failed = (id: string) => ({ services: [{ id, state: "Failed", healthy: false }] });
const noEtcd = { ...failed("etcd"), etcd: undefined };
const allWith = (facts: FactChanges, names = three) =>
  observedCluster(names, { facts: Object.fromEntries(names.map((name) => [name, facts])) });
const withoutApi = (cluster: ClusterObservation) => ({ ...cluster, kubernetes: silentKubernetes });

const clusters = {
  healthy: allWith({}),
  kubeletsDown: allWith(failed("kubelet")),
  silent: observedCluster(three, { readings: { "c-m1": silent } }),
  apiOutOfReach: withoutApi(allWith({})),
  apiDown: withoutApi(allWith({ reachesApi: false })),
  allMembersDown: withoutApi(allWith(noEtcd)),
  onlyMemberDown: withoutApi(allWith(noEtcd, ["c-m1"])),
  onlyMemberServesApi: allWith(noEtcd, ["c-m1"]),
  onlyMemberAnswers: withoutApi(allWith(failed("etcd"), ["c-m1"])),
  onlyMemberIsSlow: withoutApi(allWith({ etcd: undefined }, ["c-m1"])),
};

/** Names the clusters in which this error about the changing node becomes a warning. */
function excusedIn(code: GateCode): readonly string[] {
  const finding = { code, severity: "error", message: "", evidence: [], node: "c-m1" } as const;
  return Object.entries(clusters)
    .filter(([, cluster]) => tolerateForRepair([finding], cluster, ["c-m1"])[0]?.severity !== "error")
    .map(([name]) => name);
}

describe("tolerateForRepair()", () => {
  it.each<GateCode>([
    "etcd_quorum",
    "etcd_two_members",
    "etcd_learner",
    "etcd_alarm",
    "etcd_lag",
    "etcd_no_leader",
    "etcd_split",
    "etcd_foreign_member",
    "etcd_members_differ",
    "etcd_members_unexpected",
  ])("never tolerates %s", (code) => {
    expect(excusedIn(code)).toEqual([]);
  });

  it.each<GateCode>(["etcd_quorum_lost", "etcd_unreadable"])(
    "tolerates %s only if there is no quorum to lose",
    (code) => {
      expect(excusedIn(code)).toEqual(["onlyMemberDown"]);
    },
  );

  it("tolerates downtime only if the nodes confirm that the API is down", () => {
    expect(excusedIn("downtime_not_accepted")).toEqual([
      "apiDown",
      "allMembersDown",
      "onlyMemberDown",
      "onlyMemberAnswers",
    ]);
  });

  it("doesn't tolerate a budget on a node that can be drained", () => {
    expect(excusedIn("budget_blocks_drain")).not.toContain("healthy");
  });

  it("doesn't tolerate the silence of the changing node", () => {
    expect(excusedIn("node_unreachable")).not.toContain("silent");
  });
});

it("findUnhealthyNodes() names neither a silent node nor one that is rebooting", () => {
  const facts = { "c-m2": failed("kubelet"), "c-m3": { ...failed("kubelet"), stage: "rebooting" } } as const;
  expect(findUnhealthyNodes(observedCluster(three, { facts, readings: { "c-m1": silent } }))).toEqual(["c-m2"]);
});

it("canDrain() needs a healthy kubelet and a Ready node", () => {
  const cluster = observedCluster(three, {
    facts: { "c-m2": failed("kubelet") },
    kubernetesNodes: { "c-m3": { ready: false } },
  });
  expect(three.filter((name) => canDrain(cluster, name))).toEqual(["c-m1"]);
});
