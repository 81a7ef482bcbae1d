/** The journal's types, and the questions that it answers. `journal-schema.ts` describes its fields. */

import type { OperationSettings } from "../../desired/cluster/cluster.ts";
import type { Stored } from "../../shared/stored-schema.ts";
import type {
  approvalSchema,
  attemptSchema,
  baselineSchema,
  journalSchema,
  nodeSchema,
  openChangeSchema,
  phaseSchema,
  roundSchema,
} from "./journal-schema.ts";
import type { NodeState, WorkName } from "./operation.ts";

export interface OperationRecord extends Stored<typeof journalSchema> {}
export interface JournalApproval extends Stored<typeof approvalSchema> {}
export interface NodeRecord extends Stored<typeof nodeSchema> {}
export interface Attempt extends Stored<typeof attemptSchema> {}
export interface OpenChange extends Stored<typeof openChangeSchema> {}
export interface Baseline extends Stored<typeof baselineSchema> {}
export type NodePhase = Stored<typeof phaseSchema>;
export type Round = Stored<typeof roundSchema>;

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

/** Checks whether a change is coming off the node only because it has harmed another node. */
export function isUndoing(record: NodeRecord | undefined): boolean {
  return record?.phase.kind === "reverting" && record.phase.cause === "other-node";
}

/** Checks whether a verified node is known to have another boot than the one that it was verified with. */
export function isUnplannedBoot(record: NodeRecord, boot: string | undefined): boolean {
  const expected = openChangeOf(record) ? undefined : record.verified?.boot;
  return boot !== undefined && expected !== undefined && boot !== expected;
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

/** As `baselineOf`, but also while the node's verification waits for the end of a revert. */
export function unverifiedOf(record: NodeRecord | undefined): Baseline | undefined {
  return record?.deferred ?? baselineOf(record);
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
export function bootSecondsLeft(disruption: Attempt["disruption"], limits: OperationSettings, now: number): number {
  if (disruption === undefined) return 0;

  const installSeconds = disruption.by === "upgrade" ? limits.installSeconds : 0;
  const passedSeconds = Math.max(0, Math.floor((now - disruption.at) / 1000));
  return Math.max(0, limits.rebootSeconds + installSeconds - passedSeconds);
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
  reverted: "reverted",
};

/**
 * Lists the nodes of a journal with the states that a report shows.
 *
 * @param affectedNodes the nodes that keep its change, although that has failed
 */
export function statesIn(
  { nodes }: OperationRecord,
  affectedNodes: readonly string[],
): readonly { readonly name: string; readonly state: NodeState }[] {
  return nodes.map(({ name, phase }) => ({
    name,
    state: affectedNodes.includes(name) ? "keeps-bad-change" : shownStates[phase.kind],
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

/** Names the work that a sync with these rounds starts with. Other commands have no rounds. */
export function workOf(rounds: readonly Round[] | undefined): WorkName {
  return rounds?.[0]?.kind ?? "command";
}
