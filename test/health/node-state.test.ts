import { describe, expect, test } from "vitest";
import { describeCluster } from "../../src/health/describe-cluster.ts";
import type { NodeTarget } from "../../src/health/intent.ts";
import { hasRebooted } from "../../src/health/node-state.ts";
import type { KubernetesNode, NodeFacts, ObservedNode } from "../../src/health/observation.ts";
import { observedCluster, silent } from "../support/observed-cluster.ts";
import { stagedUpgrade } from "../support/staged-upgrade.ts";

const newSchematic = "b".repeat(64);
const target = { version: "v1.13.9", schematicId: newSchematic };
const reached = { version: "v1.13.9", schematicId: newSchematic };
const mark = { operation: "20261123-upgrade", at: "2026-11-23T08:40:26Z" };

interface Case {
  readonly name: string;
  readonly facts?: Partial<NodeFacts>;
  readonly reading?: ObservedNode["reading"];
  readonly kubernetes?: Partial<KubernetesNode>;
  readonly target?: NodeTarget;
  readonly states: readonly string[];
}

const problem = (kind: "unreachable" | "rebooting" | "maintenance" | "credential") =>
  ({ kind: "problem", problem: { kind, message: "…" } }) as const;

const cases: readonly Case[] = [
  { name: "healthy, no target", states: ["ready"] },
  { name: "silent", reading: silent, states: ["unreachable"] },
  { name: "credential refused", reading: problem("credential"), states: ["unreachable"] },
  { name: "connection closed", reading: problem("rebooting"), states: ["unreachable"] },
  { name: "problem maintenance", reading: problem("maintenance"), states: ["maintenance"] },
  { name: "maintenance", reading: { kind: "maintenance" }, states: ["maintenance"] },
  { name: "stage maintenance", facts: { stage: "maintenance" }, states: ["maintenance"] },
  { name: "stage booting", facts: { stage: "booting", ready: false }, states: ["booting"] },
  { name: "stage rebooting", facts: { stage: "rebooting" }, target, states: ["booting"] },
  { name: "stage unknown", facts: { stage: "unknown" }, states: ["booting"] },
  { name: "Talos not ready", facts: { ready: false }, states: ["not-ready"] },
  { name: "Kubernetes not Ready", kubernetes: { ready: false }, states: ["not-ready"] },
  { name: "cordoned by hand", kubernetes: { unschedulable: true }, states: ["cordoned-by-other"] },
  { name: "cordoned by us", kubernetes: { unschedulable: true, cordon: mark }, states: ["cordoned-by-us"] },
  { name: "our mark on a node that is schedulable", kubernetes: { cordon: mark }, states: ["ready"] },
  {
    name: "unreachable and cordoned by us",
    reading: silent,
    kubernetes: { unschedulable: true, cordon: mark },
    states: ["unreachable", "cordoned-by-us"],
  },
  { name: "old version", target, states: ["running-old"] },
  { name: "at the target", facts: reached, target, states: ["ready", "running-target"] },
  {
    name: "at the target, still cordoned",
    facts: { ...reached },
    kubernetes: { unschedulable: true, cordon: mark },
    target,
    states: ["cordoned-by-us", "running-target"],
  },
  {
    name: "at the target, not ready yet",
    facts: { ...reached, ready: false, fallbackPending: true },
    target,
    states: ["not-ready", "running-target"],
  },
  {
    name: "at the version with another schematic",
    facts: { version: "v1.13.9", schematicId: "c".repeat(64) },
    target,
    states: ["running-target-wrong-schematic"],
  },
  {
    name: "installed, not rebooted, cordoned",
    facts: stagedUpgrade,
    kubernetes: { unschedulable: true, cordon: mark },
    target,
    states: ["installed-not-rebooted", "cordoned-by-us", "running-old"],
  },
  {
    name: "installed, not ready",
    facts: { ...stagedUpgrade, ready: false },
    target,
    states: ["not-ready", "installed-not-rebooted", "running-old"],
  },
  { name: "installed, no target known", facts: stagedUpgrade, states: ["installed-not-rebooted"] },
  { name: "coming up, no target known", facts: { fallbackPending: true, ready: false }, states: ["not-ready"] },
  {
    name: "target without schematic",
    facts: { version: "v1.13.9" },
    target: { version: "v1.13.9" },
    states: ["ready", "running-target"],
  },
];

describe("the states in a report", () => {
  test.each(cases)("$name", ({ facts = {}, reading, kubernetes = {}, target, states }) => {
    const name = "talos-m01";
    const observation = observedCluster([name], {
      facts: { [name]: facts },
      readings: reading && { [name]: reading },
      kubernetesNodes: { [name]: kubernetes },
    });
    const targets = new Map(target && [[name, target]]);

    const { nodes } = describeCluster(observation, { cluster: "home", targets, findings: [], checks: 0 });
    expect(nodes).toMatchObject([{ state: states[0], states }]);
  });
});

test("hasRebooted() tolerates a clock change of two seconds", () => {
  expect([98, 100, 102].map((time) => hasRebooted(100, time))).toEqual([false, false, false]);
  expect([97, 103].map((time) => hasRebooted(100, time))).toEqual([true, true]);
});
