/** talhelper's `${NAME}` becomes a mark. Later, a mark becomes its value for the proof, and a template action in a file. */
import { posix } from "node:path";
import { splitComments } from "../../migrate/talhelper/comments.ts";
import { type RemarkLocation, type Remarks, refusal } from "../remarks.ts";
import type { SopsFile } from "../sops/sops-file.ts";
import { childrenOf, type Origin } from "../tree/config-node.ts";

export interface Variable {
  readonly kind: "plain" | "encrypted" | "shell";
  /** The value, or else a secret reference. */
  readonly text: string;
  readonly origin: Origin | undefined;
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
  return text.replace(/\uE000(.*?)\uE001/g, (whole, name) => replace(name) ?? whole);
}

/** Collects talhelper's variables, and converts between `${NAME}`, marks and values. */
export class Variables {
  readonly known = new Map<string, Variable>();
  readonly used = new Set<Variable>();
  private readonly folder: string;
  private readonly remarks: Remarks;

  constructor(folder: string, remarks: Remarks) {
    this.folder = folder;
    this.remarks = remarks;
  }

  readEncrypted({ file, documents }: SopsFile): void {
    for (const [name, node] of documents.flatMap((root) => [...childrenOf(root)])) {
      if (node.kind !== "scalar" || !/^[\w.]+$/.test(String(name))) throw notVariable(node);
      const isPlain = !/^ENC\[|[$\\]/.test(node.text);
      if (isPlain) this.known.set(String(name), { kind: "plain", text: node.text, origin: node.origin });
      else this.addEncrypted(String(name), file, String(name), node);
    }
  }

  addEncrypted(name: string, file: string, path: string, { origin }: RemarkLocation): void {
    this.known.set(name, {
      kind: "encrypted",
      text: `ref+sops://${posix.relative(this.folder, file)}#/${path}+`,
      origin,
    });
  }

  /** Reads a plain env file. talhelper reads the file as dotenv, even if it looks like YAML. */
  readPlain(file: string, source: string): void {
    const earlier = new Map<string, string>();
    const expand = (text: string) =>
      text.replace(/\\\$|\$\{?([A-Z\d_]+)\}?/g, (_, name) => (name ? (earlier.get(name) ?? "") : "$"));

    for (const [index, line] of source.split("\n").entries()) {
      if (/^\s*(#|$)|^---$/.test(line)) continue;
      const origin = { file, line: index + 1 };
      const [, name, single, double, bare] =
        /^\s*(?:export )?([\w.]+)\s*[:=]\s*(?:'([^']*)'|"([^"\\]*)"|(?!["'\s])(.*?))(?:\s+#.*|\s*)$/.exec(line) ?? [];
      if (name === undefined) throw notVariable({ origin });

      const text = single ?? expand(double ?? bare ?? "");
      earlier.set(name, text);
      this.known.set(name, { kind: "plain", text, origin });
    }
  }

  /** Turns the variables in YAML into marks. Leaves comments as they are. */
  markYaml(source: string, { file, line: first = 1 }: Origin): string {
    return splitComments(source)
      .map(({ text, isComment, line }) => (isComment ? text : this.markText(text, { file, line: first + line - 1 })))
      .join("");
  }

  markText(text: string, { file, line = 1 }: Origin): string {
    return text.replace(/\$\$|\$(?!_\b)([\p{L}\d_]+)|\$\{([^}\n]*)\}?/gu, (whole, bare, braced, offset) => {
      const origin = { file, line: line + text.slice(0, offset).split("\n").length - 1 };
      return whole === "$$" ? "$" : this.markOne(bare ?? braced, origin);
    });
  }

  withPlainValues(text: string): string {
    return replaceMarks(text, (name) => {
      const variable = this.known.get(name);
      return variable?.kind === "plain" ? variable.text : undefined;
    });
  }

  withReferences(text: string): string {
    return replaceMarks(text, (name) => this.known.get(name)?.text);
  }

  private markOne(expression: string, origin: Origin): string {
    const [, name, fallback] = /^([A-Za-z_]\w*)(?::?[-=]([^${]*))?$/.exec(expression) ?? [];
    const variable = this.known.get(name ?? "");
    if (name === undefined || variable?.text === "") {
      const message = name ? `The variable ${name} is empty` : "Cannot convert this use of $";
      this.remarks.refuse(refusal({ origin }, message, "Write the value itself. For a dollar sign, write $$."));
      return "";
    }

    if (fallback !== undefined && (variable?.kind ?? "shell") === "shell") {
      const hint = "If your shell sets it for talhelper, add it to talenv.yaml first.";
      this.remarks.warn("variable_default", { origin }, `No env file sets ${name}, so its default is used`, hint);
      return fallback;
    }

    if (variable === undefined) {
      this.known.set(name, { kind: "shell", text: `ref+env://${name}+`, origin });
      const hint = "Set it wherever talos-chatops runs. If it isn't a secret, add it to talenv.yaml first.";
      this.remarks.warn(
        "variable_unset",
        { origin },
        `No env file sets ${name}, so it is read from the environment`,
        hint,
      );
    } else this.used.add(variable);
    return mark(name);
  }
}

function notVariable(place: RemarkLocation) {
  return refusal(place, "Cannot read this line as a variable", "Write NAME: value on one line, without backslashes.");
}
