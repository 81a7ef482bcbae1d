/** Files with one variable on each line, as talhelper and `op run` read them. */

export interface EnvLine {
  /** Undefined if the line isn't a variable. */
  readonly name: string | undefined;
  readonly text: string;
  /** The text is a reference to 1Password. */
  readonly isReference?: boolean;
  readonly line: number;
}

/** Each line can double the one before it. */
const maxLength = 1_000_000;

/** A bare value doesn't end in a space, so that a run of spaces is searched only once. */
const assignment = /^\s*(?:export )?([\w.]+)\s*[:=]\s*(?:'([^']*)'|"([^"\\]*)"|(?!["'\s])(|.*?\S))(?:\s+#.*|\s*)$/;

/** Parses an env file. talhelper reads it as dotenv, even if it looks like YAML. */
export function parseEnvFile(source: string): readonly EnvLine[] {
  const earlier = new Map<string, string>();
  const expand = (text: string) =>
    text.replace(/\\\$|\$\{?([A-Z\d_]+)\}?/g, (_, name) => (name ? (earlier.get(name) ?? "") : "$"));

  // `op run` also expands the shell's variables, which we don't know. Such a variable stays unset, rather than half empty.
  const isForOp = source.includes("op://");
  const usesShell = (text: string) => text.match(/(?<=(?<!\\)\$\{?)[A-Z\d_]+/g)?.some((name) => !earlier.has(name));

  let length = 0;
  return source.split(/\r?\n/).flatMap((written, index) => {
    if (/^\s*(#|$)|^---$/.test(written)) return [];

    const [, name, single, double, bare] = assignment.exec(written) ?? [];
    if (isForOp && usesShell(double ?? bare ?? "")) return [];

    const text = single ?? expand(double ?? bare ?? "");
    length += text.length;
    if (name === undefined || length > maxLength) return { name: undefined, text: "", line: index + 1 };

    earlier.set(name, text);
    const reference = toReference(text);
    return { name, text: reference ?? text, isReference: reference !== undefined, line: index + 1 };
  });
}

/**
 * Gives a reference an end, because a template can put it into a longer text, as in `https://${HOST}/v2`.
 *
 * `op://Home Lab/talos/host` becomes `ref+op://Home%20Lab/talos/host+`.
 */
function toReference(text: string): string | undefined {
  const reference = /^(?:\{\{ ?)?(op:\/\/[\w./ -]+)(?:\}\})?$/.exec(text)?.[1];
  return reference && `ref+${reference.trim().replaceAll(" ", "%20")}+`;
}
