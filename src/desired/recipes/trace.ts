/**
 * Records what a simulated recipe would do for one node.
 *
 * As in a shell, all values are strings. Anything that isn't plain text is stored as a `Mark`, and the string holds a
 * placeholder for the mark. For example, `cat a.yaml` prints the placeholder of a `config` mark with the layer a.yaml.
 */
import { posix } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { Role } from "../../talos/role.ts";

/** The repository's text files, by path. */
export type Texts = ReadonlyMap<string, string>;

/** One of the files that are merged into a config: the base or a patch. */
export interface Layer {
  readonly file: string;
  /** How minijinja-cli is called. Absent if the file is used as it is. */
  readonly template?: {
    readonly variables: ReadonlyMap<string, string>;
    /** The `-D` options by name. For `-D name:=value`, the name ends in `:`. */
    readonly definitions: ReadonlyMap<string, string>;
    readonly dataFiles: readonly string[];
    readonly options: readonly string[];
  };
}

/**
 * What a placeholder stands for:
 * - `unknown`: a value that only a real run could compute. `source` describes where the value comes from, and
 *   `recipe` is the title of the recipe that has this step.
 * - `config`: the content of one file, or of several merged files
 * - `schematic`: the ID of a schematic file
 * - `lookup`: a known value from a data file, with the template expression that reads it
 */
export type Mark =
  | { readonly kind: "unknown"; readonly source: string; readonly recipe: string | undefined }
  | { readonly kind: "config"; readonly layers: readonly Layer[] }
  | { readonly kind: "schematic"; readonly layer: Layer }
  | { readonly kind: "lookup"; readonly expression: string; readonly value: string };

/** A file that may belong to a node. */
export interface NodeFile {
  readonly name: string;
  readonly file: string;
  readonly role: Role | undefined;
}

/** The absolute path of the repository in the simulation. */
export const root = "/repository";

const markPattern = /\uE000\d+\uE001/g;

/** Records what a recipe would write and apply for one node, and what the marks in its values stand for. */
export class Trace {
  readonly texts: Texts;
  readonly node: NodeFile;
  /** The content of the files that the recipe would write, by path. Nothing is written to disk. */
  readonly writtenFiles = new Map<string, string>();
  /** The paths whose existence the recipe tests. */
  readonly testedPaths: string[] = [];
  readonly applied: { config: string; readonly address: string | undefined }[] = [];
  /** The environment of each call of helmfile or `kubectl apply`. */
  readonly environments: ReadonlyMap<string, string>[] = [];
  /** Set if the recipe takes the cluster as an argument. */
  cluster: string | undefined;
  /** The title of the recipe that is being simulated. It changes while one recipe calls another. */
  recipe: string | undefined;
  /** How many more commands may be simulated. This limit stops recursive recipes. */
  commandsLeft = 400;
  readonly #marks: Mark[] = [];

  constructor(texts: Texts, node: NodeFile) {
    this.texts = texts;
    this.node = node;
  }

  /** Stores a mark, and returns its placeholder: an index between two private-use characters. */
  mark(mark: Mark): string {
    return `\uE000${this.#marks.push(mark) - 1}\uE001`;
  }

  /** Returns a placeholder for a value that only a real run would know. */
  unknown(source: string): string {
    return this.mark({ kind: "unknown", source: this.describe(source), recipe: this.blame(source) ?? this.recipe });
  }

  /** Returns a placeholder for a value from a data file, with the template expression that reads it. */
  lookup(file: string, keys: readonly (string | number)[], value: string): string {
    const steps = keys.map((key) => {
      if (key === this.node.name) return "[node.name]";
      if (typeof key === "number") return `[${key}]`;
      return /^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `['${key}']`;
    });
    return this.mark({ kind: "lookup", expression: `files['${file}']${steps.join("")}`, value });
  }

  marks(value: string): readonly Mark[] {
    const placeholders = value.match(markPattern) ?? [];
    return placeholders.flatMap((placeholder) => this.#marks[Number(placeholder.slice(1, -1))] ?? []);
  }

  hasUnknown(value: string): boolean {
    return this.marks(value).some(({ kind }) => kind === "unknown");
  }

  /** Returns the title of the recipe with the first step that made a value unknown. */
  blame(value: string): string | undefined {
    return this.marks(value).find((mark) => mark.kind === "unknown")?.recipe;
  }

  /** Checks whether two values have the same text and equal marks. Line breaks at the end don't count. */
  isSame(first: string, second: string): boolean {
    const textOf = (value: string) => value.replace(markPattern, "\uE000").replace(/(?<!\n)\n+$/, "");
    return textOf(first) === textOf(second) && isDeepStrictEqual(this.marks(first), this.marks(second));
  }

  /** Checks whether a config has nothing but layers: no added text, and no step that couldn't be simulated. */
  isFullySimulated(config: string): boolean {
    return this.describe(config) === "";
  }

  layers(value: string): readonly Layer[] {
    return this.marks(value).flatMap((mark) => (mark.kind === "config" ? mark.layers : []));
  }

  /** Replaces every mark. Undefined if one of them has no replacement. */
  replace(value: string, replacement: (mark: Mark) => string | undefined): string | undefined {
    const texts = this.marks(value).map(replacement);
    return texts.includes(undefined) ? undefined : value.replace(markPattern, () => texts.shift() ?? "");
  }

  /** Fills in the values from data files. Returns undefined if there is any other mark. */
  toPlainText(value: string): string | undefined {
    return this.replace(value, (mark) => (mark.kind === "lookup" ? mark.value : undefined));
  }

  /** Describes a value for a message, without quoting any file content. Config and schematic marks produce no text. */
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

  /** Resolves a name in a folder to its path from the repository root. */
  path(folder: string, name: string): string {
    return posix.relative(root, posix.resolve(root, folder, this.toPlainText(name) ?? name));
  }

  /** Returns what the recipe wrote to a file, or else a placeholder for the file. */
  read(folder: string, name: string): string {
    const file = this.path(folder, name);
    if (this.toPlainText(file) === undefined) return this.writtenFiles.get(file) ?? this.unknown(name);
    return this.writtenFiles.get(file) ?? this.mark({ kind: "config", layers: [{ file }] });
  }

  /** Records a temporary file, and returns its name. */
  temporary(content: string): string {
    const name = `/tmp/${this.writtenFiles.size}`;
    this.writtenFiles.set(this.path("", name), content);
    return name;
  }
}

/** Reads the role from a template's literal `type:` values. Returns undefined if there are none, or they differ. */
export function writtenRole(text = ""): Role | undefined {
  const types = [...text.matchAll(/(?:^|[{,])[ \t]*type: *["']?(controlplane|worker)\b/gm)].map(([, type]) => type);
  if (new Set(types).size !== 1) return undefined;
  return types[0] === "worker" ? "worker" : "controlplane";
}
