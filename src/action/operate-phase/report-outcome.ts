/** Reports how the operate phase ended: on the pull request and to the workflow. */

import { type CheckResult, recordCheckRun } from "../../adapters/github/check-run.ts";
import { riskOf } from "../../chatops/command-table.ts";
import type { SafeNodeDiff } from "../../diff/redaction/redacted.ts";
import type { OperationResult } from "../../operations/engine/planning/operation-spec.ts";
import { recordedCommand } from "../../operations/recorded-command.ts";
import type { OperationState } from "../../operations/state/operation.ts";
import { type JournalApproval, noNextRunCode } from "../../operations/state/operation-record.ts";
import type { FinalState } from "../../operations/state/operation-status.ts";
import { aboutCluster, completeHints, inComment } from "../../report/complete-hint.ts";
import type { PauseOutlook } from "../../report/operation/describe-outlook.ts";
import { describeSnapshot } from "../../report/operation/describe-snapshot.ts";
import { requiresAction } from "../../report/operation/ending-status.ts";
import { operationJson } from "../../report/operation/operation-json.ts";
import { buildPlanView } from "../../report/operation/operation-plan.ts";
import { completeProgress } from "../../report/operation/resume-command.ts";
import { shownState, stateText } from "../../report/operation/shown-state.ts";
import { renderRefusal } from "../../report/render-error.ts";
import { composeFindings } from "../../report/render-findings.ts";
import { link } from "../../report/text/markdown.ts";
import type { UserError } from "../../shared/errors.ts";
import { shorten } from "../../shared/plain-text.ts";
import { commandPlace, replyPlace } from "../command/command-context.ts";
import { publishPlan } from "../command/operation-plan.ts";
import { composeStatusReply, writeStatus } from "../command/show-status.ts";
import { operationCheckOf } from "../command/sync-check.ts";
import { warnOfOutdatedResume } from "../command/warn-of-outdated-resume.ts";
import { writeOutputs, writeSummary } from "../job/outputs.ts";
import type { CommentPlace, Publisher } from "../job/publisher.ts";
import type { SafeProgress } from "./saved-state.ts";
import type { ProgressDisplay } from "./show-progress.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

export interface OperateOutcome {
  readonly state: FinalState;
  /** Why the operation didn't finish. */
  readonly error?: UserError;
  readonly progress?: SafeProgress;
  readonly commentUrl?: string;
  /** The approval of a sync that this job has resumed without a new one. */
  readonly origin?: JournalApproval;
  /** The output `result`. */
  readonly json?: string;
  /** Adds the nodes that still differ from the pull request to the operation's comment. */
  readonly showRemainingNodes?: (nodes: readonly SafeNodeDiff[]) => Promise<void>;
}

/** Publishes an operation's final progress, and the new plan if it differs from the approved one. */
export async function reportResult(
  { prepared, progress, snapshot, suggestedChange, outlook }: OperationResult & { readonly outlook?: PauseOutlook },
  { context, operation }: VerifiedOperation,
  display: ProgressDisplay,
  publisher: Publisher,
): Promise<OperateOutcome> {
  const { redactor } = prepared;
  const notes = {
    snapshot: snapshot && redactor.text(describeSnapshot(snapshot)),
    suggestion: suggestedChange,
    outlook,
  };
  const report = await display.finish(progress, notes, redactor);
  await writeSummary(report);
  if (context.event.pullRequest === undefined) await showOnCommit(progress, report, publisher);

  const { state, reason } = progress;
  if (state === "running") throw new Error("the operation returned while it was still running");

  const view = buildPlanView(prepared, {
    commandText: operation.command.replace(/ @plan-\w+$/, ""),
    requester: context.event.author.login,
    risk: riskOf(prepared.command),
    next: { kind: "changed" },
  });
  if (state === "refused" && reason?.code === "plan_changed") {
    // The command's comment keeps the plan that was approved.
    const place = replyPlace(context, "new plan", operation.number);
    await writeSummary((await publishPlan(view, { place, redactor }, publisher)).summary);
  }

  const extras = { snapshot: snapshot && redactor.data(snapshot), suggestedChange };
  const json = JSON.stringify(operationJson(completeProgress(progress, inComment), view, extras));
  return {
    state,
    progress,
    commentUrl: display.url(),
    showRemainingNodes: (remaining) => display.amend(progress, { ...notes, remaining }, redactor),
    json: publisher.isClean([json], redactor) ? json : shortJson({ state, omitted: true }),
  };
}

