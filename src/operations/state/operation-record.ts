/** The journal's types, and the questions that it answers. `journal-schema.ts` describes its fields. */

import type { OperationSettings } from "../../desired/cluster/cluster.ts";
import type { Stored } from "../../shared/stored-schema.ts";
import type {
  approvalSchema,
  attemptSchema,
  baselineSchema,
  carryoverSchema,
  journalSchema,
  nodeSchema,
  openChangeSchema,
  phaseSchema,
  roundSchema,
} from "./journal-schema.ts";
import type { WorkName } from "./operation.ts";
import { pauseReasonOf, pauseTimeOf } from "./operation-status.ts";

export interface OperationRecord extends Stored<typeof journalSchema> {}
export interface JournalApproval extends Stored<typeof approvalSchema> {}
export interface NodeRecord extends Stored<typeof nodeSchema> {}
export interface Attempt extends Stored<typeof attemptSchema> {}
export interface OpenChange extends Stored<typeof openChangeSchema> {}
export interface Baseline extends Stored<typeof baselineSchema> {}
export interface Carryover extends Stored<typeof carryoverSchema> {}
export type NodePhase = Stored<typeof phaseSchema>;
export type Round = Stored<typeof roundSchema>;

export const emptyCarryover: Carryover = {
  checkBaseline: { kind: "not-recorded" },
  evictedApps: [],
  formerPodHosts: [],
  inconclusiveAttempts: [],
  afterJobsDue: false,
};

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

/** Compares two hashes, of which either may be cut. */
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
  return { changeKind: phase.changeKind, before: phase.before, revertsAt: phase.revertsAt };
}

/** Returns how the node was before its change, as long as that change isn't done. */
export function baselineOf(record: NodeRecord | undefined): Baseline | undefined {
  return record && "before" in record.phase ? record.phase.before : undefined;
}

/** As `baselineOf`, but also while the node's verification waits for the end of a revert. */
export function unverifiedBaseline(record: NodeRecord | undefined): Baseline | undefined {
  return record?.deferredBaseline ?? baselineOf(record);
}

/** Checks whether the node has a change that hasn't passed both its verification and the user's checks. */
export function hasUnverifiedChange(record: NodeRecord): boolean {
  return unverifiedBaseline(record) !== undefined;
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

/** Lists the names of the nodes with this fault. */
export function namesWithFault(fault: NodeRecord["fault"], { nodes }: OperationRecord): readonly string[] {
  return nodes.filter((entry) => entry.fault === fault).map(({ name }) => name);
}

/** The reason of a pause for something that has taken too long. */
export const waitingCode = "waiting";
/** The reason of a pause before the job's time limit. */
export const timeLimitCode = "time_limit";
/** The reason that is reported instead, if no run could be started after such a pause. */
export const noNextRunCode = "next_run_missing";

/** Checks whether the operation has paused for its job's time limit, and nothing has stopped it since. */
export function isBetweenJobs(record: OperationRecord | undefined): boolean {
  return pauseReasonOf(record) === timeLimitCode;
}

/** Checks whether the operation has paused because it has waited too long, and nothing has stopped it since. */
export function isWaiting(record: OperationRecord | undefined): boolean {
  return pauseReasonOf(record) === waitingCode;
}

/** Checks whether the sync workflow may resume the operation. */
export function isScheduled(record: Pick<OperationRecord, "approval"> | undefined): boolean {
  return record?.approval?.desiredStateHash !== undefined;
}

/** Time for the next run to get a runner, and to plan. */
export const nextRunMs = 15 * 60_000;

/** Checks whether an operation's next run is still expected. Until then, other operations wait for it. */
export function awaitsNextRun(record: OperationRecord | undefined, now: number): boolean {
  return record !== undefined && isBetweenJobs(record) && now - pauseTimeOf(record) < nextRunMs;
}

/** Names the work that a sync with these rounds starts with. Other commands have no rounds. */
export function workOf(rounds: readonly Round[] | undefined): WorkName {
  return rounds?.[0]?.kind ?? "command";
}
