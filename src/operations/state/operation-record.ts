/** The journal as it is stored in the cluster. It has all that `continue` needs. */

import type { OperationSettings } from "../../desired/cluster/cluster.ts";
import type { EffectBaseline } from "../../health/effects/judge-mismatches.ts";
import type { ElectedComponent } from "../../health/probes.ts";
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
  /** How many nodes have been verified, by a hash of their kind of change. More workers go at once as it grows. */
  readonly verifiedKinds?: Readonly<Record<string, number>>;
  /** Hashes of what was wrong with the checks when they last let the operation go on. Undefined until they have run. */
  readonly knownFailures?: readonly string[];
  /** The nodes on which this operation replaces the change of an unfinished one. A check can't hold that up. */
  readonly undone?: readonly string[];
  /** Hashes of the configs that the operation replaces. They show whether a later one takes it back. */
  readonly oldConfigs?: readonly string[];
  /** The boot time of the first verified node that has rebooted by itself, in Unix seconds. */
  readonly firstRestartAt?: number;
  /** The nodes that had no taint before their change, so pods could go there. An operation that takes over inherits this. */
  readonly formerHosts?: readonly string[];
  /** The tries that have ended without showing whose fault the problem was. An operation that takes over inherits this. */
  readonly doubts?: readonly { readonly node: string; readonly at: number }[];
  /** The Jobs with `when: after` have yet to pass. An operation that takes over inherits this. */
  readonly owesAfterJobs?: boolean;
  /** The hook whose pod may still run. An operation that takes over inherits this. */
  readonly hook?: { readonly namespace: string; readonly name: string };
  /** Who has given it up with `abort`. What it has left no longer blocks other commands. */
  readonly givenUpBy?: string;
  /** The code of the reason, while the state is `paused`. */
  readonly pausedFor?: string;
  /** Unix milliseconds, while the state is `paused` or `handed-over`. */
  readonly pausedAt?: number;
  /** Missing for an operation from the CLI. */
  readonly approval?: JournalApproval;
}

/** Who stands behind an operation from GitHub. The runs that resume it have no approval of their own. */
export interface JournalApproval {
  /** `merge`: a push or merge was the approval. `review`: it wasn't, and a reviewer gave one. */
  readonly kind: "merge" | "review" | "command";
  /** When it was given, in Unix milliseconds. It expires, and a later `abort` ends it. */
  readonly at: number;
  readonly pullRequest?: number;
  /** The id of the push or merge that it syncs. A command has none. */
  readonly push?: number;
  readonly requester: { readonly login: string; readonly id: number };
  readonly approvedBy: readonly string[];
  /** The cluster's settings for approvals at that time. */
  readonly rules: string;
  /**
   * Set if the sync workflow may resume the operation: a keyed hash of the nodes with their configs, secrets and
   * images. Unlike a digest, it doesn't depend on the commit.
   */
  readonly desired?: string;
}

/** One pass of a sync over some nodes. */
export type Round = { readonly nodes: readonly string[] } & (
  | { readonly kind: "config" | "nodes" } // `nodes` installs the desired image too
  | { readonly kind: "kubernetes" | "talos"; readonly version: string } // `talos` is a version on the way
);

/** A node's phase, and the log of what was sent to it. */
export interface NodeRecord {
  readonly name: string;
  readonly phase: NodePhase;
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
  /** An earlier round of a sync, or an earlier component of a Kubernetes upgrade, has changed the node. */
  readonly changedEarlier?: boolean;
  /** The `shortHash` of the latest configs that a sync has sent. */
  readonly sent?: readonly string[];
  /** Hashes of the config fields that its latest change has set, in any round. */
  readonly fields?: readonly string[];
  /** The node has stayed healthy after a change in any round. It has to stay so until the operation ends. */
  readonly verified?: boolean;
  /** The `shortBootId` with which it was verified. */
  readonly verifiedBoot?: string;
  /** It has rebooted by itself since it was first verified. */
  readonly restarted?: boolean;
  /** The keys of the probes that its test pod passed when it was last verified. */
  readonly podKeys?: readonly string[];
}

