import { shortDigest } from "../../chatops/format-command.ts";
import { type RequestEnd, type RequestProgress, requestProgress } from "../../chatops/request-progress.ts";
import type { RequestRecord } from "../../chatops/request-record.ts";
import type { RequestSnapshot } from "../../chatops/request-snapshot.ts";
import { singleLine, visibleText } from "../../shared/plain-text.ts";
import { composeSummary } from "./compose-summary.ts";
import { reasonText } from "./reason-text.ts";
import { isUnderway, nameAll, type RequestState, runnerOf } from "./request-state.ts";

/** A request as its check run shows it. */
export interface RequestView {
  readonly status: "queued" | "in_progress" | "completed";
  /** Set only if the status is `completed`. */
  readonly conclusion?: "success" | "failure" | "neutral" | "cancelled" | "skipped" | "action_required" | "timed_out";
  /** One line of plain text, at most 100 characters. */
  readonly title: string;
  /** Markdown. */
  readonly summary: string;
  /** The reaction on the command's comment: received, running, succeeded or not. */
  readonly reaction: "eyes" | "rocket" | "+1" | "-1";
}

/**
 * Decides what the check run and the reaction of a request show.
 *
 * Deterministic, so that the bot can compare two views to detect a change.
 */
export function viewRequest(record: RequestRecord, snapshot: RequestSnapshot): RequestView {
  const progress = requestProgress(record, snapshot);
  const state: RequestState = { record, snapshot, progress };
  return {
    ...statusOf(state),
    title: titleText(titleOf(state)),
    summary: composeSummary(state),
    reaction: reactionTo(state),
  };
}

function statusOf({ progress, snapshot }: RequestState): Pick<RequestView, "status" | "conclusion"> {
  if (progress.kind === "ended") return { status: "completed", conclusion: concludeEnd(progress) };
  const isFirst = progress.kind === "starting" || (progress.kind === "queued" && progress.phase === "plan");
  return { status: isFirst && !isUnderway(snapshot) ? "queued" : "in_progress" };
}

/** A rejected or unanswered request doesn't fail the pull request. */
function concludeEnd({ outcome, code, begun }: RequestEnd): NonNullable<RequestView["conclusion"]> {
  const conclusions = {
    answered: "success",
    "nothing-to-do": "success",
    succeeded: "success",
    refused: reasonText(code).again ? "action_required" : "failure",
    failed: "failure",
    cancelled: "cancelled",
    "timed-out": "timed_out",
    paused: "neutral",
    scheduled: "neutral",
    rejected: "neutral",
    expired: begun ? "failure" : "neutral",
  } as const;
  return conclusions[outcome];
}

function reactionTo({ progress, snapshot }: RequestState): RequestView["reaction"] {
  const isHandover = snapshot.run?.kind === "found" && snapshot.run.isHandover;
  switch (progress.kind) {
    case "operating":
    case "handed-over":
      return "rocket";
    case "finishing":
      return isHandover || (snapshot.run?.kind === "found" && snapshot.run.operate?.hasRunner) ? "rocket" : "eyes";
    case "ended":
      if (progress.outcome === "paused" || progress.outcome === "scheduled") return "eyes";
      return concludeEnd(progress) === "success" ? "+1" : "-1";
    default:
      return isHandover ? "rocket" : "eyes";
  }
}

function titleOf({ record, snapshot, progress }: RequestState): string {
  switch (progress.kind) {
    case "starting":
      return "Waiting for the workflow run";
    case "queued":
      return `Waiting for ${runnerOf(snapshot, progress.phase)}`;
    case "planning":
      if (isUnderway(snapshot)) return "Verifying the approved plan";
      return record.risk === "read" ? "Preparing the answer" : "Planning";
    case "in-review":
      return reviewTitle(progress.pending);
    case "awaits-approval":
      return `Waiting for /talos approve ${shortDigest(progress.digest)} from someone other than ${record.requester.login}`;
    case "approved":
      return `Approved by ${progress.approval.person.login}; starting`;
    case "operating":
      return "Running";
    case "handed-over":
      return "Continuing in another run";
    case "finishing":
      return "Finishing";
    case "ended":
      return endTitle(progress, snapshot);
    default:
      return progress satisfies never;
  }
}

function reviewTitle(pending: Extract<RequestProgress, { kind: "in-review" }>["pending"]): string {
  const [first] = pending;
  if (first === undefined) return "Waiting for approval";
  const { environment, reviewers, waitMinutes } = first;
  if (reviewers.length > 0) return `Waiting for approval by ${nameAll(reviewers)} in ${environment}`;
  return waitMinutes > 0
    ? `Waiting for the ${waitMinutes} min timer of ${environment}`
    : `Waiting for approval in ${environment}`;
}

const pauseTitles = new Map<string | undefined, string>([
  ["next_run_missing", "Paused: comment /talos continue to resume"],
  ["waiting", "Paused: the cluster isn't ready to go on"],
]);

function endTitle({ outcome, code, by, begun }: RequestEnd, { run }: RequestSnapshot): string {
  const expired = run ? "Expired before it started; nothing was changed" : "Expired: its workflow run was never found";
  const titles = {
    answered: "Answered",
    "nothing-to-do": "Nothing to do",
    succeeded: "Done",
    refused: `Refused: ${reasonText(code).text}`,
    failed: `Failed: ${reasonText(code).text}`,
    cancelled: begun ? "Cancelled while running" : "Cancelled; nothing was changed",
    paused: pauseTitles.get(code) ?? "Paused before the next node",
    scheduled: "Scheduled for the next maintenance window",
    "timed-out": "The workflow run timed out",
    rejected: `Rejected by ${by ?? "a reviewer"}; nothing was changed`,
    expired: begun ? "Expired before another run resumed it" : expired,
  };
  return titles[outcome];
}

const maxTitleLength = 100;

function titleText(text: string): string {
  const line = singleLine(visibleText(text));
  return line.length > maxTitleLength ? `${line.slice(0, maxTitleLength - 1).toWellFormed()}…` : line;
}
