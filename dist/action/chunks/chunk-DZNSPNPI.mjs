import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isEmpty
} from "./chunk-GXZPFVKY.mjs";
import {
  Secret
} from "./chunk-ZM5X5IIR.mjs";
import {
  Document,
  Pair,
  Scalar,
  YAMLMap,
  YAMLSeq
} from "./chunk-BYAHRG6R.mjs";

// src/config/tree/encode-yaml.ts
function encodeYaml(node, options) {
  const document = new Document(null, { version: "1.2", customTags: (tags) => [verbatimTag, ...tags] });
  document.contents = toYaml(node, options);
  return document.toString({ indent: 4, indentSeq: true, lineWidth: 0, nullStr: "null", blockQuote: "literal" });
}
var Verbatim = class {
  text;
  constructor(text) {
    this.text = text;
  }
};
var verbatimTag = {
  tag: "tag:yaml.org,2002:verbatim",
  default: true,
  identify: (value) => value instanceof Verbatim,
  resolve: (text) => new Verbatim(text),
  test: /(?!)/,
  stringify: (node) => node.value.text
};
function toYaml(node, options) {
  if (node.kind === "scalar") return toScalar(node, options);
  const flow = isEmpty(node);
  if (node.kind === "list")
    return Object.assign(new YAMLSeq(), { flow, items: node.items.map((item) => toYaml(item, options)) });
  const items = [...node.entries].map(([key, value]) => new Pair(toKey(key), toYaml(value, options)));
  return Object.assign(new YAMLMap(), { flow, items });
}
function toScalar(node, options) {
  if (node.value instanceof Secret) return toSecret(options.secret(node.value), node);
  if (typeof node.value === "string") return toText(node.value, node.quoted);
  const isNumber = typeof node.value === "number" || typeof node.value === "bigint";
  return new Scalar(isNumber && node.text !== "" ? new Verbatim(node.text) : node.value);
}
function toSecret(text, node) {
  return isPlainSecret(text, node) ? new Scalar(new Verbatim(text)) : toText(text, true);
}
function isPlainSecret(text, node) {
  const isWhole = node.value instanceof Secret && node.value.revealPieces().some((piece) => piece.text === text);
  const isSignedOrDecimal = isWhole && /^-?(0|[1-9]\d*)(\.\d*[1-9])?$/.test(text);
  return !node.quoted && (isSignedOrDecimal || /^(true|false|0|[1-9][0-9]*)$/.test(text));
}
function toKey(key) {
  const needsQuotes = ambiguous.test(key) || key === "" || unprintable.test(key) || key.includes("\n");
  return needsQuotes ? new Scalar(new Verbatim(doubleQuoted(key))) : toText(key, false);
}
var ambiguous = /^(y|n|yes|no|on|off|<<|=|[-+]?(0b[01_]+|0o[0-7_]+|0x[0-9a-f_]+|\.?[0-9][0-9_,:.]*(e[-+]?[0-9]+)?)|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}([t ].*)?)$/i;
var unprintable = new RegExp("[\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f\\u2028\\u2029\\ufeff\\ufffe\\uffff]|\\p{Surrogate}", "u");
var readableBlock = /^\S[\s\S]*\n/;
function toText(text, quoted) {
  if (unprintable.test(text) || text.includes("\n") && !readableBlock.test(text) || quoted && ambiguous.test(text)) {
    return new Scalar(new Verbatim(doubleQuoted(text)));
  }
  return new Scalar(text);
}
function doubleQuoted(text) {
  const escaped = (character) => `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, "0")}`;
  return JSON.stringify(text).replace(/[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g, escaped);
}

export {
  encodeYaml,
  isPlainSecret
};
