/** Merges pull requests in GitHub's three ways. */
import { enforceMergeRules } from "./branch-rules.ts";
import type { Thread } from "./comments.ts";
import type { GitObjects, StoredFile } from "./git-objects.ts";
import { recordIssueEvent, setIssueState } from "./issues.ts";
import { moveBranch } from "./pushes.ts";
import type { State, User } from "./state.ts";

export type MergeMethod = "merge" | "squash" | "rebase";

/** @returns the new head of the base branch */
export function mergePull(state: State, thread: Thread, method: MergeMethod, sender: User): string {
  const { repository, issue } = thread;
  const { objects } = repository;
  const { pull, number, title } = issue;
  if (pull === undefined || issue.state !== "open") throw new Error(`#${number} isn't an open pull request`);
  let sha = repository.branches.get(pull.baseRef) ?? "";
  const known = new Set(objects.history(sha));
  const added = (head: string) => objects.history(head).filter((commit) => !known.has(commit));
  let from = objects.history(pull.headSha).find((commit) => known.has(commit)) ?? "";
  enforceMergeRules(state, thread, { pull, changed: changedPaths(objects, from, pull.headSha), merger: sender });

  for (const to of method === "rebase" ? added(pull.headSha).toReversed() : [pull.headSha]) {
    sha = objects.commit(applyChange(objects, { from, to }, sha), {
      parents: method === "merge" ? [sha, to] : [sha],
      message: `${title} (#${number})`,
      time: Math.floor(state.now().getTime() / 1000),
    });
    from = to;
  }
  pull.merge = { by: sender, sha, commits: added(sha) };
  moveBranch(state, repository, { branch: pull.baseRef, sha, sender, type: "pr_merge" });
  recordIssueEvent(state, issue, { event: "merged", actor: sender, sha });
  setIssueState(state, thread, { to: "closed", sender });
  return sha;
}

/** Lists the files that differ between two commits. */
export function changedPaths(objects: GitObjects, from: string, to: string): readonly string[] {
  const [before, after] = [objects.files(from), objects.files(to)];
  return Object.keys({ ...before, ...after }).filter((path) => !isSame(before[path], after[path]));
}

/** Unlike Git, it doesn't merge two changes to one file. */
function applyChange(objects: GitObjects, { from, to }: { readonly from: string; readonly to: string }, onto: string) {
  const [before, after, files] = [objects.files(from), objects.files(to), objects.files(onto)];
  for (const path of Object.keys({ ...before, ...after })) {
    const file = after[path];
    if (isSame(before[path], file) || isSame(files[path], file)) continue;
    if (!isSame(before[path], files[path])) throw new Error(`merge conflict in ${path}`);
    if (file === undefined) delete files[path];
    else files[path] = file;
  }
  return files;
}

function isSame(one: StoredFile | undefined, other: StoredFile | undefined): boolean {
  return one && other ? one.mode === other.mode && one.content.equals(other.content) : one === other;
}
