/** The sections of the dashboard, as Markdown. */

import type { Safe, SafeText } from "../../diff/redaction/redact-data.ts";
import type { SafePlan } from "../../diff/redaction/redacted.ts";
import type { ClusterReport } from "../../health/cluster-report.ts";
import type { KeptSnapshot } from "../../operations/ports/snapshot-store.ts";
import type { HistoryReport } from "../../operations/state/history.ts";
import { bytesText } from "../../shared/plain-text.ts";
import { composeHistory } from "../answers/history-list.ts";
import type { HintSubject } from "../complete-hint.ts";
import { composeStatus } from "../health/compose-health.ts";
import { composeTable } from "../plan/compose-plan.ts";
import { summarizePlan } from "../plan/summarize-plan.ts";
import { codeSpan, escapeMarkdown } from "../text/escape-markdown.ts";
import { link, linkRevision, paragraph, type ReportContext } from "../text/markdown.ts";
import { omissionNotice, type Piece, packPieces } from "../text/pack-pieces.ts";
import { withoutAddresses } from "./hide-addresses.ts";
import { maxSectionLength } from "./render-dashboard.ts";

export interface SectionContext extends ReportContext {
  /** Anyone can read the issue, so it shows no address. */
  readonly isPublished: boolean;
  /** Unix milliseconds. */
  readonly now: number;
}

/** Whether the nodes run what the default branch says. Unknown if a node couldn't be compared. */
export type Drift = "clean" | "drifted" | "unknown";

/** Writes what `status` says. `waiting` names a push or merge whose sync hasn't started. */
export function composeNodes(
  report: Safe<ClusterReport>,
  { waiting, ...subject }: HintSubject & { readonly waiting?: string },
  context: SectionContext,
): string {
  const pieces = composeStatus(withoutAddresses(report, context, report.nodes), subject);
  const line = waiting === undefined ? [] : [paragraph(`⏳ The sync of ${waiting} hasn't started yet.`, "a sync")];
  return pack([...pieces, ...line], "Read", context);
}

/** Lists the commands that wait for a reviewer. Empty if there are none. */
export function composeReviews(
  reviews: readonly { readonly command: SafeText; readonly runUrl: string }[],
  context: SectionContext,
): string {
  const lines = reviews.map(({ command, runUrl }) => {
    const name = codeSpan(withoutAddresses(command, context));
    return paragraph(`✋ ${name} waits for a reviewer in ${link("its workflow run", runUrl)}.`, "a review");
  });
  return lines.length === 0 ? "" : pack(lines, "Read", context);
}

/** Says which nodes differ. The diff itself is in the job summary, because it has addresses. */
export function composeGit(given: SafePlan, drift: Drift, context: SectionContext): string {
  const plan = withoutAddresses(given, context);
  const branch = `the default branch at ${linkRevision(plan.revision, context)}`;
  if (drift === "clean") return pack([paragraph(`🟢 Every node matches ${branch}.`, "Git")], "Compared", context);

  const lead = `${drift === "drifted" ? "🟡" : "⚪"} Compared with ${branch}: ${summarizePlan(plan).headline}.`;
  return pack([paragraph(lead, "Git"), ...composeTable(plan)], "Compared", context);
}

const maxOperations = 5;

/** Lists the last operations. */
export function composeOperations({ operations }: Safe<HistoryReport>, context: SectionContext): string {
  const latest = operations
    .slice(0, maxOperations)
    .map(({ url, ...entry }) => ({ ...withoutAddresses(entry, context), url }));
  return pack(composeHistory({ operations: latest }, context), undefined, context);
}

/** Returns undefined for a snapshot that wasn't kept. Its location can name a host, so it isn't shown. */
export function composeSnapshot(snapshot: Safe<KeptSnapshot>, context: SectionContext): string | undefined {
  const { name, bytes, encrypted, temporary, discarded } = snapshot;
  if (temporary || discarded) return undefined;

  const text = `${codeSpan(name)}, ${bytesText(bytes)}, ${encrypted ? "encrypted" : "not encrypted"}.`;
  return pack([paragraph(text, "the snapshot")], "Saved", context);
}

interface Certificate {
  readonly expires: Date;
  readonly shortLived?: boolean;
  readonly isDue: boolean;
}

/** Says when the talosconfig expires. */
export function composeAccess({ expires, shortLived, isDue }: Certificate, now: number): string {
  const hasExpired = expires.getTime() < now;
  if (shortLived && !hasExpired) return "🟢 The workflows have a short-lived talosconfig, which is renewed for them.";

  const day = expires.toISOString().slice(0, 10);
  return `${isDue || hasExpired ? "🔴" : "🟢"} The talosconfig of the workflows ${hasExpired ? "expired" : "expires"} on ${day}.`;
}

/** Takes the place of a section, so that an old answer doesn't pass for the present one. */
export function composeUnread(reason: SafeText, context: SectionContext): string {
  return pack(
    [paragraph(`⚪ Unknown. ${escapeMarkdown(withoutAddresses(reason, context))}.`, "why")],
    "Tried",
    context,
  );
}

/** The rest is for the last lines. */
const limits = { maxUnits: maxSectionLength - 1000, maxBytes: 4 * maxSectionLength, maxParts: 1 };

/** @param verb leads the line with the time */
function pack(pieces: readonly Piece[], verb: string | undefined, { now, runUrl }: SectionContext): string {
  const { parts, omitted } = packPieces(pieces, limits);
  const time = `${new Date(now).toISOString().slice(0, 16).replace("T", " ")} UTC`;
  const footer = verb === undefined ? "" : `<sub>${verb} on ${link(time, runUrl)}</sub>`;
  return `${parts.join("")}${omissionNotice(omitted, "the answer to a command")}${footer}`;
}
