import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type LineCounter,
  type ParsedNode,
  type Scalar,
  type YAMLMap,
} from "yaml";
import { UserError } from "../../shared/errors.ts";
import type { ConfigNode, MapNode, Origin, ScalarNode, ScalarValue } from "./config-node.ts";
import { findInvisible } from "./find-invisible.ts";
import { parseDocuments } from "./parse-documents.ts";
import { describeYamlProblem } from "./yaml-problem.ts";

export interface ParseOptions {
  /** The file named in errors. */
  readonly file: string;
  /** For rendered text: the template line of each line. */
  readonly origins?: readonly (Origin | undefined)[];
  /** Default: 1,000. */
  readonly maxAliases?: number;
  /** Reads a repeated key as `key (2)`, instead of refusing it. */
  readonly numbersDuplicates?: boolean;
  /**
   * A user wrote the text, so invisible characters outside quotes are refused as mistakes.
   * Text from a program, such as a node's config or a Helm chart, has to be read as it is.
   */
  readonly isSource?: boolean;
  /** Reads `<<` as an ordinary key, instead of merging its value. */
  readonly keepsMergeKeys?: boolean;
}

/** Reports a duplicate key, an invisible character or an alias without an anchor, in YAML whose syntax is otherwise valid. */
export class YamlContentError extends UserError {}

const maxBytes = 4 * 1024 * 1024;
const maxDocuments = 1000;
/** The maximum number of values across all documents. An aliased value counts each time it is used. */
const maxNodes = 200_000;
const maxDepth = 100;

/**
 * Parses YAML into one tree for each document. Throws `config_invalid`.
 *
 * Supports anchors and merge keys, and skips empty documents. Errors never quote the text: it may hold a secret.
 */
export function parseYaml(text: string, options: ParseOptions): readonly ConfigNode[] {
  refuseLarge(text, options);
  const { documents, lineCounter } = parseDocuments(text);
  const reader = new Reader(text, options, lineCounter);
  if (options.isSource) reader.refuseInvisible();
  return documents.flatMap((document) => reader.read(document));
}

function refuseLarge(text: string, options: ParseOptions): void {
  if (Buffer.byteLength(text) > maxBytes) throw limitError(options.file, `it is larger than ${maxBytes} bytes`);

  const separators = text.match(/^(---|\.\.\.)/gm)?.length ?? 0;
  if (separators > maxDocuments) throw limitError(options.file, `it has more than ${maxDocuments} documents`);
}

function limitError(file: string, reason: string): UserError {
  return new UserError(`Cannot read ${file}: ${reason}`, { code: "config_invalid", location: { file } });
}

const stringTag = "tag:yaml.org,2002:str";
const supportedTags = new Set([
  stringTag,
  ...["bool", "float", "int", "map", "null", "seq"].map((name) => `tag:yaml.org,2002:${name}`),
]);

const empty: ScalarNode = { kind: "scalar", value: null, text: "", quoted: false };

/** Converts the YAML library's syntax trees to `ConfigNode` trees, and enforces the size limits. */
class Reader {
  private aliases = 0;
  private readonly anchors = new Map<string, ParsedNode>();
  /** Anchors inside an alias are already registered. */
  private aliasDepth = 0;
  private nodes = 0;
  private readonly text: string;
  private readonly options: ParseOptions;
  private readonly lineCounter: LineCounter;

  constructor(text: string, options: ParseOptions, lineCounter: LineCounter) {
    this.text = text;
    this.options = options;
    this.lineCounter = lineCounter;
  }

  refuseInvisible(): void {
    const found = findInvisible(this.text);
    if (found !== undefined) throw this.invalid(found.reason, found.offset, YamlContentError, found.hint);
  }

  read(document: Document.Parsed): readonly ConfigNode[] {
    const problem = document.errors[0] ?? document.warnings[0];
    if (problem !== undefined) throw this.invalid(describeYamlProblem(problem.code), problem.pos[0]);
    if (document.contents === null) return [];

    this.anchors.clear();
    const node = this.convert(document.contents, 0);
    const isEmptyDocument = node.kind === "scalar" && node.value === null && node.text === "";
    return isEmptyDocument ? [] : [node];
  }

  private convert(node: ParsedNode, depth: number): ConfigNode {
    this.nodes += 1;
    if (this.nodes > maxNodes) throw this.invalid(`more than ${maxNodes} values`, node.range[0]);
    if (depth > maxDepth) throw this.invalid(`values are nested deeper than ${maxDepth}`, node.range[0]);
    if (isAlias(node)) return this.followAlias(node, depth);

    if (node.anchor !== undefined && this.aliasDepth === 0) this.anchors.set(node.anchor, node);
    if (node.tag !== undefined && !supportedTags.has(node.tag)) {
      throw this.invalid("a tag is not supported", node.range[0]);
    }

    if (isMap(node)) return this.convertBracedReference(node) ?? this.convertMap(node as YAMLMap.Parsed, depth);
    if (isSeq(node)) {
      const items = node.items.map((item) => this.convert(item as ParsedNode, depth + 1));
      return { kind: "list", items, origin: this.originAt(node.range[0]) };
    }
    return this.convertScalar(node as Scalar.Parsed);
  }

