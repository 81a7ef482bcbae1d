/**
 * A command has one comment. Its status is replaced as the command proceeds, and its plan stays below.
 *
 * From the top, the comment has a heading and the status, then `failuresMarker` and the earlier failed attempts, and
 * then `planMarker` and the plan. Later jobs parse the posted comment, so changing a marker or the heading breaks
 * commands that are pending.
 */

import type { SafeText } from "../../diff/redaction/redacted.ts";
import { bold, codeSpan } from "../text/escape-markdown.ts";
import { footerLine, link, type ReportContext } from "../text/markdown.ts";
import { stateBadges, stateText } from "./shown-state.ts";

/** Separates a comment's status from its plan. The text after this marker is kept when the status is replaced. */
export const planMarker = "<!-- plan -->";

const planStart = `<details><summary>Plan</summary>\n\n${planMarker}`;
const detailsEnd = "\n\n</details>";

/** The heading states of an unfinished command. Later jobs parse these texts to find the comment. */
export const openStates = {
  approval: "✋ needs approval",
  starts: "🚀 starting",
  queued: "⏳ queued",
  running: stateText("running"),
} as const;

/** `keepFailure` recognizes these states by their icons. */
const failureIcons = [stateBadges.failed.icon, stateBadges.cancelled.icon];

/** GitHub allows 65,536 characters, including the comment's marker. */
const maxLength = 65_000;

/** Marks the start of the earlier failed attempts, which are listed newest first. */
const failuresMarker = "\n<!-- failures -->\n";

/** Replaces the status of a command's comment. Earlier failures and its plan are collapsed below, if they fit. */
export function replaceStatus(comment: string, status: string): string {
  const { failures } = splitStatus(comment);
  const roomForCollapsedPlan = 200;
  const keepsFailures = failures !== "" && status.length + failures.length < maxLength - roomForCollapsedPlan;
  const top = keepsFailures ? `${status.trimEnd()}\n${failuresMarker}\n${failures}` : status;
  const plan = planIn(comment);
  if (plan === undefined) return top;

  const withPlan = (text: string) => `${top.trimEnd()}\n\n${planStart}${text}${detailsEnd}`;
  const whole = withPlan(plan);
  return whole.length <= maxLength ? whole : withPlan("\n\nToo long to keep. See this comment's edit history.");
}

/** Moves a failed or stopped status to the earlier failures. The result then needs a status from `replaceStatus`. */
export function keepFailure(comment: string): string {
  const { state, status, failures } = splitStatus(comment);
  if (!failureIcons.some((icon) => state.startsWith(icon))) return comment;

  const failure = `<details><summary>Earlier attempt: ${state}</summary>\n\n${status}${detailsEnd}`;
  const plan = planIn(comment);
  const below = plan === undefined ? "" : `${planStart}${plan}${detailsEnd}`;
  return [failuresMarker + failure, failures, below].join("\n\n");
}

/** Parses the part of a comment above the collapsed plan. `status` is the text without the heading. */
function splitStatus(comment: string) {
  const [top = ""] = comment.replaceAll("\r\n", "\n").split(planStart);
  const [current = "", failures = ""] = top.split(failuresMarker);
  const [line = "", title = "", state = ""] = heading.exec(current) ?? [];
  return { title, state, status: current.slice(current.indexOf(line) + line.length).trim(), failures: failures.trim() };
}

/** Captures the title and the state of "## `/talos sync` on `prod`: 🔄 running". */
const heading = /^## (`.*`): (.*)$/m;

/** Returns the command in a comment's heading, without `/talos`. */
export function commandInHeading(comment: string): string | undefined {
  return /^`\/talos ([^`]+)`/.exec(splitStatus(comment).title)?.[1];
}

/** Checks whether a comment says that a command for this cluster waits for its job or is running. */
export function isUnderWay(comment: string, { cluster }: { readonly cluster: string }): boolean {
  const [, title = "", state = ""] = heading.exec(comment) ?? [];
  return title.endsWith(onCluster(cluster)) && Object.values(openStates).some((open) => state.startsWith(open));
}

/**
 * Sets the final status of a command whose own job couldn't. The last progress is kept below, collapsed.
 *
 * @param text Markdown
 */
export function endStatus(comment: string, { state, text }: { state: string; text: string }, context: ReportContext) {
  const { title, state: before, status } = splitStatus(comment);
  const progress = `<details><summary>Last progress</summary>\n\n${status}${detailsEnd}`;
  const kept = before.startsWith(openStates.running) && status.length < maxLength / 2 ? [progress] : [];
  return replaceStatus(comment, [`## ${title}: ${state}`, text, ...kept, footerLine([], context)].join("\n\n"));
}

/** Returns the plan in a command's comment, without the status. Undefined if it has none. */
function planIn(comment: string): string | undefined {
  // GitHub may change line endings and surrounding white space.
  const text = comment.replaceAll("\r\n", "\n").trimEnd();
  const start = text.indexOf(`\n${planMarker}\n`);
  if (start < 0) return undefined;

  const end = text.endsWith(detailsEnd) ? -detailsEnd.length : undefined;
  return text.slice(start + 1 + planMarker.length, end);
}

/** Names a command and its cluster, for a heading. */
export function commandTitle({ command, cluster }: { readonly command: string; readonly cluster?: string }): string {
  return `${codeSpan(`/talos ${command}`)}${cluster ? onCluster(cluster) : ""}`;
}

const onCluster = (cluster: string) => ` on ${codeSpan(cluster)}`;

/** Names the approvers. Empty if there are none. */
export function approvalText(approvedBy: readonly SafeText[]): string {
  return approvedBy.length === 0 ? "" : `approved by ${approvedBy.map(bold).join(", ")}`;
}

/** Tells a reviewer where to read and approve a plan. */
export function reviewText(environment: string, { runUrl }: ReportContext): string {
  return `read the plan in ${link("the summary of the workflow run", runUrl)}. Then click *Review deployments*, select ${codeSpan(environment)} and approve.`;
}

const approveCommand = "`/talos approve`";

/** Tells a second user where to read a plan. The approval ID is only in the job summary, which nobody can edit. */
export function commentApprovalText({ runUrl }: ReportContext): string {
  return `another user who may run this command must read the plan in ${link("the summary of the workflow run", runUrl)}, and post the ${approveCommand} line at its end as a comment. To cancel, comment \`/talos reject\`.`;
}

/** Checks whether a command's comment asks for approval by comment. */
export function awaitsApprovalComment(comment: string): boolean {
  const [status = ""] = comment.split(planMarker);
  return splitStatus(status).state.startsWith(openStates.approval) && status.includes(approveCommand);
}

/** Returns the commit that a plan's introduction links to. */
export function plannedCommitIn(comment: string): string | undefined {
  const [introduction = ""] = splitStatus(comment).status.split("\n");
  return /\/commit\/([0-9a-f]{40,64})\)/.exec(introduction)?.[1];
}

/** Renders the end of a plan's job summary, with the line that approves the plan. */
export function approvalInstructions(approvalId: string, lifetimeHours: number): string {
  return [
    "### Approve this plan",
    `Post this comment within ${lifetimeHours} hours, on the pull request or issue where the plan was requested:`,
    `\`\`\`text\n/talos approve ${approvalId}\n\`\`\``,
  ].join("\n\n");
}
