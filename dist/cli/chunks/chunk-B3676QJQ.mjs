import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  Secret,
  isEmpty,
  parseYaml,
  scalarAt
} from "./chunk-MIKBBPY2.mjs";
import {
  memoize
} from "./chunk-XBFSCTQ6.mjs";
import {
  Document,
  Pair,
  Scalar,
  YAMLMap,
  YAMLSeq
} from "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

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

// src/config/tree/machine-config.ts
function formatDocumentId(id) {
  if (id.kind === void 0) return "v1alpha1";
  return id.name === void 0 ? id.kind : `${id.kind} ${id.name}`;
}
function documentKey(id) {
  return JSON.stringify([id.apiVersion ?? "", id.kind ?? "", id.name ?? ""]);
}
function resolvedKey({ id, root }) {
  const name = scalarAt(root, "name")?.value;
  return documentKey(name instanceof Secret ? { ...id, name: name.reveal() } : id);
}
function rootDocument(config) {
  return config.documents.find((document) => document.id.kind === void 0);
}
function parseMachineConfig(text, options) {
  const documents = parseYaml(text, options).map((node) => {
    if (node.kind === "map") return { id: documentId(node), root: node, origin: node.origin };
    throw new UserError(`Cannot read ${options.file}: a document must be a map, found a ${node.kind}`, {
      code: "config_invalid",
      location: node.origin ?? { file: options.file }
    });
  });
  refuseDuplicates(documents, options.file);
  return { documents };
}
function documentId(root) {
  const [apiVersion, kind, name] = ["apiVersion", "kind", "name"].map((key) => scalarAt(root, key)?.text);
  if (kind === void 0) return {};
  return { ...apiVersion && { apiVersion }, kind, ...name && { name } };
}
function refuseDuplicates(documents, file) {
  const seen = /* @__PURE__ */ new Set();
  for (const document of documents) {
    const key = documentKey(document.id);
    if (seen.has(key)) {
      throw new UserError(`Cannot read ${file}: it has two documents ${formatDocumentId(document.id)}`, {
        code: "config_invalid",
        location: document.origin ?? { file },
        hint: "Merge the two documents, or give them different names."
      });
    }
    seen.add(key);
  }
}
function encodeMachineConfig(config, { secrets }) {
  const secret = (value) => secrets === "reveal" ? value.reveal() : value.toString();
  return rootFirst(config.documents).map((document) => encodeYaml(document.root, { secret })).join("---\n");
}
function rootFirst(documents) {
  return [...documents].sort((a, b) => Number(a.id.kind !== void 0) - Number(b.id.kind !== void 0));
}

// src/config/secrets/find-references.ts
var wellKnownSchemes = ["ak", "op", "env"];
var knownSchemes = [
  ...wellKnownSchemes,
  ...["1password", "akeyless", "bitwarden", "bw", "bws", "conjur", "doppler", "gopass", "infisical", "keeper"],
  ...["bao", "onepassword", "onepasswordconnect", "openbao", "pass", "sops", "vault"],
  ...["akv", "awssecrets", "awssm", "awsssm", "azkv", "azurekeyvault", "gcpsecrets", "gcpsm", "gsm", "ssm"]
];
function configuredSchemes({ file, commands }) {
  return [...wellKnownSchemes, "ref+sops", ...file ? ["file"] : [], ...Object.keys(commands)];
}
function findReferences({ text, quoted }, schemes) {
  if (!text.includes("://")) return [];
  if (schemes.includes("op") && (quoted ? quotedOnePassword : plainOnePassword).test(text)) {
    return [{ ...parseReference(text, schemes), index: 0, end: text.length }];
  }
  return [...text.matchAll(patternOf(schemes.join(" ")))].map(({ 0: written, groups, index }) => ({
    ...parseReference(groups?.["vals"] ?? groups?.["braced"] ?? groups?.["plain"] ?? written, schemes),
    ...groups?.["filter"] && { filter: groups["filter"] },
    index,
    end: index + written.length
  }));
}
var anyScheme = [...knownSchemes, "file"];
function isReference(text) {
  const [first] = findReferences({ text, quoted: false }, anyScheme);
  const hasParameters = /\?(?!version=[\da-f]{8}#)|@/.test(text);
  return first?.index === 0 && first.scheme !== "ref+echo" && !hasParameters && first.end === text.length;
}
var quotedOnePassword = /^op:\/\/[\w. -]*[\w.-](?:\/[\w. -]*[\w.-]){2,3}(?:\?[\w=&-]+)?$/;
var plainOnePassword = /^op:\/\/(?:[\w. -]+\/){2}[\w.-]+$/;
var bracedOnePassword = /\{\{ *(?<braced>op:\/\/[\w./?=& -]*[\w.-]) *\}\}/.source;
var vals = /(?:secret)?(?<vals>ref\+[a-z0-9]+:\/\/[\w./#?=&%:@~-]+)\+?/.source;
var paths = /* @__PURE__ */ new Map([
  ["ak", /[\w/.-]+/],
  ["op", /[\w/.-]+(?:\?[\w=&-]+)?/],
  ["env", /[A-Za-z_]\w*/],
  // file:///… is an ordinary URL.
  ["file", /(?!\/)[\w/.-]+/]
]);
var commandPath = /[\w/.#%+=~-]+/;
var patternOf = memoize((schemes) => {
  const plain = (schemes.match(/\S+/g) ?? []).map(
    (scheme) => `${scheme.replace(/[.+]/g, "\\$&")}://${(paths.get(scheme) ?? commandPath).source}`
  );
  const reference = `${vals}|${bracedOnePassword}|(?<![A-Za-z0-9]\\+?)(?<plain>${plain.join("|")})`;
  return new RegExp(`(?:${reference})(?:\\|(?<filter>b64dec|quote))?`, "g");
});
function parseReference(written, schemes) {
  const isOnePassword = !schemes.includes("ref+op") && /^ref\+op:\/\/[\w/.-]+$/.test(written);
  const text = isOnePassword || written.startsWith("ref+env://") ? written.slice("ref+".length) : written;
  const scheme = text.slice(0, text.indexOf("://"));
  return { scheme, path: text.slice(scheme.length + 3), text };
}

export {
  encodeYaml,
  isPlainSecret,
  formatDocumentId,
  documentKey,
  resolvedKey,
  rootDocument,
  parseMachineConfig,
  documentId,
  encodeMachineConfig,
  rootFirst,
  wellKnownSchemes,
  knownSchemes,
  configuredSchemes,
  findReferences,
  anyScheme,
  isReference
};
