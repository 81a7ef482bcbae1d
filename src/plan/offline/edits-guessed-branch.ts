import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { FileChange } from "../../diff/files/compare-file.ts";
import { listUnknownNames } from "./note-gaps.ts";

/** Checks whether a template edit is in an `if` or `for` that depends on an unknown value, so diffs may miss it. */
export function editsGuessedBranch({ head, base }: FileChange, cluster: Cluster): boolean {
  const names = new Set([...listUnknownNames(cluster), ...(cluster.detected?.unset ?? [])]);
  const [now, old] = [head, base].map((version) => guessedText(version?.text ?? "", names));
  // Offline rendering treats every environment variable in a Go template as set.
  const testsShell = [head, base].some((version) =>
    /\{\{-? *(if|with|range) [^}]{0,500}\b(env|expandenv) /.test(version?.text ?? ""),
  );
  return now !== old || (testsShell && cluster.detected !== undefined);
}

/** Concatenates the Jinja blocks whose conditions depend on one of `names`, including all their branches. */
function guessedText(template: string, names: ReadonlySet<string>): string {
  const guessed = new Set(names);
  const usesName = (tag: string) => tag.match(/\w+/g)?.some((word) => guessed.has(word)) ?? false;
  const open: { readonly start: number; isGuessed: boolean }[] = [];
  let text = "";

  for (const { 0: tag, 1: word, 2: target = "", index } of template.matchAll(/\{%[-+]?\s*(\w+) *(\w*)[^%]*/g)) {
    if (word === "set" && usesName(tag)) guessed.add(target);
    if (word === "if" || word === "for") open.push({ start: index, isGuessed: false });

    const block = open.at(-1);
    if (block === undefined) continue;
    if (word === "if" || word === "elif" || word === "for") block.isGuessed ||= usesName(tag);
    if (word !== "endif" && word !== "endfor") continue;

    open.pop();
    if (block.isGuessed && !open.some(({ isGuessed }) => isGuessed)) text += template.slice(block.start, index);
  }
  return text;
}
