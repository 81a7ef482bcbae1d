import { describe, expect, it } from "vitest";
import { countVotes, etcdMembers, quorumOf } from "../../src/health/etcd-members.ts";
import type { EtcdFacts } from "../../src/health/observation.ts";
import { etcdFacts, type FactChanges, observedCluster } from "../support/observed-cluster.ts";

const three = ["talos-m01", "talos-m02", "talos-m03"];
const etcd = (changes: Partial<EtcdFacts>) => ({ etcd: { ...etcdFacts("talos-m02", three), ...changes } });

function votesWith(changes: FactChanges) {
  return countVotes(etcdMembers(observedCluster(three, { facts: { "talos-m02": changes } }).nodes));
}

describe("countVotes()", () => {
  it("counts each healthy member", () => {
    expect(votesWith({})).toEqual({ voters: 3, healthy: 3, quorum: 2 });
  });

  it.each<[string, FactChanges]>([
    ["answers, but fails Talos' health check", { services: [{ id: "etcd", state: "Running", healthy: false }] }],
    ["reports an error", etcd({ errors: ["corrupt"] })],
    ["can't list the members", etcd({ members: undefined })],
    ["was replaced by another on its node", etcd({ memberId: "ff" })],
  ])("doesn't count a member as healthy that %s", (_, changes) => {
    expect(votesWith(changes)).toEqual({ voters: 3, healthy: 2, quorum: 2 });
  });

  it("gives no vote to a member that calls itself a learner", () => {
    expect(votesWith(etcd({ isLearner: true }))).toEqual({ voters: 2, healthy: 2, quorum: 2 });
  });
});

it("quorumOf() is more than half of the members", () => {
  expect([1, 2, 3, 4, 5, 6].map(quorumOf)).toEqual([1, 2, 2, 3, 3, 4]);
});