/**
 * How far a node has come in the current round.
 *
 * A good change goes from `pending` over `changing` and `stable` to `done`.
 */
export type NodePhase =
  | { readonly kind: "pending" | "handed-over" }
  | ({ readonly kind: "changing" | "failed" } & OpenChange)
  // The node is verified, but the checks have yet to pass with its change.
  | { readonly kind: "stable"; readonly before: Baseline }
  | { readonly kind: "done" | "unchanged" }
  | ({ readonly kind: "reverting"; readonly failure: string } & OpenChange);

/** A change that has begun, and isn't verified. An operation that takes over inherits `before`. */
export interface OpenChange {
  /** Its key in `verifiedKinds`. It is stored, because a change that is partly made looks like another kind. */
  readonly change?: string;
  /** Undefined if the change has no effect to verify, as with a staged config. */
  readonly before?: Baseline;
  /** When Talos ends an unconfirmed try, Unix milliseconds. */
  readonly revertsAt?: number;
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
  /** The checks had let the change start. Only then can it be to blame for them. */
  readonly passedChecks: boolean;
  /** Its own API server has answered this runner, and has to do so again. */
  readonly servedApi?: boolean;
  /** The endpoints at which the node has accepted a new connection, and has to do so again. */
  readonly endpoints?: readonly string[];
  /** Undefined if the command allows the change to have no effect. */
  readonly effects?: EffectBaseline;
  /** The keys of the probes that it has passed, and when, in Unix milliseconds. */
  readonly abilities?: {
    readonly keys: readonly string[];
    readonly at: number;
    /** An earlier operation has rebooted the node since. */
    readonly hasRebooted?: boolean;
    /** The node had lost one of them to an earlier change already. */
    readonly hasOlderLoss?: boolean;
  };
  /** These components of the node have to lead before it is verified. */
  readonly mustLead?: readonly ElectedComponent[];
}

/** A node has one of these: the config that is being sent, one that is staged, or the one before them. */
export const keptConfigs = 3;

/**
 * Cuts a hash to 96 bits. A journal has several for each node, and they don't compress.
 *
 * They only show that something has changed since the start. An approval is bound to the whole digest.
 */
export const shortHash = (hash: string): string => hash.slice(0, 24);

/** Tells one boot of a node from the next. Unlike the boot time, it doesn't move when the clock is set. */
export const shortBootId = ({ bootId }: { readonly bootId?: string }): string | undefined => bootId?.slice(-8);

/** Cuts each part of a digest, for the journal. */
export function shortParts(parts: OperationRecord["digestParts"]): OperationRecord["digestParts"] {
  return Object.fromEntries(Object.entries(parts).map(([name, hash]) => [name, shortHash(hash)]));
}

/** Compares two hashes, of which either may be cut. Journals of earlier versions have whole ones. */
export function isSameHash(one: string | undefined, other: string | undefined): boolean {
  return (one && shortHash(one)) === (other && shortHash(other));
}

/** Checks whether any of these steps was started. It may not have reached the node. */
export function hasStarted(record: Pick<NodeRecord, "steps"> | undefined, ...steps: readonly StepName[]): boolean {
  return steps.some((step) => record?.steps?.includes(step));
}

/** Checks whether the node's change in this round has taken it down. */
export function hasRebootedFor(record: Pick<NodeRecord, "steps"> | undefined): boolean {
  return hasStarted(record, "reboot", "rollback", "upgrade");
}

/** Returns what the journal has of a node's change, unless that is verified or hasn't begun. */
export function openChangeOf(record: NodeRecord | undefined): OpenChange | undefined {
  const phase = record?.phase;
  if (phase?.kind !== "changing" && phase?.kind !== "failed" && phase?.kind !== "reverting") return undefined;
  return { change: phase.change, before: phase.before, revertsAt: phase.revertsAt };
}

