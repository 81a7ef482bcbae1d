/**
 * Checks containerd settings as Talos parses them: with go-toml 2.2 up to Talos 1.13, and 2.4 afterward.
 * See Talos v1.13.9 and v1.14.0-rc.1, internal/pkg/toml/merge.go and go.mod.
 */
import { parse, TomlError } from "smol-toml";
import { hasPlaceholder } from "../tree/placeholder.ts";
import type { ConfigValue } from "./config-value.ts";
import { controllerCode } from "./finding.ts";

/** Reports a text that isn't valid TOML. A text with a secret is skipped, as the result would depend on the secret. */
export function checkToml(content: ConfigValue): void {
  const { text } = content;
  if (content.isSecret || hasPlaceholder(text)) return;

  const error = findSyntaxError(text);
  if (error !== undefined) {
    reportSyntaxError(content, error);
  } else if (text.startsWith("\ufeff")) {
    content.error(controllerCode, "isn't valid TOML: it starts with a byte order mark", "Remove that character.");
  } else if (content.lacks("reads-toml-1.1") && usesNewerSyntax(text)) {
    const hint = "Write each `{ … }` on one line without a trailing comma, and use `\\u` instead of `\\x`.";
    content.error(controllerCode, "uses TOML 1.1, which Talos only reads from 1.14 on", hint);
  }
}

function findSyntaxError(text: string): TomlError | undefined {
  try {
    parse(text, { integersAsBigInt: true });
    return undefined;
  } catch (error) {
    if (error instanceof TomlError) return error;
    // Deeply nested keys overflow our stack, which says nothing about Talos.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Reports the line, but not the parser's message, which quotes the text. */
function reportSyntaxError(content: ConfigValue, { line, message }: TomlError): void {
  const problem = `isn't valid TOML in its line ${line}`;
  const isRedefinition = message.includes("redefine");
  const hint = isRedefinition
    ? "Define each table and key only once."
    : "Check the brackets, and put each string in straight quotes.";

  // go-toml 2.2 lets a dotted key extend a table that a header has implied, such as `b.d = 1` in `[a]` after `[a.b.c]`.
  const hasDottedKey = /^[^[=]*\.[^=]*=/.test(
    (content.text.split("\n")[line - 1] ?? "").replace(stringsAndComments, ""),
  );
  const mayBeAccepted = isRedefinition && hasDottedKey && !content.has("reads-toml-1.1");
  if (mayBeAccepted) content.warn("value_doubtful", problem, hint);
  else content.error(controllerCode, problem, hint);
}

const stringsAndComments = /"""(?:\\.|[^\\])*?"{3,5}|'''.*?'{3,5}|"(?:\\.|[^"\\\n])*"|'[^'\n]*'|#[^\n]*/gs;

/** Checks valid TOML for what 1.1 has added: `\x` escapes, and line breaks and trailing commas in inline tables. */
function usesNewerSyntax(text: string): boolean {
  const basicStrings = (text.match(stringsAndComments) ?? []).filter((token) => token.startsWith('"'));
  if (basicStrings.some((token) => token.match(/\\./gs)?.includes("\\x"))) return true;

  const structure = text.replace(stringsAndComments, "_");
  const openBrackets: string[] = [];
  for (const character of structure) {
    if (character === "{" || character === "[") openBrackets.push(character);
    else if (character === "}" || character === "]") openBrackets.pop();
    else if (character === "\n" && openBrackets.at(-1) === "{") return true;
  }
  return /,\s*\}/.test(structure);
}
