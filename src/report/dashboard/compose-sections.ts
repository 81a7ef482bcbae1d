/** The sections of the dashboard, as Markdown. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Safe, SafeText } from "../../diff/redaction/redact-data.ts";
import type { SafePlan } from "../../diff/redaction/redacted.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { KeptSnapshot } from "../../operations/ports/snapshot-store.ts";
import type { HistoryReport, PastOperation } from "../../operations/state/history.ts";
import { bytesText, shortList } from "../../shared/plain-text.ts";
import { composeHistory } from "../answers/history-list.ts";
import { aboutCluster, completeHint, inComment } from "../complete-hint.ts";
import { timeText } from "../describe-time.ts";
import { describeTrial } from "../notice/describe-drift.ts";
import { collectNotes } from "../plan/collect-notes.ts";
import { awaitsActivation, isInvalid, isSettled, isStillInactive } from "../plan/plan-facts.ts";
import { failedChangeLine } from "../render-failed-changes.ts";
import type { Status } from "../status.ts";
import { type Difference, groupDifferences } from "../sync-state.ts";
import { codeSpan, escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import { link, linkRevision, paragraph, type ReportContext } from "../text/markdown.ts";
import { omissionNotice, type Piece, packPieces } from "../text/pack-pieces.ts";
import { maxSectionLength } from "./render-dashboard.ts";
import { statusLine } from "./status-line.ts";

export interface SectionContext extends ReportContext {
  readonly cluster: Cluster;
  /** Anyone can read the issue, so it shows no text that may come from a node. */
  readonly isPublished: boolean;
  /** Unix milliseconds. */
  readonly now: number;
}

/** Whether the nodes run what the default branch says. Unknown if a node couldn't be compared. */
export type Drift = "clean" | "drifted" | "unknown";

/** Lists the commands that wait for a reviewer. Empty if there are none. */
export function composeReviews(
  reviews: readonly { readonly command: SafeText; readonly runUrl: string }[],
  context: SectionContext,
): string {
  const lines = reviews.map(({ command, runUrl }) =>
    paragraph(
      statusLine("asks", `${codeSpan(command)} is waiting for approval in ${link("its workflow run", runUrl)}.`),
      "a review",
    ),
  );
  return packSection(lines, undefined, context);
}

/** A live diff of all nodes with the default branch. */
export interface GitComparison {
  readonly plan: SafePlan;
  readonly drift: Drift;
  readonly differences: readonly Difference[];
  /** The findings about the differences that have failed before. */
  readonly failedChanges?: readonly Safe<GateFinding>[];
}

/** Renders which nodes differ from Git. Node health is left to the node table, so that the two can't disagree. */
export function composeGit(comparison: GitComparison, context: SectionContext): string {
  const branch = `the default branch at ${linkRevision(comparison.plan.revision, context)}`;
  const { failedChanges = [] } = comparison;
  const failures = failedChanges.map((one) =>
    statusLine("failed-before", failedChangeLine(one, aboutCluster(context.cluster))),
  );
  const lines = [...describeComparison(comparison, branch), ...failures, ...describeActivation(comparison, context)];
  const paragraphs = lines.map((line) => paragraph(line, "Git"));
  return packSection(paragraphs, "Compared", context);
}

function describeComparison({ plan: { nodes }, drift, differences }: GitComparison, branch: string): readonly string[] {
  if (nodes.some(isInvalid)) return [statusLine("blocked", `A config on ${branch} is invalid.`)];
  if (differences.length > 0) return describeDifferences(differences, branch);
  if (drift === "drifted") return [statusLine("behind", `The cluster differs from ${branch}.`)];
  if (nodes.every(isSettled) && nodes.some(awaitsActivation)) return [];
  if (drift === "clean") return [statusLine("done", `Every node matches ${branch}.`)];
  if (nodes.every(isSettled)) return [statusLine("done", `Every node that was compared matches ${branch}.`)];
  return [statusLine("unknown", `The last drift check against ${branch} was incomplete.`)];
}

