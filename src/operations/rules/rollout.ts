/** The input and the output of `decide`, as plain data. */

import type { OperationSettings } from "../../desired/cluster/cluster.ts";
import type { AppStatus } from "../../health/apps/read-app-statuses.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { CheckFailure } from "../../health/gates/run-checks.ts";
import type { OperationIntent } from "../../health/intent.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { Problem } from "../../shared/errors.ts";
import type { Reason } from "../state/operation.ts";
import type { PlannedTask, TaskStatus } from "../state/planned-task.ts";
import type { ObstacleName } from "./obstacles.ts";

/** The approved plan for taking one change through some nodes: a command, a round of a sync, or a Kubernetes component. */
export interface Rollout {
  /** In the order of the plan. */
  readonly tasks: readonly PlannedTask[];
  /** The node that this process runs on, if it runs in the cluster. */
  readonly runnerNode?: string;
  readonly intent: OperationIntent;
  readonly settings: OperationSettings;
  /** The nodes that the operation may uncordon. */
  readonly owned: ReadonlySet<string>;
  /** The workers that their owner switches off and on. */
  readonly mayBeOff?: readonly string[];
  /** Nothing follows this rollout that a false check would have to hold back. */
  readonly endsDespiteChecks?: boolean;
}

/** What is known at one moment, apart from the journal. Nothing in it outlives the process. */
export interface ObservedState {
  readonly cluster: ClusterObservation;
  /** For the nodes that are next: how far their work has come, or why that can't be told. */
  readonly statuses: ReadonlyMap<string, TaskStatus | Reason>;
  /** The checks that fail. Undefined if the checks weren't run: see `canRunChecks`. */
  readonly checks: readonly FailedCheck[] | undefined;
  /** The evicted apps that should be back by now. */
  readonly apps?: readonly AppStatus[];
  /** The Jobs with `when: before` have yet to run. */
  readonly awaitsBeforeJobs?: boolean;
  /** The nodes with an action that hasn't ended. */
  readonly running: ReadonlySet<string>;
  /** One of these actions has failed, and is still cleaning up. */
  readonly isFailing: boolean;
  /** By node, in the order in which they happened. */
  readonly failures: ReadonlyMap<string, Failure>;
  /** Set if a person has asked to stop. */
  readonly stop?: Reason;
  /** Set if no new work may start, such as outside a maintenance window. */
  readonly hold?: Reason;
  /** By the message of a wait, and by its subject: since when it has lasted without a break, in Unix milliseconds. */
  readonly waitingSince: ReadonlyMap<string, number>;
  /** When this process began the rollout, in Unix milliseconds. */
  readonly startedAt: number;
}

export interface FailedCheck extends CheckFailure {
  /** How long it is waited for. */
  readonly seconds: number;
  /** Of a Job. */
  readonly log?: string;
}

export interface Failure extends Reason {
  /** Undefined if `decide` itself has found it. */
  readonly action?: Action["kind"];
  /** Set if the node was unhealthy. */
  readonly symptoms?: readonly Symptom[];
  /** The setting under `operations` whose time ran out. */
  readonly limit?: string;
}

export type Action =
  | ChangeAction
  // `watch` only waits until the node is stable. `undo` takes a config off a node because another node has failed with it.
  | { readonly kind: "watch" | "undo" | "uncordon"; readonly node: string }
  // Without `isHarm`, the revert shows whose fault the failure is.
  | { readonly kind: "revert"; readonly node: string; readonly isHarm: boolean };

/** Does what is left of a node's work, and verifies the node. */
export interface ChangeAction {
  readonly kind: "change";
  readonly node: string;
  readonly status: TaskStatus;
  /** For `OpenChange.changeKind`. */
  readonly changeKind: string | undefined;
  /** For `Baseline.passedChecks`. */
  readonly passedChecks: boolean;
  /** No node has been verified with this kind of change yet. */
  readonly isFirst: boolean;
}

/** Another message counts as progress, and starts the time again. */
export interface Wait extends Problem {
  readonly obstacle: ObstacleName;
  /** What it waits for, whatever the message says. Default: the obstacle. */
  readonly subject?: string;
  /** What was observed. It may differ each time. */
  readonly evidence?: string;
  /** For `Reason.log`, if the wait ends in a pause. */
  readonly log?: string;
  /** How long it may last (default: the obstacle's limit). */
  readonly seconds?: number;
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
  // The checks have passed with the change of these nodes.
  | { readonly kind: "settle"; readonly nodes: readonly string[]; readonly knownFailures: readonly string[] }
  | { readonly kind: "settle-apps"; readonly settled: readonly AppStatus[] };

export type RolloutEnd =
  | { readonly kind: "finish"; readonly warning?: GateFinding }
  | { readonly kind: "hand-over"; readonly node: string }
  | { readonly kind: "pause" | "cancel"; readonly reason: Reason }
  | {
      readonly kind: "stop";
      readonly reason: Reason;
      readonly failed: ReadonlyMap<string, Reason>;
      /** The other nodes that still have the config that has failed. */
      readonly affectedNodes?: ReadonlyMap<string, Reason>;
    };
