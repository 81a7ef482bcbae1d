/** What the on-merge journey needs from GitHub. */

import type { Command } from "../../chatops/command.ts";
import type { Identity } from "../../chatops/permission.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import type { OperationPlan, PreparePorts } from "../engine/planning/operation-spec.ts";
import type { Clock } from "../ports/clock.ts";
import type { ClusterLock } from "../ports/cluster-lock.ts";
import type { MergedPull, MergeState, Push } from "../state/merge-schema.ts";
import type { OperationRecord } from "../state/operation-record.ts";
import type { MergeNotice } from "./merge-notice.ts";

/** Whom to tell about a sync, and where. Without a pull request, that is the cluster's dashboard. */
export interface Recipient extends Partial<Pick<Push, "id" | "sha">> {
  readonly by: Identity;
  readonly pull?: Pick<MergedPull, "number"> & Partial<Pick<MergedPull, "headSha">>;
}

/** `waiting`: only workers that are off are left. `outage`: the Kubernetes API was down, which interrupts a soak. */
export type MergeOutcome =
  | "succeeded"
  | "not-active"
  | "partial"
  | "waiting"
  | "asked"
  | "suspended"
  | "failed"
  | "cancelled"
  | "superseded"
  | "outage";

/** `confirmed`: the nodes match the commit and are healthy now. `soaking`: they were, and weren't asked again. */
export type SoakStatus =
  | { readonly kind: "held"; readonly reason: string }
  | { readonly kind: "soaking" | "confirmed"; readonly since: number };

/** What a cluster tells those that come after it, about one commit at one time. */
export type FleetReport = SoakStatus & { readonly cluster: string; readonly sha: string; readonly at: number };

/** Gets the report of another cluster, for one that needs this much soak. Undefined if there is none. */
export type ReadReport = (cluster: string, soakMs: number) => Promise<FleetReport | undefined>;

/** The required reviewers of the cluster's environment. */
export interface Reviewers {
  readonly preventsSelfReview: boolean;
  includes(person: Identity): Promise<boolean>;
}

/** The pushes that changed one cluster's files. Times are Unix milliseconds. */
export interface MergeHistory {
  /** Newest first, from this commit back. It has only those among the last 50 pushes to the branch. */
  list(sha: string): AsyncIterable<Push>;
  /** Adds a check run to the commit. */
  showOutcome(push: Push, outcome: MergeOutcome): Promise<void>;
  /**
   * Lists those check runs. They are all that is known while the Kubernetes API is down.
   * Any writer can add one, so they may only ever hold a sync back.
   *
   * @param sha from `checkedSha`
   */
  listOutcomes(sha: string): Promise<readonly { outcome: MergeOutcome; at: number }[]>;
  /** The state that the push's check shows now. Any writer can add a check, so use it only for what people are told. */
  readShown(push: Push): Promise<{ readonly state: string; readonly at: number } | undefined>;
  /** The summaries of the plans' check runs on the last commit. A real one ends with a receipt. */
  listPlans(pull: MergedPull): Promise<readonly string[]>;
  /** The reviews that approve the last commit. */
  listReviews(pull: MergedPull): Promise<readonly { readonly by: Identity; readonly at: number }[]>;
  /** Who has pushed to the branch. Undefined stands for anyone, such as for a workflow's token. Its author says nothing. */
  listPushers(pull: MergedPull): Promise<readonly (Identity | undefined)[]>;
  /** Undefined if the environment is missing. */
  readReviewers(): Promise<Reviewers | undefined>;
  /** The current head of this pull request if it isn't merged, otherwise of the default branch. Undefined if it was closed. */
  readHead(pullRequest?: number): Promise<string | undefined>;
  filesAt(sha: string): RepositoryFiles;
  mayRun(person: Identity, command: Command): Promise<boolean>;
  /** Posting the same notice again changes nothing. */
  notify(recipient: Recipient, notice: MergeNotice, plan?: OperationPlan): Promise<void>;
}

/** Returns the commit that shows a push's outcome. A pull request shows only the checks of its own commits. */
export const checkedSha = ({ sha, pull }: Push): string => pull?.headSha ?? sha;

/** A cluster and the default branch at one commit. */
export interface Branch {
  readonly cluster: Cluster;
  readonly sha: string;
  readonly history: MergeHistory;
}

/** A branch with the state that its cluster holds. Nothing in here can change a node. */
export interface StoredBranch extends Branch {
  readonly lock: Pick<ClusterLock, "read" | "readMerges" | "saveMerges">;
  readonly signal: AbortSignal;
}

export interface OnMergeContext extends StoredBranch {
  readonly ports: PreparePorts & { readonly clock: Clock };
  readonly readReport: ReadReport;
  /** Removes the resolved secrets from an error. */
  readonly redactError?: (error: unknown) => unknown;
}

export interface Pushes {
  /** Undefined while the Kubernetes API is down. */
  readonly stored: MergeState | undefined;
  /** Newest first: the pushes that no run has seen, then the one that the cluster remembers. */
  readonly recent: readonly Push[];
  /** The latest push, unless it has its outcome. */
  readonly open: Push | undefined;
}

/** What a decision has read. Times are Unix milliseconds. */
export interface SyncContext extends OnMergeContext, Pushes {
  readonly startedAt: number;
  readonly journal?: OperationRecord;
  readonly abortedAt?: number;
  /** From `recordStops`. */
  readonly suspendedAt?: number;
}
