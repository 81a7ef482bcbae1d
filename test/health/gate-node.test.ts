import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { gateNode } from "../../src/health/gates/gate-node.ts";
import type { EtcdFacts } from "../../src/health/observation.ts";
import {
  type ClusterChanges,
  codesOf,
  etcdFacts,
  type FactChanges,
  intent,
  memberId,
  node,
  nodeIntent,
  observedCluster,
  silent,
} from "../support/observed-cluster.ts";
import { stagedUpgrade } from "../support/staged-upgrade.ts";

const three = ["talos-m01", "talos-m02", "talos-m03"];
const five = [...three, "talos-m04", "talos-m05"];
const withWorkers = [...three, "talos-w01", "talos-w02"];

const etcd = (name: string, changes: Partial<EtcdFacts>, all = three) => ({ ...etcdFacts(name, all), ...changes });
const { alarms: _, ...withoutAlarms } = etcdFacts("talos-m02", three);
const etcdAway: FactChanges = { etcd: undefined };
const learner = { id: "a3", hostname: "talos-m03", peerUrls: [], isLearner: true };

interface Case {
  readonly name: string;
  readonly nodes?: readonly string[];
  readonly changes?: ClusterChanges;
  readonly node?: string;
  readonly kind?: Parameters<typeof intent>[0];
  readonly consents?: Parameters<typeof intent>[2];
  readonly findings: readonly string[];
}

const mark = { operation: "20261123-upgrade", at: "2026-11-23T08:40:26Z" };

