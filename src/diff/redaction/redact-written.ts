/**
 * Redacts text that is written in Git.
 *
 * Readers can open the file anyway, and an approver has to see what the change does. So only secret fields and single
 * secret-looking words are hidden. In a manifest, file or pod, only unmistakable keys and tokens are hidden.
 */
import { isReference } from "../../talos/references/find-references.ts";
import type { ScalarNode } from "../../talos/tree/config-node.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { isForSecrets, isInProgram, type Place, placeholderKind } from "./classify-path.ts";
import { findCertainShapes, findWrittenShapes } from "./find-shapes.ts";
import type { KnownSecrets } from "./known-secrets.ts";
import { isPassword } from "./looks-secret.ts";
import { piecesOf, placeholder, replaceRanges, scalarText, showPieces } from "./placeholders.ts";

/** Redacts a value by its place and shape. Searching it for known secrets would confirm a guess. */
export function redactWritten(node: ScalarNode, place: Place, secrets: KnownSecrets): string {
  if (isBooleanOrEmpty(node)) return scalarText(node);
  return showPieces(piecesOf(node), (text) => redactWrittenText(text, place, secrets));
}

/** Checks for a value that is shown even in a secret field: a boolean, null or an empty string. */
export function isBooleanOrEmpty({ value }: ScalarNode): boolean {
  return !(value instanceof Secret) && (value === "" || value === null || typeof value === "boolean");
}

/** As `redactWritten`, for a text in which `showPieces` has marked the references. */
export function redactWrittenText(text: string, place: Place, secrets: KnownSecrets): string {
  // If an earlier workflow step may have rendered secrets into the files, programs get the stricter rules below too.
  if (isInProgram(place) && !secrets.mayBeRendered) return replaceRanges(text, findCertainShapes(text));

  const isWholeSecret = !isReference(text) && (isForSecrets(place) || isPassword(place.key, text));
  if (isWholeSecret) return placeholder(text, placeholderKind(place));

  const isPublic = place.class === "public" ? () => true : secrets.isPublic;
  return replaceRanges(text, findWrittenShapes(text, isPublic));
}
