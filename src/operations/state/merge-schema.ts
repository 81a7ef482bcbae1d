/** What a cluster that follows the default branch remembers, besides the journal. Times are Unix milliseconds. */
import * as z from "zod/mini";
import { type Stored, storedObject } from "../../shared/stored-schema.ts";

/** Ids and values are the keyed hashes of a `ComparedField`. */
const fieldSchema = storedObject({
  /** What the default branch said when we last compared. */
  git: z.string(),
  /** What we last left on the node, are about to send, or found equal to Git. Empty if we don't know. */
  left: z.array(z.string()),
  /** Git has changed the field since the node last matched it. */
  isDue: z.optional(z.boolean()),
});

/** A change that has failed or was aborted. */
const stopSchema = storedObject({
  cause: z.enum(["failed", "aborted"]),
  part: z.enum(["talos", "kubernetes", "config"]),
  /** The values that it was to set, by the node's address and the field's id. */
  values: z.record(z.string(), z.record(z.string(), z.string())),
  /** The default branch has wanted it. One that was tried on a pull request may be merged later. */
  wasInGit: z.optional(z.boolean()),
});

export const lastAppliedSchema = storedObject({
  /** Identifies the key of the hashes. */
  key: z.string(),
  /** By address, because a renamed file renames its node. Then by the field's id. */
  nodes: z.record(z.string(), z.record(z.string(), fieldSchema)),
  stops: z.array(stopSchema),
  /** The latest abort or failure outside an operation that `stops` includes. */
  stoppedAt: z.optional(z.number()),
  /** The commit of the last comparison, if all nodes matched it. */
  matched: z.optional(z.string()),
});

const pullSchema = storedObject({
  number: z.int(),
  /** Its last commit before the merge. */
  headSha: z.string(),
  headRef: z.string(),
  /** The person has only turned on auto-merge, and may never have seen the last commit. */
  isAutomatic: z.optional(z.boolean()),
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
  /** Set once it has its outcome: the workers that were off, for which it still waits. */
  off: z.optional(z.array(z.string())),
  /** The time of the latest push that had to ask, has failed, or was aborted or superseded. */
  refusedAt: z.optional(z.number()),
});

/** How long a cluster has run its desired state. */
export const soakSchema = storedObject({
  /** A keyed hash of that state. */
  state: z.string(),
  since: z.number(),
  /** The cluster's latest push when it was last examined. */
  push: z.optional(storedObject({ id: z.int(), checkedSha: z.string() })),
});

export type FieldRecord = Stored<typeof fieldSchema>;
export type Stop = Stored<typeof stopSchema>;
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
