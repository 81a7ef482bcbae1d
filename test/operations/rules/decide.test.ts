import { describe, expect, it } from "vitest";
import { toOperations } from "../../../src/desired/cluster/operation-settings.ts";
import type { GateFinding } from "../../../src/health/gate.ts";
import type { Symptom } from "../../../src/health/node-symptoms.ts";
import { decide } from "../../../src/operations/rules/decide.ts";
import { hashFailures } from "../../../src/operations/rules/failing-checks.ts";
import { kindOfChange } from "../../../src/operations/rules/kind-of-change.ts";
import { meaningOf, obstacles, tolerateTransientErrors } from "../../../src/operations/rules/obstacles.ts";
import type { Decision, FailedCheck, Failure, ObservedState } from "../../../src/operations/rules/rollout.ts";
import type { RolloutJournal } from "../../../src/operations/rules/rollout-scope.ts";
import type { NodeEvent } from "../../../src/operations/state/node-lifecycle.ts";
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
import { emptyJournal, withCheckBaseline } from "../../support/journals.ts";
import {
  type ClusterChanges,
  intent,
  nodeIntent,
  observedCluster,
  silent,
  silentKubernetes,
} from "../../support/observed-cluster.ts";

const workers = ["c-w1", "c-w2", "c-w3", "c-w4"];
const names = [...workers, "c-m1", "c-m2", "c-m3"];
const hourMs = 3_600_000;

const reboot = [write("cordon"), write("reboot")];
const changing = [begin, ...reboot];
const stable = [...changing, write("uncordon"), complete];
const done = [...stable, checksPassed];
const drained = { unschedulable: true, cordon: { operation: "this", at: "" } };
const reason = { code: "outside_window", message: "" };

function ceph(
  health: string,
  { onFailure = "wait", code = "check_false" }: Partial<FailedCheck["check"] & GateFinding> = {},
): FailedCheck {
  const check = { apiVersion: "v1", kind: "Ceph", expr: "ok", onFailure };
  return {
    check,
    seconds: 600,
    objects: [health],
    finding: { code, severity: "error", message: "Ceph is unwell", evidence: ["ok", health] },
  };
}

const unhealthy = (kind: Symptom["kind"], action: Failure["action"] = "change"): Failure => {
  return { code: "node_timeout", message: "unhealthy", action, symptoms: [{ kind, text: "" }] };
};
const failing = (failure: Failure) => ({ failures: new Map([["c-w1", failure]]) });

interface Case {
  readonly name: string;
  readonly reboots?: boolean;
  readonly settings?: Parameters<typeof toOperations>[0];
  readonly entries?: Readonly<Record<string, readonly NodeEvent[]>>;
  readonly journal?: Partial<RolloutJournal>;
  /** How many workers have been verified with the change. */
  readonly verified?: number;
  readonly cluster?: ClusterChanges;
  readonly state?: Partial<ObservedState>;
  /** The decision at once, and after an hour if that is another one. */
  readonly expected: string | readonly [string, string];
}

function decideFor(
  { reboots = true, settings, entries = {}, journal, verified = 0, cluster, state }: Case,
  now: number,
) {
  const nodes = names.map((name) => nodeIntent(name, { disrupts: reboots, drains: reboots }));
  const sync = { ...intent("sync", nodes), repairs: [] };
  const tasks = nodes.map((one) => ({ intent: one, summary: "", unchanged: false, revertible: true }));
  const plan = { tasks, intent: sync, settings: toOperations(settings), owned: new Set(names) };

  const record = {
    ...emptyJournal,
    nodes: names.map((name) => entryAfter(name, entries[name])),
    verifiedCountByKind: Object.fromEntries(
      tasks.slice(0, workers.length).map((task) => [kindOfChange(task), verified]),
    ),
    carryover: withCheckBaseline([]),
    ...journal,
  };
  const situation: ObservedState = {
    ...{ cluster: observedCluster(names, cluster), statuses: new Map(names.map((name) => [name, "pending"])) },
    ...{ failedChecks: [], running: new Set(), isFailing: false, failures: new Map(), startedAt: 0 },
    waitingSince: Object.assign(new Map(), { get: () => 0 }),
    ...state,
  };
  return describeDecision(decide(plan, record, situation, now));
}

function describeDecision(decision: Decision): string {
  if (decision.kind === "start") return decision.actions.map(({ kind, node }) => `${kind} ${node}`).join(", ");
  if (decision.kind === "wait") return ["wait", ...new Set(decision.waits.map(({ obstacle }) => obstacle))].join(" ");
  if (decision.kind === "settle" || decision.kind === "blame") return [decision.kind, ...decision.nodes].join(" ");
  return "reason" in decision ? `${decision.kind} ${decision.reason.code}` : decision.kind;
}

const warning = ceph("HEALTH_WARN");
const known = { carryover: withCheckBaseline(hashFailures([warning])) };
const reverting = ceph("HEALTH_WARN", { onFailure: "revert" });
const allDone = Object.fromEntries(names.map((name) => [name, done]));
const waits = ["wait check_false", "pause waiting"] as const;

