/**
 * Substitutes talhelper's variables in two steps.
 *
 * First, `${NAME}` becomes a mark: the name between two private-use characters, which survives YAML parsing and
 * merging. Later, the mark becomes a plain value, a secret reference or, in a migration to topf, a template action.
 */

import { posix } from "node:path";
import type { ConfigNode, Origin, ScalarNode } from "../../../talos/tree/config-node.ts";
import { placeholder } from "../../../talos/tree/placeholder.ts";
import { parseEnvFile } from "../../config/parse-env-file.ts";
import { type RemarkLocation, type Remarks, refusal } from "../../config/remarks.ts";
import { type SopsFile, sopsVersionOf } from "../../sops/sops-file.ts";
import { splitComments } from "./split-comments.ts";

/** Simulates the environment that talhelper runs in. Rendering never reads the process environment. */
export interface TalhelperEnvironment {
  /** The initial variables. Env files override them. */
  readonly variables: ReadonlyMap<string, Variable>;
  /**
   * Returns the reference or placeholder to use for an unset variable, or throws.
   * @param source the variable that the unset variable is probably derived from
   */
  referTo(name: string, place: RemarkLocation, source: Variable | undefined): string;
}

export interface Variable {
  /** A `shell` variable is in no env file, so talhelper would take it from the environment. */
  readonly kind: "plain" | "secret" | "shell";
  /** The value of a `plain` variable. For the other kinds, a secret reference or placeholder. */
  readonly text: string;
  readonly origin: Origin | undefined;
  /** A short hash of the ciphertext, if the value is encrypted. */
  readonly version?: string;
}

/** Returns the mark for a variable. A name with a leading dot, such as `.Node.Host`, is a topf template field. */
export const mark = (name: string): string => `\uE000${name}\uE001`;

/** Checks whether a text contains a mark. */
export const hasMark = (text: string): boolean => text.includes("\uE000");

/** Replaces each mark with the result of `replace`. A mark stays if the result is undefined. */
export function replaceMarks(text: string, replace: (name: string) => string | undefined): string {
  return text.replace(/\uE000([^\uE000\uE001]*)\uE001/g, (whole, name) => replace(name) ?? whole);
}

const maxInsertedCharacters = 8_000_000;
/** Matches `$$`, `$NAME` or `${…}`, even without the closing brace. Captures the name or the text in braces. */
const variableUse = /\$\$|\$(?!_\b)([\p{L}\d_]{1,10000})|\$\{([^}\n]*)\}?/gu;
/** Splits `NAME:-default` into name and default. The operator can also be `-`, `=` or `:=`, or be absent. */
const nameWithDefault = /^([A-Za-z_]\w*)(?::?[-=]([^${]*))?$/;

/** Collects talhelper's variables, and converts between `${NAME}`, marks and values. */
export class Variables {
  readonly byName: Map<string, Variable>;
  /** Every use of a known variable that has been marked so far. */
  readonly uses: { readonly variable: Variable; readonly origin: Origin }[] = [];
  private insertedCharacters = 0;
  private readonly folder: string;
  private readonly remarks: Remarks;
  private readonly shell: TalhelperEnvironment;

  constructor(folder: string, shell: TalhelperEnvironment, remarks: Remarks) {
    this.byName = new Map(shell.variables);
    this.shell = shell;
    this.folder = folder;
    this.remarks = remarks;
  }

  /** Reads an encrypted env file. As dotenv has no nesting, a key at any depth is a variable. */
  readEncrypted({ file, documents }: SopsFile): void {
    const read = (node: ConfigNode, path: readonly string[]): void => {
      const name = path.at(-1) ?? "";
      if (node.kind === "map") {
        for (const [key, child] of node.entries) read(child, [...path, key]);
        return;
      }

      const pointer = path.join("/");
      if (node.kind === "list" || !/^[\w./]+$/.test(pointer)) throw invalidLineError(node);
      const isLiteral = !node.text.startsWith("ENC[") && !/[$\\]/.test(node.text);
      if (!isLiteral) this.addEncrypted(name, file, pointer, node);
      else this.byName.set(name, { kind: "plain", text: node.text, origin: node.origin });
    };
    for (const root of documents) read(root, []);
  }

  addEncrypted(name: string, file: string, path: string, node: ScalarNode): void {
    this.byName.set(name, {
      kind: "secret",
      text: `ref+sops://${posix.relative(this.folder, file)}#/${path}+`,
      origin: node.origin,
      version: sopsVersionOf(node),
    });
  }

  readPlain(file: string, source: string): void {
    for (const { name, text, isReference, line } of parseEnvFile(source)) {
      const origin = { file, line };
      if (name === undefined) throw invalidLineError({ origin });
      this.byName.set(name, { kind: isReference ? "secret" : "plain", text, origin });
    }
  }

  /** Turns the variables in YAML into marks. Leaves comments as they are. */
  markYaml(source: string, { file, line: first = 1 }: Origin): string {
    return splitComments(source)
      .map(({ text, isComment, line }) => (isComment ? text : this.markText(text, { file, line: first + line - 1 })))
      .join("");
  }

  /** Turns `$NAME` and `${NAME}` into marks, and `$$` into a dollar sign. */
  markText(text: string, { file, line = 1 }: Origin): string {
    let previous = { offset: 0, line };
    return text.replace(variableUse, (whole, bare, braced, offset) => {
      previous = { offset, line: previous.line + text.slice(previous.offset, offset).split("\n").length - 1 };
      return whole === "$$" ? "$" : this.markOne(bare ?? braced, { file, line: previous.line });
    });
  }

  /** Returns the mark for `NAME` or `NAME:-default`, or the default if it applies. Errors go to `remarks`. */
  markOne(expression: string, origin: Origin): string {
    const [, name, fallback] = nameWithDefault.exec(expression) ?? [];
    const reportError = (message: string) => {
      this.remarks.addError(refusal({ origin }, message, "Write the value itself. For a dollar sign, write $$."));
      return "";
    };
    if (name === undefined) return reportError("Cannot read this use of $");

    const variable = this.byName.get(name);
    if (variable?.text === "" && !fallback) return reportError(`The variable ${name} is empty`);

    // A variable that `addUnset` registered for an earlier use is still unset.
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

  /**
   * Registers a variable that no env file sets.
   *
   * TrueCharts' clustertool derives NAME_IP, NAME_CIDR and NAME_NETMASK from NAME, so they must change with NAME.
   */
  private addUnset(name: string, origin: Origin): void {
    const source = this.byName.get(name.replace(/_(IP|CIDR|NETMASK)$/, ""));
    this.byName.set(name, { kind: "shell", text: this.shell.referTo(name, { origin }, source), origin });
  }

  /** Replaces the marks of plain variables with their values. Other marks stay. */
  withPlainValues(text: string): string {
    return this.expand(text, ({ kind, text: value }) => (kind === "plain" ? value : undefined));
  }

  /** Replaces the marks of all known variables with their values or secret references. */
  withReferences(text: string): string {
    return this.expand(text, (variable) => variable.text);
  }

  /** Replaces the marks of all known variables with placeholders, for an offline diff. */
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
      const variable = this.byName.get(name);
      const value = variable && replace(variable, name);
      this.insertedCharacters += value?.length ?? 0;
      if (this.insertedCharacters <= maxInsertedCharacters) return value;
      throw refusal(variable ?? {}, "The variables insert too much text", "Use a large value less often.");
    });
  }
}

function invalidLineError(place: RemarkLocation) {
  return refusal(place, "Cannot read this line as a variable", "Write NAME: value on one line, without backslashes.");
}
