/** What the on-merge journey needs from GitHub. */
import type { Command } from "../chatops/command.ts";
import type { Identity } from "../chatops/permission.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { OperationPlan, PreparePorts } from "../operations/engine/planning/operation-spec.ts";
import type { Clock } from "../operations/ports/clock.ts";
import type { ClusterLock } from "../operations/ports/cluster-lock.ts";
import type { MergeNotice } from "../report/operation/render-merge-notice.ts";

/** A pull request that was merged into the default branch. */
export interface Merge {
  readonly number: number;
  /** Its last commit before the merge. */
  readonly headSha: string;
  /** A commit on the default branch that contains it. */
  readonly sha: string;
  readonly by: Identity;
  /** Unix milliseconds. */
  readonly at: number;
}

export interface PlanComment {
  readonly parts: readonly string[];
  /** Unix milliseconds. */
  readonly postedAt: number;
  /** It stays true if the edit is undone. */
  readonly isEdited: boolean;
}

/** Each outcome ends the merge's approval, except `superseded`: that passes it on to the next merge. */
export type MergeOutcome = "succeeded" | "not-active" | "partial" | "asked" | "failed" | "cancelled" | "superseded";

/** How long a cluster has run its desired state. */
export interface Soak {
  /** A keyed hash of that state. */
  readonly state: string;
  /** Unix milliseconds. */
  readonly since: number;
}

/** `confirmed`: the nodes match the commit and are healthy now. `soaking`: they were, and weren't asked again. */
export type Standing =
  | { readonly kind: "held"; readonly reason: string }
  | { readonly kind: "soaking" | "confirmed"; readonly since: number };

/** What a cluster tells those that come after it, about one commit at one time. */
export type ClusterReport = Standing & { readonly cluster: string; readonly sha: string; readonly at: number };

/** Gets the report of another cluster, for one that needs this much soak. Undefined if there is none. */
export type ReadReport = (cluster: string, soakMs: number) => Promise<ClusterReport | undefined>;

/** The merges that changed one cluster's files. */
export interface MergeHistory {
  /** Newest first, from this commit back. */
  list(sha: string): AsyncIterable<Merge>;
  /** As `list`, whichever files they changed. */
  listAll(sha: string): AsyncIterable<Merge>;
  /** False if it was merged before `onMerge` was turned on. */
  expectsSync(merge: Merge): Promise<boolean>;
  /** True only for an outcome that `saveOutcome` has recorded. */
  hasOutcome(merge: Merge): Promise<boolean>;
  /** Ends the approval by editing the plan comment, which nobody can undo. */
  saveOutcome(merge: Merge, outcome: MergeOutcome): Promise<void>;
  /** The one that `saveSoak` has recorded on this merge. A writer can remove it, but can't put it back. */
  readSoak(merge: Merge): Promise<Soak | undefined>;
  saveSoak(merge: Merge, soak: Soak): Promise<void>;
  removeSoak(merge: Merge): Promise<void>;
  /** The workers that the merge still waits for, if it has synced all other nodes. Its approval covers only them. */
  readLeftOut(merge: Merge): Promise<readonly string[] | undefined>;
  /** Limits the approval for good: without the list, the merge approves nothing. An outcome removes the list. */
  saveLeftOut(merge: Merge, names: readonly string[]): Promise<void>;
  readPlanComment(merge: Pick<Merge, "number">): Promise<PlanComment | undefined>;
  /** True if a part of the plan comment is collapsed on the pull request. */
  isPlanHidden(merge: Merge): Promise<boolean>;
  /** The current head of this pull request if it isn't merged, otherwise of the default branch. Undefined if it was closed. */
  readHead(pullRequest?: number): Promise<string | undefined>;
  filesAt(sha: string): RepositoryFiles;
  /** The text of the settings file. */
  readSettings(sha: string): Promise<string | undefined>;
  mayRun(person: Identity, command: Command): Promise<boolean>;
  /** Posting the same notice again changes nothing. */
  notify(pull: Pick<Merge, "number" | "by">, notice: MergeNotice, plan?: OperationPlan): Promise<void>;
}

/** A cluster and the default branch at one commit. Nothing in here can change a node. */
export interface OnMergeContext {
  readonly cluster: Cluster;
  readonly sha: string;
  readonly history: MergeHistory;
  readonly ports: PreparePorts & { readonly clock: Clock };
  readonly lock: Pick<ClusterLock, "read">;
  readonly readReport: ReadReport;
  /** Removes the resolved secrets from an error. */
  readonly redactError?: (error: unknown) => unknown;
  readonly signal: AbortSignal;
}

export type Branch = Pick<OnMergeContext, "cluster" | "history" | "sha">;
