/** The GitHub port and the context types for syncing after a merge. */

import type { Command } from "../../chatops/command.ts";
import type { Identity } from "../../chatops/permission.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import type {
  OperatePorts,
  OperationPlan,
  PreparePorts,
  PullRequestSources,
} from "../engine/planning/operation-spec.ts";
import type { ClusterLock } from "../ports/cluster-lock.ts";
import type { MergedPull, MergeState, Push } from "../state/merge-schema.ts";
import type { OperationRecord } from "../state/operation-record.ts";
import type { MergeNotice, NoticePlan } from "./merge-notice.ts";

/** Whom to notify about a sync, and where. Without a pull request, notices go to the cluster's dashboard. */
export interface Recipient extends Partial<Pick<Push, "id" | "sha">> {
  readonly by: Identity;
  readonly pull?: Pick<MergedPull, "number"> & Partial<Pick<MergedPull, "headSha">>;
}

/**
 * The outcome that a push's check run shows.
 * - `asked`: the sync requires confirmation.
 * - `waiting`: only powered-off workers remain.
 * - `outage`: the Kubernetes API was down, which interrupts a soak.
 */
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

/**
 * The status of a soak, which is the time for which a cluster has been healthy with a commit.
 * - `held`: the clusters that follow this cluster must wait.
 * - `confirmed`: the nodes were just checked, match the commit and are healthy.
 * - `soaking`: the nodes passed an earlier check, and weren't checked again.
 */
export type SoakStatus =
  | { readonly kind: "held"; readonly reason: string }
  | { readonly kind: "soaking" | "confirmed"; readonly since: number };

/** A cluster's soak status for one commit, as reported to the clusters that list it under `after`. */
export type FleetReport = SoakStatus & { readonly cluster: string; readonly sha: string; readonly at: number };

/** Returns another cluster's report, if any. `soakMs` is the soak time that the caller requires. */
export type ReadReport = (cluster: string, soakMs: number) => Promise<FleetReport | undefined>;

/** The required reviewers of the cluster's environment. */
export interface Reviewers {
  readonly preventsSelfReview: boolean;
  includes(person: Identity): Promise<boolean>;
}

/** The pushes that changed one cluster's files. Times are Unix milliseconds. */
export interface MergeHistory {
  /** Lists the pushes from this commit back, newest first. Only the branch's last 50 pushes are searched. */
  list(sha: string): AsyncIterable<Push>;
  /** Records the outcome as a check run on the push's commit. `offered` is the plan that the push's notice offers. */
  showOutcome(push: Push, outcome: MergeOutcome, offered?: OperationPlan): Promise<void>;
  /**
   * Lists the outcomes from `showOutcome`, which are the only record while the Kubernetes API is down.
   * Anyone with write access can forge an outcome, so outcomes may stop a sync but must never start one.
   *
   * @param sha the result of `checkedSha`
   */
  listOutcomes(sha: string): Promise<readonly { outcome: MergeOutcome; at: number; url?: string }[]>;
  /** Returns the current state of the push's check. The state can be forged, so use it only for messages. */
  readShown(push: Push): Promise<{ readonly state: string; readonly at: number } | undefined>;
  /** Lists the summaries of the plan check runs on the last commit. An authentic summary ends with a `Receipt`. */
  listPlans(pull: MergedPull): Promise<readonly string[]>;
  /** The reviews that approve the last commit. */
  listReviews(pull: MergedPull): Promise<readonly { readonly by: Identity; readonly at: number }[]>;
  /** Lists who pushed to the branch, regardless of authorship. Undefined means anyone, as with a workflow token. */
  listPushers(pull: MergedPull): Promise<readonly (Identity | undefined)[]>;
  /** Returns the environment's required reviewers, or undefined if the environment doesn't exist. */
  readReviewers(): Promise<Reviewers | undefined>;
  /** Returns the head of an open pull request, or else of the default branch. Undefined if closed without a merge. */
  readHead(pullRequest?: number): Promise<string | undefined>;
  /** Reads what a merged pull request has changed. Undefined for an issue. */
  readSources(pullRequest: number): Promise<PullRequestSources | undefined>;
  filesAt(sha: string): RepositoryFiles;
  mayRun(person: Identity, command: Command): Promise<boolean>;
  /** Posts a notice. Posting the same notice again has no effect. */
  notify(recipient: Recipient, notice: MergeNotice, plan?: NoticePlan): Promise<void>;
}

/** Returns the commit that shows a push's outcome. A pull request shows only the checks of its own commits. */
export const checkedSha = ({ sha, pull }: Push): string => pull?.headSha ?? sha;

/** A cluster and the default branch at one commit. */
export interface Branch {
  readonly cluster: Cluster;
  readonly sha: string;
  readonly history: MergeHistory;
}

/** A `Branch` with access to the state stored in the cluster, but without any way to change a node. */
export interface StoredBranch extends Branch {
  readonly lock: Pick<ClusterLock, "read" | "readMerges" | "saveMerges">;
  readonly signal: AbortSignal;
}

export interface OnMergeContext extends StoredBranch {
  readonly ports: PreparePorts & Pick<OperatePorts, "clock" | "onRetry">;
  readonly readReport: ReadReport;
  /** Removes the resolved secrets from an error. */
  readonly redactError?: (error: unknown) => unknown;
}

export interface Pushes {
  /** The state stored in the cluster. Undefined while the Kubernetes API is down. */
  readonly stored: MergeState | undefined;
  /** The pushes that no run has handled, newest first, followed by the last handled push. */
  readonly recent: readonly Push[];
  /** The latest push, unless it has a final outcome. */
  readonly openPush: Push | undefined;
}

/** The input for a sync decision. Times are Unix milliseconds. */
export interface SyncContext extends OnMergeContext, Pushes {
  readonly startedAt: number;
  readonly journal?: OperationRecord;
  readonly abortedAt?: number;
  /** The time of the abort that has suspended automatic sync, if any. See `recordStops`. */
  readonly suspendedAt?: number;
}
