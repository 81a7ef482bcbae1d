/** Finds typographic quotes, which web pages and word processors put in place of straight ones. YAML keeps them. */
import type { ConfigNode } from "../tree/config-node.ts";
import { Secret } from "../tree/secret.ts";
import type { ConfigValue } from "./config-value.ts";

const curlyQuotes = "“”„‟‘’‚‛«»‹›″′＂＇";

/** Matches `“8192”`, `“8192"` and `console=“ttyS0”`, but not a sentence that only contains a quotation. */
const inCurlyQuotes = new RegExp(`^([^\\s=]*=)?[${curlyQuotes}].*[${curlyQuotes}"']$`);

const hint = "Use straight quotes. If the curly quotes belong to the text, put straight quotes around them.";

/** Warns of each key and unquoted value in curly quotes, also in free-form YAML. */
export function checkQuotes(value: ConfigValue): void {
  if (inCurlyQuotes.test(value.key)) value.warn("value_doubtful", "has a key in curly quotes", "Use straight quotes.");
  if (value.node === undefined || !hasCurlyQuotes(value.node)) return;

  if (value.node.kind === "scalar") value.warn("value_doubtful", "is in curly quotes, which become part of it", hint);
  for (const child of value.children) checkQuotes(child);
}

/** A resolved secret is skipped, because no output may depend on its value. A reference to a secret isn't. */
function hasCurlyQuotes(node: ConfigNode): boolean {
  if (node.kind === "list") return node.items.some(hasCurlyQuotes);
  if (node.kind === "map")
    return [...node.entries].some(([key, child]) => inCurlyQuotes.test(key) || hasCurlyQuotes(child));
  return !node.quoted && !(node.value instanceof Secret) && inCurlyQuotes.test(node.text);
}
