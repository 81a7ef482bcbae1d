import type { Removal } from "../../desired/cluster/repository-files.ts";
import { UserError } from "../../shared/errors.ts";
import { isInRepository, runGit } from "./git.ts";

/** Matches an entry of `git diff --name-status -z`: `R100\0<from>\0<path>\0` for a rename, or else `A\0<path>\0`. */
const nameStatusPattern = /(?:R\d+\0(?<from>[^\0]+)|(?<status>\w+))\0(?<path>[^\0]+)\0/g;

/**
 * Lists the files that were renamed or added since the files matching `glob` were removed.
 *
 * @returns undefined if no commit had such files, or outside a repository
 * @throws UserError `layout_unknown` if the removal isn't staged, because Git can't detect the rename then
 */
export async function readRemoval(root: string, glob: string): Promise<Removal | undefined> {
  if (!isInRepository(root)) return undefined;
  const gitOnGlob = async (...args: string[]) => (await runGit(root, [...args, "--", `:(glob)${glob}`]))?.trim();

  if (await gitOnGlob("ls-files", "--deleted")) {
    throw new UserError(`Cannot tell where ${glob} is now: you haven't staged its move`, {
      code: "layout_unknown",
      hint: "Run git add for the old path and the new one. Then run init again.",
    });
  }

  // Find the last commit that had the files: HEAD if their removal is only staged, or else the removal's parent.
  const stagedDeletions = await gitOnGlob("diff", "--cached", "--name-only", "--diff-filter=D");
  const lastRevision = stagedDeletions
    ? "HEAD"
    : await gitOnGlob("log", "-1", "--diff-filter=D", "--no-show-signature", "--format=%H^");
  if (!lastRevision) return undefined;

  // Compare all paths, because the new names don't match the glob.
  const listed = await runGit(root, ["diff", "--cached", "--relative", "--name-status", "-zM", lastRevision, "--"]);
  if (!listed) return undefined;

  const changes = [...listed.matchAll(nameStatusPattern)].map(({ groups = {} }) => groups);
  return {
    renames: new Map(changes.flatMap(({ from, path = "" }) => (from ? [[from, path]] : []))),
    added: changes.flatMap(({ from, status, path = "" }) => (from || status === "A" ? path : [])),
  };
}
