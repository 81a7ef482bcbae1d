/** Whether the next node starts. Unless a case says otherwise, that node is c-w1, and its task reboots it. */

import { describe, expect, it } from "vitest";
import { toOperations } from "../../../src/desired/cluster/operation-settings.ts";
import type { AppStatus } from "../../../src/health/apps/read-app-statuses.ts";
import type { NodeIntent } from "../../../src/health/intent.ts";
import { storageSystems } from "../../../src/health/operators/table.ts";
import { canRunChecks, outdatesChecks } from "../../../src/operations/rules/failing-checks.ts";
import { kindOfChange } from "../../../src/operations/rules/kind-of-change.ts";
import { findNext } from "../../../src/operations/rules/order-work.ts";
import type {
  Action,
  ChangeAction,
  Decision,
  FailedCheck,
  ObservedState,
} from "../../../src/operations/rules/rollout.ts";
import { type RolloutJournal, toScope } from "../../../src/operations/rules/rollout-scope.ts";
import { startNext } from "../../../src/operations/rules/start-next.ts";
import type { NodeEvent } from "../../../src/operations/state/node-lifecycle.ts";
import type { Reason } from "../../../src/operations/state/operation.ts";
import { resumeSeconds } from "../../../src/operations/state/operation-record.ts";
import type { TaskStatus } from "../../../src/operations/state/planned-task.ts";
import { before, begin, complete, entryAfter, write } from "../../support/entry-after.ts";
import { emptyJournal, withCheckBaseline } from "../../support/journals.ts";
import {
  type ClusterChanges,
  intent,
  nodeIntent,
  observedCluster,
  silent,
  silentKubernetes,
} from "../../support/observed-cluster.ts";

const controlPlanes = ["c-m1", "c-m2", "c-m3"];
const names = ["c-w1", "c-w2", "c-w3", ...controlPlanes];
const hourMs = 3_600_000;

interface Case {
  /** What the tasks do to their nodes. */
  readonly work?: Partial<NodeIntent>;
  /** The status of c-w1's task. */
  readonly status?: TaskStatus | Reason;
  /** What the journal has on c-w1. */
  readonly events?: readonly NodeEvent[];
  /** The nodes on which the plan found nothing to do. */
  readonly unchanged?: readonly string[];
  readonly maxUnavailable?: number;
  /** How many workers have been verified with the change. */
  readonly verified?: number;
  readonly runnerNode?: string;
  readonly repairs?: readonly string[];
  readonly withoutLock?: boolean;
  readonly allow?: readonly ["failing-checks"];
  readonly journal?: Partial<RolloutJournal>;
  readonly cluster?: ClusterChanges;
  readonly isApiUnreachable?: boolean;
  readonly state?: Partial<ObservedState>;
  /** Unix milliseconds. The run and all steps in the journal began at 0. */
  readonly now?: number;
}

type Row<Expected> = Case & { readonly name: string; readonly expected: Expected };

function scopeFor(one: Case) {
  const {
    work,
    repairs = [],
    withoutLock = false,
    events,
    status = "pending",
    unchanged = [],
    maxUnavailable,
    verified = 0,
    runnerNode,
    allow,
  } = one;
  const nodes = names.map((name) => nodeIntent(name, work));
  const sync = { ...intent("sync", nodes, { withoutLock, allow }), repairs };
  const tasks = nodes.map((node) => ({ intent: node, summary: "", unchanged: unchanged.includes(node.node.name) }));
  const settings = toOperations({ maxUnavailable });
  const plan = { tasks, runnerNode, intent: sync, settings, owned: new Set(names) };

  const entries = names.map((name) => entryAfter(name, name === "c-w1" ? events : []));
  const verifiedCountByKind = Object.fromEntries(tasks.map((task) => [kindOfChange(task), verified]));
  const journal = {
    ...emptyJournal,
    nodes: entries,
    verifiedCountByKind,
    carryover: withCheckBaseline([]),
    ...one.journal,
  };

  const cluster = observedCluster(names, one.cluster);
  const state: ObservedState = {
    cluster: one.isApiUnreachable ? { ...cluster, kubernetes: silentKubernetes } : cluster,
    statuses: new Map(names.map((name) => [name, name === "c-w1" ? status : "pending"])),
    failedChecks: one.isApiUnreachable ? undefined : [],
    running: new Set(),
    isFailing: false,
    failures: new Map(),
    waitingSince: new Map(),
    startedAt: 0,
    ...one.state,
  };

  return toScope(plan, journal, state);
}

