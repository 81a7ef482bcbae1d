import { posix } from "node:path";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";

/** Checks whether a line of a .gitignore above a file names it or its folder. It knows `*`, but not `!`. */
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

/** A pull request writes the pattern, so it doesn't become a regular expression. */
function matches(pattern: string, name: string | undefined): boolean {
  if (name === undefined || !pattern.includes("*")) return name === pattern;

  const [first = "", ...rest] = pattern.split("*");
  return name.startsWith(first) && name.endsWith(rest.at(-1) ?? "") && rest.every((part) => name.includes(part));
}
