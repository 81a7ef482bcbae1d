import type {
  SafeFileDiff,
  SafeImage,
  SafeLocation,
  SafeNodeDiff,
  SafePlan,
  SafeText,
} from "../../diff/redaction/redacted.ts";
import { formatLocation } from "../../shared/errors.ts";
import { logText, plural, shortList } from "../../shared/plain-text.ts";
import { atLeast } from "../../talos/images/talos-version.ts";
import { formatDocumentId } from "../../talos/tree/machine-config.ts";
import type { SignedLine } from "../changes/compare-lines.ts";
import { type ChangeGroup, type DocumentHunks, groupChanges, hunksOf } from "../changes/group-changes.ts";
import { type AlertLine, isAlert, terminalAlerts } from "../render-alerts.ts";
import { isLarge, listNames, terminalNodeTable } from "../text/node-tables.ts";
import {
  type Cell,
  type Color,
  hintLine,
  joinSections,
  logLine,
  paint,
  severityColors,
  type TerminalOptions,
  wrapText,
} from "../text/terminal.ts";
import { collectNotes, type SharedNote } from "./collect-notes.ts";
import { hunkHeader } from "./compose-diffs.ts";
import { describeFile, perFileNotice } from "./describe-file.ts";
import { type Highlight, isInHeadline, listHighlights } from "./list-highlights.ts";
import { type ImageChange, type NodeRow, nodeRows } from "./node-rows.ts";
import { groupNodes, isHighlight, nameNodes, needsReboot, needsUpgrade } from "./plan-facts.ts";
import { summarizePlan } from "./summarize-plan.ts";

/** Renders the plan for a terminal or a log, with diffs in Git's format. */
export function renderTerminal(plan: SafePlan, options: TerminalOptions): string {
  const title = paint(`${logText(plan.cluster)}: ${summarizePlan(plan).headline}`, "bold", options);
  const table = terminalNodeTable(
    nodeRows(plan).map((row) => ({ name: row.name, cells: nodeCells(row) })),
    options,
  );
  const highlights = listHighlights(plan).map((highlight) => highlightText(highlight, plan, options));
  const notes = collectNotes(plan).filter(({ note }) => !isHighlight(note) && !isAlert(note));
  return joinSections([
    title,
    ...terminalAlerts(listAlerts(plan), options),
    ...highlights,
    table,
    ...warningTexts(plan, notes, options),
    ...groupChanges(plan).map((group) => groupText(group, plan, options)),
    ...(plan.files?.some(({ documents }) => documents.length > 0) ? [wrapText(perFileNotice, options.width)] : []),
    ...(plan.files ?? []).map((file) => fileText(file, options)),
    paint(footerText(plan), "dim", options),
  ]);
}

/** Renders the remarks and the diffs of an operation's plan. */
export function terminalChanges(plan: SafePlan, options: TerminalOptions): readonly string[] {
  const notes = collectNotes(plan).filter(({ note }) => !isAlert(note));
  return [
    ...warningTexts(plan, notes, options),
    ...groupNodes(plan.nodes.filter(needsUpgrade), upgradeText).map((group) => sectionText(group, plan, options)),
    ...groupChanges(plan).map((group) => groupText(group, plan, options)),
  ];
}

function listAlerts(plan: SafePlan): readonly AlertLine[] {
  const alerts = collectNotes(plan).filter(({ note }) => isAlert(note));
  return alerts.map(({ note, nodes, locations }) => {
    const where = [listNodes(nodes, plan), logText(shortList(locations.map(formatLocation), 3))];
    return { ...note, where: where.filter(Boolean).join(" · ") };
  });
}

function highlightText(highlight: Highlight, plan: SafePlan, options: TerminalOptions): string {
  const { title, nodes, details = "", locations, releaseNotes, images } = highlight;
  const subject = nodes.length === 0 ? logLine(title) : `${logLine(title)}: ${listNodes(nodes, plan)}`;
  const places = placesText(locations);
  const text = isInHeadline(highlight, plan) ? logLine(details) + places : `${subject}${places}. ${logLine(details)}`;

  const imageLines = images.map(({ image, nodes }) => {
    const whose = images.length === 1 ? "" : ` for ${nameNodes(nodes, plan, logText).short}`;
    return `image${whose}: ${logLine(image)}`;
  });
  const notesLine = releaseNotes && `release notes: ${releaseNotes.url}`;
  return [wrapText(text.trim(), options.width), ...imageLines, notesLine].filter(Boolean).join("\n");
}

function warningTexts(plan: SafePlan, notes: readonly SharedNote[], options: TerminalOptions): readonly string[] {
  const problems = groupNodes(plan.nodes, (node) => problemText(node, options));
  return [
    ...problems.map((group) => sectionText(group, plan, options, "red")),
    ...notes.map((note) => noteText(note, options)),
    ...groupNodes(plan.nodes.filter(needsReboot), rebootText).map((group) => sectionText(group, plan, options)),
  ];
}

function sectionText(
  { names, text, kind }: { names: SafeText[]; text: string; kind?: SafeNodeDiff["kind"] },
  plan: SafePlan,
  options: TerminalOptions,
  color?: Color,
): string {
  const [first, ...rest] = text.split("\n");
  const label = kind === "invalid" ? "error: " : "";
  const lead = wrapText(`${label}${listNodes(names, plan)}: ${first}`, options.width);
  return [paint(lead, color, options), ...rest].join("\n");
}