function decideFor(one: Case): Decision {
  const scope = scopeFor(one);
  return startNext(findNext(scope), scope, one.now ?? 0);
}

function describeDecision(decision: Decision): string {
  if (decision.kind === "start") return decision.actions.map(({ kind, node }) => `${kind} ${node}`).join(", ");
  if (decision.kind === "wait") return ["wait", ...new Set(decision.waits.map(({ obstacle }) => obstacle))].join(" ");
  if (decision.kind === "blame") return `blame ${decision.nodes.join(" ")} ${decision.failure.code}`;
  return "reason" in decision ? `${decision.kind} ${decision.reason.code}` : decision.kind;
}

const brokenKubelet = { "c-w1": { services: [{ id: "kubelet", state: "Failed", healthy: false }] } };
const noApiServers = Object.fromEntries(controlPlanes.map((name) => [name, { reachesApi: false }]));
const repair = { repairs: ["c-w1"], cluster: { facts: brokenKubelet } };
const repairInOutage = { ...repair, isApiUnreachable: true, cluster: { facts: { ...brokenKubelet, ...noApiServers } } };

// A started task skips the gates, so no other rule would make it wait for the API.
const resumedWithoutApi = { status: "started", isApiUnreachable: true } as const;

const failedCheck: FailedCheck = {
  check: { apiVersion: "v1", kind: "Ceph", expr: "ok", onFailure: "wait" },
  seconds: 600,
  objects: ["HEALTH_WARN"],
  finding: { code: "check_false", severity: "error", message: "Ceph is unwell", evidence: [] },
};
const revertingCheck: FailedCheck = { ...failedCheck, check: { ...failedCheck.check, onFailure: "revert" } };
const missingApp: AppStatus = {
  app: { kind: "Deployment", namespace: "default", name: "web", readyPods: 1, revisions: [], nodes: ["c-w3"] },
  state: "missing",
};
const outsideWindow = { code: "outside_window", message: "" };

const withoutReboot = { work: { disrupts: false, drains: false } };
const inBatch = { maxUnavailable: 2, verified: 1 };
const fix = { journal: { replacedNodes: ["c-w1"] } };
const gitRevert = { journal: { nodesToRevert: ["c-w1"] } };
const jobsAreDue = { awaitsBeforeJobs: true };

const afterReboot = { events: [begin, write("reboot")], status: "started" } as const;
const afterShutdown = { events: [begin, write("shutdown")], status: "done", work: { staysAway: true } } as const;
const unreachable = { readings: { "c-w1": silent } };
const notReady = { kubernetesNodes: { "c-w1": { ready: false } } };
const booting = { facts: { "c-w1": { stage: "booting", ready: false } } } as const;
const besideUnhealthy = { ...inBatch, ...withoutReboot, cluster: notReady, state: { running: new Set(["c-w1"]) } };

const withFlag = { allow: ["failing-checks"] } as const;
const checksDidNotRun = { state: { failedChecks: undefined } };
const cordonedAt = 1_000;
const cordon = { unschedulable: true, cordon: { operation: "this", at: new Date(cordonedAt * 1000).toISOString() } };
const drained = { kubernetesNodes: { "c-w1": cordon } };

/** The journal has recorded a reboot of the drained c-w1, but its task is still pending. */
function bootedAt(bootTime: number): Case {
  return { ...checksDidNotRun, events: afterReboot.events, cluster: { ...drained, facts: { "c-w1": { bootTime } } } };
}

