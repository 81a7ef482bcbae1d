import type { SafeChange, SafeLocation, SafePlan, SafeText } from "../../diff/redaction/redacted.ts";
import { firstFew, plural } from "../../shared/plain-text.ts";
import { codeSpan } from "../text/escape-markdown.ts";
import { groupConsecutive } from "../text/group-consecutive.ts";
import { isCommit, link, type ReportContext } from "../text/markdown.ts";

/** Consecutive lines of one file. */
export interface SourceLines {
  readonly file: SafeText;
  /** Undefined for the whole file. */
  readonly from?: number;
  readonly to?: number;
}

/** Finds the template lines that caused the changes. A change with a `basis` is a generated default, and has none. */
export function sourceLines(changes: readonly SafeChange[]): readonly SourceLines[] {
  const origins = changes.flatMap(({ origin, basis }) => (basis ? [] : (origin ?? [])));
  const byFile = Map.groupBy(origins, (origin) => origin.file);
  return [...byFile].flatMap(([file, places]) => {
    const lines = [...new Set(places.map((place) => place.line))].filter((line) => line !== undefined);
    lines.sort((a, b) => a - b);
    const runs = groupConsecutive(lines, (previous, next) => next === previous + 1);
    return runs.length === 0 ? [{ file }] : runs.map((run) => ({ file, from: run[0], to: run.at(-1) }));
  });
}

/** Formats a line range as `16` or `16-18`. */
function formatLines({ from, to }: SourceLines): string {
  if (from === undefined) return "";
  return to === undefined || to === from ? `${from}` : `${from}-${to}`;
}

const maxRanges = 4;

const basisTexts = { default: "generated default", guess: "generated default, for a guessed Talos version" };

/** Describes the source lines that caused the changes, or says that the values are generated defaults. */
export function describeSources(changes: readonly SafeChange[]): string {
  const basis = changes.find((change) => change.basis)?.basis;
  return formatSources(sourceLines(changes)) || (basis ? basisTexts[basis] : "");
}

/** Formats source lines as `talos/nodes/m01.yaml.j2:16,22-24 and 2 other files`. An ellipsis replaces further lines. */
function formatSources(sources: readonly SourceLines[]): string {
  const [first] = sources;
  if (first === undefined) return "";

  const ranges = sources.filter((source) => source.file === first.file).map(formatLines);
  const lines = ranges.slice(0, maxRanges).join(",");
  const moreLines = ranges.length > maxRanges ? " …" : "";
  const otherFiles = new Set(sources.map(({ file }) => file)).size - 1;
  const moreFiles = otherFiles > 0 ? ` and ${plural(otherFiles, "other file")}` : "";
  return `${first.file}${lines === "" ? "" : `:${lines}`}${moreLines}${moreFiles}`;
}

/** Writes `file:line`, linked to that line at the plan's commit. */
export function linkSource({ file, line }: SafeLocation, plan: SafePlan, context: ReportContext): string {
  return linkSources([{ file, from: line, to: line }], plan, context);
}

const maxLinks = 12;

/** Renders links to source lines. Consecutive links to the same file show the file's name only once. */
export function linkSources(sources: readonly SourceLines[], plan: SafePlan, context: ReportContext): string {
  const links = firstFew(sources, maxLinks).map((source, index) => {
    const { file, from, to } = source;
    const name = sources[index - 1]?.file === file ? "" : file;
    const anchor = from === undefined ? "" : `#L${from}${to === from ? "" : `-L${to}`}`;
    const label = codeSpan(from === undefined ? file : `${name}:${formatLines(source)}`);
    return link(label, blobUrl(file, anchor, plan, context));
  });
  const more = sources.length - links.length;
  return `${links.join(", ")}${more > 0 ? ` and ${more} more places` : ""}`;
}

function blobUrl(file: string, anchor: string, plan: SafePlan, context: ReportContext): string | undefined {
  const steps = file.split("/");
  if (context.repositoryUrl === undefined || !isCommit(plan.revision)) return undefined;
  if (steps.some((step) => step === "" || step === "." || step === "..")) return undefined;
  const path = steps.map((step) => encodeURIComponent(step).replace(/[()'!*]/g, encodeCharacter)).join("/");
  return `${context.repositoryUrl}/blob/${plan.revision}/${path}${anchor}`;
}

function encodeCharacter(character: string): string {
  return `%${character.charCodeAt(0).toString(16).toUpperCase()}`;
}
