/** The journal as it is stored in the cluster. It has all that `continue` needs. */
import type { NodeState, OperationState, StepName } from "./operation.ts";

export interface OperationRecord {
  readonly version: 1;
  readonly id: string;
  /** In canonical form. `continue` parses it again. */
  readonly command: string;
  readonly cluster: string;
  /** The commit of the desired config. */
  readonly revision: string;
  readonly requester: string;
  readonly startedAt: number;
  readonly state: OperationState;
  /** The digest of the plan that was approved last, at the start or for `continue`. */
  readonly digest: string;
  /** The parts of the first plan's digest, see `digestPlan` and `shortHash`. */
  readonly digestParts: Readonly<Record<string, string>>;
  /** The position in etcd's log at the start. A lower one later means that the journal came back with a snapshot. */
  readonly raftIndex?: number;
  /** In execution order. */
  readonly nodes: readonly NodeRecord[];
  /** What is left of a sync. The steps in `nodes` belong to the first round. */
  readonly rounds?: readonly Round[];
  /** How many workers have been verified, by a hash of their kind of change. The batches grow with it. */
  readonly verifiedKinds?: Readonly<Record<string, number>>;
  /** The code of the reason, while the state is `paused`. */
  readonly pausedFor?: string;
  /** Unix milliseconds, while the state is `paused`. */
  readonly pausedAt?: number;
  readonly approval?: JournalApproval;
  /** Who stands behind a command from GitHub. The runs that continue it have no approval of their own. */
  readonly runApproval?: RunApproval;
  /** SHA-256 of the ticket that the next run gets after a pause for the time limit. Each run replaces it. */
  readonly ticketHash?: string;
}

export interface RunApproval extends Pick<JournalApproval, "at" | "pullRequest" | "requester" | "approvedBy"> {
  /** The cluster's settings for approvals at that time. */
  readonly rules: string;
}

/** A keyed hash of what a plan asks for. Unlike a digest, it doesn't depend on the commit. */
export interface PlanState {
  /** The nodes, with their configs, secrets and images. */
  readonly desired: string;
}

/** Lets the sync workflow resume a sync without a new approval. */
export interface JournalApproval extends PlanState {
  /** `review`: the merge wasn't an approval, and a reviewer gave one. */
  readonly kind: "merge" | "review" | "command";
  /** When it was given, in Unix milliseconds. It expires, and a later `abort` ends it. */
  readonly at: number;
  readonly pullRequest?: number;
  readonly requester: { readonly login: string; readonly id: number };
  readonly approvedBy: readonly string[];
}

/** One pass of a sync over some nodes. */
export type Round = { readonly nodes: readonly string[] } & (
  | { readonly kind: "config" | "nodes" } // `nodes` installs the desired image too
  | { readonly kind: "kubernetes" | "talos"; readonly version: string } // `talos` is a version on the way
);

export interface NodeRecord {
  readonly name: string;
  readonly state: NodeState;
  /** The latest step. It is stored before it starts. */
  readonly step?: StepName;
  /** All steps started since `bootTime` was recorded. Resuming repeats early steps, so `step` can go backwards. */
  readonly steps?: readonly StepName[];
  /** When the call that takes the node down was about to be sent, Unix milliseconds. */
  readonly disruptedAt?: number;
  /** Boot time before the first step, in Unix seconds. */
  readonly bootTime?: number;
  /** Talos version, schematic and boot entry before the first step: `v1.13.8 3765…`. */
  readonly ran?: string;
  /** The target image. */
  readonly image?: string;
  /** An earlier round of a sync has changed the node. */
  readonly changedEarlier?: boolean;
  /** The `shortHash` of the latest configs that a sync has sent. */
  readonly sent?: readonly string[];
  /** Present from the start of a change until it is verified. An operation that takes over inherits it. */
  readonly before?: Baseline;
  /** The node has stayed healthy after a change. It is looked at again before each further node. */
  readonly verified?: boolean;
  /** Its key in `verifiedKinds`, until its work has ended. A change that is partly made looks like another kind. */
  readonly kind?: string;
  /** When Talos ends an unconfirmed try, Unix milliseconds. */
  readonly revertsAt?: number;
  /** Why the node is being reverted. It is only shown. */
  readonly failure?: string;
}

/** A node before its change. */
export interface Baseline {
  /** SHA-256 of the config to go back to. Undefined if the change can't be reverted. */
  readonly config?: string;
  /** As `NodeRecord.ran`. */
  readonly system: string;
  readonly kubernetesName?: string;
  readonly memberId?: string;
  /** The extensions that a custom image has to keep. */
  readonly extensions?: readonly string[];
  /** What was wrong already, such as `service/etcd`. */
  readonly symptoms: readonly string[];
  readonly passedChecks: boolean;
  /** Its own API server has answered this runner, and has to do so again. */
  readonly servedApi?: boolean;
}

/** A node has one of these: the config that is being sent, one that is staged, or the one before them. */
export const keptConfigs = 3;

/**
 * Cuts a hash to 96 bits. A journal has several for each node, and they don't compress.
 *
 * They only show that something has changed since the start. An approval is bound to the whole digest.
 */
export const shortHash = (hash: string): string => hash.slice(0, 24);

/** Cuts each part of a digest, for the journal. */
export function shortParts(parts: OperationRecord["digestParts"]): OperationRecord["digestParts"] {
  return Object.fromEntries(Object.entries(parts).map(([name, hash]) => [name, shortHash(hash)]));
}

/** Compares two hashes, of which either may be cut. Journals of earlier versions have whole ones. */
export function isSameHash(one: string | undefined, other: string | undefined): boolean {
  return (one && shortHash(one)) === (other && shortHash(other));
}

/** Checks whether any of these steps was started. It may not have reached the node. */
export function hasStarted(record: NodeRecord | undefined, ...steps: readonly StepName[]): boolean {
  return steps.some((step) => record?.steps?.includes(step));
}

/** The reason of a pause before the job's time limit. */
export const timeLimitCode = "time_limit";
/** The reason that is reported instead, if no run could be started after such a pause. */
export const noNextRunCode = "next_run_missing";

/** Checks whether the operation has paused for its job's time limit, and nothing has stopped it since. */
export function isBetweenJobs(record: OperationRecord | undefined): boolean {
  return record?.state === "paused" && record.pausedFor === timeLimitCode;
}

/** Time for the next run to get a runner, and to plan. */
const nextRunMs = 15 * 60_000;

/** Checks whether an operation's next run is still expected. Until then, other operations wait for it. */
export function awaitsNextRun(record: OperationRecord | undefined, now: number): boolean {
  return isBetweenJobs(record) && now - (record?.pausedAt ?? 0) < nextRunMs;
}

/** Checks whether work on the node has begun and not ended. A pulled image alone leaves nothing to finish. */
export function isInterrupted(record: NodeRecord | undefined): boolean {
  if (record?.step === undefined || record.state === "done") return false;
  return (record.steps ?? []).some((step) => step !== "pull") || record.step !== "pull";
}

/** Checks whether the operation has failed or was cancelled. Only a person may resume it. */
export function isStopped(
  record: OperationRecord,
): record is OperationRecord & { readonly state: "failed" | "cancelled" } {
  return record.state === "failed" || record.state === "cancelled";
}
