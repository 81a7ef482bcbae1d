/** The answer to `history`. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { HistoryReport, PastOperation } from "../../operations/state/history.ts";
import { durationText, plural, shorten, shortList } from "../../shared/plain-text.ts";
import { utcText } from "../describe-time.ts";
import { nodeStates } from "../operation/operation-rows.ts";
import { stateBadges } from "../operation/shown-state.ts";
import { codeSpan, escapeMarkdown } from "../text/escape-markdown.ts";
import { bulletList, linkRevision, paragraph, type ReportContext, safeLink } from "../text/markdown.ts";
import type { Piece } from "../text/pack-pieces.ts";
import { type Badge, joinSections, logLine, paint, type TerminalOptions, wrapText } from "../text/terminal.ts";

type Report = Safe<HistoryReport>;
type Entry = Safe<PastOperation>;

const outcomes: Readonly<Record<PastOperation["state"], Badge>> = {
  ...stateBadges,
  interrupted: { icon: "🛑", text: "interrupted", color: "red" },
  unknown: { icon: "❓", text: "no outcome recorded", color: "yellow" },
};

/** The badge of a scheduled sync. It uses the past tense, because the entry remains after the sync has run. */
const scheduled: Badge = { ...stateBadges.scheduled, text: "was scheduled" };

const none = "No operations have been recorded yet.";
const maxRows = 30;
/** The length limit for an entry. Others can write the history, and one entry must not fill a comment or a section. */
const maxEntryLength = 3000;

/** Lists the newest operations in Markdown. A table would be too wide for a phone. */
export function composeHistory(report: Report, context: ReportContext, writeTime = utcText): readonly Piece[] {
  const entries = report.operations
    .slice(0, maxRows)
    .map((entry) => entryMarkdown(entry, writeTime(entry.startedAt), context));
  return [...(entries.length === 0 ? [none] : entries), ...listNotes(report)].map((text) =>
    paragraph(text, "the history"),
  );
}

function entryMarkdown(entry: Entry, started: string, context: ReportContext): string {
  const title = `${badgeOf(entry).icon} ${codeSpan(shorten(commandOf(entry), 300))}: **${outcomeOf(entry)}**`;
  const time = safeLink(started, runOf(entry, context));
  const origin = `${time} at ${linkRevision(entry.revision, context)}`;
  const details = [...changesOf(entry), entry.reason].flatMap((line) => (line ? [escapeMarkdown(line)] : []));

  const whole = `${title}\n${bulletList([...details, `${escapeMarkdown(peopleOf(entry))} · ${origin}`])}`;
  if (whole.length <= maxEntryLength) return whole;
  return `${title}\n${bulletList([`For details, run \`talos-chatops history\` · ${time}`])}`;
}

/** Returns the entry's URL only if it is a run of this repository, because we can't tell who wrote it. */
function runOf({ url }: Entry, { repositoryUrl }: ReportContext): string | undefined {
  return url?.replace(/\d+$/, "") === `${repositoryUrl}/actions/runs/` ? url : undefined;
}

/** Lists the newest operations for a terminal, each as a paragraph. The newest is last, next to the prompt. */
export function renderHistoryTerminal(report: Report, options: TerminalOptions): string {
  const entries = report.operations.slice(0, maxRows).map((entry) => entryText(entry, options));
  return joinSections([...listNotes(report), ...(entries.length === 0 ? [none] : entries.toReversed())]);
}

function entryText(entry: Entry, options: TerminalOptions): string {
  const outcome = paint(outcomeOf(entry), badgeOf(entry).color, options);
  const title = `${utcText(entry.startedAt)}  ${paint(logLine(commandOf(entry)), "bold", options)}: ${outcome}`;
  const details = [...changesOf(entry), entry.reason, peopleOf(entry), entry.url].flatMap((line) =>
    line ? [wrapText(`  ${logLine(line)}`, options.width, "    ")] : [],
  );
  return [title, ...details].join("\n");
}

function listNotes({ operations }: Report): readonly string[] {
  const older = operations.length - maxRows;
  return older > 0 ? [`To see ${plural(older, "older operation")}, run \`talos-chatops history --json\`.`] : [];
}

function commandOf({ command, isResumed }: Entry): string {
  return isResumed ? `continue: ${command}` : command;
}

function badgeOf({ state, isScheduled }: Entry): Badge {
  return isScheduled ? scheduled : outcomes[state];
}

function outcomeOf(entry: Entry): string {
  const { state, startedAt, endedAt, workedMs } = entry;
  const { text } = badgeOf(entry);
  if (endedAt === undefined || state === "paused") return text;
  return `${text} after ${durationText(workedMs ?? endedAt - startedAt)}`;
}

function peopleOf({ requester, approvedBy }: Entry): string {
  return `Requested by ${requester}${approvedBy.length === 0 ? "" : `, approved by ${approvedBy.join(", ")}`}`;
}

/** Formats an entry's changes, one per line. `waiting` isn't shown, because it may be stale in an unfinished entry. */
function changesOf({ changes, state: outcome }: Entry): readonly string[] {
  return changes.map(({ nodes, summary, fields, state }) => {
    const isPlain = state === "waiting" || (state === "done" && outcome === "succeeded");
    const text = state === "running" ? "started" : nodeStates[state].text;
    return `${shortList(nodes, 5)}: ${summary}${isPlain ? "" : ` (${text})`}${fields ? `. Fields: ${fields}` : ""}`;
  });
}
