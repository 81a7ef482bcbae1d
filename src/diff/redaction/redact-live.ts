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
import { asOld, joinUnresolved, piecesOf, placeholder, scalarText, showPieces } from "./placeholders.ts";
import { isHiddenByPlace, redactUnknown } from "./redact-unknown.ts";
import { redactWritten, redactWrittenText } from "./redact-written.ts";

/** Returns the text that a diff shows for the live value. */
export function redactLive(
  live: ScalarNode,
  desired: ScalarNode | undefined,
  place: Place,
  secrets: KnownSecrets,
): string {
  const hidden = asOld(placeholder("", placeholderKind(place)));
  const kind = classifyLive(live, desired, place, secrets);
  switch (kind) {
    case "file-content":
      return redactLines(scalarText(live), desired, place, secrets);
    case "public-in-git":
      return asOld(redactWritten(live, place, secrets));
    case "resolved-secret":
      return hidden;
    case "maybe-private":
      return "<hidden live value>";
    case "only-on-node": {
      const redacted = redactUnknown(live, place, secrets);
      const showsPullRequestSecret = secrets.hasProposed(redacted);
      return showsPullRequestSecret ? hidden : asOld(redacted);
    }
    default:
      return kind satisfies never;
  }
}

/** The security policy, in order: show what Git has published, then hide possible secrets, and only then guess. */
function classifyLive(live: ScalarNode, desired: ScalarNode | undefined, place: Place, secrets: KnownSecrets) {
  const text = scalarText(live);
  if (text !== "" && place.class === "text") return "file-content";
  if (text === "" || secrets.sources.hasTrustedValue(text, place)) return "public-in-git";
  if (secrets.sources.hasReferenceAt(place) || desired?.value instanceof Secret) return "resolved-secret";

  // The value may be a secret whose reference was removed from Git. If its place hides it, so does `redactUnknown`.
  const mayBePrivate = secrets.hidesUnknown && !isHiddenByPlace(live, place) && !isPlainSetting(live, desired);
  return mayBePrivate ? "maybe-private" : "only-on-node";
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
  const lines = classifyLines(text, desired, place, secrets);
  if (lines.every(({ status }) => status === "hidden")) return asOld(placeholder());

  const pieces = lines.flatMap((line) => [...line.pieces, { text: "\n" }]).slice(0, -1);
  const redactedLines = showPieces(pieces, (marked) => redactWrittenText(marked, place, secrets)).split("\n");

  // Unchanged lines must look the same on both sides. Once a placeholder spans lines (PEM), all of them count as old.
  const keepsLineNumbers = redactedLines.length === lines.length;
  const isUnchanged = (index: number) => keepsLineNumbers && lines[index]?.status === "unchanged";
  const labelled = redactedLines.map((line, index) => (isUnchanged(index) ? line : asOld(line)));
  return labelled.join("\n") + (text.endsWith("\n") ? "\n" : "");
}

function classifyLines(text: string, desired: ScalarNode | undefined, place: Place, { sources }: KnownSecrets) {
  const desiredLines = splitLines(desired ? piecesOf(desired) : []);
  const trusted = desiredLines.filter((line) => sources.hasTrustedLine(joinUnresolved(line), place));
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
  return lines;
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
