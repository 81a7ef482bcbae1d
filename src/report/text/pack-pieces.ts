import { shortList } from "../../shared/plain-text.ts";
import { escapeMarkdown } from "./escape-markdown.ts";

/** Markup around pieces. It is closed at the end of a comment and reopened in the next one. */
export interface Wrapper {
  readonly open: string;
  readonly close: string;
  /** The markup that reopens the wrapper in the next comment (default: `open`). */
  readonly reopen?: string;
}

/** Markdown that is never split. */
export interface Piece {
  /** Outermost first. Consecutive pieces share a wrapper, such as one table, only if they hold the same object. */
  readonly wrappers: readonly Wrapper[];
  readonly text: string;
  /** Names the piece if it has to be omitted. */
  readonly name: string;
}

export interface PackLimits {
  /** UTF-16 units of one part. */
  readonly maxUnits: number;
  /** UTF-8 bytes of one part. */
  readonly maxBytes: number;
  readonly maxParts: number;
}

/** GitHub allows 65,536 characters and 262,144 bytes. The rest is reserved for the marker, title and footer. */
export const commentLimits: PackLimits = { maxUnits: 60_000, maxBytes: 240_000, maxParts: 4 };

export interface SizeLimits extends PackLimits {
  /** Where to find omitted pieces. */
  readonly fullText: string;
}

/** A job summary holds 1 MiB per step, and the step may already have written some of it. */
export const summaryLimits: SizeLimits = {
  maxUnits: 900_000,
  maxBytes: 900_000,
  maxParts: 1,
  fullText: "the output of `talos-chatops diff`",
};

export interface PageLayout extends SizeLimits {
  readonly title: string;
  /** Follows the title on the first page only, because later pages aren't updated. */
  readonly state?: string;
  readonly footer: string;
}

/** Packs the pieces into numbered pages, each with the title and the footer. */
export function paginate(pieces: readonly Piece[], layout: PageLayout): readonly string[] {
  const { parts, omitted } = packPieces(pieces, layout);
  return (parts.length === 0 ? [""] : parts).map((body, index, { length }) => {
    const number = length === 1 ? "" : ` (${index + 1}/${length})`;
    const end =
      index === length - 1
        ? omissionNotice(omitted, layout.fullText)
        : `Continued in part ${index + 2} of ${length}.\n\n`;
    const state = index === 0 && layout.state ? `: ${layout.state}` : "";
    return `## ${layout.title}${state}${number}\n\n${body}${end}${layout.footer}`;
  });
}

const omissionStart = "> [!IMPORTANT]\n> Too long to show here.";

/** Checks whether `paginate` has left anything out. */
export function isCutOff(parts: readonly string[]): boolean {
  return parts.some((part) => part.includes(omissionStart));
}

/** Says what didn't fit, and where to read it. */
export function omissionNotice(omitted: readonly Piece[], fullText: string): string {
  if (omitted.length === 0) return "";
  const names = [...new Set(omitted.map((piece) => piece.name))].map(escapeMarkdown);
  return `${omissionStart} See ${fullText} for ${shortList(names, 10, "; ")}.\n\n`;
}

/** Packs pieces in order into parts (comments), each with balanced wrappers. Pieces beyond `maxParts` are `omitted`. */
export function packPieces(pieces: readonly Piece[], limits: PackLimits): { parts: string[]; omitted: Piece[] } {
  const parts: string[] = [];
  const seenWrappers = new Set<Wrapper>();
  let part = emptyPart;
  for (const [index, piece] of pieces.entries()) {
    let next = append(part, piece, seenWrappers);
    if (part.text !== "" && !fits(next, limits)) {
      parts.push(closed(part));
      if (parts.length === limits.maxParts) return { parts, omitted: pieces.slice(index) };
      next = append(emptyPart, piece, seenWrappers);
    }
    part = next;
    for (const wrapper of piece.wrappers) seenWrappers.add(wrapper);
  }
  return { parts: part.text === "" ? parts : [...parts, closed(part)], omitted: [] };
}

interface Part {
  readonly text: string;
  readonly bytes: number;
  readonly open: readonly Wrapper[];
}

const emptyPart: Part = { text: "", bytes: 0, open: [] };

function append(part: Part, piece: Piece, seenWrappers: ReadonlySet<Wrapper>): Part {
  const firstMismatch = part.open.findIndex((wrapper, depth) => piece.wrappers[depth] !== wrapper);
  const sharedDepth = firstMismatch < 0 ? part.open.length : firstMismatch;
  const closing = closingText(part.open.slice(sharedDepth));
  const opening = piece.wrappers
    .slice(sharedDepth)
    .map((wrapper) => (seenWrappers.has(wrapper) && wrapper.reopen) || wrapper.open);

  const added = closing + opening.join("") + piece.text;
  return { text: part.text + added, bytes: part.bytes + Buffer.byteLength(added), open: piece.wrappers };
}

function fits(part: Part, limits: PackLimits): boolean {
  const closing = closingText(part.open);
  return (
    part.text.length + closing.length <= limits.maxUnits && part.bytes + Buffer.byteLength(closing) <= limits.maxBytes
  );
}

function closed(part: Part): string {
  return part.text + closingText(part.open);
}

function closingText(wrappers: readonly Wrapper[]): string {
  return wrappers.reduceRight((text, wrapper) => text + wrapper.close, "");
}
