/** Which nodes are reverted after c-m3 has failed with a change. */

import { describe, expect, it } from "vitest";
import { toOperations } from "../../../src/desired/cluster/operation-settings.ts";
import type { NodeIntent } from "../../../src/health/intent.ts";
import type { Symptom } from "../../../src/health/node-symptoms.ts";
import { describeAffectedNodes, nextToUndo } from "../../../src/operations/rules/affected-nodes.ts";
import { chooseReferenceNodes, hasOtherRebooted } from "../../../src/operations/rules/attribute-regressions.ts";
import { canRevert } from "../../../src/operations/rules/can-revert.ts";
import { reconcileFailures } from "../../../src/operations/rules/reconcile-failures.ts";
import type { Failure, ObservedState } from "../../../src/operations/rules/rollout.ts";
import { toScope } from "../../../src/operations/rules/rollout-scope.ts";
import type { NodeEvent } from "../../../src/operations/state/node-lifecycle.ts";
import type { PlannedTask } from "../../../src/operations/state/planned-task.ts";
import {
  before,
  begin,
  checksPassed,
  complete,
  completeRevertible,
  entryAfter,
  revert,
  write,
} from "../../support/entry-after.ts";
import { emptyJournal } from "../../support/journals.ts";
import { type ClusterChanges, intent, node, observedCluster, silent } from "../../support/observed-cluster.ts";

const names = ["c-m1", "c-m2", "c-m3"];
const applying = (changedFields: readonly string[]) => [{ ...begin, changedFields }, write("apply")];
const passing = [completeRevertible, checksPassed];
const changing = applying(["flag", "sysctl"]);
const done = [...changing, ...passing];
const failsLate = { failed: done, failure: { action: "watch" } } as const;
const showing = (kind: Symptom["kind"]) => ({ symptoms: [{ kind, text: "" }] });

interface Case {
  readonly autoRevert?: boolean;
  readonly failure?: Partial<Failure>;
  /** What the journal has on c-m3. */
  readonly failed?: readonly NodeEvent[];
  /** What the journal has on c-m1. */
  readonly first?: readonly NodeEvent[];
  /** What the journal has on c-m2. */
  readonly second?: readonly NodeEvent[];
  readonly task?: Partial<PlannedTask>;
  readonly target?: NodeIntent["target"];
  readonly runnerNode?: string;
  readonly cluster?: ClusterChanges;
}

function afterStop({ autoRevert = true, cluster, runnerNode, ...more }: Case) {
  const sync = intent("sync", names);
  const tasks = sync.nodes.map((one) => ({
    intent: { ...one, target: more.target },
    summary: "",
    unchanged: false,
    revertible: true,
    ...more.task,
  }));
  const plan = { tasks, runnerNode, intent: sync, settings: toOperations({ autoRevert }), owned: new Set(names) };

  const { first = done, second = done, failed = changing } = more;
  const nodes = [entryAfter("c-m1", first), entryAfter("c-m2", second), entryAfter("c-m3", failed)];
  const failure: Failure = { code: "node_timeout", message: "", action: "change", ...showing("node"), ...more.failure };
  const failures = new Map([["c-m3", failure]]);
  const state: ObservedState = {
    ...{
      cluster: observedCluster(names, cluster),
      statuses: new Map(),
      failedChecks: [],
      running: new Set(),
      startedAt: 0,
    },
    ...{ isFailing: true, failures, waitingSince: new Map() },
  };
  return { failure, failures, scope: toScope(plan, { ...emptyJournal, nodes }, state) };
}

describe("canRevert()", () => {
  const inTry = [begin, { ...write("apply"), revertsAt: 1 }];
  const noQuorum = { readings: { "c-m1": silent, "c-m2": silent } };
  const rebooting = [...changing, write("reboot")];
  const revertibleByReboot = { ...completeRevertible.revertible, hasRebooted: true };
  const rebooted = [...rebooting, { ...complete, revertible: revertibleByReboot }, checksPassed];
  const failsAfterReboot = { ...failsLate, failed: rebooted };
  const firstIsUnreachable = { cluster: { readings: { "c-m1": silent } } };
  const firstIsDown = { ...firstIsUnreachable, first: rebooting };
  const onRunner = { runnerNode: "c-m3", task: { unchanged: true } };

  function judge(one: Case) {
    const { failure, scope } = afterStop(one);
    return canRevert(scope.nodes.get("c-m3") ?? expect.fail("c-m3 is no member"), failure, scope);
  }

  it.each<[string, Case]>([
    ["with a new symptom", {}],
    ["that fails after it was verified", failsLate],
    ["while one other member is down", { cluster: { readings: { "c-m1": silent } } }],
    ["in a try, even without autoRevert", { failed: inTry, autoRevert: false }],
    ["that Talos has rolled back with the new config", { failure: showing("system") }],
    ["that this operation has changed in an earlier run", { task: { unchanged: true } }],
    ["whose revert was interrupted, even without autoRevert", { failed: [...changing, revert], autoRevert: false }],
    ["that hosts the runner, if its change had no reboot", { ...failsLate, ...onRunner }],
    [
      "that was verified, without a reboot, while another node is down for its change",
      { ...failsLate, ...firstIsDown },
    ],
    ["that was verified, with a reboot, once another node is back", { ...failsAfterReboot, first: rebooting }],
    [
      "that was verified, with a reboot, while a node that has finished its change is unreachable",
      { ...failsAfterReboot, ...firstIsUnreachable, first: rebooted },
    ],
    [
      "that was verified, with a reboot, while a node whose change has no reboot is unreachable",
      { ...failsAfterReboot, ...firstIsUnreachable, first: changing },
    ],
  ])("reverts a node %s", (_, one) => {
    expect(judge(one)).toBe(true);
  });

  it.each<[string, Case]>([
    ["without symptoms", { failure: { symptoms: undefined } }],
    ["whose revert has failed", { failure: { action: "revert" } }],
    ["whose undo has failed", { failure: { action: "undo" } }],
    ["after the others have lost the quorum", { cluster: noQuorum }],
    ["that was verified, after the others have lost the quorum", { ...failsLate, cluster: noQuorum }],
    ["that was verified, without autoRevert", { ...failsLate, autoRevert: false }],
    [
      "that was verified, with a reboot, while another node is down for its change",
      { ...failsAfterReboot, ...firstIsDown },
    ],
    ["whose plan has no revert, even in a try", { failed: inTry, task: { revertible: false } }],
    ["that would take the runner down", { runnerNode: "c-m3" }],
    ["that hosts the runner, if an earlier run has rebooted it", { ...onRunner, failed: rebooting }],
    [
      "that hosts the runner, if an earlier round has rebooted it",
      { ...failsLate, ...onRunner, failed: [...rebooted, { kind: "advance", work: "nodes" }] },
    ],
    ["without a good config", { failed: [{ ...begin, before: { ...before, config: undefined } }, write("apply")] }],
    [
      "that another operation has changed",
      { task: { unchanged: true }, failed: [begin, write("cordon"), write("uncordon")] },
    ],
    [
      "that Talos has rolled back, and that got no config",
      { failure: showing("system"), failed: [begin, write("reboot")] },
    ],
    ["that Talos has rolled back, without autoRevert", { failure: showing("system"), autoRevert: false }],
  ])("doesn't revert a node %s", (_, one) => {
    expect(judge(one)).toBe(false);
  });
});