const inPool = (cases: readonly Case[]) => cases.map((one) => ({ ...one, settings: { maxUnavailable: 3 } }));

const tables: Readonly<Record<string, readonly Case[]>> = {
  "a check": [
    {
      name: "that is false holds the first reboot",
      journal: known,
      state: { failedChecks: [warning] },
      expected: waits,
    },
    {
      name: "that turns false holds the next reboot",
      entries: { "c-w1": stable },
      state: { failedChecks: [warning] },
      expected: waits,
    },
    { name: "that passes makes the last node done", entries: { "c-w1": stable }, expected: "settle c-w1" },
    {
      name: "that is no worse lets a config go",
      reboots: false,
      journal: known,
      state: { failedChecks: [warning] },
      expected: "change c-w1",
    },
    {
      name: "with another value holds a config",
      reboots: false,
      journal: known,
      state: { failedChecks: [ceph("HEALTH_ERR")] },
      expected: waits,
    },
    { name: "that has recovered is no longer tolerated", reboots: false, journal: known, expected: "settle" },
    { name: "that is worse holds the end", entries: allDone, state: { failedChecks: [warning] }, expected: waits },
    {
      name: "that is no worse doesn't hold the end",
      entries: allDone,
      journal: known,
      state: { failedChecks: [warning] },
      expected: "finish",
    },
    {
      name: "doesn't hold a fix",
      journal: { replacedNodes: ["c-w2"] },
      state: { failedChecks: [warning] },
      expected: "change c-w2",
    },
    {
      name: "that passes leaves the Jobs before in front of a revert's reboot",
      journal: { replacedNodes: ["c-w2"], nodesToRevert: ["c-w2"] },
      state: { failedChecks: [], awaitsBeforeJobs: true },
      expected: "run-before-jobs",
    },
    {
      name: "has to run again before a node that was left drained goes down",
      cluster: { kubernetesNodes: { "c-w3": drained } },
      state: { failedChecks: undefined },
      expected: "uncordon c-w3",
    },
    {
      name: "doesn't hold the revert of a drained node's own change",
      cluster: { kubernetesNodes: { "c-w3": drained } },
      journal: { replacedNodes: ["c-w3"], nodesToRevert: ["c-w3"] },
      state: { failedChecks: undefined },
      expected: "change c-w3",
    },
    {
      name: "with onFailure: revert blames the change after its timeout",
      entries: { "c-w1": stable },
      state: { failedChecks: [reverting] },
      expected: ["wait check_broken", "blame c-w1"],
    },
    {
      name: "with onFailure: revert gets its verdict before a pause or a stop",
      entries: { "c-w1": stable },
      state: { failedChecks: [reverting], hold: reason, stop: reason },
      expected: ["wait check_broken", "blame c-w1"],
    },
    {
      name: "with onFailure: revert blames no node that it has passed with",
      entries: { "c-w1": done },
      state: { failedChecks: [reverting] },
      expected: waits,
    },
    {
      name: "that can't be read blames nothing",
      entries: { "c-w1": stable },
      state: { failedChecks: [ceph("", { onFailure: "revert", code: "check_error" })] },
      expected: ["wait check_unreadable", "pause waiting"],
    },
  ],
  "another node": [
    {
      name: "that is down holds a reboot",
      cluster: { readings: { "c-w4": silent } },
      expected: ["wait no_answer", "pause waiting"],
    },
    {
      name: "that is down doesn't hold a config",
      reboots: false,
      cluster: { readings: { "c-w4": silent } },
      expected: "change c-w1",
    },
    {
      name: "that is unhealthy holds a config",
      reboots: false,
      cluster: { kubernetesNodes: { "c-w4": { ready: false } } },
      expected: ["wait damaged", "pause waiting"],
    },
    {
      name: "that was changed and is silent holds a config",
      reboots: false,
      entries: { "c-w1": done },
      cluster: { readings: { "c-w1": silent } },
      expected: ["wait no_answer", "pause waiting"],
    },
    {
      name: "that was changed and is unhealthy is watched",
      entries: { "c-w1": done },
      cluster: { kubernetesNodes: { "c-w1": { ready: false } } },
      expected: "watch c-w1",
    },
  ],
  "a pause": [
    { name: "comes before new work", state: { hold: reason }, expected: "pause outside_window" },
    {
      name: "comes before a wait",
      journal: known,
      state: { hold: reason, failedChecks: [warning] },
      expected: "pause outside_window",
    },
    {
      name: "comes after a drained node",
      cluster: { kubernetesNodes: { "c-w2": drained } },
      state: { hold: reason },
      expected: "change c-w2",
    },
    {
      name: "uncordons first",
      cluster: { kubernetesNodes: { "c-w2": drained }, readings: { "c-w4": silent } },
      expected: ["wait no_answer", "uncordon c-w2"],
    },
    {
      name: "is a failure if a node has to stay cordoned",
      cluster: { kubernetesNodes: { "c-w2": drained }, readings: { "c-w2": silent } },
      expected: ["wait no_answer", "stop unreachable"],
    },
    {
      name: "follows a long outage of the API",
      state: { cluster: { ...observedCluster(names), kubernetes: silentKubernetes } },
      expected: ["wait no_answer", "pause waiting"],
    },
  ],
  "a failure": [
    {
      name: "with a new symptom is reverted",
      entries: { "c-w1": changing },
      state: failing(unhealthy("node")),
      expected: "revert c-w1",
    },
    {
      name: "isn't reverted without autoRevert",
      settings: { autoRevert: false },
      entries: { "c-w1": changing },
      state: failing(unhealthy("node")),
      expected: "stop node_timeout",
    },
    {
      name: "of a node that doesn't return stops",
      entries: { "c-w1": changing },
      state: failing(unhealthy("silent")),
      expected: "stop node_timeout",
    },
    {
      name: "of the API alone pauses",
      entries: { "c-w1": changing },
      state: failing(unhealthy("kubernetes-silent")),
      expected: "pause waiting",
    },
    {
      name: "in a try is always reverted",
      entries: { "c-w1": [begin, { ...write("apply"), revertsAt: 1 }] },
      state: failing(unhealthy("silent")),
      expected: "revert c-w1",
    },
    {
      name: "with an old symptom pauses",
      entries: { "c-w1": [{ ...begin, before: { ...before, symptoms: ["node"] } }, ...reboot] },
      state: failing(unhealthy("node")),
      expected: "pause waiting",
    },
    { name: "of a drain pauses", state: failing({ code: "drain_blocked", message: "" }), expected: "pause waiting" },
    {
      name: "that is no obstacle stops",
      state: failing({ code: "config_rejected", message: "" }),
      expected: "stop config_rejected",
    },
    {
      name: "of a verified node needs a way back",
      entries: { "c-w1": done },
      state: failing(unhealthy("node", "watch")),
      expected: "stop node_timeout",
    },
    {
      name: "of a verified node is reverted with one",
      entries: { "c-w1": [...changing, write("uncordon"), completeRevertible, checksPassed] },
      state: failing(unhealthy("node", "watch")),
      expected: "revert c-w1",
    },
  ],
  "with maxUnavailable: 3,": inPool([
    { name: "the canary goes alone", expected: "change c-w1" },
    { name: "nothing starts beside the canary", state: { running: new Set(["c-w1"]) }, expected: "wait" },
    { name: "two follow it", verified: 1, entries: { "c-w1": done }, expected: "change c-w2, change c-w3" },
    {
      name: "the next starts when one is done",
      verified: 2,
      entries: { "c-w1": done, "c-w2": done },
      state: { running: new Set(["c-w3"]) },
      expected: "change c-w4",
    },
    {
      name: "none starts until the checks can run",
      verified: 2,
      entries: { "c-w1": done, "c-w2": done },
      state: { running: new Set(["c-w3"]), failedChecks: undefined },
      expected: "wait",
    },
    {
      name: "none starts after a failed step",
      verified: 2,
      entries: { "c-w1": done, "c-w2": done },
      state: { running: new Set(["c-w3"]), isFailing: true },
      expected: "wait",
    },
    {
      name: "none starts beside a revert that an earlier run has begun",
      verified: 2,
      entries: {
        "c-w1": done,
        "c-w2": done,
        "c-w3": [begin, revert],
      },
      state: { running: new Set(["c-w3"]) },
      expected: "wait",
    },
    {
      name: "the control plane waits for the last worker",
      verified: 3,
      entries: { "c-w1": done, "c-w2": done, "c-w3": done },
      state: { running: new Set(["c-w4"]) },
      expected: "wait",
    },
  ]),
};

