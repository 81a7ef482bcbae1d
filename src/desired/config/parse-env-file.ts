/** Files with one variable on each line, as talhelper and `op run` read them. */

import { findInvisibleInEnv, type InvisibleCharacter } from "../../talos/tree/find-invisible.ts";

export interface EnvLine {
  /** Undefined if the line isn't a variable or has `invisible`, or if the values have exceeded `maxLength`. */
  readonly name: string | undefined;
  /** A character that would become part of the name, or of a value without quotes. */
  readonly invisible?: InvisibleCharacter;
  readonly text: string;
  /** The text is a reference to 1Password. */
  readonly isReference?: boolean;
  readonly line: number;
}

/** The limit on the total length of the expanded values. With `A=$A$A`, each line can double a value. */
const maxLength = 1_000_000;

/**
 * Matches `NAME=value` or `NAME: value`. Captures the name, and a single-quoted, double-quoted or bare value.
 * A bare value can't end in a space, so that a long run of spaces is only searched once.
 */
const assignment = /^\s*(?:export )?([\w.]+)\s*[:=]\s*(?:'([^']*)'|"([^"\\]*)"|(?!["'\s])(|.*?\S))(?:\s+#.*|\s*)$/;

/** Matches an escaped `\$`, or `$NAME` or `${NAME}` and captures the name. */
const expansion = /\\\$|\$\{?([A-Z\d_]+)\}?/g;
/** Matches only the name in an unescaped `$NAME` or `${NAME}`. */
const variableName = /(?<=(?<!\\)\$\{?)[A-Z\d_]+/g;
/** Matches a blank line, a comment or `---`. */
const ignoredLine = /^\s*(#|$)|^---$/;

/** Parses an env file. talhelper reads it as dotenv, even if it looks like YAML. */
export function parseEnvFile(source: string): readonly EnvLine[] {
  const earlierValues = new Map<string, string>();
  const expand = (text: string) => text.replace(expansion, (_, name) => (name ? (earlierValues.get(name) ?? "") : "$"));

  // `op run` also expands shell variables, which are unknown here. A value that needs one is skipped, rather than
  // partly expanded.
  const isForOp = source.includes("op://");
  const usesShell = (text: string) => text.match(variableName)?.some((name) => !earlierValues.has(name));

  let totalLength = 0;
  return source.split(/\r?\n/).flatMap((lineText, index) => {
    if (ignoredLine.test(lineText)) return [];

    const [, name, singleQuoted, doubleQuoted, bare] = assignment.exec(lineText) ?? [];
    const invisible = findInvisibleInEnv(name === undefined ? lineText : (bare ?? ""));
    if (invisible) return { name: undefined, invisible, text: "", line: index + 1 };

    const expandable = doubleQuoted ?? bare ?? "";
    if (isForOp && usesShell(expandable)) return [];

    const text = singleQuoted ?? expand(expandable);
    totalLength += text.length;
    if (name === undefined || totalLength > maxLength) return { name: undefined, text: "", line: index + 1 };

    earlierValues.set(name, text);
    const reference = toReference(text);
    return { name, text: reference ?? text, isReference: reference !== undefined, line: index + 1 };
  });
}

/**
 * Converts `op://Home Lab/talos/host` to `ref+op://Home%20Lab/talos/host+`. Returns undefined for other values.
 *
 * The final `+` marks the end of the reference, because a template can embed it, as in `https://${HOST}/v2`.
 */
function toReference(text: string): string | undefined {
  const reference = /^(?:\{\{ ?)?(op:\/\/[\w./ -]+)(?:\}\})?$/.exec(text)?.[1];
  return reference && `ref+${reference.trim().replaceAll(" ", "%20")}+`;
}
