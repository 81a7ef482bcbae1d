/** The state that automatic sync stores in the cluster, besides the journal. Times are Unix milliseconds. */

import * as z from "zod/mini";
import type { InactiveChange } from "../../diff/inactive-schema.ts";
import type { InstallResult } from "../../diff/install-schema.ts";
import { type Stored, storedObject } from "../../shared/stored-schema.ts";

/** The record of one field on one node. IDs and values are the keyed hashes of a `ComparedField`. */
const fieldSchema = storedObject({
  /** The default branch's value at the last comparison. */
  gitValue: z.string(),
  /**
   * The values known to be ours: last applied, or found equal to Git. A value that is being sent comes last.
   * An absent field has the value `unset`, so the list is empty only until the first value is known.
   */
  lastAppliedValues: z.array(z.string()),
  /** Git has changed the field since the node last matched it. */
  isDue: z.optional(z.boolean()),
});

/** Hashed values, by node address and then by field ID. */
const valuesSchema = z.record(z.string(), z.record(z.string(), z.string()));

/** The values that a command on an open pull request applied. `requester` is a GitHub login. */
const trialSchema = storedObject({ pullRequest: z.int(), requester: z.string(), values: valuesSchema });

/** How an operation has failed, for the plans that would apply its change again. See decision 26. */
const failureReportSchema = storedObject({
  /** The names of the nodes on which the change failed. Empty if they are unknown, or if no node was at fault. */
  nodes: z.array(z.string()),
  /** The change failed on one node, which was healthy again after its rollback. */
  wasRolledBack: z.optional(z.boolean()),
  /** Whether a revert in Git may help. See `isChangeSuspected`. Missing if that is unknown. */
  isChangeSuspected: z.optional(z.boolean()),
  /** The operation's reason, redacted. Missing if the operation couldn't record its own failure. */
  reason: z.optional(z.string()),
  /** The workflow run, or the sync's check. Missing for the CLI. */
  url: z.optional(z.string()),
});

const failureSchema = storedObject({
  part: z.enum(["talos", "kubernetes", "config"]),
  values: valuesSchema,
  /** The change has been on the default branch. Otherwise, it is from a pull request that may be merged later. */
  wasInGit: z.optional(z.boolean()),
  report: z.optional(failureReportSchema),
});

export const lastAppliedSchema = storedObject({
  /** Identifies the key of all hashes below. If the cluster's key changes, the record is ignored. */
  hashKeyId: z.string(),
  /**
   * The records by node address and then by field ID.
   * Names aren't stable, because renaming a file renames its node.
   */
  nodes: z.record(z.string(), z.record(z.string(), fieldSchema)),
  failures: z.array(failureSchema),
  trials: z.array(trialSchema),
  /** The time of the latest failure outside an operation that was added to `failures`. */
  failedAt: z.optional(z.number()),
  /** Automatic sync is suspended from a cancellation until a later `resumedAt`. See `suspendedSince`. */
  cancelledAt: z.optional(z.number()),
  resumedAt: z.optional(z.number()),
  /** The commit of the last comparison, if all nodes matched it. */
  syncedCommit: z.optional(z.string()),
});

const pullSchema = storedObject({
  number: z.int(),
  /** The pull request's last commit before the merge. */
  headSha: z.string(),
  headRef: z.string(),
  /** The user only enabled auto-merge, and may never have seen the last commit. */
  isAutoMerge: z.optional(z.boolean()),
});

/** An update of the default branch. A merge is a push with a pull request. */
const pushSchema = storedObject({
  /** GitHub's ID of the push. The commit isn't unique, because a force push can restore an earlier commit. */
  id: z.int(),
  /** The head of the branch after the push. */
  sha: z.string(),
  /** The head of the branch before the push. Undefined if the push created the branch. */
  before: z.optional(z.string()),
  by: storedObject({ login: z.string(), id: z.int() }),
  at: z.number(),
  pull: z.optional(pullSchema),
});

export const handledSchema = storedObject({
  /** The latest push of the cluster's files that a run has seen. */
  push: pushSchema,
  status: z.discriminatedUnion("kind", [
    // A push is `open` until its sync has an outcome.
    storedObject({ kind: z.enum(["open", "ended"]) }),
    // The other nodes are synced. These workers were off, and are synced when they return.
    storedObject({ kind: z.literal("waiting-for-workers"), workers: z.array(z.string()) }),
  ]),
  /** The time of the latest push whose sync required confirmation, failed, or was aborted or superseded. */
  refusedAt: z.optional(z.number()),
  /** The time of the latest push that had to wait because of an abort. */
  suspendedAt: z.optional(z.number()),
});

/** How long a cluster has run its desired state. */
export const soakSchema = storedObject({
  desiredStateHash: z.string(),
  since: z.number(),
  /** The cluster's latest push when it was last examined. */
  push: z.optional(storedObject({ id: z.int(), checkedSha: z.string() })),
});

export type FieldRecord = Stored<typeof fieldSchema>;
export type FailedChange = Stored<typeof failureSchema>;
export type FailureReport = Stored<typeof failureReportSchema>;
export type Trial = Stored<typeof trialSchema>;
export type LastApplied = Stored<typeof lastAppliedSchema>;
export type MergedPull = Stored<typeof pullSchema>;
export type Push = Stored<typeof pushSchema>;
export type Soak = Stored<typeof soakSchema>;

/** The stored state of earlier syncs. A part is undefined if it is missing, or isn't authentic. */
export interface MergeState {
  readonly applied?: LastApplied;
  readonly handled?: Stored<typeof handledSchema>;
  readonly soak?: Soak;
  readonly inactive?: readonly InactiveChange[];
  /** The result of each node's last installer, by node address. */
  readonly installs?: Readonly<Record<string, InstallResult>>;
}

/** An update that replaces only the given parts. `null` removes the soak. */
export type MergeStateChange = Omit<MergeState, "soak"> & { readonly soak?: Soak | null };