const conclusions: Partial<Record<OperationState, CheckResult["conclusion"]>> = {
  succeeded: "success",
  failed: "failure",
  cancelled: "cancelled",
};

/** Posts the result as a check, for an operation without a comment. A push's sync gets its outcome check afterward. */
async function showOnCommit(progress: SafeProgress, summary: string, publisher: Publisher): Promise<void> {
  const { cluster, command, revision: sha, state } = progress;
  const name = operationCheckOf(recordedCommand(progress), cluster);
  const title = shorten(`${command}: ${stateText(shownState(progress))}`, 200);
  const check = { name, sha, title, summary, conclusion: conclusions[state] ?? "neutral" };
  await publisher.post((github, abortable) => recordCheckRun(github, check, abortable), publisher.finalSignal());
}

/**
 * Shows the outcome of `unlock` or `continue` in that command's comment.
 *
 * `unlock` has no progress, and `continue` shows it in the comment of the operation that it resumes.
 */
export async function reportLockCommand(
  { state, progress, commentUrl }: OperateOutcome,
  verified: VerifiedOperation,
  publisher: Publisher,
) {
  const isUnlock = verified.command.name === "unlock";
  const result = commentUrl ? link("the operation's comment", commentUrl) : link("the run", publisher.links.runUrl);
  const text = isUnlock ? "The lock is released." : `See ${result}.`;
  const title = stateText(shownState({ state, reason: progress?.reason }));
  const warnings = progress ? await repeatWarnings(progress, verified, publisher) : [];
  const status = composeStatusReply(verified, title, [text, ...warnings].join("\n\n"), publisher);
  await writeStatus(commandPlace(verified.context, verified.operation.number), status, publisher);
}

/** Renders the warning about a newer default branch again, because the outcome of `continue` collapses its plan. */
async function repeatWarnings(progress: SafeProgress, { cluster, context }: VerifiedOperation, publisher: Publisher) {
  // A cancelled job can't read from GitHub anymore.
  if (progress.state === "refused" || context.repository.signal.aborted) return [];

  const findings = await warnOfOutdatedResume(progress, cluster, context, { hasEnded: true });
  const completed = completeHints(publisher.redactor.data(findings), aboutCluster(cluster), inComment);
  return composeFindings(completed).map(({ text }) => text.trim());
}

/** Explains why a command didn't run, in the job summary and in the command's comment. */
export async function reportRefusal(
  error: UserError,
  { command, cluster }: { readonly command: string; readonly cluster?: string },
  place: CommentPlace | undefined,
  publisher: Publisher,
): Promise<void> {
  const { links, redactor } = publisher;
  const subject = { command: redactor.text(command), cluster: cluster ? redactor.text(cluster) : undefined };
  const text = renderRefusal({ ...subject, error: redactor.error(error) }, links);
  await writeSummary(text);
  await writeStatus(place, text, publisher);
}

/** Sets the outputs `outcome` and `result`, and fails the step if the operation went wrong. */
export function writeOperateOutputs(outcome: OperateOutcome, { conclude, redactor }: Publisher): void {
  const { state, error, progress, json } = outcome;
  const safeError = error && completeHints(redactor.error(error), {}, inComment);
  writeOutputs({ outcome: state, result: json ?? shortJson({ state, error: safeError }) });

  if (isAbort(outcome)) return;

  // Except for a planned pause, any reason is a failure. For example, a handover has one if no run could take over.
  const isPlannedPause = state === "paused" && progress?.reason?.code !== noNextRunCode;
  const failure = isPlannedPause ? undefined : progress?.reason?.message;
  if (failure !== undefined) conclude([failure]);
  else if (!isSuccess(outcome)) conclude([error?.message ?? state]);
  // `conclude([])` fails the step only if a post has failed. The failed step then replaces a pause's missing notice.
  else if (state === "paused") conclude([]);
}

/** Checks whether this job did its part: the operation succeeded, paused, was handed over, or obeyed an abort. */
export function isSuccess(outcome: OperateOutcome): boolean {
  return ["succeeded", "paused", "handed-over"].includes(outcome.state) || isAbort(outcome);
}

/** Checks whether `abort` stopped the operation before its start or between two nodes. */
function isAbort({ state, error, progress }: OperateOutcome): boolean {
  if (state === "refused") return (progress?.reason ?? error)?.code === "cancelled";
  return state === "cancelled" && progress !== undefined && !requiresAction(progress);
}

function shortJson(fields: object): string {
  return JSON.stringify({ version: 1, kind: "operation", ...fields });
}
