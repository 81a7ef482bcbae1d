/**
 * Redacts text that is written in Git. Its readers can open the file, and an approver has to see what it does.
 * So only fields for secrets, and single tokens that look like a secret, are left out.
 */

import { isReference } from "../config/secrets/find-references.ts";
import type { ScalarNode } from "../config/tree/config-node.ts";
import { Secret } from "../config/tree/secret.ts";
import { isForSecrets, type Place, placeholderKind } from "./classify-path.ts";
import { findShapes } from "./find-shapes.ts";
import type { KnownSecrets } from "./known-secrets.ts";
import { isPassword } from "./looks-secret.ts";
import type { ValueMatch } from "./match-values.ts";
import { piecesOf, placeholder, replaceRanges, scalarText, showPieces } from "./placeholders.ts";

/** Redacts a value by its place and shape. Searching it for known secrets would confirm a guess. */
export function redactWritten(node: ScalarNode, place: Place, secrets: KnownSecrets): string {
  if (isSwitch(node)) return scalarText(node);
  return showPieces(piecesOf(node), (text) => redactWrittenText(text, place, secrets));
}

/** Checks for a value that is shown even in a field for secrets: a switch, or an empty value. */
export function isSwitch({ value }: ScalarNode): boolean {
  return !(value instanceof Secret) && (value === "" || value === null || typeof value === "boolean");
}

/** As `redactWritten`, for a text in which `showPieces` has marked the references. */
export function redactWrittenText(text: string, place: Place, secrets: KnownSecrets): string {
  const isWholeSecret = !isReference(text) && (isForSecrets(place) || isPassword(place.key, text));
  if (isWholeSecret) return placeholder(text, placeholderKind(place));

  const isPublic = place.class === "public" ? () => true : secrets.isPublic;
  const shapes = [...findShapes(text, { context: "written", isPublic }), ...findPasswords(text)];
  const tokens = shapes.filter(({ start, end }) => !mayBeCode.test(text.slice(start, end)));
  return replaceRanges(text, tokens);
}

/** Otherwise, `TOKEN=$(curl…|sh)` or a manifest in one line would pass for a secret. */
const mayBeCode = /[`|;&<>{}[\]]|\$\(/;

/** `name=value`, `"name": "value"`, `--name value`, `ENV{NAME}="value"` */
const namedValue =
  /(?<![\w.-])([\w.-]+)["'}]?(?:[ \t]*[:=]{1,2}[ \t]*|[ \t]+)["']{0,3}(?=([^\s"',=:][^\s"',]{0,199}))/g;

/** Finds the values of names such as `password`, in text of unknown syntax. */
export function findPasswords(text: string): readonly ValueMatch[] {
  return [...text.matchAll(namedValue)].flatMap(({ 0: before, 1: name = "", 2: value = "", index }) => {
    const isLogin = /^(-u|--user)$/.test(name) && value.includes(":");
    const start = index + before.length;
    const isSecret = (isLogin || isPassword(name, value)) && !isReference(value);
    return isSecret ? [{ start, end: start + value.length, value }] : [];
  });
}
