/** What the steps of a running operation share, and the ways in which it can end. */

import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import type { KubernetesJob } from "../../desired/config/parse-job.ts";
import type { OperationIntent } from "../../health/intent.ts";
import { isOutage, UserError } from "../../shared/errors.ts";
import type { KeptSnapshot } from "../ports/snapshot-store.ts";
import { isOnlyLate } from "../rules/classify-failure.ts";
import { tooLong } from "../rules/wait-or-pause.ts";
import { mayBeCordoned } from "../state/node-attempt.ts";
import type { Reason } from "../state/operation.ts";
import { type Baseline, waitingCode } from "../state/operation-record.ts";
import type { FinalState } from "../state/operation-status.ts";
import type { PodName } from "./drain-pods.ts";
import type { Journal } from "./journal.ts";
import type { ExecutionPorts, NodeTask } from "./node-task.ts";
import type { Observer } from "./observer.ts";
import type { Timing } from "./poll.ts";
import type { ProgressLog } from "./record-progress.ts";

export interface Execution extends Timing {
  /** Id of the operation. */
  readonly id: string;
  readonly cluster: Cluster;
  /** All nodes of the cluster, because the gates for one node depend on the others. */
  readonly nodes: readonly Node[];
  /** Each round of a sync has its own. */
  intent: OperationIntent;
  /** The nodes that it may uncordon. */
  readonly owned: ReadonlySet<string>;
  readonly ports: ExecutionPorts;
  readonly progress: ProgressLog;
  readonly journal: Journal;
  readonly observer: Observer;
  /** The nodes that are changing now. */
  readonly underWay: Set<string>;
  /** The nodes whose action has failed, and may still be cleaning up. No other node may start meanwhile. */
  readonly failing: Set<string>;
  /** By node: how it was before the last change that this process has made there. */
  readonly previousStates: Map<string, PreviousState>;
  /** No check is waited for longer, so that the wait leaves a run time for the work. */
  readonly maxWaitSeconds: number;
  /** The images that this process has pulled ahead, each with its node. */
  readonly pulled: Set<string>;
  /** The Kubernetes Jobs that the plan lists. */
  readonly jobs: readonly KubernetesJob[];
  /** Those with `when: before` that have passed in this process. */
  readonly passedJobs: Set<KubernetesJob>;
  /** Anyone can read the reports. */
  readonly isPublished: boolean;
  /** The runner's node. */
  readonly runnerNode: string | undefined;
  readonly runnerPod: PodName | undefined;
  /** Stops after the current nodes. `signal` stops immediately. */
  readonly stop: AbortSignal;
  /** Asked before a node changes. */
  readonly reasonToPause?: (next: NextWork) => Promise<Reason | undefined>;
  /** An operation takes at most one. */
  snapshot?: KeptSnapshot;
}

/** What a revert can use, but the journal can't hold. It is the only state of a node that a new process lacks. */
export interface PreviousState {
  /** It has secrets. Undefined if the task can't be reverted. */
  readonly config: Uint8Array | undefined;
  /** With the results of the probes. */
  readonly before: Baseline;
  /** The task that has changed the node. */
  readonly task: NodeTask;
}

export interface NextWork {
  readonly disrupts: boolean;
  /** A long step, such as a rollout, has just advanced. Only the run's time limit interrupts it. */
  readonly isMidStep?: boolean;
  /** The default branch was read a moment ago. */
  readonly trustsCommit?: boolean;
}

export interface ExecutionResult {
  readonly state: FinalState;
  readonly reason?: Reason;
  /** An internal error. It is thrown again after the lock is released. */
  readonly bug?: unknown;
}

/**
 * Turns an error into the reason that the report shows.
 *
 * The message of an internal error can contain secrets, so it isn't shown.
 */
export function reasonOf(error: unknown, signal: AbortSignal): Reason {
  if (error instanceof UserError) {
    const { code, message, hint, log } = error;
    return { code, message, log, hint };
  }

  if (!signal.aborted) return { code: "bug", message: "Internal error. See the log for details" };
  return { code: "cancelled", message: "Canceled in the middle of a step", hint: "Run `continue` to resume." };
}

/** Returns the reason for an error as `reasonOf` does, but turns an outage into a reason to pause. */
export function reasonToEnd(error: unknown, signal: AbortSignal): Reason {
  const reason = reasonOf(error, signal);
  return isOutage(error) ? tooLong(reason.message, reason.hint) : reason;
}

/**
 * Turns an error into a failed or cancelled result, and marks the node that has failed.
 *
 * @param node the current node, if any
 */
export function fail(error: unknown, execution: Execution, node?: Node): ExecutionResult {
  const reason = reasonOf(error, execution.signal);
  if (execution.signal.aborted) {
    if (node) recordFault(node.name, "interrupt", reason, execution);
    return { state: "cancelled", reason };
  }

  if (node) recordFault(node.name, "fail", { ...reason, log: undefined }, execution);
  return { state: "failed", reason, bug: bugOf(error, execution.signal) };
}

/** As `fail`, for an error between two rollouts. If it only means "not yet" or "unknown", the operation pauses. */
export function conclude(error: unknown, execution: Execution, node?: Node): ExecutionResult {
  const reason = reasonToEnd(error, execution.signal);
  const mayPause = isOnlyLate(reason) && !execution.signal.aborted && !execution.journal.nodes().some(mayBeCordoned);
  return mayPause ? { state: "paused", reason: tooLong(reason.message, reason.hint) } : fail(error, execution, node);
}

/** Returns the error if it is internal: neither a `UserError` nor the result of a cancellation. */
export function bugOf(error: unknown, signal: AbortSignal): unknown {
  return error instanceof UserError || signal.aborted ? undefined : error;
}

/** Records a node's fault in the journal, and adds the reason to the report. */
export function recordFault(
  name: string,
  kind: "fail" | "fail-elsewhere" | "interrupt",
  reason: Reason,
  { progress, journal }: Execution,
): void {
  progress.explain(name, reason);
  journal.note(name, { kind });
}

/**
 * Returns a cancelled result if the operation was asked to stop.
 *
 * @param pause why the operation would have paused otherwise. A problem that it waited for stays in the message.
 */
export function checkStop({ stop, signal, journal }: Execution, pause?: Reason): ExecutionResult | undefined {
  const by = journal.abortedBy();
  if (by === undefined && !stop.aborted && !signal.aborted) return undefined;

  const stopped = by === undefined ? "Stopped before the next node" : `Aborted by ${by}`;
  const message = pause?.code === waitingCode ? `${stopped}. ${pause.message}` : stopped;
  return { state: "cancelled", reason: { code: "cancelled", message, by } };
}