/** A volume has its only healthy copy on this node. The first of the nodes for its rebuild has a failed copy. */
function lastCopyOn(node: string, recoversOn = ["c-w3"]): Case {
  const failed = recoversOn.slice(0, 1).map((other) => ({ node: other, state: "failed" }) as const);
  const copies = [{ node, state: "healthy" } as const, ...failed];
  const volume = { id: "v", summary: "", advice: "", neededCopies: 1, isSingle: false, staleness: [] };
  const state = { volumes: [{ ...volume, copies, recoversOn }], faults: [] };
  return { state: { storage: storageSystems.slice(0, 1).map((system) => ({ system, kind: "read", state })) } };
}

const alone = { unchanged: names.slice(1) };
const held = { ...alone, ...lastCopyOn("c-w1") };
const graceIsOver = { state: { waitingSince: new Map([["drain", 0]]) }, now: hourMs };

const tables: Readonly<Record<string, readonly Row<string>[]>> = {
  "if the checks didn't run": [
    { name: "holds a reboot", ...checksDidNotRun, expected: "wait no_answer" },
    { name: "holds a config", ...checksDidNotRun, ...withoutReboot, expected: "wait no_answer" },
  ],
  "with a volume's last copy": [
    { name: "holds its node", ...held, expected: "wait storage_held" },
    { name: "starts another node", ...lastCopyOn("c-w2"), expected: "change c-w1" },
    {
      name: "keeps the order during a rebuild",
      ...lastCopyOn("c-w1", ["c-m1", "c-w2"]),
      expected: "wait storage_held",
    },
    { name: "lets the rebuilding worker go first", ...lastCopyOn("c-w1"), expected: "change c-w3" },
    { name: "lets another worker go first if nothing recovers", ...lastCopyOn("c-w1", []), expected: "change c-w2" },
    { name: "pauses at once if nothing recovers", ...alone, ...lastCopyOn("c-w1", []), expected: "pause waiting" },
    { name: "uncordons its node", ...held, cluster: drained, expected: "uncordon c-w1" },
    { name: "starts a config", ...held, ...withoutReboot, expected: "change c-w1" },
    { name: "holds a fix", ...held, ...fix, expected: "wait storage_held" },
    { name: "holds a revert", ...held, ...gitRevert, expected: "wait storage_held" },
    { name: "holds an automatic revert", ...held, work: { isAutomaticRevert: true }, expected: "wait storage_held" },
    {
      name: "holds a repair",
      ...held,
      repairs: ["c-w1"],
      cluster: { facts: { "c-w1": { ready: false } } },
      expected: "wait storage_held",
    },
  ],
  "for a repair that can't drain": [
    { name: "waits for a kubelet that may be restarting", ...repair, expected: "wait no_answer" },
    { name: "waits for a Kubernetes API that may be restarting", ...repairInOutage, expected: "wait no_answer" },
    { name: "starts once the kubelet has stayed down", ...repair, ...graceIsOver, expected: "change c-w1" },
  ],
  "for a node that was left drained": [
    { name: "uncordons it for the checks", ...checksDidNotRun, cluster: drained, expected: "uncordon c-w1" },
    { name: "uncordons it if its recorded reboot never came", ...bootedAt(cordonedAt - 1), expected: "uncordon c-w1" },
    { name: "uncordons it after a power cut", ...bootedAt(cordonedAt + 1), events: [], expected: "uncordon c-w1" },
    { name: "keeps its cordon after its own reboot", ...bootedAt(cordonedAt + 1), expected: "change c-w1" },
    {
      name: "uncordons it after its own reboot if a check is known to fail",
      ...bootedAt(cordonedAt + 1),
      state: { failedChecks: [failedCheck] },
      expected: "uncordon c-w1",
    },
    { name: "starts it if the checks pass", cluster: drained, expected: "change c-w1" },
    { name: "starts its fix", ...checksDidNotRun, ...fix, cluster: drained, expected: "change c-w1" },
    { name: "starts a config", ...checksDidNotRun, ...withoutReboot, cluster: drained, expected: "change c-w1" },
  ],
  "without the Kubernetes API": [
    {
      name: "resumes a repair if the API is down on every control plane node",
      ...resumedWithoutApi,
      ...repairInOutage,
      expected: "change c-w1",
    },
    {
      name: "holds a repair if another process may still reach the API",
      ...resumedWithoutApi,
      ...repair,
      expected: "wait no_answer",
    },
    {
      name: "holds other work even if the API is down on every control plane node",
      ...resumedWithoutApi,
      cluster: { facts: noApiServers },
      expected: "wait no_answer",
    },
    {
      name: "resumes work that runs without the lock",
      ...resumedWithoutApi,
      withoutLock: true,
      expected: "change c-w1",
    },
  ],
  "after an earlier run has taken the node down": [
    { name: "resumes once the node is back", ...afterReboot, expected: "change c-w1" },
    { name: "waits while the node is booting", ...afterReboot, cluster: booting, expected: "wait no_answer" },
    {
      name: "waits for the rest of the boot timeout",
      ...afterReboot,
      cluster: { ...unreachable, ...notReady },
      now: resumeSeconds * 1000,
      expected: "wait no_answer",
    },
    {
      name: "waits briefly in a run that starts after the boot timeout",
      ...afterReboot,
      cluster: unreachable,
      state: { startedAt: hourMs },
      now: hourMs,
      expected: "wait no_answer",
    },
    {
      name: "fails a node that isn't back in time",
      ...afterReboot,
      cluster: unreachable,
      now: hourMs,
      expected: "blame c-w1 node_timeout",
    },
    {
      name: "leaves a reachable node that boots too slowly to its task",
      ...afterReboot,
      cluster: booting,
      now: hourMs,
      expected: "change c-w1",
    },
    {
      name: "resumes a shutdown once Kubernetes also shows that the node is down",
      ...afterShutdown,
      cluster: { ...unreachable, ...notReady },
      expected: "change c-w1",
    },
    {
      name: "holds a shutdown while the unreachable node is Ready",
      ...afterShutdown,
      cluster: unreachable,
      expected: "wait no_answer",
    },
    {
      name: "holds a shutdown while the node is reachable",
      ...afterShutdown,
      cluster: { ...booting, ...notReady },
      expected: "wait no_answer",
    },
  ],
  "by the status of the task": [
    {
      name: "finishes a change that was made, even outside the window",
      status: "started",
      state: { hold: outsideWindow },
      expected: "change c-w1",
    },
    {
      name: "pauses outside the window instead of waiting for a status",
      cluster: unreachable,
      state: { hold: outsideWindow },
      expected: "pause outside_window",
    },
    {
      name: "holds a started task while its node is unreachable",
      status: "started",
      cluster: unreachable,
      expected: "wait no_answer",
    },
    { name: "holds a node that the latest observation didn't cover", state: { statuses: new Map() }, expected: "wait" },
    {
      name: "holds a node whose status is temporarily unreadable",
      status: { code: "unreachable", message: "" },
      expected: "wait no_answer",
    },
    {
      name: "fails a node whose status is unreadable for another reason",
      status: { code: "config_rejected", message: "" },
      expected: "blame c-w1 config_rejected",
    },
  ],
  "on the runner's node": [
    { name: "hands over a reboot", runnerNode: "c-w1", expected: "hand-over" },
    { name: "hands over a started task", runnerNode: "c-w1", status: "started", expected: "hand-over" },
  ],
  "before a reboot": [
    { name: "waits for the gates", cluster: { readings: { "c-w3": silent } }, expected: "wait no_answer" },
    {
      name: "waits for the gates and the checks together",
      cluster: { readings: { "c-w3": silent } },
      state: { failedChecks: [failedCheck] },
      expected: "wait no_answer check_false",
    },
    {
      name: "fails a node that a gate refuses, even while a check is failing",
      cluster: { facts: { "c-w1": { role: "controlplane" } } },
      state: { failedChecks: [failedCheck] },
      expected: "blame c-w1 gate_refused",
    },
    {
      name: "waits with a timeout if the checks can't run",
      state: { failedChecks: undefined },
      expected: "wait no_answer",
    },
    {
      name: "holds a revert for a check that may protect data",
      ...gitRevert,
      state: { failedChecks: [failedCheck] },
      expected: "wait check_false",
    },
    {
      name: "starts a revert despite a check with onFailure: revert",
      ...gitRevert,
      state: { failedChecks: [revertingCheck] },
      expected: "change c-w1",
    },
  ],
  "while an evicted app is missing": [
    {
      name: "waits before it pauses for the window",
      state: { hold: outsideWindow, apps: [missingApp] },
      expected: "wait apps_missing",
    },
    {
      name: "pauses a revert for the window at once",
      ...gitRevert,
      state: { hold: outsideWindow, apps: [missingApp] },
      expected: "pause outside_window",
    },
    {
      name: "pauses for another reason at once",
      state: { hold: { code: "time_limit", message: "" }, apps: [missingApp] },
      expected: "pause time_limit",
    },
  ],
  "while the Jobs with when: before are due": [
    { name: "runs them before a config", ...withoutReboot, state: jobsAreDue, expected: "run-before-jobs" },
    {
      name: "runs them only after the running actions",
      ...inBatch,
      state: { ...jobsAreDue, running: new Set(["c-w1"]) },
      expected: "wait",
    },
    { name: "runs them before a fix with a reboot", ...fix, state: jobsAreDue, expected: "run-before-jobs" },
    {
      name: "skips them for a fix without a reboot",
      ...fix,
      ...withoutReboot,
      state: jobsAreDue,
      expected: "change c-w1",
    },
    {
      name: "skips them for a fix while a check is failing",
      ...fix,
      state: { ...jobsAreDue, failedChecks: [failedCheck] },
      expected: "change c-w1",
    },
    {
      name: "skips them for a repair",
      ...repair,
      ...graceIsOver,
      state: { ...jobsAreDue, ...graceIsOver.state },
      expected: "change c-w1",
    },
  ],
  "with maxUnavailable: 2": [
    { name: "starts two workers", ...inBatch, expected: "change c-w1, change c-w2" },
    {
      name: "starts none while a node without work is being watched",
      ...inBatch,
      journal: { nodes: [entryAfter("c-w1"), entryAfter("c-w3", [begin, complete])] },
      state: { running: new Set(["c-w3"]) },
      expected: "wait",
    },
    {
      name: "starts a resumed worker while the next one has to wait",
      ...inBatch,
      status: "started",
      state: { failedChecks: [failedCheck] },
      expected: "change c-w1",
    },
    {
      name: "starts a worker while another is down for its change",
      ...inBatch,
      cluster: unreachable,
      state: { running: new Set(["c-w1"]) },
      expected: "change c-w2",
    },
    {
      name: "applies a config while another worker is unhealthy during its change",
      ...besideUnhealthy,
      expected: "change c-w2",
    },
    {
      name: "holds a config while an unhealthy worker is only being verified",
      ...besideUnhealthy,
      unchanged: ["c-w1"],
      expected: "wait damaged",
    },
  ],
};