  private followAlias(alias: Alias.Parsed, depth: number): ConfigNode {
    const { maxAliases = 1000 } = this.options;
    this.aliases += 1;
    if (this.aliases > maxAliases) throw this.invalid(`more than ${maxAliases} aliases`, alias.range[0]);
    const target = this.anchors.get(alias.source);
    if (target === undefined) throw this.invalid("an alias has no anchor before it", alias.range[0], YamlContentError);

    this.aliasDepth += 1;
    const node = this.convert(target, depth + 1);
    this.aliasDepth -= 1;
    return node;
  }

  /** Reads 1Password's `{{ op://… }}` without quotes as text. To YAML, it is a map in a map. */
  private convertBracedReference({ range: [start, end] }: ParsedNode): ScalarNode | undefined {
    const text = this.text.slice(start, end);
    if (!/^\{\{ *op:\/\/[^{}\n]*\}\}$/.test(text)) return undefined;
    return { kind: "scalar", value: text, text, quoted: false, origin: this.originAt(start) };
  }

  private convertMap(map: YAMLMap.Parsed, depth: number): MapNode {
    const entries = new Map<string, ConfigNode>();
    const mergedKeys = new Set<string>();
    const occurrences = new Map<string, number>();

    for (const { key, value } of map.items) {
      if (key === null || !isScalar(key)) throw this.invalid("a key must be a plain value", (key ?? map).range[0]);
      let name = scalarText(key as Scalar.Parsed);
      if (name === "<<" && key.type === "PLAIN" && !this.options.keepsMergeKeys) {
        this.mergeInto(entries, mergedKeys, value, depth, key.range[0]);
        continue;
      }

      // A key that came from `<<` may be overridden once.
      if (mergedKeys.has(name)) {
        mergedKeys.delete(name);
      } else if (entries.has(name)) {
        if (!this.options.numbersDuplicates)
          throw this.invalid("a key occurs twice in one map", key.range[0], YamlContentError);
        occurrences.set(name, (occurrences.get(name) ?? 1) + 1);
        name = `${name} (${occurrences.get(name)})`;
      }
      const node = value === null ? { ...empty, origin: this.originAt(key.range[0]) } : this.convert(value, depth + 1);
      entries.set(name, this.withKeyOrigin(node, key.range[0]));
    }

    return { kind: "map", entries, origin: this.originAt(map.range[0]) };
  }

  private withKeyOrigin(node: ConfigNode, keyOffset: number): ConfigNode {
    if (node.kind === "scalar") return node;
    const origin = this.originAt(keyOffset);
    return origin === undefined || origin.line === node.origin?.line ? node : { ...node, keyOrigin: origin };
  }

  /** Applies a `<<` key. The map's own keys win, then the first merged map: https://yaml.org/type/merge.html */
  private mergeInto(
    entries: Map<string, ConfigNode>,
    mergedKeys: Set<string>,
    value: ParsedNode | null,
    depth: number,
    offset: number,
  ): void {
    if (value === null) return;

    const source = this.convert(value, depth + 1);
    const maps = source.kind === "list" ? source.items : [source];
    for (const map of maps) {
      if (map.kind !== "map") throw this.invalid("<< merges only maps", offset);
      for (const [key, entry] of map.entries) {
        if (entries.has(key)) continue;
        entries.set(key, entry);
        mergedKeys.add(key);
      }
    }
  }

  private convertScalar(node: Scalar.Parsed): ScalarNode {
    return {
      kind: "scalar",
      value: scalarValue(node),
      text: scalarText(node),
      quoted: node.type !== "PLAIN" || node.tag === stringTag,
      origin: this.originAt(node.range[0]),
    };
  }

  private originAt(offset: number): Origin | undefined {
    const { file, origins } = this.options;
    const { line } = this.lineCounter.linePos(offset);
    return origins === undefined ? { file, line } : origins[line - 1];
  }

  private invalid(reason: string, offset: number, ErrorClass = UserError, hint?: string): UserError {
    const { line, col } = this.lineCounter.linePos(offset);
    const origin = this.options.origins?.[line - 1];
    const location = origin ?? { file: this.options.file, line, column: col };
    const source = this.text.slice(this.lineCounter.lineStarts[line - 1], this.lineCounter.lineStarts[line]);
    const where =
      this.options.origins === undefined ? `line ${line}, column ${col}` : `line ${line} of the rendered text`;
    const referenceHint = /\{\{ *op:\/\//.test(source)
      ? "Put quotes around the value that contains {{ op://… }}."
      : undefined;

    return new ErrorClass(`Cannot read ${this.options.file}: ${reason} (${where})`, {
      code: "config_invalid",
      location,
      hint: hint ?? referenceHint,
    });
  }
}

function scalarText(node: Scalar.Parsed): string {
  return node.type === "PLAIN" ? (node.source ?? String(node.value)) : String(node.value);
}

function scalarValue(node: Scalar.Parsed): ScalarValue {
  const { value } = node;
  if (node.type !== "PLAIN" || node.tag === stringTag) return scalarText(node);
  if (typeof value === "number") return exactNumber(value, scalarText(node));
  return typeof value === "boolean" || value === null ? value : scalarText(node);
}

/** The most characters to convert to a bigint. Converting longer text is slow. */
const longestInteger = 100;

function exactNumber(value: number, text: string): number | bigint {
  const isExact = !Number.isInteger(value) || Number.isSafeInteger(value);
  if (isExact || text.length > longestInteger || !/^([-+]?[0-9]+|0[ox][0-9a-fA-F]+)$/.test(text)) return value;
  return text.startsWith("-") ? -BigInt(text.slice(1)) : BigInt(text.replace(/^\+/, ""));
}