function nodeCells({ role = "", config, reboot, image }: NodeRow): readonly Cell[] {
  return [
    { text: role },
    config,
    reboot ? { text: "drain and reboot", color: "yellow" } : { text: "" },
    { text: image ? imageText(image) : "" },
  ];
}

function imageText({ liveVersion, newVersion, changesSchematic }: ImageChange): string {
  const version = newVersion === undefined ? "" : ` → ${newVersion}`;
  const schematic = changesSchematic ? ", different schematic" : "";
  return logText(`${liveVersion}${version}${schematic}`);
}

function problemText(node: SafeNodeDiff, options: TerminalOptions): string {
  if (node.kind === "withheld") return "changes not shown because redaction failed";
  if (node.kind !== "unreachable" && node.kind !== "invalid") return "";
  const place = node.kind === "invalid" && node.location !== undefined ? ` (${formatLocation(node.location)})` : "";
  return `${logLine(`${node.message}${place}`)}${hintLine(node.hint, options)}`;
}

function noteText({ note, nodes, locations }: SharedNote, options: TerminalOptions): string {
  const label = paint(`${note.severity}:`, severityColors[note.severity], options);
  const who = nodes.length === 0 ? "" : `${listNames(nodes, logText)}: `;
  const text = `${label} ${who}${logLine(note.message)}${placesText(locations)}`;
  return `${wrapText(text, options.width)}${hintLine(note.hint, options)}`;
}

function placesText(locations: readonly SafeLocation[]): string {
  return locations.length === 0 ? "" : ` (${logText(shortList(locations.map(formatLocation), 3))})`;
}

function rebootText({ reboot }: Extract<SafeNodeDiff, { kind: "changed" }>): string {
  const why = reboot.paths.length === 0 ? "" : `, because of ${logLine(reboot.paths.join(", "))}`;
  return `the changes need a reboot${why}`;
}

function upgradeText(node: { readonly image: SafeImage }): string {
  const { reasons, desiredImage, liveVersion, desiredVersion, liveSchematic, desiredSchematic, upgrade } = node.image;
  if (upgrade === "discard") return "needs a reboot to discard a staged upgrade";

  const short = (id: SafeText | undefined) => logText(id?.slice(0, 8) ?? "none");
  const schematic = upgrade === "version" ? "" : `, schematic ${short(liveSchematic)} → ${short(desiredSchematic)}`;
  const why = reasons.length === 0 ? "" : ` (${logLine(reasons.join("; "))})`;
  const change = atLeast(desiredVersion ?? liveVersion, liveVersion) ? "an upgrade" : "a downgrade";
  return `needs ${change}${schematic}${why}${desiredImage === undefined ? "" : `\n  to ${logLine(desiredImage)}`}`;
}

function listNodes(names: readonly SafeText[], plan: SafePlan): string {
  const { short, list } = nameNodes(names, plan, logText);
  return list ?? short;
}

function groupText(group: ChangeGroup, plan: SafePlan, options: TerminalOptions): string {
  const title = `${listNodes(group.nodes, plan)} · ${plural(group.changes, "change")} · +${group.added} −${group.removed}`;
  const lines = group.documents.flatMap((document) => [
    documentTitle(document, options),
    ...hunkLines(document, options),
  ]);
  return [paint(isLarge(group.nodes) ? wrapText(title, options.width) : title, "bold", options), ...lines].join("\n");
}

function fileText(file: SafeFileDiff, options: TerminalOptions): string {
  const title = `${logText(file.path)} · ${describeFile(file, logText)}`;
  const lines = file.documents
    .map(hunksOf)
    .flatMap((document) => [
      ...(document.id.kind === undefined ? [] : [documentTitle(document, options)]),
      ...hunkLines(document, options),
    ]);
  return [paint(title, "bold", options), ...lines].join("\n");
}

function documentTitle({ id, kind }: DocumentHunks, options: TerminalOptions): string {
  const action = { added: " (new document)", removed: " (document removed)", changed: "" }[kind];
  return paint(`--- ${logText(formatDocumentId(id))}${action}`, "bold", options);
}

function hunkLines({ hunks, kind }: DocumentHunks, options: TerminalOptions): readonly string[] {
  return hunks.flatMap((hunk) => {
    const header = paint(logText(`@@ ${hunkHeader(hunk, kind)}`), "cyan", options);
    return [header, ...hunk.lines.map((line) => hunkLine(line, options))];
  });
}

function hunkLine({ sign, text }: SignedLine, options: TerminalOptions): string {
  const line = logText(`${sign}${text}`);
  if (sign === " ") return line;
  return paint(line, sign === "+" ? "green" : "red", options);
}

/** Names the plan's revision and digest, both shortened. */
export function footerText(plan: SafePlan): string {
  const revision = plan.revision.replace(/^([0-9a-f]{7})[0-9a-f]{33,57}/, "$1");
  const mode = plan.mode === "offline" ? " · offline: head against base" : "";
  return `revision ${logText(revision)} · digest ${plan.digest.slice(0, 12)}${mode}`;
}
