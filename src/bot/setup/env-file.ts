/** Reads and edits a file of `NAME=value` lines, as used by Docker, systemd and Node. */

import { parseEnv } from "node:util";

type EnvValues = Readonly<Record<string, string>>;

/**
 * Reads one variable from the text of an environment file.
 *
 * @returns undefined if the variable is missing or empty
 */
export function readEnvValue(text: string, name: string): string | undefined {
  return parseEnv(text)[name] || undefined;
}

/** Replaces or appends these variables, and keeps all other lines. */
export function setEnvValues(text: string, values: EnvValues): string {
  const unwritten = new Map(Object.entries(values));
  const lines = text === "" ? [] : text.replace(/\r?\n$/, "").split(/\r?\n/);
  const replaced = lines.flatMap((line) => {
    const name = nameOf(line);
    if (name === undefined || !(name in values)) return [line];

    const value = unwritten.get(name);
    unwritten.delete(name);
    return value === undefined ? [] : [`${name}=${value}`];
  });

  const appended = [...unwritten].map(([name, value]) => `${name}=${value}`);
  return `${[...replaced, ...appended].join("\n")}\n`;
}

function nameOf(line: string): string | undefined {
  return /^\s*(?:export\s+)?([A-Za-z_][A-Za-z0-9_]*)\s*=/.exec(line)?.[1];
}