/** Returns how the node was before its change, as long as that change isn't done. */
export function baselineOf(record: NodeRecord | undefined): Baseline | undefined {
  return record && "before" in record.phase ? record.phase.before : undefined;
}

/** Checks whether the round has no more work on the node. */
export function isFinished(record: NodeRecord | undefined): boolean {
  return isDone(record) || record?.phase.kind === "unchanged";
}

/** Checks whether the node has got its change of this round. */
export function isDone(record: NodeRecord | undefined): boolean {
  return record?.phase.kind === "stable" || record?.phase.kind === "done";
}

/** How long a resumed operation waits for a node that is overdue already. */
export const resumeSeconds = 60;

/**
 * Returns the seconds that a node still has to come back.
 *
 * A node's time to boot counts from when it was taken down. Resuming doesn't start it again.
 */
export function bootSecondsLeft(
  record: Pick<NodeRecord, "disruptedAt" | "steps"> | undefined,
  limits: OperationSettings,
  now: number,
): number {
  if (record?.disruptedAt === undefined) return 0;

  const installSeconds = hasStarted(record, "upgrade") ? limits.installSeconds : 0;
  const passedSeconds = Math.max(0, Math.floor((now - record.disruptedAt) / 1000));
  return Math.max(0, limits.rebootSeconds + installSeconds - passedSeconds);
}

/** Checks whether the node was about to be cordoned, and its work hasn't ended. */
export function wasCordoned(record: NodeRecord): boolean {
  return !isFinished(record) && hasStarted(record, "cordon");
}

/** Checks whether a cordon may still be there. It is for the times when Kubernetes can't be asked. */
export function mayBeCordoned(record: NodeRecord): boolean {
  return wasCordoned(record) && record.step !== "uncordon";
}

const shownStates: Readonly<Record<NodePhase["kind"], NodeState>> = {
  pending: "not-started",
  "handed-over": "handed-over",
  changing: "running",
  failed: "failed",
  stable: "done",
  done: "done",
  unchanged: "unchanged",
  reverting: "failed",
};

/**
 * Lists the nodes of a journal with the states that a report shows.
 *
 * @param carriers the nodes that keep its change, although that has failed
 */
export function statesIn(
  { nodes }: OperationRecord,
  carriers: readonly string[],
): readonly { readonly name: string; readonly state: NodeState }[] {
  return nodes.map(({ name, phase }) => ({
    name,
    state: carriers.includes(name) ? "keeps-bad-change" : shownStates[phase.kind],
  }));
}

/** The reason of a pause for something that has taken too long. */
export const waitingCode = "waiting";
/** The reason of a pause before the job's time limit. */
export const timeLimitCode = "time_limit";
/** The reason that is reported instead, if no run could be started after such a pause. */
export const noNextRunCode = "next_run_missing";

/** Checks whether the operation has paused for its job's time limit, and nothing has stopped it since. */
export function isBetweenJobs(record: OperationRecord | undefined): boolean {
  return record?.state === "paused" && record.pausedFor === timeLimitCode;
}

/** Checks whether the operation has paused because it has waited too long, and nothing has stopped it since. */
export function isWaiting(record: OperationRecord | undefined): boolean {
  return record?.state === "paused" && record.pausedFor === waitingCode;
}

/** Checks whether the sync workflow may resume the operation. */
export function isScheduled(record: Pick<OperationRecord, "approval"> | undefined): boolean {
  return record?.approval?.desired !== undefined;
}

/** Time for the next run to get a runner, and to plan. */
const nextRunMs = 15 * 60_000;

/** Checks whether an operation's next run is still expected. Until then, other operations wait for it. */
export function awaitsNextRun(record: OperationRecord | undefined, now: number): boolean {
  return isBetweenJobs(record) && now - (record?.pausedAt ?? 0) < nextRunMs;
}

/** Checks whether the operation has failed or was cancelled. Only a person may resume it. */
export function isStopped(
  record: OperationRecord,
): record is OperationRecord & { readonly state: "failed" | "cancelled" } {
  return record.state === "failed" || record.state === "cancelled";
}
