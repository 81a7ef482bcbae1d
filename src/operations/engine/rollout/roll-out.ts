/** The rollout loop: observe the cluster, call `decide`, and execute the decision. The rules are in `rules/`. */

import { checkJobsOf, guardsAll } from "../../../desired/cluster/cluster.ts";
import { findOptionalWorkers } from "../../../desired/cluster/optional-workers.ts";
import { listMissing } from "../../../health/apps/read-app-statuses.ts";
import { timeoutSeconds } from "../../../health/gates/run-checks.ts";
import type { StorageSystem } from "../../../health/operators/operator.ts";
import { findCheckedStorage, storageSystems } from "../../../health/operators/table.ts";
import { type Execution, type ExecutionResult, pauseOrFail, recordFault } from "../../execution/execution.ts";
import type { NodeTask } from "../../execution/node-task.ts";
import { hasDownNode } from "../../execution/poll-cluster.ts";
import { stopsWaitingForApps, withOverdue, withoutSettled } from "../../rules/await-apps.ts";
import { decide } from "../../rules/decide.ts";
import { isForCheck, outdatesChecks } from "../../rules/failing-checks.ts";
import type { Decision, ObservedState, Rollout, RolloutEnd, SettleDecision, Wait } from "../../rules/rollout.ts";
import { waitingCode } from "../../state/operation-record.ts";
import { readPodWarnings } from "../../steps/read-failure-log.ts";
import { runBeforeJobs } from "../../steps/run-hooks.ts";
import { CheckJobs } from "./check-jobs.ts";
import { type Activity, createStateReader, type StateReader } from "./create-state-reader.ts";
import { prepareHandover } from "./hand-over.ts";
import { RunningActions } from "./running-actions.ts";
import { updateApps } from "./track-apps.ts";
import { Waiting } from "./waiting.ts";

/**
 * Runs each node's task, starting from the state in the journal. Never rejects: failures are part of the result.
 *
 * @param options.endsRound false if more changes follow in the same round
 */
export async function rollOut(
  tasks: readonly NodeTask[],
  execution: Execution,
  { endsRound = true } = {},
): Promise<ExecutionResult> {
  const plan = { ...toRollout(tasks, execution), endsDespiteChecks: endsRound && !hasFollowUp(execution) };
  const actions = new RunningActions(tasks, execution);
  const waiting = new Waiting(execution);
  const checkJobs = new CheckJobs(execution);

  let result: ExecutionResult;
  try {
    const { ending, state } = await runUntilEnd(plan, { actions, waiting, checkJobs }, execution);
    result = await end(await withAppWarnings(ending, state, execution), state, execution);
  } catch (error) {
    result = pauseOrFail(error, execution);
    await actions.abandon();
  }

  await checkJobs.reset();
  waiting.end({ hasFailed: result.state !== "succeeded" && result.state !== "handed-over" });
  if (result.state === "handed-over") {
    for (const { intent } of tasks) execution.journal.note(intent.node.name, { kind: "hand-over" });
  }
  return { ...result, bug: result.bug ?? actions.bug };
}

async function runUntilEnd(plan: Rollout, activity: Activity, execution: Execution) {
  const { actions, waiting, checkJobs } = activity;
  const { journal, clock, signal } = execution;
  const reader = createStateReader(plan, activity, execution);
  let state = await reader.readAll();

  for (;;) {
    const next = decide(plan, journal.current(), state, clock.now());
    if (!isEnding(next) && !isSettling(next) && outdatesChecks(next, plan, state)) await checkJobs.reset();
    // The guard has undone a change since the observation.
    if (execution.lateFailure !== state.lateFailure) {
      state = await reader.readAll();
      continue;
    }

    if (stopsWaitingForApps(next, journal.current(), state))
      updateApps(journal, (apps) => withOverdue(apps, state.apps));
    // A warning means that the rollout ends although the awaited check still fails.
    if (next.kind === "finish" && next.warning) waiting.end({ hasFailed: true });
    // A pause for a node's failure has only waited for the apps.
    if (next.kind === "pause" && state.failures.size > 0 && listMissing(state.apps).length === 0) waiting.end();
    if (isEnding(next)) return { ending: next, state };

    if (isSettling(next)) {
      state = recordSettled(next, state, execution);
      continue;
    }

    await act(next, state, { ...activity, plan, reader }, execution);
    signal.throwIfAborted();
    // Collect before reading, so that the observation is never older than the results in the journal.
    actions.collect();
    state = await reader.readAll();
  }
}

/** Adds the warning Events of the apps that haven't come back to the reason for a pause. */
async function withAppWarnings(next: RolloutEnd, { apps }: ObservedState, execution: Execution): Promise<RolloutEnd> {
  if (next.kind !== "pause" || next.reason.code !== waitingCode || next.reason.log !== undefined) return next;

  const pods = listMissing(apps).flatMap(({ pod }) => pod ?? []);
  return { ...next, reason: { ...next.reason, log: await readPodWarnings(pods, execution) } };
}

