/** talhelper's env files. They are here because the names of the nodes can depend on them. */
import { posix } from "node:path";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";

export interface EnvLine {
  /** Undefined if the line isn't a variable. */
  readonly name: string | undefined;
  readonly text: string;
  readonly line: number;
}

/** Finds the files next to a talconfig that talhelper reads by default, in its order. */
export async function findBeside(
  talconfig: string,
  name: "talenv" | "talsecret",
  files: RepositoryFiles,
): Promise<readonly string[]> {
  const paths = defaultPaths(talconfig, name);
  const texts = await Promise.all(paths.map((path) => files.read(path)));
  return paths.filter((_, index) => texts[index] !== undefined);
}

/** Lists the paths that `findBeside` tries. */
export function defaultPaths(talconfig: string, name: "talenv" | "talsecret"): readonly string[] {
  const endings = ["yaml", "sops.yaml", "yml", "sops.yml"];
  return endings.map((ending) => posix.join(posix.dirname(talconfig), `${name}.${ending}`));
}

/** Each line can double the one before it. */
const maxLength = 1_000_000;

/** A bare value doesn't end in a space, so that a run of spaces is searched only once. */
const assignment = /^\s*(?:export )?([\w.]+)\s*[:=]\s*(?:'([^']*)'|"([^"\\]*)"|(?!["'\s])(|.*?\S))(?:\s+#.*|\s*)$/;

/** Parses an env file. talhelper reads it as dotenv, even if it looks like YAML. */
export function parseTalenv(source: string): readonly EnvLine[] {
  const earlier = new Map<string, string>();
  const expand = (text: string) =>
    text.replace(/\\\$|\$\{?([A-Z\d_]+)\}?/g, (_, name) => (name ? (earlier.get(name) ?? "") : "$"));

  let length = 0;
  return source.split(/\r?\n/).flatMap((written, index) => {
    if (/^\s*(#|$)|^---$/.test(written)) return [];

    const [, name, single, double, bare] = assignment.exec(written) ?? [];
    const text = single ?? expand(double ?? bare ?? "");
    length += text.length;
    if (name === undefined || length > maxLength) return { name: undefined, text: "", line: index + 1 };

    earlier.set(name, text);
    return { name, text, line: index + 1 };
  });
}
