/** Hides values by the name of their key, in input that isn't a machine config but may have been copied from one. */
import { namesSecret } from "../../diff/redaction/looks-secret.ts";
import { placeholder } from "../../diff/redaction/placeholders.ts";
import { mapScalars, withText } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";

/** The keys of files, manifests and variables, in Talos' configs and resources, and in talhelper's and topf's files. */
const freeTextKeys = new Set(["content", "contents", "manifest", "env", "environment", "data", "stringData", "value"]);

/** Hides every value below a key that can hold any text, at any depth of some YAML. */
export function withoutFreeText({ documents }: MachineConfig): MachineConfig {
  return {
    documents: documents.map((document) => ({
      ...document,
      root: mapScalars(document.root, (node, path) =>
        path.some((step) => freeTextKeys.has(String(step))) ? withText(node, placeholder()) : node,
      ),
    })),
  };
}

/**
 * The key in `name: value` or `name = value`. It doesn't end a phrase or a path, unlike the `token:` in "cannot refresh
 * token: timeout".
 */
const plainKey = /(?<![\w./-]|[a-z] )([\w.-]+)(?: *: +| += )(?=\S)/g;
/** The key in `"name": "value"` or `name='value'`, and the value's first quote. */
const quotedKey = /(?<![\w.-])([\w.-]+)(?:["'] *: *|=)(["'])/g;

/** Hides the values in lines such as `password: correct horse` and `{"content": "any text"}`. */
export function withoutNamedValues(text: string): string {
  return text.split("\n").map(withoutPlainValue).map(withoutQuotedValues).join("\n");
}

function holdsSecret([, name = ""]: RegExpMatchArray): boolean {
  // In logs, these are the names of objects, such as `external-secrets`.
  const isOrdinary = /^key$|secrets$/.test(name);
  return (namesSecret(name) && !isOrdinary) || /^contents?$/.test(name);
}

function withoutPlainValue(line: string): string {
  const key = [...line.matchAll(plainKey)].find(holdsSecret);
  return key === undefined ? line : line.slice(0, key.index + key[0].length) + placeholder();
}

function withoutQuotedValues(line: string): string {
  let [result, copied] = ["", 0];
  for (const key of [...line.matchAll(quotedKey)].filter(holdsSecret)) {
    const start = key.index + key[0].length;
    if (start <= copied) continue;

    const closingQuote = new RegExp(String.raw`(?<!\\)${key[2]}|$`, "g");
    closingQuote.lastIndex = start;
    result += line.slice(copied, start) + placeholder();
    copied = closingQuote.exec(line)?.index ?? line.length;
  }
  return result + line.slice(copied);
}
