/** What a recipe would do for one node. Values are strings; a mark in them stands for what only a real run would know. */
import { posix } from "node:path";
import type { Role } from "../../../cluster/cluster.ts";

/** The repository's text files, by path. */
export type Texts = ReadonlyMap<string, string>;

export interface Layer {
  readonly file: string;
  /** How minijinja-cli is called. Absent if the file is used as it is. */
  readonly template?: {
    readonly variables: ReadonlyMap<string, string>;
    /** The name ends in `:` for `-D name:=value`. */
    readonly definitions: ReadonlyMap<string, string>;
    readonly dataFiles: readonly string[];
    readonly options: readonly string[];
  };
}

export type Mark =
  | { readonly kind: "unknown"; readonly source: string }
  | { readonly kind: "config"; readonly layers: readonly Layer[] }
  | { readonly kind: "schematic"; readonly layer: Layer }
  | { readonly kind: "lookup"; readonly expression: string; readonly value: string };

/** A file that may belong to a node. */
export interface Candidate {
  readonly name: string;
  readonly file: string;
  readonly role: Role | undefined;
}

/** Where the recipe believes the repository to be. */
export const root = "/repository";

const markPattern = /\uE000(\d+)\uE001/g;

export class Trace {
  readonly texts: Texts;
  readonly node: Candidate;
  /** Files that the recipe writes. They exist only here. */
  readonly written = new Map<string, string>();
  /** Paths that the recipe tests for. */
  readonly probed: string[] = [];
  readonly applied: { config: string; readonly address: string | undefined }[] = [];
  /** Set if the recipe takes the cluster as an argument. */
  cluster: string | undefined;
  /** Ends recipes that call themselves. */
  commandsLeft = 400;
  readonly #marks: Mark[] = [];

  constructor(texts: Texts, node: Candidate) {
    this.texts = texts;
    this.node = node;
  }

  mark(mark: Mark): string {
    return `\uE000${this.#marks.push(mark) - 1}\uE001`;
  }

  unknown(source: string): string {
    return this.mark({ kind: "unknown", source: this.describe(source) });
  }

  lookup(file: string, keys: readonly (string | number)[], value: string): string {
    const steps = keys.map((key) => {
      if (key === this.node.name) return "[node.name]";
      return typeof key === "number" ? `[${key}]` : /^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `['${key}']`;
    });
    return this.mark({ kind: "lookup", expression: `files['${file}']${steps.join("")}`, value });
  }

  marks(value: string): readonly Mark[] {
    return [...value.matchAll(markPattern)].flatMap(([, index]) => this.#marks[Number(index)] ?? []);
  }

  layers(value: string): readonly Layer[] {
    return this.marks(value).flatMap((mark) => (mark.kind === "config" ? mark.layers : []));
  }

  /** Replaces every mark. Undefined if one of them has no replacement. */
  replace(value: string, replacement: (mark: Mark) => string | undefined): string | undefined {
    const texts = this.marks(value).map(replacement);
    return texts.includes(undefined) ? undefined : value.replace(markPattern, () => texts.shift() ?? "");
  }

  known(value: string): string | undefined {
    return this.replace(value, (mark) => (mark.kind === "lookup" ? mark.value : undefined));
  }

  /** For people, without values from files. A config itself gives no text, so all that remains was added to it. */
  describe(value: string): string {
    const sources = new Set<string>();
    const text = this.replace(value, (mark) => {
      if (mark.kind !== "unknown") return mark.kind === "lookup" ? mark.expression : "";
      const isNew = !sources.has(mark.source);
      sources.add(mark.source);
      return isNew ? ` ${mark.source || "?"} ` : "";
    });
    return (text ?? "").replaceAll(`${root}/`, "").replace(/\s+/g, " ").trim().slice(0, 200);
  }

  /** The path from the repository root. */
  path(folder: string, name: string): string {
    return posix.relative(root, posix.resolve(root, folder, this.known(name) ?? name));
  }

  read(folder: string, name: string): string {
    const file = this.path(folder, name);
    if (this.known(file) === undefined) return this.written.get(file) ?? this.unknown(name);
    return this.written.get(file) ?? this.mark({ kind: "config", layers: [{ file }] });
  }

  temporary(content: string): string {
    const name = `/tmp/${this.written.size}`;
    this.written.set(this.path("", name), content);
    return name;
  }
}

/** The role in a template's only literal machine.type. */
export function writtenRole(text = ""): Role | undefined {
  const types = [...text.matchAll(/(?:^|[{,])[ \t]*type: *["']?(controlplane|worker)\b/gm)].map(([, type]) => type);
  if (new Set(types).size !== 1) return undefined;
  return types[0] === "worker" ? "worker" : "controlplane";
}
