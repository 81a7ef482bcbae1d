/** A request's state on GitHub at one moment. Its check run is rendered from this alone. */

import type { ApprovalRecord } from "./approval-record.ts";
import type { RunNote } from "./run-note.ts";

export interface RequestSnapshot {
  /** ISO 8601. */
  readonly now: string;
  /** Undefined until a run is bound. */
  readonly run: RequestRun | undefined;
  /** The plan phase comes first. */
  readonly notes: readonly RunNote[];
  readonly pending: readonly PendingEnvironment[];
  readonly reviews: readonly DeploymentReview[];
  /** The first decision by comment, if any. */
  readonly approval?: ApprovalRecord;
  /** The plan that waits for a comment, as the run has written it. Markdown. */
  readonly plan?: string;
}

/** The first attempt of a run. Later attempts may not act on a request. */
export type RequestRun =
  | {
      readonly kind: "found";
      readonly id: number;
      readonly url: string;
      readonly status: string;
      readonly conclusion: string | undefined;
      readonly createdAt: string;
      /** An earlier run started the operation and handed it over to this one. */
      readonly isHandover: boolean;
      readonly plan: RequestJob | undefined;
      /** Undefined if the job doesn't exist or was skipped. */
      readonly operate: RequestJob | undefined;
    }
  /** The run was deleted. */
  | { readonly kind: "gone"; readonly id: number; readonly url: string };

export interface RequestJob {
  readonly url: string;
  readonly status: string;
  readonly conclusion: string | undefined;
  /** The job's `runs-on` labels. */
  readonly labels: readonly string[];
  /** False if the job was rejected or never started. */
  readonly hasRunner: boolean;
}

export interface PendingEnvironment {
  readonly environment: string;
  /** Logins and `organization/team`. One approval is enough. */
  readonly reviewers: readonly string[];
  readonly waitMinutes: number;
}

export interface DeploymentReview {
  readonly state: "approved" | "rejected";
  readonly login: string;
  readonly id: number;
}
