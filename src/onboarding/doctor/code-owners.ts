/**
 * A required review alone doesn't protect the workflows: a writer can approve a pull request of their second account,
 * or one that their own workflow has pushed to. So .github needs a code owner.
 */
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import type { Abortable } from "../../health/probes.ts";

export interface CodeOwners {
  readonly path: string;
  readonly text: string;
  /** The patterns that still need an owner. */
  readonly unowned: readonly string[];
}

const preferredPath = ".github/CODEOWNERS";

/** Reads the CODEOWNERS file that GitHub uses. It must cover .github and itself. */
export async function readCodeOwners(files: RepositoryFiles, options: Abortable): Promise<CodeOwners> {
  for (const path of [preferredPath, "CODEOWNERS", "docs/CODEOWNERS"]) {
    const text = await files.read(path, options);
    if (text === undefined) continue;

    const needed = path === preferredPath ? ["/.github/"] : ["/.github/", `/${path}`];
    return { path, text, unowned: needed.filter((pattern) => !isOwned(pattern, text)) };
  }
  return { path: preferredPath, text: "", unowned: ["/.github/"] };
}

/** Returns the file's text with the missing rules. They go last, because the last matching rule wins. */
export function withCodeOwner({ text, unowned }: CodeOwners, login: string): string {
  if (unowned.length === 0) return text;

  const rules = unowned.map((pattern) => `${pattern} @${login}\n`).join("");
  return `${text.trimEnd()}\n\n# Whoever approves these files can get the cluster's credentials.\n${rules}`.trimStart();
}

/**
 * Checks whether the CODEOWNERS text certainly gives a path an owner.
 *
 * A later rule without owners may exempt a file again, whatever its pattern looks like.
 */
function isOwned(needed: string, text: string): boolean {
  for (const line of text.split("\n").toReversed()) {
    const [pattern, ...owners] = line.replace(/#.*/, "").match(/\S+/g) ?? [];
    if (pattern === undefined) continue;
    if (!owners.some((owner) => owner.includes("@"))) return false;
    if (pattern === "*" || pathOf(pattern) === pathOf(needed)) return true;
  }
  return false;
}

function pathOf(pattern: string): string {
  return pattern.replace(/^\/|\/(\*\*)?$/g, "");
}
