/** The input and the output of `decide`, as plain data. */

import type { HealthCheck, OperationSettings } from "../../desired/cluster/cluster.ts";
import type { AppStatus } from "../../health/apps/read-app-statuses.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { CheckFailure } from "../../health/gates/check-failure.ts";
import type { OperationIntent } from "../../health/intent.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { Storage } from "../../health/storage/system-reading.ts";
import type { Problem } from "../../shared/errors.ts";
import type { Reason } from "../state/operation.ts";
import type { PlannedTask, TaskStatus } from "../state/planned-task.ts";
import type { ObstacleName } from "./obstacles.ts";

/** The approved plan for applying one change to a set of nodes: a command, a sync round, or a Kubernetes component. */
export interface Rollout {
  /** In the order of the plan. */
  readonly tasks: readonly PlannedTask[];
  /** The node that this process runs on, if it runs in the cluster. */
  readonly runnerNode?: string;
  readonly intent: OperationIntent;
  readonly settings: OperationSettings;
  /** The nodes that the operation may uncordon. */
  readonly owned: ReadonlySet<string>;
  /** The workers that may be powered off on purpose. */
  readonly mayBeOff?: readonly string[];
  /** How long to wait for each storage system to recover, by its name. Default: the system's own limit. */
  readonly recoverySeconds?: Readonly<Record<string, number>>;
  /** No work follows, so a false check at the end only causes a warning, unless it has `onFailure: revert`. */
  readonly endsDespiteChecks?: boolean;
}

/** What is known at one moment, apart from the journal. Nothing in it outlives the process. */
export interface ObservedState {
  readonly cluster: ClusterObservation;
  /** The task status of each node that is next, or the reason why the status couldn't be read. */
  readonly statuses: ReadonlyMap<string, TaskStatus | Reason>;
  /** The failures that aren't accepted. Undefined if the checks weren't run: see `canRunChecks`. */
  readonly failedChecks: readonly FailedCheck[] | undefined;
  /** Default: the cluster has no replicated storage. */
  readonly storage?: Storage;
  /** The storage's faults that aren't accepted. They only block work if they are worse than the baseline. */
  readonly storageFailures?: readonly FailedCheck[];
  /** The nodes whose action has stopped, because the storage could no longer spare them. */
  readonly heldBack?: ReadonlySet<string>;
  /** The failures that `--allow failing-checks` accepts. Undefined if the checks weren't run. */
  readonly acceptedChecks?: readonly FailedCheck[];
  /** The evicted apps that should be back by now. */
  readonly apps?: readonly AppStatus[];
  /** The Jobs with `when: before` have yet to run. */
  readonly awaitsBeforeJobs?: boolean;
  /** The nodes with an action that hasn't ended. */
  readonly running: ReadonlySet<string>;
  /** A running action has failed, and is still cleaning up. */
  readonly isFailing: boolean;
  /** The failures by node name, oldest first. */
  readonly failures: ReadonlyMap<string, Failure>;
  readonly lateFailure?: LateFailure;
  /** Set if a user has aborted the operation. */
  readonly stop?: Reason;
  /** Set if no new work may start, such as outside a maintenance window. */
  readonly hold?: Reason;
  /** When each ongoing wait began, in Unix milliseconds. Each wait has two keys: its message and its subject. */
  readonly waitingSince: ReadonlyMap<string, number>;
  /** When this process began the rollout, in Unix milliseconds. */
  readonly startedAt: number;
}

export interface FailedCheck extends CheckFailure {
  /** How long to wait for the check to pass. */
  readonly seconds: number;
  /** The log of a check Job. */
  readonly log?: string;
}

export interface Failure extends Reason {
  /** The action that failed. Undefined if `decide` found the failure in an observation. */
  readonly action?: Action["kind"];
  /** Set if the node was unhealthy. */
  readonly symptoms?: readonly Symptom[];
  /** The name of the `operations` timeout that expired. */
  readonly limit?: string;
}

/** A verified node has failed, and the guard has begun to undo a change on other nodes. */
export interface LateFailure {
  /** The node that has failed. */
  readonly name: string;
  readonly message: string;
  /** The undo includes a network change that the other nodes had confirmed. */
  readonly withNetwork: boolean;
  /** The node has failed in an earlier run too. */
  readonly isRepeat: boolean;
}

export type Action =
  | ChangeAction
  // `watch` only waits until the node is stable. `undo` reverts a config because it failed on another node.
  | { readonly kind: "watch" | "undo" | "uncordon"; readonly node: string }
  // If `isHarm` is false, the cause of the failure is unknown, and the revert tests whether it was the change.
  | { readonly kind: "revert"; readonly node: string; readonly isHarm: boolean };

/** Does what is left of a node's work, and verifies the node. */
export interface ChangeAction {
  readonly kind: "change";
  readonly node: string;
  readonly status: TaskStatus;
  /** The value to store in `OpenChange.changeKind`. */
  readonly changeKind: string | undefined;
  /** The value to store in `Baseline.passedChecks`. */
  readonly passedChecks: boolean;
  /** The journal's new `acceptedFailures`. Undefined if they stay the same. */
  readonly acceptedFailures?: readonly string[];
  /** No node has been verified with this kind of change yet. */
  readonly isFirst: boolean;
}

/** A condition that the rollout waits for. A different message counts as progress, and restarts the timeout. */
export interface Wait extends Problem {
  readonly obstacle: ObstacleName;
  /** Identifies the wait across changing messages. Defaults to the obstacle. */
  readonly subject?: string;
  /** Set if the wait is for one of the user's checks. */
  readonly check?: HealthCheck;
  /** The observed details. Unlike the message, they may change without restarting the timeout. */
  readonly evidence?: string;
  /** The log to report if the wait ends in a pause. */
  readonly log?: string;
  /** The timeout. Defaults to the obstacle's limit. */
  readonly seconds?: number;
  /** The wait is for storage that can take longer than the timeout to recover from any reboot. */
  readonly recoversSlowly?: boolean;
}

export type Decision =
  | { readonly kind: "start"; readonly actions: readonly Action[] }
  | { readonly kind: "run-before-jobs" }
  // Without waits, only the end of a running action can change the decision.
  | { readonly kind: "wait"; readonly waits: readonly Wait[] }
  | SettleDecision
  // The deferred verification of these nodes is due.
  | { readonly kind: "reopen"; readonly nodes: readonly string[] }
  | { readonly kind: "blame"; readonly nodes: readonly string[]; readonly failure: Failure }
  | RolloutEnd;

/** These decisions only record an observation in the journal. */
export type SettleDecision =
  // The checks have passed after these nodes were changed.
  | { readonly kind: "settle"; readonly nodes: readonly string[]; readonly knownFailures: readonly string[] }
  | { readonly kind: "settle-apps"; readonly settled: readonly AppStatus[] };

export type RolloutEnd =
  | { readonly kind: "finish"; readonly warning?: GateFinding }
  | { readonly kind: "hand-over"; readonly node: string }
  | { readonly kind: "pause"; readonly reason: Reason; readonly wait?: Wait }
  | { readonly kind: "cancel"; readonly reason: Reason }
  | {
      readonly kind: "stop";
      readonly reason: Reason;
      readonly failed: ReadonlyMap<string, Reason>;
      /** The other nodes that still have the config that has failed. */
      readonly affectedNodes?: ReadonlyMap<string, Reason>;
    };
