/** The placeholders that replace secrets in output. They show a secret's references, but nothing about its value. */
import type { ScalarNode } from "../../talos/tree/config-node.ts";
import { Secret, type SecretPiece } from "../../talos/tree/secret.ts";

export type PlaceholderKind = "secret" | "certificate";

/** The code point of the first *mark*: a private-use character that replaces a reference during redaction. */
const firstMark = 0xf0000;
const marks = /[\u{f0000}-\u{10ffff}]/gu;
/** A placeholder that contains marks, or a mark on its own. */
const markedPlaceholder = /<(secret|certificate)([\u{f0000}-\u{10ffff}]+)>|[\u{f0000}-\u{10ffff}]/gu;

/** Returns `<secret>`, and keeps the marks of the references in `hidden`. */
export function placeholder(hidden = "", kind: PlaceholderKind = "secret"): string {
  return `<${kind}${hidden.match(marks)?.join("") ?? ""}>`;
}

interface Range {
  readonly start: number;
  readonly end: number;
  readonly kind?: PlaceholderKind;
}

/** Replaces the ranges with placeholders. Overlapping ranges are merged, which hides how many secrets matched. */
export function replaceRanges(text: string, ranges: readonly Range[]): string {
  const merged: { start: number; end: number; kind: PlaceholderKind | undefined }[] = [];
  for (const { start, end, kind } of ranges.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    const last = merged.at(-1);
    if (last && start <= last.end) last.end = Math.max(last.end, end);
    else merged.push({ start, end, kind });
  }

  let result = "";
  let from = 0;
  for (const { start, end, kind } of merged) {
    result += text.slice(from, start) + placeholder(text.slice(start, end), kind);
    from = end;
  }
  return result + text.slice(from);
}

/** Turns `<secret>` into `<old secret>` in a removed or replaced value, so that the diff shows a change. */
export function asOld(text: string): string {
  return text.replace(/<(secret|certificate)>/g, "<old $1>");
}

/** Checks whether a redacted text has a placeholder, such as `<secret>`, `<old secret>` or `<hidden live value>`. */
export function hasRedaction(text: string): boolean {
  return /<(secret|certificate|old|hidden)[ >]/.test(text);
}

/** The synthetic references created by `talos/tree/placeholder.ts` and `desired/sops/sops-file.ts`. */
const unknownValue = /ref\+unknown:\/\/([\w./-]+)\+/g;
const encryptedValue = /ref\+sops:\/\/([\w./%-]+)\?version=([\da-f]{8})#\/([\w./%-]+)\+/g;

/** Shows each value that an offline diff doesn't know as `<unknown NAME>` or `<encrypted KEY in FILE, version HASH>`. */
export function showUnknown(text: string): string {
  return text.replace(unknownValue, "<unknown $1>").replace(encryptedValue, "<encrypted $3 in $1, version $2>");
}

/**
 * Redacts the text around references, and shows each as `<secret ak://talos/TOKEN>`. It reads no resolved value.
 *
 * `redact` sees the whole value, with one mark in place of each reference. With ① for a mark, it turns
 * `https://me:①@host` into `https://<secret①>@host`. Each mark then becomes its reference again. Private-use
 * characters in the plain text are replaced first, so that they can't pose as marks.
 */
export function showPieces(pieces: readonly SecretPiece[], redact: (text: string) => string): string {
  const marked = pieces.map(({ text, reference }, index) =>
    reference === undefined ? text.replace(marks, "\ufffd") : String.fromCodePoint(firstMark + index),
  );
  const nameOf = (mark: string) => withoutParameters(pieces[(mark.codePointAt(0) ?? 0) - firstMark]?.reference ?? "");

  return redact(marked.join("")).replace(
    markedPlaceholder,
    (whole, kind = "secret", inside: string = whole) => `<${kind} ${[...inside].map(nameOf).join(", ")}>`,
  );
}

const echoedValue = /(?<=^ref\+echo:\/\/).*/;
/** A reference's query, except `?version=<hash>`, which only identifies a SOPS ciphertext. */
const query = /(?<=\?)(?!version=[\da-f]{8}#)[^#]*/;

/** Hides the part of a reference that can be secret: the value of `ref+echo://`, or the query parameters. */
function withoutParameters(reference: string): string {
  return reference.replace(echoedValue.test(reference) ? echoedValue : query, "…");
}

/** Splits a value into its plain text and its resolved references. */
export function piecesOf(node: ScalarNode): readonly SecretPiece[] {
  const { value } = node;
  if (!(value instanceof Secret)) return [{ text: scalarText(node) }];

  const pieces = value.revealPieces();
  // If no piece says which part is the secret, all of the value counts as secret.
  const isSplit = pieces.some(({ reference }) => reference !== undefined);
  return isSplit ? pieces : [{ text: value.reveal(), reference: value.references.join(", ") }];
}

/** Returns a value as it is in Git, with references instead of secrets. */
export function writtenText(node: ScalarNode): string {
  return joinUnresolved(piecesOf(node));
}

/** Joins pieces, with references instead of secrets. */
export function joinUnresolved(pieces: readonly SecretPiece[]): string {
  return pieces.map(({ text, reference }) => reference ?? text).join("");
}

/** Returns a scalar's text with secrets revealed, as it is sent to a node. */
export function scalarText({ value, text }: ScalarNode): string {
  if (value instanceof Secret) return value.reveal();
  return typeof value === "string" ? value : text;
}
