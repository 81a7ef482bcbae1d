/** The journal's types and query functions. `journal-schema.ts` describes the fields. */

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

/** How many `sentConfigs` to keep. A node can have the config being sent, a staged config, or the one before those. */
export const keptConfigs = 3;

/**
 * Truncates a hash to 96 bits, because a journal has several hashes for each node, and they don't compress.
 *
 * Short hashes only detect changes since the operation started. An approval is bound to the full digest.
 */
export const shortHash = (hash: string): string => hash.slice(0, 24);

/** Returns a short ID for the node's current boot. Unlike the boot time, the ID isn't affected by clock changes. */
export const shortBootId = ({ bootId }: { readonly bootId?: string }): string | undefined => bootId?.slice(-8);

/** Applies `shortHash` to each part of a digest. */
export function shortParts(parts: OperationRecord["digestParts"]): OperationRecord["digestParts"] {
  return Object.fromEntries(Object.entries(parts).map(([name, hash]) => [name, shortHash(hash)]));
}

/** Compares two hashes, either of which may be truncated. Two undefined hashes are equal. */
export function isSameHash(one: string | undefined, other: string | undefined): boolean {
  return (one && shortHash(one)) === (other && shortHash(other));
}

/** Checks whether the node is being reverted only because its change broke another node. */
export function isUndoing(record: NodeRecord | undefined): boolean {
  return record?.phase.kind === "reverting" && record.phase.cause === "other-node";
}

/** Checks whether the node's revert includes a network change that it had confirmed. */
export function undoesNetwork(record: NodeRecord | undefined): boolean {
  return record?.phase.kind === "reverting" && record.phase.withNetwork === true;
}

/** Checks whether the node may still have the network change that its revert is to remove. */
export function awaitsPreviousNetwork({ phase }: NodeRecord): boolean {
  return phase.kind === "reverting" && phase.withNetwork === true && !phase.hasSavedNetwork;
}

/** Checks whether a node has rebooted since its verification. False during a change, or if a boot ID is unknown. */
export function isUnplannedBoot(record: NodeRecord, boot: string | undefined): boolean {
  const expected = openChangeOf(record) ? undefined : record.verified?.boot;
  return boot !== undefined && expected !== undefined && boot !== expected;
}

/** Returns the node's *open change*: a change that has begun but isn't verified. Undefined if there is none. */
export function openChangeOf(record: NodeRecord | undefined): OpenChange | undefined {
  const phase = record?.phase;
  if (phase?.kind !== "changing" && phase?.kind !== "failed" && phase?.kind !== "reverting") return undefined;
  return { changeKind: phase.changeKind, before: phase.before, revertsAt: phase.revertsAt };
}

/** Returns the node's state from before its change, or undefined once the change is done. */
export function baselineOf(record: NodeRecord | undefined): Baseline | undefined {
  return record && "before" in record.phase ? record.phase.before : undefined;
}

/** Like `baselineOf`, but prefers a baseline whose verification is deferred until a revert ends. */
export function unverifiedBaseline(record: NodeRecord | undefined): Baseline | undefined {
  return record?.deferredBaseline ?? baselineOf(record);
}

/** Checks whether the node has a change that hasn't passed both its verification and the user's checks. */
export function hasUnverifiedChange(record: NodeRecord): boolean {
  return unverifiedBaseline(record) !== undefined;
}

/** Checks whether the node's latest change has passed verification. The node then has to stay healthy. */
export function isVerified(record: NodeRecord): boolean {
  return record.verified !== undefined && openChangeOf(record) === undefined;
}

/** Checks that a verified change can be undone completely while the node keeps running. */
export function revertsWithoutReboot({ revertible }: NodeRecord): boolean {
  return revertible !== undefined && !revertible.hasRebooted && !revertible.before.keptUntilReboot;
}

/** Names the nodes that pass `isVerified`. */
export function listVerifiedNames({ nodes }: Pick<OperationRecord, "nodes">): readonly string[] {
  return nodes.filter(isVerified).map(({ name }) => name);
}

/** Checks whether the round has no more work on the node. */
export function isFinished(record: NodeRecord | undefined): boolean {
  return isDone(record) || record?.phase.kind === "unchanged";
}

/** Checks whether the node's change in the current round is complete, apart from the user's checks. */
export function isDone(record: NodeRecord | undefined): boolean {
  return record?.phase.kind === "stable" || record?.phase.kind === "done";
}

/** How long a resumed operation waits for a node whose boot timeout has already expired. */
export const resumeSeconds = 60;

/**
 * Returns the seconds left until a node's boot times out.
 *
 * The timeout starts when the node is taken down, and doesn't restart when the operation is resumed.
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

/** The reason code of a pause after a wait timed out. */
export const waitingCode = "waiting";
/** The reason code of a pause before the job's time limit. */
export const timeLimitCode = "time_limit";
/** The reason code that replaces `timeLimitCode` if the next run couldn't be started. */
export const noNextRunCode = "next_run_missing";

/** Checks whether the operation is paused because of its job's time limit. */
export function isBetweenJobs(record: OperationRecord | undefined): boolean {
  return pauseReasonOf(record) === timeLimitCode;
}

/** Checks whether the operation is paused because a wait timed out. */
export function isWaiting(record: OperationRecord | undefined): boolean {
  return pauseReasonOf(record) === waitingCode;
}

/** Checks whether the sync workflow may resume the operation. Only such operations store a `desiredStateHash`. */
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

/** Checks whether the current round reverts a failed change. An operation without rounds counts as one round. */
export function isRevertRound({ nodesToRevert, rounds }: Pick<OperationRecord, "nodesToRevert" | "rounds">): boolean {
  return rounds === undefined ? nodesToRevert.length > 0 : rounds[0]?.isRevert === true;
}