describe.each(Object.entries(tables))("startNext() %s", (_, cases) => {
  it.each(cases)("$name", (one) => {
    expect(describeDecision(decideFor(one))).toBe(one.expected);
  });
});

describe("startNext() tells the action", () => {
  const checksCannotRun = { status: "started", state: { failedChecks: undefined } } as const;
  const recovered = { ...withFlag, state: { acceptedChecks: [] } };
  const failing = { ...fix, state: { failedChecks: [failedCheck] } };
  const begunEarlier = [{ ...begin, changeKind: "earlier" }];

  it.each<Row<Partial<ChangeAction>>>([
    { name: "that its node is the canary", expected: { isFirst: true } },
    { name: "that another node was the canary", verified: 1, expected: { isFirst: false } },
    { name: "the kind of a new change", expected: { changeKind: expect.any(String) } },
    {
      name: "the kind of a resumed change",
      status: "started",
      events: begunEarlier,
      expected: { changeKind: "earlier" },
    },
    { name: "no kind for a change that it hasn't made", status: "done", expected: { changeKind: undefined } },
    { name: "to forget the accepted failures that have cleared", ...recovered, expected: { acceptedFailures: [] } },
    ...[
      { name: "for a resumed change", ...recovered, status: "started" as const },
      { name: "for a node without work", ...recovered, unchanged: ["c-w1"] },
      { name: "without the flag", state: recovered.state },
      { name: "if the checks didn't run", ...withFlag, ...fix, ...checksDidNotRun },
    ].map((one) => ({
      ...one,
      name: `to keep the accepted failures ${one.name}`,
      expected: { acceptedFailures: undefined },
    })),
    { name: "that the checks pass", expected: { passedChecks: true } },
    { name: "that a check has become worse", ...failing, expected: { passedChecks: false } },
    {
      name: "that the checks passed earlier, if they can't run",
      ...checksCannotRun,
      events: [begin],
      expected: { passedChecks: true },
    },
    {
      name: "that the checks failed earlier, if they can't run",
      ...checksCannotRun,
      events: [{ ...begin, before: { ...before, passedChecks: false } }],
      expected: { passedChecks: false },
    },
  ])("$name", (one) => {
    expect(decideFor(one)).toMatchObject({ actions: [one.expected] });
  });
});

