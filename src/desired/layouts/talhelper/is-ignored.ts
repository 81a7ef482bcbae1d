import { posix } from "node:path";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";

/**
 * Estimates whether a .gitignore in any parent folder matches a file.
 *
 * It supports only `*`, and can match more than Git does: it skips `!` lines, and even `/a.yaml` matches at any depth.
 */
export async function isIgnored(file: string, files: RepositoryFiles): Promise<boolean> {
  const segments = file.split("/");
  for (const depth of segments.keys()) {
    const text = await files.read(posix.join(...segments.slice(0, depth), ".gitignore"));
    // Each line up to its first space, except for comments and negations.
    const lines = text?.match(/^[^#!\s]\S*/gm) ?? [];
    if (lines.some((line) => matchesAtAnyDepth(line, segments.slice(depth)))) return true;
  }
  return false;
}

function matchesAtAnyDepth(line: string, segments: readonly string[]): boolean {
  const patterns = line.split("/").filter((pattern) => pattern !== "" && pattern !== "**");
  const startsAt = (start: number) =>
    patterns.every((pattern, index) => matchesSegment(pattern, segments[start + index]));
  return patterns.length > 0 && segments.some((_, start) => startsAt(start));
}

/** Matches a name against a pattern with `*`. Avoids regular expressions, because pull requests control the pattern. */
function matchesSegment(pattern: string, name: string | undefined): boolean {
  if (name === undefined || !pattern.includes("*")) return name === pattern;

  const [first = "", ...rest] = pattern.split("*");
  return name.startsWith(first) && name.endsWith(rest.at(-1) ?? "") && rest.every((part) => name.includes(part));
}