/** Records in the journal which nodes or apps have settled. That needs no new observation. */
function recordSettled(next: SettleDecision, state: ObservedState, { journal }: Execution): ObservedState {
  if (next.kind === "settle") {
    for (const name of next.nodes) journal.note(name, { kind: "checks-passed" });
    journal.update({ carryover: { checkBaseline: { kind: "recorded", failures: next.knownFailures } } });
    return state;
  }

  updateApps(journal, (apps) => withoutSettled(apps, next.settled));
  return { ...state, apps: state.apps?.filter((status) => !next.settled.includes(status)) };
}

interface Loop extends Activity {
  readonly plan: Rollout;
  readonly reader: StateReader;
}

async function act(
  next: Exclude<Decision, RolloutEnd | SettleDecision>,
  state: ObservedState,
  loop: Loop,
  execution: Execution,
) {
  const { actions, waiting } = loop;
  if (next.kind === "blame") actions.blame(next.nodes, next.failure);
  else if (next.kind === "reopen") for (const name of next.nodes) execution.journal.note(name, { kind: "reopen" });
  else if (next.kind === "run-before-jobs") await waiting.whileDoing(() => runBeforeJobs(execution));
  else if (next.kind === "start") await waiting.during(next.actions, actions.start(next.actions, state.cluster));
  else await keepWaiting(next.waits, state, loop, execution);
}

/**
 * Polls only the awaited conditions, until `decide` returns something other than `wait` or a full reading is due.
 * The new decision is discarded, because nothing may start or end based on a partial reading.
 */
async function keepWaiting(firstWaits: readonly Wait[], state: ObservedState, loop: Loop, execution: Execution) {
  const { plan, reader, actions, waiting, checkJobs } = loop;
  const { journal, clock } = execution;

  const mayRunCheckJobs = state.failedChecks !== undefined && state.running.size === 0;
  let waits = firstWaits;
  for (;;) {
    if (mayRunCheckJobs) checkJobs.start();
    const readsAll = needsFullReading(waits, state, execution);
    await waiting.until(waits, actions.whenOneEnds(), { readsAll });
    if (readsAll) return;

    const partial = await reader.recheck(state);
    const next = partial && decide(plan, journal.current(), partial, clock.now());
    if (next?.kind !== "wait") return;
    waits = next.waits;
  }
}

/**
 * Checks whether a wait requires a full observation on each poll.
 * Cheaper calls show when a check, an app, a node or the storage recovers, but not when an etcd member has caught up.
 */
function needsFullReading(waits: readonly Wait[], { running, cluster }: ObservedState, execution: Execution): boolean {
  if (waits.length === 0 || running.size > 0) return true;
  const hasOnlyCheapWaits = waits.every(
    (wait) => isForCheck(wait) || ["apps_missing", "storage_held"].includes(wait.obstacle),
  );
  return !hasOnlyCheapWaits && !hasDownNode(cluster, execution);
}

function isSettling(decision: Decision): decision is SettleDecision {
  return decision.kind === "settle" || decision.kind === "settle-apps";
}

function isEnding(decision: Decision): decision is RolloutEnd {
  return ["finish", "hand-over", "pause", "cancel", "stop"].includes(decision.kind);
}

function toRollout(tasks: readonly NodeTask[], execution: Execution): Rollout {
  const { intent, cluster, nodes, runnerNode, owned } = execution;
  const { mayBeOff } = findOptionalWorkers(cluster, nodes);
  const recoverySeconds = Object.fromEntries(
    storageSystems.map((one) => [one.name, recoverySecondsOf(one, execution)]),
  );
  return { tasks, runnerNode, intent, settings: cluster.operations, owned, mayBeOff, recoverySeconds };
}

/** Returns how long to wait for a storage system. A check of that storage in the settings sets the limit instead. */
function recoverySecondsOf(system: StorageSystem, { cluster, maxWaitSeconds }: Execution): number {
  const timeouts = cluster.checks.filter((check) => findCheckedStorage(check) === system).map(timeoutSeconds);
  return Math.min(timeouts.length > 0 ? Math.max(...timeouts) : system.recoverySeconds, maxWaitSeconds);
}

/**
 * Checks whether a failing check must still block later work: another round, or a cluster that waits for this cluster.
 * The other cluster can only detect a failing check Job from an unfinished journal.
 */
function hasFollowUp({ journal, cluster }: Execution): boolean {
  const { rounds = [] } = journal.current();
  return rounds.length > 1 || (cluster.isAwaited === true && checkJobsOf(cluster).some(guardsAll));
}

async function end(ending: RolloutEnd, state: ObservedState, execution: Execution): Promise<ExecutionResult> {
  switch (ending.kind) {
    case "finish":
      if (ending.warning) execution.progress.warn(ending.warning);
      return { state: "succeeded" };
    case "pause":
      return { state: "paused", reason: ending.reason, recoversSlowly: ending.wait?.recoversSlowly };
    case "cancel":
      return { state: "cancelled", reason: ending.reason };
    case "hand-over":
      return prepareHandover(ending.node, state.cluster, execution);
    case "stop":
      for (const [name, reason] of ending.failed) recordFault(name, "fail", reason, execution);
      for (const [name, reason] of ending.affectedNodes ?? []) recordFault(name, "fail-elsewhere", reason, execution);
      return { state: "failed", reason: ending.reason };
  }
}
