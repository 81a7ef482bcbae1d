/** Turns a wait that times out into a pause. A pause removes our cordons, except from a node that is still booting. */

import type { HealthCheck, OperationSettings } from "../../desired/cluster/cluster.ts";
import { isBuiltIn } from "../../health/gates/check-failure.ts";
import { waitsForTime } from "../../health/node-symptoms.ts";
import { revertHint } from "../../health/repair.ts";
import type { ErrorCode } from "../../shared/errors.ts";
import { durationInWords } from "../../shared/plain-text.ts";
import { isUnfinishedAfterCordon, mayBeCordoned } from "../state/node-attempt.ts";
import type { Reason } from "../state/operation.ts";
import { waitingCode } from "../state/operation-record.ts";
import { removeCheckHint, withFailingChecks } from "./describe-checks.ts";
import { acceptsFailures, findSuspects, isForCheck } from "./failing-checks.ts";
import { limitOf, obstacles } from "./obstacles.ts";
import type { Decision, Wait } from "./rollout.ts";
import { idleNodes, isReachable, type RolloutNode, type RolloutScope } from "./rollout-scope.ts";

/** The decision to wait, without a timeout, until a running action ends. */
export const waitForActions: Decision = { kind: "wait", waits: [] };

/** The longest total wait, as a multiple of the timeout. Changing messages could otherwise restart it forever. */
const maxTimeoutFactor = 3;

/** Decides to wait until any wait times out. Then pauses, or blames the change if the obstacle means `harm`. */
export function waitOrPause(waits: readonly Wait[], scope: RolloutScope, now: number): Decision {
  const overdue = findOverdue(waits, scope, now);
  if (overdue === undefined) return { kind: "wait", waits };
  if (obstacles[overdue.obstacle].meaning === "harm") return blameLatest(overdue, scope);

  const seconds = secondsOf(overdue, scope.plan.settings);
  const keptChanging = !hasLasted(overdue.message, seconds, scope, now);
  const limit = describeTimeout(overdue, seconds, keptChanging);

  const hasFlagFailed = keptChanging && isForCheck(overdue) && acceptsFailures(scope.plan.intent.consents);
  const isRemovable = overdue.check === undefined || !isBuiltIn(overdue.check);
  const hint = hasFlagFailed && isRemovable ? removeCheckHint : overdue.hint;
  const reason = timeoutReason({ message: `${describeWait(overdue)}. ${limit}`, hint, log: overdue.log });
  const decision = pause(reason, scope, overdue.check);
  return decision.kind === "pause" ? { ...decision, wait: overdue } : decision;
}

function describeTimeout({ obstacle }: Wait, seconds: number, keptChanging: boolean): string {
  if (obstacle === "storage_held" && seconds === 0) return "The storage can't recover without your help";
  if (!keptChanging) return `Timed out after ${durationInWords(seconds)}`;
  return `The status kept changing, and the wait timed out after ${durationInWords(maxTimeoutFactor * seconds)}`;
}

/** Returns the waits until one of them times out, and none afterward. The timeout ends the wait without a pause. */
export function waitBriefly(waits: readonly Wait[], scope: RolloutScope, now: number): readonly Wait[] {
  return findOverdue(waits, scope, now) ? [] : waits.map((wait) => ({ ...wait, seconds: Number.POSITIVE_INFINITY }));
}

/** Like `waitOrPause`, but first removes our cordons, because the storage doesn't recover on a cordoned node. */
export function waitUncordoned(waits: readonly Wait[], scope: RolloutScope, now: number): Decision {
  return uncordonAll(scope) ?? waitOrPause(waits, scope, now);
}

function uncordonAll(scope: RolloutScope): Decision | undefined {
  const cordoned = idleNodes(scope).filter((node) => node.hasCordon && isReachable(node) && !awaitsTime(node, scope));
  const actions = cordoned.map(({ name }) => ({ kind: "uncordon" as const, node: name }));
  return actions.length === 0 ? undefined : { kind: "start", actions };
}

/** Checks for a node whose boot was held up by time sync. It keeps its cordon, because no pod has run with its change. */
function awaitsTime({ name }: RolloutNode, { state }: RolloutScope): boolean {
  return state.failures.get(name)?.symptoms?.some(waitsForTime) === true;
}

