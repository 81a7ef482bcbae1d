/**
 * The state that all steps of a running operation share, and the functions that turn an error or a stop into a result.
 */

import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import type { KubernetesJob } from "../../desired/config/parse-job.ts";
import type { KeyedHash } from "../../diff/keyed-hash.ts";
import type { OperationIntent } from "../../health/intent.ts";
import type { PodName } from "../../health/probes.ts";
import type { Departure } from "../../health/storage/ask-storage.ts";
import { isOutage, UserError } from "../../shared/errors.ts";
import type { KeptSnapshot } from "../ports/snapshot-store.ts";
import { isOnlyTimeout } from "../rules/classify-failure.ts";
import type { LateFailure } from "../rules/rollout.ts";
import { timeoutReason } from "../rules/wait-or-pause.ts";
import { mayBeCordoned } from "../state/node-attempt.ts";
import type { Reason } from "../state/operation.ts";
import { type Baseline, waitingCode } from "../state/operation-record.ts";
import type { FinalState } from "../state/operation-status.ts";
import type { Journal } from "./journal.ts";
import type { ExecutionPorts, NodeTask } from "./node-task.ts";
import type { Observer } from "./observer.ts";
import type { Timing } from "./poll.ts";
import type { ProgressLog } from "./record-progress.ts";
import type { StorageReader } from "./storage-reader.ts";

export interface Execution extends Timing {
  /** Id of the operation. */
  readonly id: string;
  readonly cluster: Cluster;
  /** All nodes of the cluster, because the gates for one node depend on the others. */
  readonly nodes: readonly Node[];
  /** What the operation is about to do, as input for the gates. A sync replaces the intent for each round. */
  intent: OperationIntent;
  /** The names of the nodes that this operation may uncordon. */
  readonly owned: ReadonlySet<string>;
  readonly ports: ExecutionPorts;
  readonly progress: ProgressLog;
  readonly journal: Journal;
  readonly observer: Observer;
  readonly storage: StorageReader;
  /** The nodes that are about to go down or aren't back in service yet, by name. */
  readonly leaving: Map<string, Departure>;
  /** The nodes that are changing now. */
  readonly underWay: Set<string>;
  /** The nodes whose action has failed, and may still be cleaning up. No other node may start meanwhile. */
  readonly failing: Set<string>;
  /** Each node's state before this process last changed the node, by node name. */
  readonly previousStates: Map<string, PreviousState>;
  /** The YAML of each node's network settings before the operation changed them, by node name. */
  readonly previousNetworks: Map<string, string>;
  /** Ends a node's action, and discards its result. It has an entry for each action that hasn't been collected. */
  readonly interrupters: Map<string, AbortController>;
  /** The longest wait for a check. This limit leaves a workflow run enough time for the actual change. */
  readonly maxWaitSeconds: number;
  /** The images that this process has already pulled. Each entry identifies a node and an image. */
  readonly pulled: Set<string>;
  /** The Kubernetes Jobs that the plan lists. */
  readonly jobs: readonly KubernetesJob[];
  /** The Jobs with `when: before` that have passed in this process. */
  readonly passedJobs: Set<KubernetesJob>;
  /** The reports are publicly readable. */
  readonly isPublished: boolean;
  /** The name of the node that hosts the runner, if the runner is in the cluster. */
  readonly runnerNode: string | undefined;
  readonly runnerPod: PodName | undefined;
  /** Stops after the current nodes. `signal` stops immediately. */
  readonly stop: AbortSignal;
  /** Returns a reason to pause before the next change, such as a closed maintenance window. */
  readonly reasonToPause?: (next: NextWork) => Promise<Reason | undefined>;
  /** The etcd snapshots that this run has taken, newest first. */
  readonly snapshots: KeptSnapshot[];
  /** Returns the cluster's keyed hash function. Undefined if no control plane node has provided its key. */
  readonly readKey: () => Promise<KeyedHash | undefined>;
  /** Set by `guardChangedNodes` once it has undone a change. The operation then starts no more work. */
  lateFailure?: LateFailure & { readonly undoing: Promise<unknown>; isKnownToRollout?: boolean };
}

/**
 * The data for a rollback that can't be stored in the journal.
 * It is kept in memory, so a resumed run doesn't have it.
 */
export interface PreviousState {
  /** The previous machine config, including secrets. Undefined if the task can't be rolled back. */
  readonly config: Uint8Array | undefined;
  /** The node's health before the change, including the probe results. */
  readonly before: Baseline;
  /** The task that has changed the node. */
  readonly task: NodeTask;
}

/** Describes the upcoming work for `reasonToPause`. */
export interface NextWork {
  readonly disrupts: boolean;
  /**
   * A long step, such as a DaemonSet rollout, is in progress.
   * Only the run's time limit may pause the operation now.
   */
  readonly isMidStep?: boolean;
  /** Skips the check for a newer commit, because the default branch was just read. */
  readonly trustsCommit?: boolean;
}

export interface ExecutionResult {
  readonly state: FinalState;
  readonly reason?: Reason;
  /** The operation has paused for storage that can take longer than the timeout to recover from any reboot. */
  readonly recoversSlowly?: boolean;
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
  return { code: "cancelled", message: "Canceled in the middle of a step" };
}

/** Returns the reason for an error as `reasonOf` does, but turns an outage into a reason to pause. */
export function reasonToEnd(error: unknown, signal: AbortSignal): Reason {
  const reason = reasonOf(error, signal);
  return isOutage(error) ? timeoutReason(reason) : reason;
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

/**
 * Turns an error into a result, if the rollout's rules haven't handled the error.
 *
 * A temporary problem pauses the operation, unless a node may still be cordoned. Any other error is passed to `fail`.
 */
export function pauseOrFail(error: unknown, execution: Execution, node?: Node): ExecutionResult {
  const reason = reasonToEnd(error, execution.signal);
  const mayPause = isOnlyTimeout(reason) && !execution.signal.aborted && !execution.journal.nodes().some(mayBeCordoned);
  return mayPause ? { state: "paused", reason: timeoutReason(reason) } : fail(error, execution, node);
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
