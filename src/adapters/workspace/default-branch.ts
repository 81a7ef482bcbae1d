import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { cannotList, isInRepository, openGitRevision, remoteRefs, runGit, tryGit } from "./git.ts";

/** Returns the default branch of `origin` when it was cloned. Otherwise `main`, or `master` if only that exists. */
export async function guessDefaultBranch(folder: string): Promise<string> {
  const findMainOrMaster = (prefix: string) =>
    tryGit(folder, ["for-each-ref", "--format=%(refname)", `${prefix}/main`, `${prefix}/master`]);

  // Local branches come last, because checking out a fork's pull request can create a local `main`.
  const remoteHead = await tryGit(folder, ["symbolic-ref", `${remoteRefs}/HEAD`]);
  const refs = remoteHead || (await findMainOrMaster(remoteRefs)) || (await findMainOrMaster("refs/heads"));
  // Git sorts refs by name, so `main` precedes `master`.
  const firstRef = refs?.split("\n")[0];
  return firstRef?.replace(/^refs\/(remotes\/origin|heads)\//, "") || "main";
}

/**
 * Opens the local and the remote default branch.
 *
 * @returns undefined on the default branch or outside a repository, and an empty list if the default branch is unknown
 */
export async function openDefaultBranches(folder: string): Promise<readonly RepositoryFiles[] | undefined> {
  if (!isInRepository(folder)) return undefined;

  const name = await guessDefaultBranch(folder);
  if (!(await isCertainlyDefault(folder, name))) return [];

  const current = await runGit(folder, ["symbolic-ref", "--quiet", "HEAD"]);
  if (current?.trim() === `refs/heads/${name}`) return undefined;

  const refs = [`refs/heads/${name}`, `${remoteRefs}/${name}`];
  return (await Promise.all(refs.map((ref) => openGitRevision(folder, ref)))).filter((files) => files !== undefined);
}

/**
 * Checks that `name` is certain to be the default branch: `origin/HEAD` exists, or `origin` has no other branch.
 *
 * Otherwise the name is only a guess, because anyone with write access could have pushed a branch called `main`.
 */
async function isCertainlyDefault(folder: string, name: string): Promise<boolean> {
  const listed = await runGit(folder, ["for-each-ref", "--format=%(refname)", remoteRefs]);
  if (listed === undefined) throw cannotList("the branches of origin");

  const fetched = listed.split("\n").filter((ref) => ref !== "");
  return fetched.includes(`${remoteRefs}/HEAD`) || fetched.every((ref) => ref === `${remoteRefs}/${name}`);
}
