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

type DefaultBranches =
  | { readonly kind: "no-repository" | "checked-out" | "unknown" }
  | { readonly kind: "opened"; readonly branches: readonly RepositoryFiles[] };

/** Opens the local and the remote default branch, unless the default branch is checked out. */
export async function openDefaultBranches(folder: string): Promise<DefaultBranches> {
  if (!isInRepository(folder)) return { kind: "no-repository" };

  const name = await guessDefaultBranch(folder);
  if (!(await isCertainlyDefault(folder, name))) return { kind: "unknown" };

  const current = await runGit(folder, ["symbolic-ref", "--quiet", "HEAD"]);
  if (current?.trim() === `refs/heads/${name}`) return { kind: "checked-out" };

  const refs = [`refs/heads/${name}`, `${remoteRefs}/${name}`];
  const revisions = await Promise.all(refs.map((ref) => openGitRevision(folder, ref)));
  const branches = revisions.filter((files) => files !== undefined);
  return branches.length === 0 ? { kind: "unknown" } : { kind: "opened", branches };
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
