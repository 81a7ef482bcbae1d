/** Redacts a value that Git doesn't have. It may be a resolved secret, so only ordinary settings are shown. */

import { isReference } from "../../talos/references/find-references.ts";
import type { ScalarNode } from "../../talos/tree/config-node.ts";
import { isForSecrets, namingKeys, type Place, placeholderKind } from "./classify-path.ts";
import type { KnownSecrets, Scrubber } from "./known-secrets.ts";
import { isNamedSecret, namesSecret } from "./looks-secret.ts";
import type { ValueMatch } from "./match-values.ts";
import { placeholder, scalarText } from "./placeholders.ts";
import { redactUrl, urlSecrets } from "./redact-url.ts";
import { isBooleanOrEmpty } from "./redact-written.ts";

/** Redacts a value by its place and shape, and removes the known secrets. */
export function redactUnknown(node: ScalarNode, place: Place, secrets: KnownSecrets): string {
  const text = scalarText(node);
  const hidden = placeholder("", placeholderKind(place));
  if (secrets.isWhole(text, place.key)) return hidden;
  if (isBooleanOrEmpty(node) || isReference(text)) return secrets.forLive.replace(text, "setting");
  if (isHiddenByPlace(node, place)) return hidden;

  if (place.class === "arguments") return redactArgument(text, place.key, secrets.forLive);
  // A `public` field, such as a serial number, may look random. Known secrets and `password=…` are still hidden.
  if (place.class === "public") return secrets.forLive.replace(text, "public", findNamedSecrets(text));
  return isNamedSecret(place.key, text) ? hidden : redactUrl(text, secrets.forLive);
}

/** Checks whether the place alone hides the value. An opaque structure shows its numbers, names and kinds. */
export function isHiddenByPlace(node: ScalarNode, place: Place): boolean {
  if (isBooleanOrEmpty(node)) return false;
  if (place.class === "opaque") return typeof node.value === "string" && !namingKeys.has(place.key);
  return isForSecrets(place) || place.class === "text";
}

/** Finds the secrets in an argument. The flag's name is `key`, or part of the text as in `--name=value`. */
export function argumentSecrets(text: string, key: string): readonly string[] {
  const { name, value } = splitArgument(text, key);
  return isNamedSecret(name, value) ? [value] : urlSecrets(value);
}

function redactArgument(text: string, key: string, secrets: Scrubber): string {
  const { before, name, value } = splitArgument(text, key);
  const hiddenValue = isNamedSecret(name, value) ? placeholder(value) : undefined;
  return secrets.replace(before, "setting") + (hiddenValue ?? redactUrl(value, secrets));
}

/** Splits `--name=value` after the `=`. Under a key such as `token`, all of the text is the value, even with an `=`. */
function splitArgument(text: string, key: string): { before: string; name: string; value: string } {
  const match = namesSecret(key) ? null : /^(-{0,2}([A-Za-z][\w.-]*)=)(.+)$/s.exec(text);
  if (match === null) return { before: "", name: key, value: text };
  const [, before = "", name = "", value = ""] = match;
  return { before, name, value };
}

/**
 * Captures the name and the value of `name=value`, `"name": "value"`, `--name value` or `ENV{NAME}="value"`.
 * The value is in a lookahead, because it can be the next name, as in `login --password abc`.
 */
const namedValue =
  /(?<![\w.-])([\w.-]+)["'}]?(?:[ \t]*[:=]{1,2}[ \t]*|[ \t]+)["']{0,3}(?=([^\s"',=:][^\s"',]{0,199}))/g;

/** Finds the values of names such as `password`, in text of unknown syntax. */
function findNamedSecrets(text: string): readonly ValueMatch[] {
  return [...text.matchAll(namedValue)].flatMap(({ 0: before, 1: name = "", 2: value = "", index }) => {
    const isLogin = /^(-u|--user)$/.test(name) && value.includes(":");
    const start = index + before.length;
    return isLogin || isNamedSecret(name, value) ? { start, end: start + value.length, value } : [];
  });
}
