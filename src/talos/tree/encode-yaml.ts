import { Document, type Node, Pair, Scalar, type ScalarTag, YAMLMap, YAMLSeq } from "yaml";
import type { ConfigNode, ScalarNode } from "./config-node.ts";
import { isEmpty } from "./config-node.ts";
import { Secret } from "./secret.ts";

export interface EncodeOptions {
  /** Returns the text to write for a secret: its value, or a placeholder. */
  readonly secret: (secret: Secret) => string;
}

/** Writes a document in Talos' style. Quoted text stays text in both YAML 1.1 (which Talos uses) and YAML 1.2. */
export function encodeYaml(node: ConfigNode, options: EncodeOptions): string {
  const document = new Document(null, { version: "1.2", customTags: (tags) => [verbatimTag, ...tags] });
  document.contents = toYaml(node, options) as typeof document.contents;
  return document.toString({ indent: 4, indentSeq: true, lineWidth: 0, nullStr: "null", blockQuote: "literal" });
}

/** Text that the YAML library writes exactly as given, through `verbatimTag`. */
class Verbatim {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const verbatimTag: ScalarTag = {
  tag: "tag:yaml.org,2002:verbatim",
  default: true,
  identify: (value) => value instanceof Verbatim,
  resolve: (text) => new Verbatim(text),
  // This never matches, so no ordinary text is taken for this tag.
  test: /(?!)/,
  stringify: (node) => (node.value as Verbatim).text,
};

function toYaml(node: ConfigNode, options: EncodeOptions): Node {
  if (node.kind === "scalar") return toScalar(node, options);
  const flow = isEmpty(node);
  if (node.kind === "list")
    return Object.assign(new YAMLSeq(), { flow, items: node.items.map((item) => toYaml(item, options)) });
  const items = [...node.entries].map(([key, value]) => new Pair(toKey(key), toYaml(value, options)));
  return Object.assign(new YAMLMap(), { flow, items });
}

function toScalar(node: ScalarNode, options: EncodeOptions): Scalar {
  if (node.value instanceof Secret) return toSecret(options.secret(node.value), node);
  if (typeof node.value === "string") return toText(node.value, node.quoted);
  const isNumber = typeof node.value === "number" || typeof node.value === "bigint";
  // Keep the spelling: parsers disagree about `0o644` and `0644`.
  return new Scalar(isNumber && node.text !== "" ? new Verbatim(node.text) : node.value);
}

function toSecret(text: string, node: ScalarNode): Scalar {
  return isPlainSecret(text, node) ? new Scalar(new Verbatim(text)) : toText(text, true);
}

/**
 * Checks whether a resolved secret is written without quotes, as a number or a boolean.
 *
 * A reference without quotes may stand for a number (`mtu: ak://net/MTU`). Go accepts a plain number as text too.
 * A sign or a decimal point counts only within one piece, so the secrets `1` and `5` joined by a period stay text.
 */
export function isPlainSecret(text: string, node: ScalarNode): boolean {
  if (node.quoted) return false;
  if (/^(true|false|0|[1-9][0-9]*)$/.test(text)) return true;

  const isSinglePiece = node.value instanceof Secret && node.value.revealPieces().some((piece) => piece.text === text);
  // `1.10` doesn't match, because as a number it would become `1.1`.
  return isSinglePiece && /^-?(0|[1-9]\d*)(\.\d*[1-9])?$/.test(text);
}

function toKey(key: string): Scalar {
  const needsQuotes = ambiguous.test(key) || key === "" || unprintable.test(key) || key.includes("\n");
  return needsQuotes ? new Scalar(new Verbatim(doubleQuoted(key))) : toText(key, false);
}

/** Text that some parsers read as a boolean, a number, a date, a time or a merge key. */
const ambiguous =
  /^(y|n|yes|no|on|off|<<|=|[-+]?(0b[01_]+|0o[0-7_]+|0x[0-9a-f_]+|\.?[0-9][0-9_,:.]*(e[-+]?[0-9]+)?)|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}([t ].*)?)$/i;

/** Characters that YAML 1.1 refuses or reads as line breaks. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern exists to find them
const unprintable = /[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]|\p{Surrogate}/u;

/** Matches multiline text that can be a literal block. Leading whitespace would need an indentation indicator. */
const readableBlock = /^\S[\s\S]*\n/;

function toText(text: string, quoted: boolean): Scalar {
  const isUnreadableBlock = text.includes("\n") && !readableBlock.test(text);
  // An unquoted `yes` stays unquoted, because Talos may read it as a boolean.
  const couldChangeType = quoted && ambiguous.test(text);
  if (unprintable.test(text) || isUnreadableBlock || couldChangeType) {
    return new Scalar(new Verbatim(doubleQuoted(text)));
  }
  return new Scalar(text);
}

function doubleQuoted(text: string): string {
  const escaped = (character: string) => `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, "0")}`;
  return JSON.stringify(text).replace(/[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g, escaped);
}