describe("canRunChecks()", () => {
  const running = { state: { running: new Set(["c-w1"]) } };

  it.each<Row<boolean>>([
    { name: "on an idle cluster", expected: true },
    { name: "without the Kubernetes API", isApiUnreachable: true, expected: false },
    { name: "while a node is about to reboot", ...running, expected: false },
    { name: "while a config is applied", ...running, ...withoutReboot, expected: true },
    {
      name: "while a drained node is changed",
      ...running,
      ...withoutReboot,
      ...withFlag,
      cluster: drained,
      expected: false,
    },
    { name: "while a node is left drained", cluster: drained, expected: false },
    { name: "while a node is left drained, with the flag", ...withFlag, cluster: drained, expected: true },
  ])("is $expected $name", (one) => {
    expect(canRunChecks(scopeFor(one))).toBe(one.expected);
  });
});

describe("outdatesChecks()", () => {
  const start = (...actions: readonly Action[]): Decision => ({ kind: "start", actions });
  const change = (node: string) =>
    ({ kind: "change", node, status: "pending", changeKind: undefined, passedChecks: true, isFirst: false }) as const;

  it.each<Row<boolean> & { next: Decision }>([
    { name: "a wait", next: { kind: "wait", waits: [] }, expected: false },
    {
      name: "a wait while the checks can't run",
      ...checksDidNotRun,
      next: { kind: "wait", waits: [] },
      expected: true,
    },
    { name: "the Jobs with when: before", next: { kind: "run-before-jobs" }, expected: true },
    { name: "a change", next: start(change("c-w1")), expected: true },
    { name: "a node without work", next: start(change("c-w2")), expected: false },
    { name: "a change beside a node without work", next: start(change("c-w1"), change("c-w2")), expected: true },
    { name: "the uncordon of a node without work", next: start({ kind: "uncordon", node: "c-w2" }), expected: true },
  ])("is $expected for $name", ({ next, ...one }) => {
    const { plan, state } = scopeFor({ ...one, unchanged: ["c-w2"] });
    expect(outdatesChecks(next, plan, state)).toBe(one.expected);
  });
});
