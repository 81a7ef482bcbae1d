import { posix } from "node:path";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";

/** Checks whether a .gitignore in any parent folder matches a file. Supports `*`, but not negation with `!`. */
export async function isIgnored(file: string, files: RepositoryFiles): Promise<boolean> {
  const steps = file.split("/");
  for (const depth of steps.keys()) {
    const text = await files.read(posix.join(...steps.slice(0, depth), ".gitignore"));
    const lines = text?.match(/^[^#!\s]\S*/gm) ?? [];
    if (lines.some((line) => namesPath(line, steps.slice(depth)))) return true;
  }
  return false;
}

function namesPath(line: string, steps: readonly string[]): boolean {
  const patterns = line.split("/").filter((pattern) => pattern !== "" && pattern !== "**");
  const startsAt = (start: number) => patterns.every((pattern, index) => matches(pattern, steps[start + index]));
  return patterns.length > 0 && steps.some((_, start) => startsAt(start));
}

/** Matches a name against a pattern with `*`. Avoids regular expressions, because a pull request controls the pattern. */
function matches(pattern: string, name: string | undefined): boolean {
  if (name === undefined || !pattern.includes("*")) return name === pattern;

  const [first = "", ...rest] = pattern.split("*");
  return name.startsWith(first) && name.endsWith(rest.at(-1) ?? "") && rest.every((part) => name.includes(part));
}