/** Blames the changes that were made since the checks last passed. */
function blameLatest(wait: Wait, scope: RolloutScope): Decision {
  const nodes = findSuspects(scope);
  const reason = { code: "node_failed", message: describeWait(wait), hint: wait.hint };
  if (nodes.length === 0) return { kind: "stop", reason, failed: new Map() };

  const message = `${reason.message} after the change to ${nodes.join(", ")}`;
  const hint = `${revertHint} Otherwise run \`continue\` when the check passes.`;
  return { kind: "blame", nodes, failure: { ...reason, message, hint, symptoms: [{ kind: "check", text: message }] } };
}

function secondsOf({ seconds, obstacle }: Wait, settings: OperationSettings): number {
  return seconds ?? limitOf(obstacle, settings);
}

/** Finds a wait that has timed out. No wait times out while an action is running, because the action is progress. */
export function findOverdue(waits: readonly Wait[], scope: RolloutScope, now: number): Wait | undefined {
  if (scope.state.running.size > 0) return undefined;
  return waits.find((wait) => now >= deadlineOf(wait, scope.state.waitingSince, scope.plan.settings, now));
}

/** Returns when a wait times out unless its message changes, in Unix milliseconds. */
export function deadlineOf(wait: Wait, since: ReadonlyMap<string, number>, settings: OperationSettings, now: number) {
  const limitMs = secondsOf(wait, settings) * 1000;
  const startOf = (key: string) => since.get(key) ?? now;
  return Math.min(startOf(wait.message) + limitMs, startOf(subjectOf(wait)) + maxTimeoutFactor * limitMs);
}

/** Returns the key under which a wait is timed across its changing messages. */
export function subjectOf({ subject, obstacle }: Wait): string {
  return subject ?? obstacle;
}

function hasLasted(key: string, seconds: number, { state }: RolloutScope, now: number): boolean {
  return now - (state.waitingSince.get(key) ?? now) >= seconds * 1000;
}

/**
 * Uncordons the drained nodes, and then pauses. Fails instead if a node can't be uncordoned.
 *
 * @param awaited the check whose timeout is the cause
 */
export function pause(cause: Reason, scope: RolloutScope, awaited?: HealthCheck): Decision {
  if (scope.state.running.size > 0) return waitForActions;

  // Any other pause, such as for a maintenance window, ends without a user's decision.
  const reason = cause.code === waitingCode ? withFailingChecks(cause, scope.state, awaited) : cause;
  const nodes = [...scope.nodes.values()].filter((node) => !awaitsTime(node, scope));
  if (scope.state.cluster.kubernetes.kind !== "read") {
    const possiblyCordoned = nodes.filter((node) => mayHaveCordon(node, scope));
    return pauseOrStop(reason, possiblyCordoned, "kubernetes_unreachable");
  }

  const cordoned = nodes.filter(({ hasCordon }) => hasCordon);
  return uncordonAll(scope) ?? pauseOrStop(reason, cordoned, "unreachable");
}

/** Checks whether a node may still be cordoned, from the journal and the failures, when Kubernetes is unreachable. */
function mayHaveCordon({ name, entry }: RolloutNode, { state }: RolloutScope): boolean {
  const hasLostUncordon = isUnfinishedAfterCordon(entry) && state.failures.get(name)?.code === "kubernetes_unreachable";
  return mayBeCordoned(entry) || hasLostUncordon;
}

/** Pauses if no node stays cordoned. Otherwise those nodes fail with `code`. */
function pauseOrStop(reason: Reason, cordoned: readonly RolloutNode[], code: ErrorCode): Decision {
  if (cordoned.length === 0) return { kind: "pause", reason };

  const failure = { ...reason, code };
  return { kind: "stop", reason: failure, failed: new Map(cordoned.map(({ name }) => [name, failure])) };
}

/** Describes a wait in one line: `The check "GPU" is failing (gpu/plugin: status.numberReady is 0)`. */
export function describeWait({ message, evidence }: Wait): string {
  return evidence === undefined ? message : `${message} (${evidence})`;
}

/** Creates the reason for a pause after a timeout. */
export function timeoutReason({ message, hint, log }: Pick<Reason, "message" | "hint" | "log">): Reason {
  return { code: waitingCode, message, hint: hint ?? "Fix the cause, or wait until the cluster has recovered.", log };
}
