/** talhelper's `${NAME}` becomes a mark. Later, a mark becomes a value, a reference, or an action in a template for topf. */

import { posix } from "node:path";
import type { ConfigNode, Origin, ScalarNode } from "../../../talos/tree/config-node.ts";
import { placeholder } from "../../../talos/tree/placeholder.ts";
import { parseEnvFile } from "../../config/parse-env-file.ts";
import { type RemarkLocation, type Remarks, refusal } from "../../config/remarks.ts";
import { type SopsFile, sopsVersionOf } from "../../sops/sops-file.ts";
import { splitComments } from "./split-comments.ts";

/** Takes the place of the environment that talhelper runs in. The real one is never read while rendering. */
export interface TalhelperEnvironment {
  /** Env files override these. */
  readonly variables: ReadonlyMap<string, Variable>;
  /**
   * Returns the reference that stands for a variable that nothing sets, or throws.
   * @param source the variable that it is probably derived from
   */
  referTo(name: string, place: RemarkLocation, source: Variable | undefined): string;
}

export interface Variable {
  readonly kind: "plain" | "secret" | "shell";
  /** The value, or else a secret reference. */
  readonly text: string;
  readonly origin: Origin | undefined;
  /** Changes with an encrypted value. */
  readonly version?: string;
}

/**
 * Wraps a variable's name in a mark, which stands for its value.
 *
 * Private-use characters are plain text to YAML. A name that starts with a dot is a value of topf.
 */
export const mark = (name: string): string => `\uE000${name}\uE001`;

/** Checks whether a text contains a mark. */
export const hasMark = (text: string): boolean => text.includes("\uE000");

/** Replaces each mark for which `replace` returns a text. The others stay. */
export function replaceMarks(text: string, replace: (name: string) => string | undefined): string {
  return text.replace(/\uE000([^\uE000\uE001]*)\uE001/g, (whole, name) => replace(name) ?? whole);
}

const maxInserted = 8_000_000;

/** Collects talhelper's variables, and converts between `${NAME}`, marks and values. */
export class Variables {
  readonly known: Map<string, Variable>;
  /** Each place so far that reads a variable which is set. */
  readonly uses: { readonly variable: Variable; readonly origin: Origin }[] = [];
  private inserted = 0;
  private readonly folder: string;
  private readonly remarks: Remarks;
  private readonly shell: TalhelperEnvironment;

  constructor(folder: string, shell: TalhelperEnvironment, remarks: Remarks) {
    this.known = new Map(shell.variables);
    this.shell = shell;
    this.folder = folder;
    this.remarks = remarks;
  }

  /** Reads an encrypted env file. As dotenv has no nesting, a key at any depth is a variable. */
  readEncrypted({ file, documents }: SopsFile): void {
    const read = (node: ConfigNode, path: readonly string[]): void => {
      const name = path.at(-1) ?? "";
      if (node.kind === "map") for (const [key, child] of node.entries) read(child, [...path, key]);
      else if (node.kind === "list" || !/^[\w./]+$/.test(path.join("/"))) throw notVariable(node);
      else if (/^ENC\[|[$\\]/.test(node.text)) this.addEncrypted(name, file, path.join("/"), node);
      else this.known.set(name, { kind: "plain", text: node.text, origin: node.origin });
    };
    for (const root of documents) read(root, []);
  }

  addEncrypted(name: string, file: string, path: string, node: ScalarNode): void {
    this.known.set(name, {
      kind: "secret",
      text: `ref+sops://${posix.relative(this.folder, file)}#/${path}+`,
      origin: node.origin,
      version: sopsVersionOf(node),
    });
  }

  readPlain(file: string, source: string): void {
    for (const { name, text, isReference, line } of parseEnvFile(source)) {
      const origin = { file, line };
      if (name === undefined) throw notVariable({ origin });
      this.known.set(name, { kind: isReference ? "secret" : "plain", text, origin });
    }
  }

  /** Turns the variables in YAML into marks. Leaves comments as they are. */
  markYaml(source: string, { file, line: first = 1 }: Origin): string {
    return splitComments(source)
      .map(({ text, isComment, line }) => (isComment ? text : this.markText(text, { file, line: first + line - 1 })))
      .join("");
  }

  markText(text: string, { file, line = 1 }: Origin): string {
    let previous = { offset: 0, line };
    return text.replace(/\$\$|\$(?!_\b)([\p{L}\d_]+)|\$\{([^}\n]*)\}?/gu, (whole, bare, braced, offset) => {
      previous = { offset, line: previous.line + text.slice(previous.offset, offset).split("\n").length - 1 };
      return whole === "$$" ? "$" : this.markOne(bare ?? braced, { file, line: previous.line });
    });
  }

  /** Marks one variable, given as `NAME` or `NAME:-default`. */
  markOne(expression: string, origin: Origin): string {
    const [, name, fallback] = /^([A-Za-z_]\w*)(?::?[-=]([^${]*))?$/.exec(expression) ?? [];
    const variable = this.known.get(name ?? "");
    if (name === undefined || (variable?.text === "" && !fallback)) {
      const message = name ? `The variable ${name} is empty` : "Cannot read this use of $";
      this.remarks.refuse(refusal({ origin }, message, "Write the value itself. For a dollar sign, write $$."));
      return "";
    }

    const isSet = variable !== undefined && (variable.kind !== "shell" || this.shell.variables.has(name));
    if (fallback !== undefined && (!isSet || variable.text === "")) {
      const hint = "If your shell sets it for talhelper, add it to talenv.yaml.";
      this.remarks.warn("variable_default", { origin }, `No env file sets ${name}, so its default is used`, hint);
      return fallback;
    }

    if (variable) this.uses.push({ variable, origin });
    else this.addUnset(name, origin);
    return mark(name);
  }

  /** TrueCharts' clustertool derives NAME_IP, NAME_CIDR and NAME_NETMASK from NAME, so they change with it. */
  private addUnset(name: string, origin: Origin): void {
    const source = this.known.get(name.replace(/_(IP|CIDR|NETMASK)$/, ""));
    this.known.set(name, { kind: "shell", text: this.shell.referTo(name, { origin }, source), origin });
  }

  withPlainValues(text: string): string {
    return this.expand(text, ({ kind, text: value }) => (kind === "plain" ? value : undefined));
  }

  withReferences(text: string): string {
    return this.expand(text, (variable) => variable.text);
  }

  withPlaceholders(text: string): string {
    return this.expand(text, ({ version }, name) => placeholder(version ? `${name}/${version}` : name));
  }

  /** Replaces marks by words such as `unknown-domain`, for places that can't hold a reference. */
  withStandIns(text: string): string {
    return this.expand(text, ({ version }, name) =>
      ["unknown", ...name.toLowerCase().split(/[^a-z\d]+/), version].filter(Boolean).join("-"),
    );
  }

  private expand(text: string, replace: (variable: Variable, name: string) => string | undefined): string {
    return replaceMarks(text, (name) => {
      const variable = this.known.get(name);
      const value = variable && replace(variable, name);
      this.inserted += value?.length ?? 0;
      if (this.inserted <= maxInserted) return value;
      throw refusal(variable ?? {}, "The variables insert too much text", "Use a large value less often.");
    });
  }
}

function notVariable(place: RemarkLocation) {
  return refusal(place, "Cannot read this line as a variable", "Write NAME: value on one line, without backslashes.");
}
