import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  memoize
} from "./chunk-XBFSCTQ6.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import {
  LineCounter,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  parseAllDocuments
} from "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/tree/secret.ts
var import_node_util = __toESM(require_node_util(), 1);
var joinPieces = (pieces) => pieces.map(({ text }) => text).join("");
var placeholder = "<secret>";
var Secret = class {
  #value;
  /** The references that went into the value, as written in the repository (`ak://talos/MACHINE_TOKEN`). */
  references;
  #pieces;
  constructor(value, references, pieces = [{ text: value }]) {
    this.#value = value;
    this.references = references;
    this.#pieces = pieces;
  }
  /** Only for a config that goes to a node, and for redaction. */
  reveal() {
    return this.#value;
  }
  /** The value in pieces, for redaction. */
  revealPieces() {
    return this.#pieces;
  }
  toString() {
    return placeholder;
  }
  toJSON() {
    return placeholder;
  }
  [Symbol.toPrimitive]() {
    return placeholder;
  }
  [import_node_util.inspect.custom]() {
    return placeholder;
  }
};

// src/config/tree/config-node.ts
function formatPath(path) {
  return path.reduce((text, step) => {
    if (typeof step === "number") return `${text}[${step}]`;
    const key = /^[^.[\]"]+$/.test(step) ? step : JSON.stringify(step);
    return text === "" ? key : `${text}.${key}`;
  }, "");
}
function isNull(node) {
  return node.kind === "scalar" && node.value === null;
}
function nodeAt(root, path) {
  const found = path.split(".").reduce((node, key) => node?.kind === "map" ? node.entries.get(key) : void 0, root);
  return found && !isNull(found) ? found : void 0;
}
function itemsAt(root, path) {
  const list = nodeAt(root, path);
  return list?.kind === "list" ? list.items : [];
}
function scalarAt(root, path) {
  const found = nodeAt(root, path);
  return found?.kind === "scalar" && found.text !== "" ? found : void 0;
}
function childrenOf(node) {
  if (node.kind === "scalar") return [];
  return node.kind === "map" ? node.entries : node.items.entries();
}
function mapChildren(parent, change) {
  if (parent.kind === "list") {
    const items = parent.items.map(change);
    const isSame = parent.items.every((item, index) => item === items[index]);
    return isSame ? parent : { ...parent, items: items.filter((item) => item !== void 0) };
  }
  let entries;
  parent.entries.forEach((child, key) => {
    const changed = change(child, key);
    if (changed === child) return;
    entries ??= new Map(parent.entries);
    if (changed === void 0) entries.delete(key);
    else entries.set(key, changed);
  });
  return entries === void 0 ? parent : { ...parent, entries };
}
function mapScalars(root, change, path = []) {
  if (root.kind === "scalar") return root;
  return mapChildren(
    root,
    (node, step) => node.kind === "scalar" ? change(node, [...path, step]) : mapScalars(node, change, [...path, step])
  );
}
function scalarsOf(node) {
  return node.kind === "scalar" ? [node] : [...childrenOf(node)].flatMap(([, child]) => scalarsOf(child));
}
var withText = (node, text) => ({ ...node, value: text, text });
function isEmpty(node) {
  return (node.kind === "map" ? node.entries.size : node.items.length) === 0;
}
function equalNodes(a, b) {
  return meaning(a) === meaning(b);
}
function meaning(node) {
  return JSON.stringify(plain(node));
}
function plain(node) {
  if (node === void 0 || node.kind === "scalar" && node.value === null) return null;
  if (node.kind === "list") return node.items.map(plain);
  if (node.kind === "map") {
    const keys = [...node.entries.keys()].sort();
    return ["map", ...keys.map((key) => [key, plain(node.entries.get(key))])];
  }
  if (node.value instanceof Secret) return ["secret", ...node.value.references];
  return typeof node.value === "bigint" ? ["number", node.value.toString()] : [typeof node.value, node.value];
}

// src/config/tree/yaml-problem.ts
var texts = {
  ALIAS_PROPS: "an alias cannot have an anchor or tag",
  BAD_ALIAS: "an alias is broken",
  BAD_COLLECTION_TYPE: "a tag does not fit its value",
  BAD_DIRECTIVE: "a % directive is broken",
  BAD_DQ_ESCAPE: "a double-quoted string has an invalid escape",
  BAD_INDENT: "the indentation is wrong, or a bracket is not closed",
  BAD_PROP_ORDER: "an anchor or tag is in the wrong place",
  BAD_SCALAR_START: "a value starts with a reserved character: quote it",
  BLOCK_AS_IMPLICIT_KEY: "a value contains a second colon: quote it, or indent what follows",
  BLOCK_IN_FLOW: "a block is inside brackets",
  DUPLICATE_KEY: "a key occurs twice in one map",
  IMPOSSIBLE: "the YAML is broken",
  KEY_OVER_1024_CHARS: "a key is longer than 1024 characters",
  MISSING_CHAR: "a character is missing: a quote, a comma, a colon or a space",
  MULTILINE_IMPLICIT_KEY: "a key runs over several lines, perhaps a missing colon or quote",
  MULTIPLE_ANCHORS: "a value has two anchors",
  MULTIPLE_DOCS: "the documents are not separated by ---",
  MULTIPLE_TAGS: "a value has two tags",
  NON_STRING_KEY: "a key must be a plain value",
  RESOURCE_EXHAUSTION: "values are nested too deep",
  TAB_AS_INDENT: "a tab is used as indentation: use spaces",
  TAG_RESOLVE_FAILED: "a tag does not fit its value",
  UNEXPECTED_TOKEN: "the YAML is invalid: check the indentation and quotes"
};
function describeYamlProblem(code) {
  return texts[code];
}

// src/config/tree/parse-yaml.ts
var maxDocuments = 1e3;
var maxAliases = 1e3;
var maxNodes = 2e5;
var maxDepth = 100;
function parseYaml(text, options) {
  refuseLarge(text, options);
  try {
    const { documents, lineCounter } = parseDocuments(text);
    const reader = new Reader(text, options, lineCounter);
    return documents.flatMap((document) => reader.read(document));
  } catch (error) {
    throw error instanceof RangeError ? tooMuch(options.file, "values are nested too deep") : error;
  }
}
var parseDocuments = memoize((text) => {
  const lineCounter = new LineCounter();
  const documents = parseAllDocuments(text, {
    lineCounter,
    // Applies even to a document that declares %YAML 1.1.
    schema: "core",
    // The library's check is quadratic. Reader finds duplicates in linear time.
    uniqueKeys: false,
    prettyErrors: false,
    logLevel: "silent"
  });
  if (!text.endsWith("\n")) dropAddedNewline(documents.at(-1)?.contents, text);
  return { documents, lineCounter };
});
function dropAddedNewline(node, text) {
  if (isMap(node)) dropAddedNewline(node.items.at(-1)?.value, text);
  if (isSeq(node)) dropAddedNewline(node.items.at(-1), text);
  if (!isScalar(node) || !node.type?.startsWith("BLOCK") || node.range?.[1] !== text.length) return;
  const isLastLineText = String(node.value).endsWith(`${text.at(-1)}
`);
  if (isLastLineText) node.value = String(node.value).slice(0, -1);
}
function refuseLarge(text, options) {
  const maxBytes = options.maxBytes ?? 4 * 1024 * 1024;
  if (Buffer.byteLength(text) > maxBytes) throw tooMuch(options.file, `it is larger than ${maxBytes} bytes`);
  const separators = text.match(/^(---|\.\.\.)/gm)?.length ?? 0;
  if (separators > maxDocuments) throw tooMuch(options.file, `it has more than ${maxDocuments} documents`);
}
function tooMuch(file, reason) {
  return new UserError(`Cannot read ${file}: ${reason}`, { code: "config_invalid", location: { file } });
}
var stringTag = "tag:yaml.org,2002:str";
var supportedTags = /* @__PURE__ */ new Set([
  stringTag,
  ...["bool", "float", "int", "map", "null", "seq"].map((name) => `tag:yaml.org,2002:${name}`)
]);
var empty = { kind: "scalar", value: null, text: "", quoted: false };
var Reader = class {
  aliases = 0;
  anchors = /* @__PURE__ */ new Map();
  /** The depth of alias expansion. Anchors inside an alias are already registered. */
  expanding = 0;
  nodes = 0;
  text;
  options;
  lineCounter;
  constructor(text, options, lineCounter) {
    this.text = text;
    this.options = options;
    this.lineCounter = lineCounter;
  }
  read(document) {
    const problem = document.errors[0] ?? document.warnings[0];
    if (problem !== void 0) throw this.invalid(describeYamlProblem(problem.code), problem.pos[0]);
    if (document.contents === null) return [];
    this.anchors.clear();
    const node = this.convert(document.contents, 0);
    return node.kind === "scalar" && node.value === null && node.text === "" ? [] : [node];
  }
  convert(node, depth) {
    this.nodes += 1;
    if (this.nodes > maxNodes) throw this.invalid(`more than ${maxNodes} values`, node.range[0]);
    if (depth > maxDepth) throw this.invalid(`values are nested deeper than ${maxDepth}`, node.range[0]);
    if (isAlias(node)) return this.followAlias(node, depth);
    if (node.anchor !== void 0 && this.expanding === 0) this.anchors.set(node.anchor, node);
    if (node.tag !== void 0 && !supportedTags.has(node.tag)) {
      throw this.invalid("a tag is not supported", node.range[0]);
    }
    if (isMap(node)) return this.convertBracedReference(node) ?? this.convertMap(node, depth);
    if (isSeq(node)) {
      const items = node.items.map((item) => this.convert(item, depth + 1));
      return { kind: "list", items, origin: this.originAt(node.range[0]) };
    }
    return this.convertScalar(node);
  }
  followAlias(alias, depth) {
    this.aliases += 1;
    if (this.aliases > maxAliases) throw this.invalid(`more than ${maxAliases} aliases`, alias.range[0]);
    const target = this.anchors.get(alias.source);
    if (target === void 0) throw this.invalid("an alias has no anchor before it", alias.range[0]);
    this.expanding += 1;
    const node = this.convert(target, depth + 1);
    this.expanding -= 1;
    return node;
  }
  /** To YAML, 1Password's `{{ op://… }}` without quotes is a map in a map. */
  convertBracedReference({ range: [start, end] }) {
    const text = this.text.slice(start, end);
    if (!/^\{\{ *op:\/\/[^{}\n]*\}\}$/.test(text)) return void 0;
    return { kind: "scalar", value: text, text, quoted: false, origin: this.originAt(start) };
  }
  convertMap(map, depth) {
    const entries = /* @__PURE__ */ new Map();
    const merged = /* @__PURE__ */ new Set();
    for (const { key, value } of map.items) {
      if (key === null || !isScalar(key)) throw this.invalid("a key must be a plain value", (key ?? map).range[0]);
      const name = scalarText(key);
      if (name === "<<" && key.type === "PLAIN") {
        this.mergeInto(entries, merged, value, depth, key.range[0]);
        continue;
      }
      if (entries.has(name) && !merged.delete(name)) {
        throw this.invalid("a key occurs twice in one map", key.range[0]);
      }
      const node = value === null ? { ...empty, origin: this.originAt(key.range[0]) } : this.convert(value, depth + 1);
      entries.set(name, this.withKeyOrigin(node, key.range[0]));
    }
    return { kind: "map", entries, origin: this.originAt(map.range[0]) };
  }
  withKeyOrigin(node, keyOffset) {
    if (node.kind === "scalar") return node;
    const origin = this.originAt(keyOffset);
    return origin === void 0 || origin.line === node.origin?.line ? node : { ...node, keyOrigin: origin };
  }
  /** The map's own keys win, then the first merged map: https://yaml.org/type/merge.html */
  mergeInto(entries, merged, value, depth, offset) {
    const source = value === null ? void 0 : this.convert(value, depth + 1);
    const maps = source?.kind === "list" ? source.items : source === void 0 ? [] : [source];
    for (const map of maps) {
      if (map.kind !== "map") throw this.invalid("<< merges only maps", offset);
      for (const [key, entry] of map.entries) {
        if (entries.has(key)) continue;
        entries.set(key, entry);
        merged.add(key);
      }
    }
  }
  convertScalar(node) {
    return {
      kind: "scalar",
      value: scalarValue(node),
      text: scalarText(node),
      quoted: node.type !== "PLAIN" || node.tag === stringTag,
      origin: this.originAt(node.range[0])
    };
  }
  originAt(offset) {
    const { file, origins } = this.options;
    const { line } = this.lineCounter.linePos(offset);
    return origins === void 0 ? { file, line } : origins[line - 1];
  }
  invalid(reason, offset) {
    const { line, col } = this.lineCounter.linePos(offset);
    const origin = this.options.origins?.[line - 1];
    const location = origin ?? { file: this.options.file, line, column: col };
    const source = this.text.slice(this.lineCounter.lineStarts[line - 1], this.lineCounter.lineStarts[line]);
    const where = this.options.origins === void 0 ? `line ${line}, column ${col}` : `line ${line} of the rendered text`;
    return new UserError(`Cannot read ${this.options.file}: ${reason} (${where})`, {
      code: "config_invalid",
      location,
      .../\{\{ *op:\/\//.test(source) && { hint: "Put quotes around the value that contains {{ op://\u2026 }}." }
    });
  }
};
function scalarText(node) {
  return node.type === "PLAIN" ? node.source ?? String(node.value) : String(node.value);
}
function scalarValue(node) {
  const { value } = node;
  if (node.type !== "PLAIN" || node.tag === stringTag) return scalarText(node);
  if (typeof value === "number") return exactNumber(value, scalarText(node));
  return typeof value === "boolean" || value === null ? value : scalarText(node);
}
var longestInteger = 100;
function exactNumber(value, text) {
  const isExact = !Number.isInteger(value) || Number.isSafeInteger(value);
  if (isExact || text.length > longestInteger || !/^([-+]?[0-9]+|0[ox][0-9a-fA-F]+)$/.test(text)) return value;
  return text.startsWith("-") ? -BigInt(text.slice(1)) : BigInt(text.replace(/^\+/, ""));
}

export {
  joinPieces,
  Secret,
  formatPath,
  isNull,
  nodeAt,
  itemsAt,
  scalarAt,
  childrenOf,
  mapChildren,
  mapScalars,
  scalarsOf,
  withText,
  isEmpty,
  equalNodes,
  meaning,
  parseYaml,
  parseDocuments
};