describe.each(Object.entries(tables))("decide(): %s", (_, cases) => {
  it.each(cases)("$name", (one) => {
    const [atOnce, later = atOnce] = [one.expected].flat();
    expect([decideFor(one, 0), decideFor(one, hourMs)]).toEqual([atOnce, later]);
  });
});

describe("the obstacles", () => {
  it("each have their own codes", () => {
    const codes = Object.values(obstacles).flatMap((obstacle) => obstacle.codes ?? []);
    expect(new Set(codes).size).toBe(codes.length);
  });

  it("are accepted only by their own consent", () => {
    expect(meaningOf("check_broken", { allow: ["failing-checks"] })).toBe("accepted");
    expect(meaningOf("node_broken", { allow: ["failing-checks", "unhealthy-nodes"] })).toBe("harm");
  });

  it.each([
    { code: "etcd_lag", severities: ["warning", "warning"] },
    { code: "etcd_quorum", severities: ["error", "warning"] },
    { code: "version_path", severities: ["error", "error"] },
  ] as const)("make $code $severities in a new and in a resumed plan", ({ code, severities }) => {
    const finding = { code, severity: "error", message: "", evidence: [] } as const;
    expect([false, true].map((hasStarted) => tolerateTransientErrors([finding], { hasStarted })[0]?.severity)).toEqual(
      severities,
    );
  });
});