/** Returns one status line for each event that applied changes are waiting for, with the way to cause that event. */
function describeActivation({ plan }: GitComparison, { cluster }: SectionContext): readonly string[] {
  const waiting = collectNotes(plan).filter(({ note }) => isStillInactive(note));
  return waiting.map(({ note: { message, hint = "" }, nodes }) => {
    const advice = hintText(completeHint(hint, aboutCluster(cluster), inComment));
    return statusLine("not-active", `${escapeMarkdown(`${message} (on ${shortList(nodes, 4)})`)}. ${advice}`);
  });
}

const differenceEndings = {
  behind: ".",
  drifted: ", probably because of a manual change or a changed secret.",
  upgraded:
    " only in the config's installer image. This doesn't affect the running system, and the next sync will update it.",
};

/** Returns one status line for each reason why nodes differ from Git. */
export function describeDifferences(differences: readonly Difference[], branch: string): readonly string[] {
  return groupDifferences(differences).map(({ first, nodes }) => {
    if ("trial" in first)
      return statusLine(first.status, `${describeTrial(nodes, first.trial.pullRequest, first.status)}.`);

    const verb = nodes.length > 1 ? "differ" : "differs";
    return statusLine(
      first.status,
      `${escapeMarkdown(shortList(nodes, 4))} ${verb} from ${branch}${differenceEndings[first.status]}`,
    );
  });
}

const maxOperations = 5;

/** Lists the last operations. */
export function composeOperations({ operations }: Safe<HistoryReport>, context: SectionContext): string {
  const latest = operations
    .slice(0, maxOperations)
    .map((entry) => (context.isPublished ? withoutNodeText(entry) : entry));
  const pieces = composeHistory({ operations: latest }, context, (at) => timeText(at, context.cluster));
  return packSection(pieces, undefined, context);
}

/** Removes an entry's reason and field names, because both can contain text from a node. */
function withoutNodeText({ reason: _, changes, ...entry }: Safe<PastOperation>): Safe<PastOperation> {
  return { ...entry, changes: changes.map((change) => ({ ...change, fields: undefined })) };
}

/** Renders the snapshot section, or undefined if none was kept. Omits the location, which may name a host. */
export function composeSnapshot(snapshot: Safe<KeptSnapshot>, context: SectionContext): string | undefined {
  const { name, bytes, encrypted, temporary, discarded } = snapshot;
  if (temporary || discarded) return undefined;

  const text = `${codeSpan(name)}, ${bytesText(bytes)}, ${encrypted ? "encrypted" : "not encrypted"}.`;
  return packSection([paragraph(text, "the snapshot")], "Reported", context);
}

interface Certificate {
  readonly expires: Date;
  readonly shortLived?: boolean;
  readonly isDue: boolean;
}

/** Says when the talosconfig expires. */
export function composeAccess({ expires, shortLived, isDue }: Certificate, now: number): string {
  const hasExpired = expires.getTime() < now;
  if (shortLived && !hasExpired)
    return "🟢 The workflows use a short-lived talosconfig, which is renewed automatically.";

  const day = expires.toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" });
  const text = `The workflows' talosconfig ${hasExpired ? "expired" : "expires"} on ${day}.`;
  return statusLine(isDue || hasExpired ? "reported" : "done", text);
}

/** Renders the placeholder for a section that couldn't be read, so that stale data doesn't look current. */
export function composeUnread(status: Status, lead: string, reason: SafeText, context: SectionContext): string {
  const why = context.isPublished
    ? `See ${link("the workflow run", context.runUrl)} for details`
    : escapeMarkdown(reason);
  return packSection([paragraph(statusLine(status, `${lead} ${why}.`), "why")], "Attempted", context);
}

/** The size limits for a section's pieces. 1,000 characters are reserved for the omission notice and the footer. */
const limits = { maxUnits: maxSectionLength - 1000, maxBytes: 4 * maxSectionLength, maxParts: 1 };

/** Packs pieces into one section. A `verb` such as "Checked" adds the footer "Checked on <time>". */
export function packSection(
  pieces: readonly Piece[],
  verb: string | undefined,
  { cluster, now, runUrl }: SectionContext,
): string {
  const { parts, omitted } = packPieces(pieces, limits);
  const time = timeText(now, cluster);
  const footer = verb === undefined ? "" : `<sub>${verb} on ${link(time, runUrl)}</sub>`;
  return `${parts.join("")}${omissionNotice(omitted, "the answer to a command")}${footer}`;
}