const cases: readonly Case[] = [
  { name: "a healthy cluster of three", findings: [] },
  { name: "a healthy cluster of five", nodes: five, findings: [] },
  { name: "a worker in a healthy cluster", nodes: withWorkers, node: "talos-w01", findings: [] },
  {
    name: "its address is another node's",
    changes: {
      facts: {
        "talos-m01": { hostname: "talos-m02.example.org", etcd: etcdFacts("talos-m02", three) },
        "talos-m02": { hostname: "talos-m01", etcd: etcdFacts("talos-m01", three) },
      },
    },
    findings: ["error node_identity"],
  },
  {
    name: "a worker's address is another worker's",
    nodes: withWorkers,
    node: "talos-w01",
    changes: { facts: { "talos-w01": { hostname: "talos-w02" } } },
    findings: ["error node_identity"],
  },
  {
    name: "two nodes share an address, and the machine has a third name",
    nodes: withWorkers,
    node: "talos-w01",
    changes: { facts: { "talos-w01": { hostname: "rack-1" }, "talos-w02": { hostname: "rack-1" } } },
    findings: ["error node_identity"],
  },
  {
    name: "the live node is a worker",
    changes: { facts: { "talos-m01": { role: "worker" } } },
    findings: ["error node_role"],
  },
  {
    name: "the live node has no role yet",
    changes: { facts: { "talos-m01": { role: undefined } } },
    findings: ["error node_role"],
  },
  {
    name: "its address is the virtual IP",
    changes: { facts: { "talos-m03": { virtualAddresses: ["10.0.0.1"] } } },
    findings: ["error node_identity"],
  },
  {
    name: "a node with a different hostname",
    changes: { facts: { "talos-m01": { hostname: "rack-7.example.org" } } },
    findings: [],
  },
  { name: "the only control plane node", nodes: ["talos-m01"], findings: ["error downtime_not_accepted"] },
  {
    name: "the only control plane node, downtime accepted",
    nodes: ["talos-m01"],
    consents: { acceptDowntime: true },
    findings: ["info downtime_not_accepted"],
  },
  { name: "two control plane nodes", nodes: ["talos-m01", "talos-m02"], findings: ["error etcd_two_members"] },
  {
    name: "two control plane nodes, downtime accepted",
    nodes: ["talos-m01", "talos-m02"],
    consents: { acceptDowntime: true },
    findings: ["error etcd_two_members"],
  },
  {
    name: "another member does not answer",
    changes: { facts: { "talos-m02": etcdAway } },
    findings: ["error etcd_quorum"],
  },
  {
    name: "another control plane node is unreachable",
    changes: { readings: { "talos-m02": silent } },
    findings: ["error etcd_quorum", "error node_unreachable"],
  },
  {
    name: "two of five are unreachable, and a third would break the quorum",
    nodes: five,
    changes: { readings: { "talos-m02": silent, "talos-m03": silent } },
    findings: ["error etcd_quorum", "error node_unreachable", "error node_unreachable"],
  },
  {
    name: "its own etcd does not answer, and a reboot may help",
    changes: { facts: { "talos-m01": etcdAway } },
    findings: [],
  },
  {
    name: "its own etcd does not answer, and an upgrade won't help",
    kind: "upgrade",
    changes: { facts: { "talos-m01": etcdAway } },
    findings: ["error services_unhealthy"],
  },
  {
    name: "a member has no leader",
    changes: { facts: { "talos-m02": { etcd: etcd("talos-m02", { leaderId: "0" }) } } },
    findings: ["error etcd_members_differ", "error etcd_quorum"],
  },
  {
    name: "no member is reachable",
    changes: { facts: { "talos-m01": etcdAway, "talos-m02": etcdAway, "talos-m03": etcdAway } },
    findings: ["error etcd_unreadable"],
  },
  {
    name: "an unknown member",
    changes: {
      facts: Object.fromEntries(three.map((name) => [name, { etcd: etcdFacts(name, [...three, "talos-m09"]) }])),
    },
    findings: ["error etcd_members_unexpected", "error etcd_quorum"],
  },
  {
    name: "a control plane node that isn't a member",
    changes: { facts: Object.fromEntries(three.map((name) => [name, { etcd: etcdFacts(name, three.slice(0, 2)) }])) },
    findings: ["error etcd_members_unexpected", "error etcd_two_members"],
  },
  {
    name: "views differ",
    changes: { facts: { "talos-m03": { etcd: etcd("talos-m03", {}, five) } } },
    findings: ["error etcd_members_differ", "error etcd_members_unexpected", "error etcd_quorum"],
  },
  {
    name: "a learner",
    changes: {
      facts: Object.fromEntries(
        three.map((name) => {
          const facts = etcdFacts(name, three);
          return [name, { etcd: { ...facts, members: [...facts.members.slice(0, 2), learner] } }];
        }),
      ),
    },
    findings: ["error etcd_learner", "error etcd_two_members"],
  },
  {
    name: "another member's alarms are unknown",
    changes: { facts: { "talos-m02": { etcd: withoutAlarms } } },
    findings: ["error etcd_quorum"],
  },
  {
    name: "an alarm",
    changes: {
      facts: { "talos-m01": { etcd: etcd("talos-m01", { alarms: [{ memberId: "a2", kind: "NOSPACE" }] }) } },
    },
    findings: ["error etcd_alarm"],
  },
  {
    name: "unapplied entries",
    changes: { facts: { "talos-m02": { etcd: etcd("talos-m02", { raftAppliedIndex: 998_000n }) } } },
    findings: ["error etcd_lag"],
  },
  {
    name: "a member far behind",
    changes: {
      facts: { "talos-m02": { etcd: etcd("talos-m02", { raftIndex: 900_000n, raftAppliedIndex: 900_000n }) } },
    },
    findings: ["error etcd_lag"],
  },
  {
    name: "members read one after another while the cluster writes",
    changes: {
      facts: { "talos-m02": { etcd: etcd("talos-m02", { raftIndex: 1_004_000n, raftAppliedIndex: 1_003_900n }) } },
    },
    findings: [],
  },
  {
    name: "another worker is not Ready",
    nodes: withWorkers,
    changes: { kubernetesNodes: { "talos-w01": { ready: false } } },
    findings: ["error node_not_ready"],
  },
  {
    name: "another worker is booting",
    nodes: withWorkers,
    node: "talos-w02",
    changes: { facts: { "talos-w01": { stage: "booting", ready: false } } },
    findings: ["error node_not_ready"],
  },
  {
    name: "a new worker waits for its config",
    nodes: withWorkers,
    changes: {
      readings: { "talos-w02": { kind: "maintenance" } },
      kubernetes: { nodes: observedNodes(["talos-m01", "talos-m02", "talos-m03", "talos-w01"]) },
    },
    findings: ["warning node_unreachable"],
  },
  {
    name: "a worker lost its config",
    nodes: withWorkers,
    changes: { readings: { "talos-w02": { kind: "maintenance" } } },
    findings: ["error node_unreachable"],
  },
  {
    name: "the node itself is not Ready",
    changes: { kubernetesNodes: { "talos-m01": { ready: false } } },
    findings: ["warning node_not_ready"],
  },
  {
    name: "the node itself is busy",
    changes: { facts: { "talos-m01": { stage: "upgrading", ready: false } } },
    findings: ["error node_not_ready"],
  },
  {
    name: "the node itself is unreachable",
    changes: { readings: { "talos-m01": silent } },
    findings: ["error node_unreachable"],
  },
  {
    name: "cordoned by hand",
    changes: { kubernetesNodes: { "talos-m01": { unschedulable: true }, "talos-m02": { unschedulable: true } } },
    findings: ["warning cordoned_by_other", "warning cordoned_by_other"],
  },
  {
    name: "another node is cordoned by an operation",
    changes: { kubernetesNodes: { "talos-m02": { unschedulable: true, cordon: mark } } },
    findings: ["warning cordoned_by_other"],
  },
  {
    name: "another node has an unhealthy Talos service",
    changes: { facts: { "talos-m02": { services: [{ id: "kubelet", state: "Failed", healthy: false }] } } },
    findings: ["error services_unhealthy"],
  },
  {
    name: "another node has an unhealthy extension service and a finished one",
    changes: {
      facts: {
        "talos-m02": {
          services: [
            { id: "ext-tailscale", state: "Waiting", healthy: false },
            { id: "ext-iscsi", state: "Finished", healthy: false },
          ],
        },
      },
    },
    findings: [],
  },
  {
    name: "a config is staged",
    changes: { facts: { "talos-m01": { stagedConfig: true } } },
    findings: ["warning staged_config"],
  },
  {
    name: "an upgrade is staged",
    changes: { facts: { "talos-m01": stagedUpgrade } },
    findings: ["warning staged_upgrade"],
  },
  {
    name: "Kubernetes has a NotReady node that isn't in the settings",
    changes: {
      kubernetes: {
        nodes: [...observedNodes(three), ...observedNodes(["talos-w77"]).map((one) => ({ ...one, ready: false }))],
      },
    },
    findings: ["warning node_not_ready"],
  },
];

