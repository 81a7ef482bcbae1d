import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { FileChange } from "../../diff/files/compare-file.ts";
import { listUnknownNames } from "./note-gaps.ts";

/** A Go template condition that reads the environment: `{{ if env "GPU" }}`. */
const goEnvCondition = /\{\{-? *(if|with|range) [^}]{0,500}\b(env|expandenv) /;
/** Captures a Jinja tag's keyword and the word after it: `set` and `disk` in `{% set disk = ENV.DISK %}`. */
const jinjaTag = /\{%[-+]?\s*(\w+) *(\w*)[^%]*/g;

/**
 * Checks whether the node diffs may miss a template edit, because rendering had to guess which branch is taken.
 *
 * In Jinja, the edit must be in an `if` or `for` that depends on an unknown value. In a detected cluster's Go template,
 * any edit counts if the template has a condition on the environment.
 */
export function editsGuessedBranch({ head, base }: FileChange, cluster: Cluster): boolean {
  const names = new Set([...listUnknownNames(cluster), ...(cluster.detected?.unset ?? [])]);
  const [headBlocks, baseBlocks] = [head, base].map((version) => guessedText(version?.text ?? "", names));
  // Offline rendering treats every environment variable in a Go template as set.
  const testsEnvironment = [head, base].some((version) => goEnvCondition.test(version?.text ?? ""));
  return headBlocks !== baseBlocks || (testsEnvironment && cluster.detected !== undefined);
}

/** Concatenates the Jinja blocks whose conditions depend on one of `names`, including all their branches. */
function guessedText(template: string, names: ReadonlySet<string>): string {
  const unknownNames = new Set(names);
  const usesName = (tag: string) => tag.match(/\w+/g)?.some((word) => unknownNames.has(word)) ?? false;
  const openBlocks: { readonly start: number; isGuessed: boolean }[] = [];
  let text = "";

  for (const { 0: tag, 1: keyword, 2: target = "", index } of template.matchAll(jinjaTag)) {
    if (keyword === "set" && usesName(tag)) unknownNames.add(target);
    if (keyword === "if" || keyword === "for") openBlocks.push({ start: index, isGuessed: false });

    const block = openBlocks.at(-1);
    if (block === undefined) continue;
    if (keyword === "if" || keyword === "elif" || keyword === "for") block.isGuessed ||= usesName(tag);
    if (keyword !== "endif" && keyword !== "endfor") continue;

    openBlocks.pop();
    // A block inside another guessed block is added with the outer one.
    if (block.isGuessed && !openBlocks.some(({ isGuessed }) => isGuessed)) text += template.slice(block.start, index);
  }
  return text;
}
