/** The progress of an operation. Step names and states are part of the result JSON, so don't rename them. */

import type { StageName } from "../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Problem } from "../../shared/errors.ts";
import type { Component } from "../../talos/images/kubernetes-images.ts";
import type { Role } from "../../talos/role.ts";

/**
 * The steps that write to a node or to Kubernetes. The journal records each one.
 * `stepEffects` in node-attempt.ts says what it leaves behind.
 */
export type WriteStep =
  | "apply"
  | "confirm"
  | "cordon"
  | "defragment"
  | "delete-node"
  | "drain"
  | "install"
  | "kubelet"
  | "leave-etcd"
  | "manifests"
  | "move-leader"
  | "proxy"
  | "pull"
  | "reboot"
  | "reset"
  | "restore"
  | "revert"
  | "rollback"
  | "shutdown"
  | "static-pods"
  | "uncordon"
  | "upgrade";

/** The name of any step. `check` covers the reads before a write: the baseline, a dry run or the gates. */
export type StepName =
  | WriteStep
  | StageName
  | "check"
  | "diff"
  | "disarm"
  | "job-after"
  | "job-before"
  | "lock"
  | "snapshot"
  | "storage"
  | "verify"
  | "wait";

/** The unit of work that a node's phase refers to: a command, a round of a sync, or a part of a Kubernetes upgrade. */
export type WorkName = "command" | "config" | "nodes" | "talos" | "kubernetes" | Component | "manifests";

export interface StepProgress {
  readonly name: StepName;
  readonly state: "running" | "done" | "failed" | "skipped";
  /** Unix milliseconds. */
  readonly startedAt: number;
  readonly endedAt?: number;
  /** Progress or result: `4 pods left`, `v1.13.9`. */
  readonly detail?: string;
  /** When the wait that `detail` describes times out unless there is progress, in Unix milliseconds. */
  readonly deadline?: number;
}

/** The node states in reports. `reverted` and `keeps-bad-change` mean that the change later failed on another node. */
export const nodeStates = [
  "waiting",
  "running",
  "partly-done",
  "done",
  "unchanged",
  "failed",
  "reverted",
  "keeps-bad-change",
  "not-started",
  "handed-over",
] as const;
export type NodeState = (typeof nodeStates)[number];

/** Checks whether the node's change failed, on this node or another. Later progress must not hide such a state. */
export function hasGoneWrong(state: NodeState): boolean {
  return state === "failed" || state === "reverted" || state === "keeps-bad-change";
}

export interface NodeProgress {
  readonly name: string;
  readonly role: Role;
  readonly state: NodeState;
  /** The plan found nothing to do. The node is still rechecked when its turn comes. */
  readonly expectsNoWork?: boolean;
  readonly steps: readonly StepProgress[];
  readonly reason?: Reason;
}

export interface Reason extends Problem {
  /** A gate's or an error's code. */
  readonly code: string;
  /** The last log lines of the failed component, preceded by a title. */
  readonly log?: string;
  /** The user who aborted the operation. */
  readonly by?: string;
  /** The operation resumes automatically in the next maintenance window. */
  readonly isScheduled?: boolean;
}

/** Checks whether resuming would only repeat the failure. The repository or the command has to change first. */
export function isFinal(reason: Pick<Reason, "code"> | undefined): boolean {
  return ["canary_failed", "config_rejected", "rollback_failed"].includes(reason?.code ?? "");
}

/**
 * `handed-over`: another run resumes the operation, because the runner's own node is next.
 * `paused`: it stopped between two nodes, such as at the end of a maintenance window, and can be resumed.
 */
export const operationStates = [
  "running",
  "succeeded",
  "failed",
  "refused",
  "cancelled",
  "paused",
  "handed-over",
] as const;
export type OperationState = (typeof operationStates)[number];

export interface OperationProgress {
  /** Stays the same when the operation is resumed: `20261123-084026-upgrade-1f3c`. */
  readonly id: string;
  /** The command in its canonical form. */
  readonly command: string;
  readonly cluster: string;
  /** The repository has other clusters, so the commands in hints have to name this one. */
  readonly hasNeighbors?: boolean;
  readonly revision: string;
  readonly requester: string;
  readonly state: OperationState;
  /** Unix milliseconds. */
  readonly startedAt: number;
  readonly endedAt?: number;
  /** The working time of all runs, from the closed journal. */
  readonly workedMs?: number;
  /** When the current run has resumed the operation, and how long the earlier runs have worked. */
  readonly resumed?: { readonly at: number; readonly workedMs: number };
  /** For `bootstrap`: all selected stages. Each becomes one of `steps` when it starts. */
  readonly stages?: readonly StageName[];
  /** Steps that belong to no single node. */
  readonly steps: readonly StepProgress[];
  /** In execution order. */
  readonly nodes: readonly NodeProgress[];
  /** After a cancellation: the nodes that are in the middle of a change, including inherited ones outside `nodes`. */
  readonly unsettledNodes?: readonly string[];
  readonly findings: readonly GateFinding[];
  /** Informational sentences for the report, such as which checks were skipped. */
  readonly notes?: readonly string[];
  readonly reason?: Reason;
  readonly timeLeft?: TimeLeft;
}

/** Checks whether a finding was raised at the end of the operation, rather than by its plan. */
export function isLateWarning({ code }: { readonly code: string }): boolean {
  return code === "check_still_false";
}

/** The estimated remaining time. It stops counting down while a batch takes longer than expected. */
export interface TimeLeft {
  /** When the current batch is expected to end, in Unix milliseconds. */
  readonly batchEndsAt: number;
  /** The expected duration of the remaining batches. */
  readonly laterMs: number;
}

/** Edits that make the repository match the cluster. */
export interface SuggestedChange {
  readonly changes: readonly {
    readonly file: string;
    readonly line: number;
    readonly before: string;
    readonly after: string;
  }[];
  /** Values for which no line in the repository was found. */
  readonly unplaced: readonly { readonly path: string; readonly value: string }[];
}