function observedNodes(names: readonly string[]) {
  const { kubernetes } = observedCluster(names);
  return kubernetes.kind === "read" ? kubernetes.facts.nodes : [];
}

describe("gateNode()", () => {
  test.each(cases)(
    "$name",
    ({ nodes = three, changes, node: name = "talos-m01", kind = "reboot", consents, findings }) => {
      const observation = observedCluster(nodes, changes);
      expect(codesOf(gateNode(observation, node(name), intent(kind, [name], consents))).toSorted()).toEqual(
        [...findings].sort(),
      );
    },
  );

  test("refuses while Kubernetes is unreachable, except with --without-lock", () => {
    const observation = {
      ...observedCluster(three),
      kubernetes: { kind: "problem", problem: { kind: "unreachable", message: "does not answer" } },
    } as const;
    const judge = (withoutLock: boolean) =>
      codesOf(gateNode(observation, node("talos-m01"), intent("reboot", ["talos-m01"], { withoutLock })));
    expect(judge(false)).toEqual(["error kubernetes_unreadable"]);
    expect(judge(true)).toEqual(["warning kubernetes_unreadable"]);
  });

  test("refuses a node that was not observed", () => {
    expect(codesOf(gateNode(observedCluster(three), node("talos-m07"), intent("reboot", [])))).toEqual([
      "error node_unreachable",
    ]);
  });

  test("treats a node outside the intent like a drained reboot", () => {
    const observation = observedCluster(["talos-m01", "talos-m02"]);
    expect(codesOf(gateNode(observation, node("talos-m01"), intent("reboot", [])))).toEqual(["error etcd_two_members"]);
  });

  test("only warns about the quorum for an apply without a reboot", () => {
    const planned = nodeIntent("talos-m01", { disrupts: false, drains: false });
    const judge = (...args: Parameters<typeof observedCluster>) =>
      codesOf(gateNode(observedCluster(...args), planned.node, intent("apply", [planned])));
    expect(judge(three, { readings: { "talos-m02": silent } })).toEqual(["warning etcd_quorum"]);
    expect(judge(three)).toEqual([]);
    expect(judge(["talos-m01"])).toEqual([]);
  });

  test("keeps the quorum while a defragmentation pauses a member", () => {
    const planned = nodeIntent("talos-m01", { disrupts: false, drains: false, pausesEtcd: true });
    const observation = observedCluster(three, { facts: { "talos-m02": etcdAway } });
    expect(codesOf(gateNode(observation, planned.node, intent("apply", [planned])))).toEqual(["error etcd_quorum"]);
  });

  test("lets one of three members leave, with a warning", () => {
    const planned = nodeIntent("talos-m01", { leavesEtcd: true });
    expect(codesOf(gateNode(observedCluster(three), planned.node, intent("reset", [planned])))).toEqual([
      "warning etcd_quorum",
    ]);
    expect(codesOf(gateNode(observedCluster(five), planned.node, intent("reset", [planned])))).toEqual([]);
  });

  test("never lets the only member leave", () => {
    const planned = nodeIntent("talos-m01", { leavesEtcd: true });
    const consented = intent("reset", [planned], { acceptDowntime: true });
    expect(codesOf(gateNode(observedCluster(["talos-m01"]), planned.node, consented))).toEqual(["error etcd_quorum"]);
  });
});

