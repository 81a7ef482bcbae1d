import type { SafeFileDiff, SafePlan } from "../../diff/redaction/redacted.ts";
import { cutText, plural, shortId, visibleText } from "../../shared/plain-text.ts";
import { formatDocumentId } from "../../talos/tree/machine-config.ts";
import type { SignedLine } from "../changes/compare-lines.ts";
import type { Hunk } from "../changes/describe-hunk.ts";
import { type ChangeGroup, type DocumentHunks, groupChanges, hunksOf } from "../changes/group-changes.ts";
import { codeSpan, htmlText } from "../text/escape-markdown.ts";
import { codeFence, type ReportContext } from "../text/markdown.ts";
import { isLarge, namePieces } from "../text/node-tables.ts";
import type { Piece, Wrapper } from "../text/pack-pieces.ts";
import { describeFile } from "./describe-file.ts";
import { isExplained, nameNodes } from "./plan-facts.ts";
import { describeSources, linkSources, sourceLines } from "./source-lines.ts";

/** Writes one collapsible diff for each group of nodes with the same changes, and one for each file. */
export function composeDiffs(plan: SafePlan, context: ReportContext): readonly Piece[] {
  const groups = groupChanges(plan);
  let expandedLines = 0;

  // Uses up part of `maxOpenLines`, but only if the diff fits, so a long diff doesn't collapse the short ones after it.
  const tryExpand = (documents: readonly DocumentHunks[]) => {
    const { length } = documents.flatMap(({ hunks }) => hunks).flatMap((hunk) => hunk.lines);
    const isOpen = expandedLines + length <= maxOpenLines;
    if (isOpen) expandedLines += length;
    return isOpen;
  };

  const nodeDiffs = groups.flatMap((group) => {
    const details = detailsOf(group, plan, !isOnlyVersions(group, plan) && tryExpand(group.documents));
    const { short, list } = nameNodes(group.nodes, plan);
    const name = `the diff of ${short}`;
    return [
      ...(list !== undefined && isLarge(group.nodes) ? namePieces("On", group.nodes, details) : []),
      ...group.documents.flatMap((document) => composeDocument(document, { plan, context, details, name })),
    ];
  });

  const fileDiffs = (plan.files ?? []).flatMap((file) => {
    const documents = file.documents.map(hunksOf);
    const details = fileDetails(file, tryExpand(documents));
    const options = { plan, context, details, name: `the diff of ${file.path}` };
    return documents.flatMap((document) => composeDocument(document, options));
  });
  return [...nodeDiffs, ...fileDiffs];
}

/** Diffs are collapsed after about one screen. */
const maxOpenLines = 50;

/** Checks whether a group only changes image versions that a highlight already states, so its diff can be collapsed. */
function isOnlyVersions({ nodes, documents }: ChangeGroup, plan: SafePlan): boolean {
  const names = new Set(nodes);
  const members = plan.nodes.filter(({ name }) => names.has(name));
  const isNamed = ({ id, hunks }: DocumentHunks) =>
    hunks.every(keepsRepositories) &&
    hunks
      .flatMap(({ changes }) => changes)
      .every((change) => members.some((node) => isExplained(id.kind, change, node)));
  return documents.every(isNamed);
}

/** Matches an image's version, and the schematic id before it. */
const schematicAndVersion = /(\/[\da-f]{64})?:v?\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?/;

/** Checks that only the releases of a hunk's images change. No highlight states a new registry, suffix or digest. */
function keepsRepositories({ lines }: Hunk): boolean {
  const withoutReleases = (side: SignedLine["sign"]) =>
    lines.flatMap(({ sign, text }) => (sign === side ? text.replace(schematicAndVersion, "") : [])).join("\n");
  return withoutReleases("-") === withoutReleases("+");
}

interface DocumentOptions {
  readonly plan: SafePlan;
  readonly context: ReportContext;
  readonly details: Wrapper;
  readonly name: string;
}

function fileDetails(file: SafeFileDiff, isOpen: boolean): Wrapper {
  const code = (path: string) => `<code>${htmlText(path)}</code>`;
  const title = `<b>${code(file.path)}</b> · ${describeFile(file, code)}`;
  return wrapInDetails(title, isOpen);
}

