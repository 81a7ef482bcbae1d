/**
 * The pull request with the files that `setup`, `migrate` or `uninstall` changes.
 * No local branch or file is touched.
 */
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";

/**
 * A command's open pull request.
 * Its commit is deliberately left out, because anyone with write access can push to it.
 */
export interface OpenProposal {
  readonly number: number;
  readonly branch: string;
  readonly url: string;
}

/** A pull request, and the commit that we have just pushed to it. */
export interface Proposal {
  readonly url: string;
  readonly sha: string;
}

export interface ProposedFiles {
  /** Part of the branch name. */
  readonly command: "setup" | "migrate" | "uninstall";
  /** An open pull request whose commits and description are overwritten. By default, a new pull request is opened. */
  readonly replaces?: OpenProposal;
  readonly title: string;
  readonly body: string;
  /** A file without text is deleted. */
  readonly files: readonly { readonly path: string; readonly text: string | undefined }[];
}

/** Returns how a command's branch names start. A user who commits the files manually uses this name as it is. */
export const branchName = (command: ProposedFiles["command"]) => `talos-chatops/${command}`;

/** The branches that we create add the commit, as in `talos-chatops/setup-1a2b3c4`. */
const branchPrefix = (command: ProposedFiles["command"]) => `${branchName(command)}-`;

/** Finds the pull request into the branch `into` that this user has opened with the command. */
export async function findOpenProposal(
  github: GitHub,
  { command, login, into }: Pick<ProposedFiles, "command"> & Readonly<Record<"login" | "into", string>>,
  options: GitHubCallOptions,
): Promise<OpenProposal | undefined> {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.pulls.list, { ...repo, state: "open", per_page: 100 }, ({ data }) =>
    data.filter(({ user }) => user?.login === login),
  );
  const pull = (await awaitApi(call, "list the pull requests", "pull-requests: read"))
    .filter(({ head, base }) => head.repo?.id === base.repo.id && base.ref === into)
    .find(({ head }) => head.ref.startsWith(branchPrefix(command)));
  return pull && { number: pull.number, branch: pull.head.ref, url: pull.html_url };
}

/** Commits the files on top of `base`, and opens or updates the pull request. */
export async function proposeFiles(
  github: GitHub,
  base: { readonly name: string; readonly sha: string },
  proposal: ProposedFiles,
  options: GitHubCallOptions,
): Promise<Proposal> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const sha = await awaitApi(commitFiles(github, base.sha, proposal, options), "commit the files", "workflows: write");

  const { replaces, title, body } = proposal;
  if (replaces !== undefined) {
    await awaitApi(
      onceFound(() => rest.git.updateRef({ ...repo, ref: `heads/${replaces.branch}`, sha, force: true })),
      "push the commit",
      "workflows: write",
    );
    await awaitApi(
      onceFound(() => rest.pulls.update({ ...repo, pull_number: replaces.number, title, body })),
      `describe the new commit in ${replaces.url}`,
      "pull-requests: write",
    );
    return { url: replaces.url, sha };
  }

  // Add the SHA to the name, because the branch of an earlier pull request may still exist.
  const head = `${branchPrefix(proposal.command)}${sha.slice(0, 7)}`;
  await awaitApi(
    onceFound(() => rest.git.createRef({ ...repo, ref: `refs/heads/${head}`, sha })),
    "push the commit",
    "workflows: write",
  );

  const call = rest.pulls.create({ ...repo, head, base: base.name, title, body });
  const { data } = await awaitApi(call, `open a pull request for ${head}`, "pull-requests: write");
  return { url: data.html_url, sha };
}

async function commitFiles(
  github: GitHub,
  parent: string,
  { title, files }: ProposedFiles,
  options: GitHubCallOptions,
) {
  const { rest, repo, onceFound } = await openApi(github, options);
  const { data: base } = await onceFound(() => rest.git.getCommit({ ...repo, commit_sha: parent }));
  const { data: tree } = await rest.git.createTree({
    ...repo,
    base_tree: base.tree.sha,
    tree: files.map(({ path, text }) => ({
      path,
      mode: "100644",
      type: "blob",
      ...(text === undefined ? { sha: null } : { content: text }),
    })),
  });
  return (await rest.git.createCommit({ ...repo, message: title, tree: tree.sha, parents: [parent] })).data.sha;
}

export interface ProposedBranch {
  readonly name: string;
  /** The branch's latest pull request. */
  readonly pull: { readonly url: string; readonly isOpen: boolean } | undefined;
  /** Deleting the branch loses no work: the pull request keeps the commits, or the head is still our own commit. */
  readonly isDisposable: boolean;
}

/** Lists the branches whose names match the command's pattern, such as `talos-chatops/setup-1a2b3c4`. */
export async function listProposedBranches(
  github: GitHub,
  command: ProposedFiles["command"],
  options: GitHubCallOptions,
): Promise<readonly ProposedBranch[]> {
  const { rest, repo } = await openApi(github, options);
  const listing = rest.git.listMatchingRefs({ ...repo, ref: `heads/${branchPrefix(command)}` });
  const { data: refs } = await awaitApi(listing, "list the branches", "contents: read");

  const branches: ProposedBranch[] = [];
  for (const { ref, object } of refs) {
    const name = ref.replace("refs/heads/", "");
    if (!/-[0-9a-f]{7}$/.test(name)) continue;

    const call = rest.pulls.list({ ...repo, state: "all", head: `${repo.owner}:${name}` });
    const [pull] = (await awaitApi(call, "list the pull requests", "pull-requests: read")).data;
    const isDisposable = pull?.head.sha === object.sha || name.endsWith(object.sha.slice(0, 7));
    branches.push({ name, pull: pull && { url: pull.html_url, isOpen: pull.state === "open" }, isDisposable });
  }
  return branches;
}

/** Deletes a branch. GitHub then closes its pull request. */
export async function deleteBranch(github: GitHub, name: string, options: GitHubCallOptions): Promise<void> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.git.deleteRef({ ...repo, ref: `heads/${name}` });
  await awaitApi(call, `delete the branch ${name}`, "contents: write");
}