type Fate = "healthy" | "silent" | "etcd away" | "maintenance" | "no leader" | "booting" | "not a member";

const fates = fc.constantFrom<Fate>(
  "healthy",
  "healthy",
  "healthy",
  "silent",
  "etcd away",
  "maintenance",
  "no leader",
  "booting",
  "not a member",
);

/** A cluster's real state and its observation. */
function clusterOf(all: readonly Fate[]) {
  const names = all.map((_, index) => `talos-m0${index + 1}`);
  const fateOf = (name: string) => all[names.indexOf(name)] ?? "healthy";
  const members = names.filter((name) => fateOf(name) !== "not a member");
  const isUp = (name: string) => ["healthy", "booting"].includes(fateOf(name)) && members.includes(name);
  const leader = members.find(isUp) ?? "talos-m00";
  const factsOf = (name: string): FactChanges => {
    const fate = fateOf(name);
    if (fate === "etcd away" || fate === "not a member") return etcdAway;
    const view = { ...etcdFacts(name, members), leaderId: fate === "no leader" ? "0" : memberId(leader) };
    return { etcd: view, ...(fate === "booting" && { stage: "booting", ready: false }) };
  };
  const readings = names.flatMap((name) => {
    if (fateOf(name) === "silent") return [[name, silent] as const];
    return fateOf(name) === "maintenance" ? [[name, { kind: "maintenance" }] as const] : [];
  });
  const observation = observedCluster(names, {
    facts: Object.fromEntries(names.map((name) => [name, factsOf(name)])),
    readings: Object.fromEntries(readings),
  });
  return { names, members, isUp, observation };
}

describe("gateNode() for every cluster", () => {
  const clusters = fc.array(fates, { minLength: 1, maxLength: 7 }).chain((all) =>
    fc.record({
      all: fc.constant(all),
      index: fc.nat({ max: all.length - 1 }),
      kind: fc.constantFrom("reboot" as const, "upgrade" as const, "reset" as const, "apply" as const),
      leavesEtcd: fc.boolean(),
      acceptDowntime: fc.boolean(),
      withoutLock: fc.boolean(),
    }),
  );

  test("takes a control plane node down only if the quorum survives", async () => {
    await fc.assert(
      fc.property(clusters, ({ all, index, kind, leavesEtcd, ...consents }) => {
        const { names, members, isUp, observation } = clusterOf(all);
        const name = names[index] ?? "";
        const planned = nodeIntent(name, { leavesEtcd });
        const findings = gateNode(observation, planned.node, intent(kind, [planned], consents));
        const passes = findings.every(({ severity }) => severity !== "error");
        const left = members.filter((member) => member !== name && isUp(member)).length;
        const survives = left >= Math.floor(members.length / 2) + 1;
        const isAccepted = members.length === 1 && consents.acceptDowntime && !leavesEtcd;
        expect(passes && !survives && !isAccepted).toBe(false);
        expect(passes && members.length === 2).toBe(false);
      }),
      { numRuns: 2_000 },
    );
  });

  test("refuses the other two control plane nodes while one is down", async () => {
    await fc.assert(
      fc.property(
        fates.filter((fate) => fate !== "healthy"),
        fc.constantFrom(...three),
        fc.constantFrom(...three),
        (fate, down, name) => {
          fc.pre(down !== name);
          const { observation } = clusterOf(three.map((one) => (one === down ? fate : "healthy")));
          const findings = gateNode(
            observation,
            node(name),
            intent("reboot", [name], { acceptDowntime: true, withoutLock: true }),
          );
          expect(findings.map(({ severity }) => severity)).toContain("error");
        },
      ),
    );
  });
});

test.each([
  ["node", "will be uncordoned after it boots"],
  ["client", "talosctl"],
] as const)("gateNode() doesn't take a cordon of Talos' %s for a person's", (talosCordon, words) => {
  const observation = observedCluster(three, {
    kubernetesNodes: { "talos-m02": { unschedulable: true, talosCordon } },
  });

  expect(gateNode(observation, node("talos-m01"), intent("reboot", ["talos-m01"]))).toMatchObject([
    { code: "cordoned_by_other", message: expect.stringContaining(words) },
  ]);
});
