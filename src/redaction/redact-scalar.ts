import { isReference } from "../config/secrets/find-references.ts";
import type { ScalarNode } from "../config/tree/config-node.ts";
import { Secret } from "../config/tree/secret.ts";
import { isHidden, type Place } from "./classify-path.ts";
import type { KnownSecrets, Scrubber } from "./known-secrets.ts";
import { isNamedSecret, namesSecret } from "./looks-secret.ts";
import { type PlaceholderKind, piecesOf, placeholder, scalarText, showPieces } from "./placeholders.ts";
import { redactUrl, urlSecrets } from "./redact-url.ts";

/** Redacts a value from Git by its place and shape. Searching it for known secrets would confirm a guess. */
export function redactWritten(node: ScalarNode, place: Place, { byShape }: KnownSecrets): string {
  if (isAlwaysShown(node, place)) return scalarText(node);
  return showPieces(piecesOf(node), (text) => redactText(text, place, byShape));
}

/** Redacts a value that isn't from Git by its place and shape, and removes the known secrets. */
export function redactUnknown(node: ScalarNode, place: Place, secrets: KnownSecrets): string {
  const text = scalarText(node);
  if (secrets.isWhole(text, place.key)) return placeholder("", placeholderKind(place));
  if (isAlwaysShown(node, place)) return secrets.forLive.replace(text, "setting");
  return place.class === "file" && !isReference(text) ? placeholder() : redactText(text, place, secrets.forLive);
}

/** Checks whether a value is shown even in a hidden place: a switch, an empty value, or a number in an opaque structure. */
export function isAlwaysShown({ value }: ScalarNode, place: Place): boolean {
  if (value instanceof Secret) return false;
  if (typeof value === "string") return value === "";
  return value === null || typeof value === "boolean" || place.class === "opaque";
}

/** Redacts a text by the rule for its place. */
export function redactText(text: string, place: Place, secrets: Scrubber): string {
  if (isReference(text)) return secrets.replace(text, "setting");
  switch (place.class) {
    case "secret":
    case "certificate":
    case "hidden":
    case "opaque":
      return isHidden(place) ? placeholder(text, placeholderKind(place)) : secrets.replace(text, "setting");
    case "file":
      return redactLines(text, "setting", secrets);
    case "url":
      return redactUrl(text, secrets);
    case "arguments":
      return redactArgument(text, place.key, secrets);
    case "public":
      return redactLines(text, "public", secrets);
    case undefined:
      return isNamedSecret(place.key, text) ? placeholder(text) : redactUrl(text, secrets);
    default:
      return place.class satisfies never;
  }
}

/** Chooses the placeholder. It depends only on the place, so that both sides of a diff get the same. */
export function placeholderKind(place: Place): PlaceholderKind {
  return place.class === "certificate" ? "certificate" : "secret";
}

/** Finds the secrets in an argument. The flag's name is `key`, or part of the text as in `--name=value`. */
export function argumentSecrets(text: string, key: string): readonly string[] {
  const { name, value } = splitArgument(text, key);
  return isNamedSecret(name, value) ? [value] : urlSecrets(value);
}

function redactArgument(text: string, key: string, secrets: Scrubber): string {
  const { before, name, value } = splitArgument(text, key);
  const shown = isNamedSecret(name, value) ? placeholder(value) : undefined;
  return secrets.replace(before, "setting") + (shown ?? redactUrl(value, secrets));
}

function splitArgument(text: string, key: string): { before: string; name: string; value: string } {
  const match = namesSecret(key) ? null : /^(-{0,2}([A-Za-z][\w.-]*)=)(.+)$/s.exec(text);
  if (match === null) return { before: "", name: key, value: text };
  const [, before = "", name = "", value = ""] = match;
  return { before, name, value };
}

/** For text of unknown syntax. After a name such as `password`, the rest of the line is redacted. */
function redactLines(text: string, context: "setting" | "public", secrets: Scrubber): string {
  const named = [...text.matchAll(/[^\n]+/g)].flatMap(({ 0: line, index }) => {
    const start = findNamedSecret(line);
    return start === undefined ? [] : [{ start: index + start, end: index + line.length, value: line.slice(start) }];
  });
  return secrets.replace(text, context, named);
}

/** `name=value`, `"name": "value"`, `--name value`, `ENV{NAME}="value"` */
const namedValue =
  /(?<![\w.-])([\w.-]+)["'}]?(?:[ \t]*[:=]{1,2}[ \t]*|[ \t]+)(?=["']{0,3}([^\s"',=:][^\s"',]{0,199}))/g;

function findNamedSecret(line: string): number | undefined {
  for (const { 0: before, 1: name = "", 2: value = "", index } of line.matchAll(namedValue)) {
    const isLogin = /^(-u|--user)$/.test(name) && value.includes(":");
    if ((isLogin || isNamedSecret(name, value)) && !isReference(value)) return index + before.length;
  }
  return undefined;
}
