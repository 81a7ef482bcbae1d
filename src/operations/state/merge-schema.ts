/** What a cluster that follows the default branch remembers, besides the journal. Times are Unix milliseconds. */
import * as z from "zod/mini";
import { type Stored, storedObject } from "../../shared/stored-schema.ts";

/** Ids and values are the keyed hashes of a `ComparedField`. */
const fieldSchema = storedObject({
  /** What the default branch said when we last compared. */
  gitValue: z.string(),
  /**
   * The values known to be ours: last applied, or found equal to Git. A value that is being sent comes last.
   * An absent field has the value `unset`, so the list is empty only until the first value is known.
   */
  lastAppliedValues: z.array(z.string()),
  /** Git has changed the field since the node last matched it. */
  isDue: z.optional(z.boolean()),
});

/** By the node's address and the field's id. */
const valuesSchema = z.record(z.string(), z.record(z.string(), z.string()));

/** What a command on an open pull request has sent. The requester is a login. */
const trialSchema = storedObject({ pullRequest: z.int(), requester: z.string(), values: valuesSchema });

/** A change that has failed. */
const failureSchema = storedObject({
  part: z.enum(["talos", "kubernetes", "config"]),
  values: valuesSchema,
  /** The default branch has wanted it. One that was tried on a pull request may be merged later. */
  wasInGit: z.optional(z.boolean()),
});

export const lastAppliedSchema = storedObject({
  hashKeyId: z.string(),
  /** By address, because a renamed file renames its node. Then by the field's id. */
  nodes: z.record(z.string(), z.record(z.string(), fieldSchema)),
  failures: z.array(failureSchema),
  /** The only part that a cluster without `onMerge: sync` keeps too. */
  trials: z.array(trialSchema),
  /** The latest failure outside an operation that `failures` includes. */
  failedAt: z.optional(z.number()),
  /** See `suspendedSince`. */
  cancelledAt: z.optional(z.number()),
  resumedAt: z.optional(z.number()),
  /** The commit of the last comparison, if all nodes matched it. */
  syncedCommit: z.optional(z.string()),
});

const pullSchema = storedObject({
  number: z.int(),
  /** Its last commit before the merge. */
  headSha: z.string(),
  headRef: z.string(),
  /** The person has only turned on auto-merge, and may never have seen the last commit. */
  isAutoMerge: z.optional(z.boolean()),
});

/** One move of the default branch. A merge is a push with a pull request. */
const pushSchema = storedObject({
  /** GitHub's id. A force push can bring the same commit a second time. */
  id: z.int(),
  /** The head of the branch after it. */
  sha: z.string(),
  /** Undefined if it has created the branch. */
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
  /** The time of the latest push that had to ask, has failed, or was aborted or superseded. */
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
export type Failure = Stored<typeof failureSchema>;
export type Trial = Stored<typeof trialSchema>;
export type LastApplied = Stored<typeof lastAppliedSchema>;
export type MergedPull = Stored<typeof pullSchema>;
export type Push = Stored<typeof pushSchema>;
export type Soak = Stored<typeof soakSchema>;

/** A part is undefined if it is missing, or isn't authentic. */
export interface MergeState {
  readonly applied?: LastApplied;
  readonly handled?: Stored<typeof handledSchema>;
  readonly soak?: Soak;
}

/** Each part is replaced on its own. `null` removes the soak. */
export type MergeStateChange = Omit<MergeState, "soak"> & { readonly soak?: Soak | null };
