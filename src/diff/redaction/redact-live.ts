/**
 * Decides what is shown of a live value that differs from the desired one.
 *
 * A node's config has resolved secrets instead of references, so any of its values may be secret, unless a *trusted*
 * revision (never a pull request) has the same text at the same place.
 */
import type { ScalarNode } from "../../talos/tree/config-node.ts";
import { joinPieces, Secret, type SecretPiece } from "../../talos/tree/secret.ts";
import { type Place, placeholderKind } from "./classify-path.ts";
import type { KnownSecrets } from "./known-secrets.ts";
import { asOld, joinWritten, piecesOf, placeholder, scalarText, showPieces } from "./placeholders.ts";
import { isHiddenByPlace, redactUnknown } from "./redact-unknown.ts";
import { redactWritten, redactWrittenText } from "./redact-written.ts";

/** Returns the text that a diff shows for the live value. */
export function redactLive(
  live: ScalarNode,
  desired: ScalarNode | undefined,
  place: Place,
  secrets: KnownSecrets,
): string {
  const { sources } = secrets;
  const text = scalarText(live);
  if (text !== "" && place.class === "text") return redactLines(text, desired, place, secrets);
  if (text === "" || sources.hasTrustedValue(text, place)) return asOld(redactWritten(live, place, secrets));

  const hidden = asOld(placeholder("", placeholderKind(place)));
  if (sources.hasReferenceAt(place) || desired?.value instanceof Secret) return hidden;

  // The value may be a secret whose reference was removed from Git. If its place hides it, it gets a placeholder below.
  const mayBePrivate = secrets.hidesUnknown && !isHiddenByPlace(live, place) && !isPlainSetting(live, desired);
  if (mayBePrivate) return "<not in Git>";

  const redacted = redactUnknown(live, place, secrets);
  // `redactUnknown` doesn't search for the secrets that only the pull request has.
  return secrets.hasProposed(redacted) ? hidden : asOld(redacted);
}

/** The end of an image: an optional `/<schematic id>`, and a tag such as `:v1.13.9`. */
const imageRelease = /(\/[\da-f]{64})?:v?\d+\.\d+\.\d+$/;
const officialImage = /^(ghcr\.io\/siderolabs|registry\.k8s\.io|factory\.talos\.dev)\/[a-z-]+$/;

/**
 * Checks for a value that is always safe to show: null, a boolean, `v1alpha1` or a release of a known image.
 * Numbers don't qualify, because a number can be a PIN or a private port.
 */
export function isPlainSetting({ value, text }: ScalarNode, desired: ScalarNode | undefined): boolean {
  if (value === null || /^(true|false|v1alpha1)$/.test(text)) return true;
  if (!imageRelease.test(text)) return false;

  const image = text.replace(imageRelease, "");
  return officialImage.test(image) || image === desired?.text.replace(imageRelease, "");
}

/**
 * Redacts the old content of a file or a manifest. It shows only the lines that a trusted revision has at this place.
 *
 * For example, a node's nfsmount.conf has `nconnect=8`, and the default branch has `nconnect=16`. The old line is shown
 * as `<old secret>`, because nothing tells it from a password whose reference has left Git. Hidden lines that follow
 * each other share one placeholder, which hides their number.
 */
function redactLines(text: string, desired: ScalarNode | undefined, place: Place, secrets: KnownSecrets): string {
  const { sources } = secrets;
  const desiredLines = splitLines(desired ? piecesOf(desired) : []);
  const trusted = desiredLines.filter((line) => sources.hasTrustedLine(joinWritten(line), place));
  const trustedByResolvedText = new Map(trusted.map((line) => [joinPieces(line), line]));

  const lines: { status: "unchanged" | "old" | "hidden"; pieces: readonly SecretPiece[] }[] = [];
  for (const line of text.replace(/\n$/, "").split("\n")) {
    const followsHidden = lines.at(-1)?.status === "hidden";
    if (followsHidden && line === "") continue;

    const desiredLine = trustedByResolvedText.get(line);
    if (desiredLine !== undefined) lines.push({ status: "unchanged", pieces: desiredLine });
    else if (sources.hasTrustedLine(line, place)) lines.push({ status: "old", pieces: [{ text: line }] });
    else if (!followsHidden) lines.push({ status: "hidden", pieces: [{ text: placeholder() }] });
  }
  if (lines.every(({ status }) => status === "hidden")) return asOld(placeholder());

  const pieces = lines.flatMap((line) => [...line.pieces, { text: "\n" }]).slice(0, -1);
  const redactedLines = showPieces(pieces, (marked) => redactWrittenText(marked, place, secrets)).split("\n");

  // Unchanged lines must look the same on both sides. If redaction merged lines, they can't be found by position.
  const isUnchanged = (index: number) => redactedLines.length === lines.length && lines[index]?.status === "unchanged";
  const labelled = redactedLines.map((line, index) => (isUnchanged(index) ? line : asOld(line)));
  return labelled.join("\n") + (text.endsWith("\n") ? "\n" : "");
}

/** Splits at the line breaks that are written in Git. */
function splitLines(pieces: readonly SecretPiece[]): readonly (readonly SecretPiece[])[] {
  const lines: SecretPiece[][] = [[]];
  for (const piece of pieces) {
    const [first = "", ...rest] = piece.reference === undefined ? piece.text.split("\n") : [piece.text];
    lines.at(-1)?.push({ ...piece, text: first });
    for (const text of rest) lines.push([{ text }]);
  }
  return lines;
}
