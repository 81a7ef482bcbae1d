import type { Identity } from "../../chatops/permission.ts";
import type { BotRequest } from "../../chatops/request-record.ts";

/** Commands from a comment, a label, a dispatch or the bot. Later code uses these fields and never checks the origin. */
export interface CommandEvent {
  /** Identifies the replies. Default: the id of the run. */
  readonly id?: string;
  readonly author: Identity;
  readonly lines: readonly string[];
  readonly pullRequest?: number;
  /** The head that the pull request must have. Without a pull request: a commit on the default branch. */
  readonly sha?: string;
  /** On the default branch, an approved operation uses this commit even if there is a newer one. */
  readonly plannedSha?: string;
  readonly cluster?: string;
  /** The comment that must still contain the lines when an operation starts. */
  readonly comment?: CommandComment;
  /** The comment that gets reactions. Without one, a refusal fails the step instead. */
  readonly reactTo?: number;
  /** The author always gets a reply. Each command still needs permission. */
  readonly admitted?: boolean;
  /** Approvals by comment belong to this request. */
  readonly request?: VerifiedRequest;
  /** Set for a `continue` from a bot, such as an earlier run. It may resume only this operation, under its approval. */
  readonly handOver?: { readonly operation: string | undefined };
}

export interface CommandComment {
  readonly id: number;
  /** Which of the comment's commands is the first line, from 1. */
  readonly position: number;
  /** ISO 8601. The comment must not be older. */
  readonly since?: string;
}

export interface VerifiedRequest {
  readonly stored: BotRequest;
  /** The only App that may record requests and approvals, from the settings. */
  readonly appId: number;
}

export interface CommandTask {
  readonly kind: "command";
  readonly event: CommandEvent;
}

/** A run for one of the bot's requests. `verifyRequest` turns it into a `CommandEvent`. */
export interface RequestTask {
  readonly kind: "request";
  readonly requestId: number;
  readonly startedByBot: boolean;
  /** Set if the run resumes the request's operation after a handover. */
  readonly handedOver?: CommandEvent;
}