describe("describeAffectedNodes()", () => {
  const both = ["c-m1", "c-m2"];
  const upgrade = { target: { image: "installer:v1.13.9", version: "v1.13.9" } };

  it.each<[string, Case, readonly string[]]>([
    [
      "names a node that shares one field with the bad change",
      { first: [...applying(["flag", "label"]), ...passing] },
      both,
    ],
    ["names them after an interrupted revert", { failure: { action: "revert", symptoms: undefined } }, both],
    ["leaves out the failed node", { failed: done }, both],
    ["leaves out a node with other fields", { first: [...applying(["label"]), ...passing] }, ["c-m2"]],
    [
      "leaves out a node that wasn't verified",
      { first: [...changing, { ...complete, verified: undefined }] },
      ["c-m2"],
    ],
    ["names none after a failure that did no harm", { failure: { symptoms: undefined } }, []],
    ["names none if a new Talos may be the cause", upgrade, []],
  ])("%s", (_, one, affectedNodes) => {
    const { failures, scope } = afterStop(one);
    expect([...describeAffectedNodes(failures, scope).keys()]).toEqual(affectedNodes);
  });
});

describe("nextToUndo()", () => {
  it.each<Case & { name: string; isProven?: boolean; next?: string }>([
    { name: "starts with the last carrier", next: "c-m2" },
    { name: "skips one that can't be undone", second: [...changing, complete, checksPassed], next: "c-m1" },
    { name: "undoes none without autoRevert", autoRevert: false },
    { name: "undoes no healthy one without proof", isProven: false },
    {
      name: "undoes a broken one without proof",
      isProven: false,
      cluster: { kubernetesNodes: { "c-m1": { ready: false } } },
      next: "c-m1",
    },
  ])("$name", ({ isProven = true, next, ...one }) => {
    const { failures, scope } = afterStop(one);
    expect(nextToUndo(failures, scope, isProven)).toBe(next);
  });
});

describe("reconcileFailures()", () => {
  const reverting = { failed: [...changing, revert] };
  const interrupted = { failures: new Map(), isFailing: false };
  const starts = (kind: string, name: string) => ({ actions: [{ kind, node: name }] });

  it.each<[string, Case, Partial<ObservedState>, object]>([
    ["finishes an interrupted revert", reverting, interrupted, starts("revert", "c-m3")],
    ["doesn't finish it on the runner's node", { ...reverting, runnerNode: "c-m3" }, interrupted, { kind: "blame" }],
    [
      "reverts an earlier node only while no other one changes",
      failsLate,
      { running: new Set(["c-m1"]) },
      { kind: "wait" },
    ],
    [
      "undoes a carrier if the revert has helped",
      { failure: { action: "revert", code: "canary_failed" } },
      {},
      starts("undo", "c-m2"),
    ],
    ["stops if it hasn't", { failure: { action: "revert", code: "canary_not_reverted" } }, {}, { kind: "stop" }],
  ])("%s", (_, one, state, decision) => {
    const { scope } = afterStop(one);
    expect(reconcileFailures({ ...scope, state: { ...scope.state, ...state } }, 0)).toMatchObject(decision);
  });
});

it.each<[string, readonly NodeEvent[], string]>([
  ["prefers a node without the change", [], "c-m2"],
  ["never takes a node that is changing", [begin], "c-m1"],
])("chooseReferenceNodes() %s", (_, events, referenceNode) => {
  const entries = [entryAfter("c-m1", done), entryAfter("c-m2", events)];
  const nodes = names.map((name) => node(name));
  expect(chooseReferenceNodes(node("c-m3"), nodes, entries)).toEqual([node(referenceNode)]);
});

it("hasOtherRebooted() counts only another node's boot since the change", () => {
  const bootTime = 1_800_000_000;
  const cluster = observedCluster(names, { facts: { "c-m3": { bootTime } } });
  expect(names.filter((name) => hasOtherRebooted(node(name), bootTime * 1000, cluster))).toEqual(["c-m1", "c-m2"]);
});
