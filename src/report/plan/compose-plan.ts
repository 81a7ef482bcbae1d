/** The Markdown above a plan's diffs: the node table, problems, notes, reboots and upgrades. */
import type { SafeImage, SafeNodeDiff, SafePlan, SafeText } from "../../redaction/redacted.ts";
import { codeSpan, escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import { alertBlock, paragraph, type ReportContext, tablePieces } from "../text/markdown.ts";
import type { Piece } from "../text/pack-pieces.ts";
import { plural, roleText, shortList } from "../text/plain-text.ts";
import { linkSource } from "./source-lines.ts";
import {
  collectNotes,
  countChanges,
  groupNodes,
  nameNodes,
  needsReboot,
  needsUpgrade,
  rebootCause,
  type SharedNote,
} from "./summarize-plan.ts";

/** @param pending the collapsed part of the plan. Its reboots are named here too. */
export function composeTable(plan: SafePlan, pending?: SafePlan): readonly Piece[] {
  const columns = plan.mode === "offline" ? 3 : 5;
  const rows = plan.nodes.map((node) => nodeCells(node, pending).slice(0, columns));
  return tablePieces(["Node", "Role", "Config", "Reboot", "Image"].slice(0, columns), rows);
}

function nodeCells(node: SafeNodeDiff, pending: SafePlan | undefined): readonly string[] {
  const role = "role" in node ? roleText(node.role) : "–";
  const image = "image" in node && node.image ? imageCell(node.image) : "–";
  return [codeSpan(node.name), role, stateCell(node), rebootCell(node, pending), image];
}

function stateCell(node: SafeNodeDiff): string {
  switch (node.kind) {
    case "unchanged":
      return "🟢 unchanged";
    case "changed":
      return `🟡 **${plural(countChanges(node), "change")}**`;
    case "unreachable":
      return `⚪ ${node.reason}`;
    case "invalid":
      return "🔴 invalid";
    case "withheld":
      return `⚫ ${plural(node.changes, "change")}, withheld`;
    default:
      return node satisfies never;
  }
}

function rebootCell(node: SafeNodeDiff, pending: SafePlan | undefined): string {
  const cause = rebootCause(node);
  if (cause !== undefined) return cause === "upgrade" ? "**yes**, to upgrade" : "**yes**, after a drain";
  if (pending?.nodes.some((other) => other.name === node.name && rebootCause(other)))
    return "**yes**, for pending changes";
  return node.kind === "changed" ? "no" : "–";
}

function imageCell({ liveVersion, desiredVersion, upgrade }: SafeImage): string {
  const live = codeSpan(liveVersion);
  if (upgrade === "none") return live;
  if (upgrade === "schematic") return `${live}, **different schematic**`;
  return `${live} → **${codeSpan(desiredVersion ?? "unknown")}${upgrade === "version" ? "" : ", different schematic"}**`;
}

export function composeRemarks(plan: SafePlan, context: ReportContext): readonly Piece[] {
  const offline = "Compared offline, head against base. No node was contacted and no secret was read.";
  const problems = groupNodes(plan.nodes, (node) => problemText(node, plan, context)).map(({ kind, names, text }) =>
    alertBlock(kind === "invalid" ? "CAUTION" : "WARNING", boldNodes(names, plan) + text),
  );
  const notes = collectNotes(plan).map((note) => noteText(note, plan, context));
  const item = ({ names, text }: { names: SafeText[]; text: string }) => `${boldNodes(names, plan)}: ${text}`;
  return [
    ...(plan.mode === "offline" ? [paragraph(alertBlock("NOTE", offline), "a note")] : []),
    ...problems.map((text) => paragraph(text, "a problem")),
    ...listSection("Notes", notes),
    ...listSection("Reboots", groupNodes(plan.nodes.filter(needsReboot), rebootText).map(item)),
    ...listSection("Upgrades", groupNodes(plan.nodes.filter(needsUpgrade), upgradeText).map(item)),
  ];
}

function listSection(title: string, items: readonly string[]): readonly Piece[] {
  const wrappers = [{ open: `### ${title}\n\n`, close: "\n" }];
  return items.map((item) => ({ wrappers, text: `- ${item}\n`, name: title.toLowerCase() }));
}

/** The table names every node anyway. */
const maxListed = 40;

function boldNodes(nodes: readonly SafeText[], plan: SafePlan): string {
  const { short, list } = nameNodes(nodes, plan, escapeMarkdown);
  const names = list === undefined || nodes.length > maxListed ? short : list;
  return `**${names.replace(/^all /, "All ")}**`;
}

function sentences(message: SafeText, place: string, hint: SafeText | undefined): string {
  const text = `${escapeMarkdown(message)}${place}`;
  if (hint === undefined) return text;
  return `${text}${/[.!?]$/.test(text) ? "" : "."} ${hintText(hint)}`;
}

function problemText(node: SafeNodeDiff, plan: SafePlan, context: ReportContext): string {
  switch (node.kind) {
    case "unreachable":
      return ` could not be compared (${node.reason}): ${sentences(node.message, "", node.hint)}`;
    case "invalid": {
      const place = node.location === undefined ? "" : ` (${linkSource(node.location, plan, context)})`;
      return `: invalid config. ${sentences(node.message, place, node.hint)}`;
    }
    case "withheld":
      return `: ${plural(node.changes, "change")}, not shown because redaction failed.`;
    case "changed":
    case "unchanged":
      return "";
    default:
      return node satisfies never;
  }
}

const icons = { error: "🔴", warning: "🟡", info: "🔵" } as const;

function noteText({ note, nodes }: SharedNote, plan: SafePlan, context: ReportContext): string {
  const who = nodes.length === 0 || nodes.length === plan.nodes.length ? "" : `${boldNodes(nodes, plan)}: `;
  const place = note.location === undefined ? "" : ` – ${linkSource(note.location, plan, context)}`;
  return `${icons[note.severity]} ${who}${sentences(note.message, place, note.hint)}`;
}

function rebootText(node: Extract<SafeNodeDiff, { kind: "changed" }>): string {
  const { paths } = node.reboot;
  const why = paths.length === 0 ? "" : `, because of ${shortList(paths.map(codeSpan), 8)}`;
  return `the changes **need a reboot**${why}`;
}

function upgradeText({ image }: { readonly image: SafeImage }): string {
  if (image.upgrade === "discard")
    return `**needs a reboot** to discard a staged upgrade and keep Talos ${codeSpan(image.liveVersion)}`;

  const steps = [versionStep(image), schematicStep(image)].filter((step) => step !== "");
  const reasons = escapeMarkdown(image.reasons.join("; "));
  const target = image.desiredImage === undefined ? "" : `<br>to ${codeSpan(image.desiredImage)}`;
  return `${steps.join(", ")}${reasons === "" ? "" : ` (${reasons})`}${target}`;
}

function versionStep(image: SafeImage): string {
  if (image.upgrade === "schematic") return "";
  return `Talos ${codeSpan(image.liveVersion)} → ${codeSpan(image.desiredVersion ?? "unknown")}`;
}

function schematicStep(image: SafeImage): string {
  if (image.upgrade === "version") return "";
  const short = (id: SafeText | undefined) => codeSpan(id === undefined ? "none" : id.slice(0, 8));
  return `schematic ${short(image.liveSchematic)} → ${short(image.desiredSchematic)}`;
}
