/** The throw-away repository: its commits, pull requests and comments, and its end. */
import { setTimeout as sleep } from "node:timers/promises";
import { refusal, type Trial, waitUntil } from "./trial.ts";

type Files = Readonly<Record<string, string>>;

/** Creates the repository with the files. It is public, because only then every GitHub plan has required reviewers. */
export async function createRepository(trial: Trial, files: Files): Promise<void> {
  const { api, repo, login } = trial;
  const settings = { name: repo.repo, auto_init: true };
  const isOwn = repo.owner.toLowerCase() === login.toLowerCase();
  const { data } = await (isOwn
    ? api.repos.createForAuthenticatedUser(settings)
    : api.repos.createInOrg({ ...settings, org: repo.owner })
  ).catch((error) => {
    // Without an answer, nothing proves that a repository of that name is ours.
    if (!error.response || error.status >= 500)
      trial.say(`Left for you: delete ${trial.name}, if GitHub has created it.`);
    throw error;
  });
  trial.made.repositoryId = data.id;

  const branch = { ...repo, ref: `heads/${data.default_branch}` };
  const first = await waitUntil("the first commit exists", () => api.git.getRef(branch), trial);
  trial.main = { name: data.default_branch, sha: first.data.object.sha };
  await push(trial, files);
}

/** Commits the files to the default branch, without a pull request. */
export async function push(trial: Trial, files: Files): Promise<void> {
  const { api, repo, main } = trial;
  const sha = await commit(trial, main.sha, files);
  await api.git.updateRef({ ...repo, ref: `heads/${main.name}`, sha });
  trial.main = { ...main, sha };
}

/** Reads a file of the default branch. The clone lacks what `setup` has changed there. */
export async function readFromMain({ api, repo, main }: Trial, path: string): Promise<string> {
  const { tree } = (await api.git.getTree({ ...repo, tree_sha: main.sha, recursive: "1" })).data;
  const file_sha = tree.find((entry) => entry.path === path)?.sha ?? "";
  const { content } = (await api.git.getBlob({ ...repo, file_sha })).data;
  return Buffer.from(content, "base64").toString();
}

/** Waits until the dashboard's text matches. The next steps comment on that issue. */
export async function openDashboard(trial: Trial, pattern: RegExp): Promise<void> {
  const { api, repo, main } = trial;
  const find = async () => {
    const { data } = await api.issues.listForRepo({ ...repo, labels: "talos-chatops" });
    return data.find(({ title, body }) => title.startsWith("Talos dashboard") && pattern.test(body ?? ""));
  };

  const { number } = await waitUntil(`the dashboard matches ${pattern}`, find, trial);
  trial.pull = { number, sha: main.sha };
}

/** Opens a pull request with the files. The next steps work on it. */
export async function propose(trial: Trial, branch: string, files: Files): Promise<void> {
  const { api, repo, main } = trial;
  const sha = await commit(trial, main.sha, files);
  await api.git.createRef({ ...repo, ref: `refs/heads/${branch}`, sha });
  const { data } = await api.pulls.create({ ...repo, head: branch, base: main.name, title: branch });
  trial.pull = { number: data.number, sha };

  // A command must be newer than its commit, and GitHub counts whole seconds.
  await sleep(2000);
}

async function commit({ api, repo }: Trial, parent: string, files: Files): Promise<string> {
  const blob = { mode: "100644", type: "blob" } as const;
  const entries = Object.entries(files).map(([path, content]) => ({ ...blob, path, content }));
  const { data: base } = await api.git.getCommit({ ...repo, commit_sha: parent });
  const { data: tree } = await api.git.createTree({ ...repo, base_tree: base.tree.sha, tree: entries });

  const { data } = await api.git.createCommit({ ...repo, message: "Change files", tree: tree.sha, parents: [parent] });
  return data.sha;
}

/** Merges a pull request as an admin. GitHub refuses that until it has checked for conflicts. */
export async function merge(trial: Trial, pull_number: number): Promise<void> {
  const { api, repo, main, signal } = trial;
  const ask = () => api.pulls.merge({ ...repo, pull_number, merge_method: "squash" });
  const { data } = await waitUntil(`#${pull_number} is merged`, ask, { signal, minutes: 1 });
  trial.main = { ...main, sha: data.sha };
}

/** Comments on the pull request, and returns the comment's ID. */
export async function comment({ api, repo, pull }: Trial, body: string): Promise<number> {
  const { data } = await api.issues.createComment({ ...repo, issue_number: pull.number, body });
  return data.id;
}

/** Waits until the action or the bot has written a comment that matches. */
export async function waitForReply(trial: Trial, pattern: RegExp): Promise<void> {
  const isThere = async () => (await listReplies(trial)).some((body) => pattern.test(body));
  await waitUntil(`a comment matches ${pattern}`, isThere, trial);
}

export async function listReplies({ api, repo, pull }: Trial): Promise<readonly string[]> {
  const { data } = await api.issues.listComments({ ...repo, issue_number: pull.number });
  return data.filter(({ user }) => user?.type === "Bot").map(({ body = "" }) => body);
}

/**
 * Stops the lab, and deletes the repository if it is the one that `createRepository` made.
 *
 * @throws UserError if that fails
 */
export async function removeRepository(trial: Trial, { keep }: { readonly keep: boolean }): Promise<void> {
  const { api, repo, name, made, say } = trial;
  if (made.repositoryId === undefined) return;

  try {
    const { data } = await waitUntil("it can be read", () => api.repos.get(repo), { minutes: 1 });
    if (data.id !== made.repositoryId) throw new Error("another repository has its name now");

    await cancelRuns(trial).catch(() => undefined);
    if (!keep) await api.repos.delete(repo);
    say(keep ? `Left for you: delete ${data.html_url}.` : `Deleted ${name}.`);
  } catch (error) {
    const reason = error instanceof Error ? error.message : error;
    throw refusal(`Cannot delete ${name}: ${reason}`, "Delete the repository that this script created yourself.");
  }
}

async function cancelRuns({ api, repo }: Trial): Promise<void> {
  const { data } = await api.actions.listWorkflowRunsForRepo({ ...repo, per_page: 100 });
  const open = data.workflow_runs.filter(({ status }) => status !== "completed");
  await Promise.allSettled(open.map(({ id }) => api.actions.cancelWorkflowRun({ ...repo, run_id: id })));
}