function detailsOf(group: ChangeGroup, plan: SafePlan, isOpen: boolean): Wrapper {
  const { short, list } = nameNodes(group.nodes, plan, (node) => `<code>${htmlText(node)}</code>`);
  const who = `${short.slice(0, 1).toUpperCase()}${short.slice(1)}`;
  const title = `<b>${who}</b> · ${plural(group.changes, "change")} · +${group.added} −${group.removed}`;
  return wrapInDetails(title, isOpen, list === undefined || isLarge(group.nodes) ? "" : `On ${list}\n\n`);
}

function wrapInDetails(title: string, isOpen: boolean, lead = ""): Wrapper {
  const start = isOpen ? "<details open>" : "<details>";
  return {
    open: `${start}<summary>${title}</summary>\n\n${lead}`,
    reopen: `${start}<summary>${title} (continued)</summary>\n\n`,
    close: "</details>\n\n",
  };
}

const actions = { added: "new document", removed: "document removed", changed: "" } as const;

function composeDocument(document: DocumentHunks, options: DocumentOptions): readonly Piece[] {
  const { plan, context, details, name } = options;
  const action = actions[document.kind];
  const title = `**${codeSpan(formatDocumentId(document.id))}**${action === "" ? "" : ` – ${action}`}`;
  const heading: Wrapper =
    document.id.kind === undefined
      ? { open: "", close: "" }
      : { open: `${title}\n\n`, reopen: `${title} (continued)\n\n`, close: "" };

  const chunks = document.hunks.flatMap((hunk) => hunkChunks(hunk, document.kind));
  const fence = codeFence(chunks.join(""), "diff");
  const pieces = chunks.map((text): Piece => ({ wrappers: [details, heading, fence], text, name }));

  const sources = sourceLines(document.hunks.flatMap((hunk) => hunk.changes));
  if (sources.length === 0) return pieces;
  const text = `<sub>Source: ${linkSources(sources, plan, context)}</sub>\n\n`;
  return [...pieces, { wrappers: [details, heading], text, name }];
}

const chunkLines = 150;
const chunkLength = 8_000;

/** Splits a long hunk, so that it can continue in the next comment. */
function hunkChunks(hunk: Hunk, kind: DocumentHunks["kind"]): readonly string[] {
  const header = cutText(visibleText(hunkHeader(hunk, kind)).replaceAll("\n", " "), 300);
  const chunks: string[] = [];
  let chunk: string[] = [`@@ ${header}`];
  let length = 0;

  for (const line of withShortIds(hunk.lines).flatMap(wrapLine)) {
    if (chunk.length > chunkLines || length + line.length > chunkLength) {
      chunks.push(`${chunk.join("\n")}\n`);
      chunk = [];
      length = 0;
    }
    chunk.push(line);
    length += line.length + 1;
  }
  return [...chunks, `${chunk.join("\n")}\n`];
}

/** Shortens the ids that are on both sides. They would push the real change past the right edge. */
function withShortIds(lines: readonly SignedLine[]): readonly SignedLine[] {
  const isOn = (side: SignedLine["sign"], id: string) =>
    lines.some(({ sign, text }) => sign === side && text.includes(id));
  return lines.map(({ sign, text }) => {
    const shorten = (id: string) => (sign === " " || (isOn("-", id) && isOn("+", id)) ? shortId(id) : id);
    return { sign, text: text.replace(/\b[0-9a-f]{64}\b/g, shorten) };
  });
}

/** Continues a long line after `↪`. Cutting it off could hide a change. */
function wrapLine({ sign, text }: SignedLine): readonly string[] {
  const rows = visibleText(text).match(/.{1,1000}/gsu) ?? [""];
  return rows.map((row, index) => (index === 0 ? `${sign}${row}` : `${sign}↪${row}`));
}

/** Writes the text after a hunk's opening `@@`: its place in the document, and its source lines. Not escaped. */
export function hunkHeader({ breadcrumb, changes }: Hunk, kind: DocumentHunks["kind"]): string {
  const place = breadcrumb || (kind === "changed" ? "top level" : "whole document");
  const sources = describeSources(changes);
  return `${place} @@${sources === "" ? "" : ` ${sources}`}`;
}
