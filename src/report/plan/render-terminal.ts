import { formatDocumentId } from "../../config/tree/machine-config.ts";
import type { SafeImage, SafeNodeDiff, SafePlan, SafeText } from "../../redaction/redacted.ts";
import { formatLocation } from "../../shared/errors.ts";
import { type ChangeGroup, groupChanges, type HunkLine } from "../changes/group-changes.ts";
import { logText, plural } from "../text/plain-text.ts";
import {
  alignColumns,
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
import type { ImageChange, NodeRow } from "./node-rows.ts";
import { nodeRows } from "./node-rows.ts";
import { formatSources, sourceLines } from "./source-lines.ts";
import { collectNotes, groupNodes, nameNodes, needsReboot, needsUpgrade, summarizePlan } from "./summarize-plan.ts";

/** Renders the plan for a terminal or a log, with diffs in Git's format. */
export function renderTerminal(plan: SafePlan, options: TerminalOptions): string {
  const title = paint(`${logText(plan.cluster)}: ${summarizePlan(plan).headline}`, "bold", options);
  const table = alignColumns(nodeRows(plan).map(nodeCells), options);
  return joinSections([title, table, ...terminalChanges(plan, options), paint(footerText(plan), "dim", options)]);
}

/** Renders the sections below the node table. */
export function terminalChanges(plan: SafePlan, options: TerminalOptions): readonly string[] {
  const section = ({ names, text }: { names: SafeText[]; text: string }, color?: Color) => {
    const [first, ...rest] = text.split("\n");
    return [paint(wrapText(`${listNodes(names, plan)}: ${first}`, options.width), color, options), ...rest].join("\n");
  };
  return [
    ...groupNodes(plan.nodes, (node) => problemText(node, options)).map((group) => section(group, "red")),
    ...noteTexts(plan, options),
    ...groupNodes(plan.nodes.filter(needsReboot), rebootText).map((group) => section(group)),
    ...groupNodes(plan.nodes.filter(needsUpgrade), upgradeText).map((group) => section(group)),
    ...groupChanges(plan).map((group) => groupText(group, plan, options)),
  ];
}

function nodeCells({ name, role = "", config, reboot, image }: NodeRow): readonly Cell[] {
  return [
    { text: logText(name) },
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

function noteTexts(plan: SafePlan, options: TerminalOptions): readonly string[] {
  return collectNotes(plan).map(({ note, nodes }) => {
    const label = paint(`${note.severity}:`, severityColors[note.severity], options);
    const who = nodes.length === 0 ? "" : `${nodes.map(logText).join(", ")}: `;
    const place = note.location === undefined ? "" : ` (${logText(formatLocation(note.location))})`;
    const text = `${label} ${who}${logLine(note.message)}${place}`;
    return `${wrapText(text, options.width)}${hintLine(note.hint, options)}`;
  });
}

function rebootText({ reboot }: Extract<SafeNodeDiff, { kind: "changed" }>): string {
  const why = reboot.paths.length === 0 ? "" : `, because of ${logLine(reboot.paths.join(", "))}`;
  return `the changes need a reboot${why}`;
}

function upgradeText(node: { readonly image: SafeImage }): string {
  const { reasons, desiredImage, liveSchematic, desiredSchematic, upgrade } = node.image;
  if (upgrade === "discard") return "needs a reboot to discard a staged upgrade";

  const short = (id: SafeText | undefined) => logText(id?.slice(0, 8) ?? "none");
  const schematic = upgrade === "version" ? "" : `, schematic ${short(liveSchematic)} → ${short(desiredSchematic)}`;
  const why = reasons.length === 0 ? "" : ` (${logLine(reasons.join("; "))})`;
  return `needs an upgrade${schematic}${why}${desiredImage === undefined ? "" : `\n  to ${logLine(desiredImage)}`}`;
}

function listNodes(names: readonly SafeText[], plan: SafePlan): string {
  const { short, list } = nameNodes(names, plan, logText);
  return list ?? short;
}

function groupText(group: ChangeGroup, plan: SafePlan, options: TerminalOptions): string {
  const title = `${listNodes(group.nodes, plan)} · ${plural(group.changes, "change")} · +${group.added} −${group.removed}`;
  const lines = [paint(title, "bold", options)];
  for (const document of group.documents) {
    const action = { added: " (new document)", removed: " (document removed)", changed: "" }[document.kind];
    lines.push(paint(`--- ${logText(formatDocumentId(document.id))}${action}`, "bold", options));
    for (const hunk of document.hunks) {
      const sources = formatSources(sourceLines(hunk.changes));
      const place = hunk.breadcrumb === "" ? "" : ` ${hunk.breadcrumb}`;
      lines.push(paint(logText(`@@${place} @@${sources === "" ? "" : ` ${sources}`}`), "cyan", options));
      lines.push(...hunk.lines.map((line) => hunkLine(line, options)));
    }
  }
  return lines.join("\n");
}

function hunkLine({ sign, text }: HunkLine, options: TerminalOptions): string {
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
