/** The comments and notifications about the sync of a push or a merge, other than its progress. */

import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { Availability } from "../../health/assess-availability.ts";
import { errorsOf, type GateFinding } from "../../health/gate.ts";
import type { MergeNotice } from "../../operations/on-merge/merge-notice.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import type { ConsentName } from "../../shared/consents.ts";
import type { Problem } from "../../shared/errors.ts";
import { shorten } from "../../shared/plain-text.ts";
import { completeHint, inComment } from "../complete-hint.ts";
import { describeAvailability, notObserved } from "../describe-availability.ts";
import { isFailedChange } from "../render-failed-changes.ts";
import { describeRisks } from "../render-findings.ts";
import { shortenHint } from "../shorten-hint.ts";
import { type Status, statuses, isActionRequired as statusRequiresAction } from "../status.ts";
import { codeSpan, escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import { codeBlock, footerLine, isPerson, type ReportContext, tableText } from "../text/markdown.ts";
import { commandTitle, openStates, reviewText } from "./command-status.ts";

export interface MergeNoticeContext extends ReportContext {
  readonly cluster: string;
  /** See `HintSubject.hasNeighbors`. */
  readonly hasNeighbors?: boolean;
  /** The login to mention if action is required. */
  readonly mention: string | undefined;
  /** The commit of a push without a pull request. */
  readonly pushed?: string;
  /** The command that syncs this cluster. */
  readonly command: string;
  /** The `--allow` names in `command`. */
  readonly consents?: readonly ConsentName[];
  /** Set if this run waits for the environment's reviewers. */
  readonly environment?: string;
  readonly redactor: Pick<Redactor, "text">;
}

export const supersededState = "⏭️ part of a later sync";

/** The status decides whether a notice notifies users. `failed` doesn't, because the job of the sync already did. */
const noticeKinds: Readonly<Record<MergeNotice["kind"], { readonly heading: string; readonly status: Status }>> = {
  asked: { heading: openStates.approval, status: "asks" },
  blocked: { heading: "⛔ blocked", status: "blocked" },
  cancelled: { heading: "🛑 stopped", status: "aborted" },
  failed: { heading: "❌ failed", status: "ended" },
  held: { heading: "⏳ waiting", status: "waits" },
  "not-active": { heading: "⚠️ not yet active", status: "not-active" },
  outdated: { heading: "🔀 out of date", status: "outdated" },
  partial: { heading: "⚠️ workers skipped", status: "waits" },
  succeeded: { heading: "✅ done", status: "done" },
  superseded: { heading: supersededState, status: "waits" },
  suspended: { heading: "⏸️ waiting for your command", status: "suspended" },
  unchanged: { heading: "✅ nothing to do", status: "done" },
  waiting: { heading: "⏳ waiting", status: "waits" },
};

/** Renders the comment with the status of a merge's sync. */
export function renderMergeNotice(notice: MergeNotice, context: MergeNoticeContext): string {
  return `## ${mergeHeading(notice, context)}\n\n${describeNotice(notice, context).text}\n\n${footerLine([], context)}`;
}

/** Renders the heading of a merge notice, as Markdown. */
export function mergeHeading(notice: MergeNotice, { cluster, pushed }: MergeNoticeContext): string {
  return `${commandTitle({ command: "sync", cluster })}: ${headingState(notice, pushed)}`;
}

/** Returns the kind to display. A sync that waits because of an error is shown as `blocked`, like a failed gate. */
function shownKind(notice: MergeNotice): MergeNotice["kind"] {
  return notice.kind === "waiting" && notice.isError ? "blocked" : notice.kind;
}

/** Returns the heading's state. Direct pushes share one issue, so their state includes the commit. */
function headingState(notice: MergeNotice, pushed: string | undefined): string {
  const state = noticeKinds[shownKind(notice)].heading;
  return pushed === undefined ? state : `${state} (${pushed.slice(0, 7)})`;
}

function statusOf(notice: MergeNotice): Status {
  // Only the first push after an abort notifies users. The status `aborted` is only displayed.
  return notice.kind === "suspended" && !notice.isFirst ? "aborted" : noticeKinds[shownKind(notice)].status;
}

/** Checks whether the notice requires a user's action. */
export const noticeRequiresAction = (notice: MergeNotice): boolean => statusRequiresAction(statuses[statusOf(notice)]);

/** Builds the message for the notification targets. Undefined if no action is required. */
export function buildMergeNotification(
  notice: MergeNotice,
  context: MergeNoticeContext & { pullRequest: number | undefined },
  clusterState?: { readonly service: Availability; readonly findings: readonly GateFinding[] },
): Notice | undefined {
  const { cluster, pullRequest, repositoryUrl, redactor } = context;
  const { event, phrase } = statuses[statusOf(notice)];
  if (event === undefined || !noticeRequiresAction(notice)) return undefined;

  const findings = clusterState?.findings ?? [];
  const { message, hint, node } = findCause(notice, findings, context);
  const failed = findings.filter(isFailedChange);
  const causes = [
    ...failed.map(describeFailure).map((text) => redactor.text(text)),
    `${shorten(redactor.text(message), 300)}.`,
  ];
  const nextSteps = [failed[0]?.hint, hint].filter(Boolean).join(" ");
  const availability = clusterState
    ? describeAvailability(clusterState.service, { requiresAction: true })
    : notObserved;
  const subject = { ...context, command: "sync" };
  return {
    event,
    topic: "operation",
    cluster,
    title: `sync ${phrase}${node === undefined ? "" : ` on ${redactor.text(node)}`} in cluster ${cluster}`,
    text: [...causes, availability].join("\n\n"),
    hint: shortenHint(completeHint(redactor.text(nextSteps), subject, inComment)),
    url: context.runUrl,
    threadUrl: repositoryUrl && pullRequest ? `${repositoryUrl}/issues/${pullRequest}` : undefined,
  };
}

/** Says what has failed, where and how, as plain text. The link comes last, so that no period ends up in it. */
function describeFailure({ message, evidence, url }: GateFinding): string {
  return `${[message, ...evidence].join(". ")}.${url === undefined ? "" : ` See ${url}`}`;
}

const abortedEarlier = "Automatic sync is suspended because an earlier operation was aborted";

/** Finds the cause and the next step of a notice that requires action. */
function findCause(
  notice: MergeNotice,
  findings: readonly GateFinding[],
  { command, environment }: MergeNoticeContext,
): Problem & { readonly node?: string } {
  const read = findings.some(isFailedChange) ? "To retry, read the plan" : "Read the plan";
  const request = `${read}, then comment \`${command}\`.`;
  if (notice.kind === "waiting") return { message: notice.reason, hint: "The next scheduled run will check again." };
  if (notice.kind === "suspended") return { message: abortedEarlier, hint: request };
  if (notice.kind === "asked" || notice.kind === "outdated") {
    return { message: notice.reason, hint: environment ? `${read}, then approve the workflow run.` : request };
  }

  const problems = notice.kind === "not-active" ? notice.changes : errorsOf(findings);
  const first = problems[0] ?? { message: "See the plan for the reason" };
  const needsConsent = notice.kind === "blocked" && notice.needsConsent;
  if (!needsConsent) return first;
  return { ...first, hint: `Revert the change, or accept the risk with \`${command}\`.` };
}

/** Writes the state and the text of a merge's notice, as Markdown. */
export function describeNotice(notice: MergeNotice, context: MergeNoticeContext) {
  return {
    state: headingState(notice, context.pushed),
    text: paragraphsOf(notice, context).filter(Boolean).join("\n\n"),
  };
}

function paragraphsOf(notice: MergeNotice, context: MergeNoticeContext): readonly (string | undefined)[] {
  const { environment, mention = "", redactor } = context;
  const mentionPrefix = noticeRequiresAction(notice) && isPerson(mention) ? `@${mention} ` : "";
  const advise = (hint: string) => hintText(completeHint(redactor.text(hint), context, inComment));
  const reason = "reason" in notice && notice.reason ? `${advise(notice.reason)}.` : "";
  const cancel = advise("To cancel, comment `abort`.");
  const command = [codeBlock(`/talos ${context.command}`), ...describeRisks(context.consents)].join("\n\n");
  switch (notice.kind) {
    case "succeeded":
    case "unchanged":
      if (notice.inactive === undefined) return ["The nodes match the default branch."];
      return [
        "The nodes have the configs from the default branch, but some earlier changes haven't taken effect yet.",
        ...notice.inactive.map(({ message, hint = "" }) => advise(`${message}. ${hint}`)),
      ];
    case "not-active":
      return [
        `${mentionPrefix}The configs from the default branch were applied, but some changes haven't taken effect yet.`,
        ...new Set(notice.changes.map(({ message, hint = "" }) => advise(`${message}. ${hint}`))),
      ];
    case "partial":
      return [
        "Some workers were skipped. All other nodes match the default branch.",
        ...new Set(notice.findings.map(({ message, hint = "" }) => advise(`${message}. ${hint}`))),
        notice.isOpen ? `The next scheduled run will check again. ${cancel}` : undefined,
      ];
    case "superseded":
      return [`This sync was superseded by ${notice.by}, whose sync includes these changes unless they were reverted.`];
    case "waiting":
      return [`${mentionPrefix}${reason} The next scheduled run will check again. ${cancel}`];
    case "held":
      return [
        `${reason} The next run will check again. ${cancel}`,
        "To sync without waiting, for example to repair the cluster, comment:",
        command,
      ];
    case "blocked":
      if (notice.needsConsent) {
        return [
          `${mentionPrefix}${reason && `${reason} `}This change is too risky to sync automatically. Either revert the commit, or accept the risks listed below by commenting:`,
          command,
        ];
      }
      return [`${mentionPrefix}The errors below block the sync. The next scheduled run will check again. ${cancel}`];
    case "suspended":
      return [
        `${mentionPrefix}${abortedEarlier}. The plan below lists all pending changes, including the aborted ones. ${advise("To leave out a change, revert its commit and then comment `sync`.")} To apply everything, comment:`,
        command,
      ];
    case "outdated":
      return [`${mentionPrefix}${reason} To request a new plan, comment:`, command];
    case "asked": {
      const review = environment && `**To approve:** ${reviewText(environment, context)}`;
      const request = `To request ${review ? "a new plan" : "the sync"}, comment:`;
      return [`${mentionPrefix}This sync won't start automatically. ${reason}`, review, request, command];
    }
    case "failed":
    case "cancelled": {
      const rows = notice.nodes.map(({ name, state }) => [
        codeSpan(redactor.text(name)),
        escapeMarkdown(redactor.text(state.replaceAll("-", " "))),
      ]);
      return [
        `The sync didn't finish, and won't be retried. ${reason}`,
        rows.length === 0 ? undefined : tableText(["Node", "State"], rows),
        advise(
          "Check the cluster with `status`. If the change is the cause, commit a fix or a revert. To try again, comment:",
        ),
        command,
      ];
    }
    default:
      return notice satisfies never;
  }
}
