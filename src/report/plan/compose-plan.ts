/** The Markdown above a plan's diffs: highlights, the node table, problems, notes, reboots and upgrades. */

import type {
  SafeFileDiff,
  SafeImage,
  SafeLocation,
  SafeNodeDiff,
  SafePlan,
  SafeText,
} from "../../diff/redaction/redacted.ts";
import { plural, shortList } from "../../shared/plain-text.ts";
import { composeAlerts, isAlert } from "../render-alerts.ts";
import { bold, codeSpan, escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import { alertBlock, foldedList, link, paragraph, type ReportContext } from "../text/markdown.ts";
import { isLarge } from "../text/node-tables.ts";
import type { Piece } from "../text/pack-pieces.ts";
import { collectNotes, type SharedNote } from "./collect-notes.ts";
import { composeTable } from "./compose-table.ts";
import { describeFile } from "./describe-file.ts";
import { type Highlight, isInHeadline, listHighlights } from "./list-highlights.ts";
import { nodeRows } from "./node-rows.ts";
import { groupNodes, isHighlight, nameNodes, needsReboot, needsUpgrade } from "./plan-facts.ts";
import { linkSource } from "./source-lines.ts";

/** Renders the top of a diff: the alerts, and notes if the base isn't the default branch's head. */
export function composeLead(plan: SafePlan, context: ReportContext): readonly Piece[] {
  const notes = collectNotes(plan).filter(({ note }) => isLead(note));
  const alerts = notes
    .filter(({ note }) => isAlert(note))
    .map(({ note, nodes, locations }) => {
      const where = [nameNodes(nodes, plan, codeSpan).short, linkPlaces(locations, plan, context)];
      return { ...note, where: where.filter(Boolean).join(" · ") };
    });
  const others = notes.filter(({ note }) => !isAlert(note));
  return [...composeAlerts(alerts), ...others.map((note) => paragraph(noteText(note, plan, context), "the base"))];
}

const isLead = (note: SharedNote["note"]) => isAlert(note) || ["other_base", "branch_outdated"].includes(note.code);

/**
 * Renders a diff's highlights, node table, warnings and changed files.
 *
 * @param options.isBrief collapses or omits what repeats the headline or the diffs, or applies to every pull request
 */
export function composeOverview(
  plan: SafePlan,
  context: ReportContext,
  { pending, isBrief = false }: { readonly pending?: SafePlan; readonly isBrief?: boolean } = {},
): readonly Piece[] {
  const isBriefOffline = isBrief && plan.mode === "offline";
  const isShown = ({ note }: SharedNote) =>
    !isHighlight(note) && !isLead(note) && !(isBriefOffline && repositoryNoteCodes.includes(note.code));
  const files = (plan.files ?? []).filter((file) => !isBriefOffline || needsLine(file));
  const table = isBriefOffline ? [] : composeTable(plan, pending);
  return [
    ...composeHighlights(plan, context),
    ...(isBrief && changesAlike(plan) ? collapse("Nodes", table) : table),
    ...composeWarnings(plan, collectNotes(plan).filter(isShown), context),
    ...composeFiles(files),
  ];
}

/** Checks whether the same happens to each node that is affected. The table then only repeats the headline. */
function changesAlike(plan: SafePlan): boolean {
  if (plan.nodes.some(({ kind }) => kind !== "changed" && kind !== "unchanged")) return false;

  const affected = nodeRows(plan).filter(({ isChanged, reboot }) => isChanged || reboot);
  const effects = affected.map(({ config, reboot, image }) => [config, reboot, reboot === "upgrade" && image]);
  return new Set(effects.map((effect) => JSON.stringify(effect))).size === 1;
}

/** Puts pieces into a collapsed section. Its title is HTML. */
export function collapse(title: string, pieces: readonly Piece[]): readonly Piece[] {
  const details = { open: `<details><summary>${title}</summary>\n\n`, close: "</details>\n\n" };
  return pieces.map((piece) => ({ ...piece, wrappers: [details, ...piece.wrappers] }));
}

/** The codes of notes that describe the repository rather than the change. */
const repositoryNoteCodes = ["layout_gap", "error_in_base", "file_ignored"];

/** Checks whether a file needs its own line, because neither a diff nor a highlight mentions it. */
const needsLine = ({ content, documents }: SafeFileDiff) =>
  documents.length === 0 && content !== "version" && content !== "encrypted";

function composeHighlights(plan: SafePlan, context: ReportContext): readonly Piece[] {
  const highlights = listHighlights(plan);
  const inHeadline = highlights.filter((one) => isInHeadline(one, plan));
  const others = highlights.filter((one) => !inHeadline.includes(one));

  const details = inHeadline.flatMap((one) => (one.details ? hintText(one.details) : []));
  const links = inHeadline.flatMap(({ releaseNotes, locations }) => [
    releaseNotes && link(`${releaseNotes.product} release notes`, releaseNotes.url),
    linkPlaces(locations, plan, context),
  ]);
  const line = [...details, links.filter(Boolean).join(" · ")].filter(Boolean).join(" ");
  const lines = [line, ...inHeadline.flatMap((one) => imageLines(one, plan))].filter(Boolean);
  const lead = lines.length === 0 ? [] : [paragraph(lines.join("<br>"), "highlights")];
  const items = others.map((one) => highlightText(one, plan, context));
  return [...lead, ...listItems(items, "", "highlights")];
}

function highlightText(highlight: Highlight, plan: SafePlan, context: ReportContext): string {
  const { title, nodes, details, locations, releaseNotes } = highlight;
  const subject = nodes.length === 0 ? bold(title) : `${bold(title)}: ${nameNodes(nodes, plan, codeSpan).short}`;
  const sentence = `${subject}.${details === undefined ? "" : ` ${hintText(details)}`}`;
  const links = [releaseNotes && link("Release notes", releaseNotes.url), linkPlaces(locations, plan, context)];
  return [`${sentence} ${links.filter(Boolean).join(" · ")}`.trimEnd(), ...imageLines(highlight, plan)].join("<br>");
}

function imageLines({ images }: Highlight, plan: SafePlan): readonly string[] {
  return images.map(({ image, nodes }) => {
    const whose = images.length === 1 ? "" : ` for ${nameNodes(nodes, plan, codeSpan).short}`;
    return `Image${whose}: ${codeSpan(image)}`;
  });
}

function linkPlaces(locations: readonly SafeLocation[], plan: SafePlan, context: ReportContext): string {
  const links = locations.map((location) => linkSource(location, plan, context));
  return shortList(links, 3);
}

/** Writes the remarks of an operation's plan: problems, notes, reboots and upgrades. */
export function composeRemarks(plan: SafePlan, context: ReportContext): readonly Piece[] {
  const upgrades = groupNodes(plan.nodes.filter(needsUpgrade), upgradeText).map((group) => groupText(group, plan));
  const notes = collectNotes(plan).filter(({ note }) => !isAlert(note));
  return [...composeWarnings(plan, notes, context), ...listSection("Upgrades", upgrades)];
}

/** How many problems stay expanded when there are many. The table still shows every node's state. */
const maxOpenProblems = 3;

function composeWarnings(plan: SafePlan, shared: readonly SharedNote[], context: ReportContext): readonly Piece[] {
  const problems = groupNodes(plan.nodes, (node) => problemText(node, plan, context)).map(({ kind, names, text }) => ({
    kind,
    text: boldNodes(names, plan) + text,
  }));
  const expanded = isLarge(problems) ? problems.slice(0, maxOpenProblems) : problems;
  const folded = problems.slice(expanded.length).map(({ text }) => text);

  const notes = shared.map((note) => noteText(note, plan, context));
  const reboots = groupNodes(plan.nodes.filter(needsReboot), rebootText).map((group) => groupText(group, plan));
  return [
    ...expanded.map(({ kind, text }) =>
      paragraph(alertBlock(kind === "invalid" ? "CAUTION" : "WARNING", text), "a problem"),
    ),
    ...foldedList(plural(folded.length, "more problem"), folded, "a problem"),
    ...composeRemarkList("Notes", notes),
    ...composeRemarkList("Reboots", reboots),
  ];
}

/** Renders remarks as a titled list, or a single remark as a plain paragraph. */
function composeRemarkList(title: string, items: readonly string[]): readonly Piece[] {
  return items.length === 1 ? items.map((item) => paragraph(item, title.toLowerCase())) : listSection(title, items);
}

function groupText({ names, text }: { names: SafeText[]; text: string }, plan: SafePlan): string {
  return `${boldNodes(names, plan)}: ${text}`;
}

const maxOpenFiles = 5;

function composeFiles(files: readonly SafeFileDiff[]): readonly Piece[] {
  const items = files.map((file) => `${codeSpan(file.path)}: ${describeFile(file, codeSpan)}`);
  if (items.length <= maxOpenFiles) return listSection("Changed files", items);
  return foldedList(plural(items.length, "changed file"), items, "changed files");
}

function listSection(title: string, items: readonly string[]): readonly Piece[] {
  return listItems(items, `### ${title}\n\n`, title.toLowerCase());
}

function listItems(items: readonly string[], open: string, name: string): readonly Piece[] {
  const wrappers = [{ open, close: "\n" }];
  return items.map((item) => ({ wrappers, text: `- ${item}\n`, name }));
}

/** The most nodes that a remark lists by name. The table lists every node anyway. */
const maxListed = 40;

function boldNodes(nodes: readonly SafeText[], plan: SafePlan): string {
  const { short, list } = nameNodes(nodes, plan, escapeMarkdown);
  const names = list === undefined || nodes.length > maxListed ? short : list;
  return `**${names.replace(/^all /, "All ").replace(/^the /, "The ")}**`;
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
      return `: ${plan.isVersionsOnly ? "" : "invalid config. "}${sentences(node.message, place, node.hint)}`;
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

function noteText({ note, nodes, locations }: SharedNote, plan: SafePlan, context: ReportContext): string {
  const who = nodes.length === 0 || nodes.length === plan.nodes.length ? "" : `${boldNodes(nodes, plan)}: `;
  const place = locations.length === 0 ? "" : ` – ${linkPlaces(locations, plan, context)}`;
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
