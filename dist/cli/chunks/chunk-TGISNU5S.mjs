import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  openApi
} from "./chunk-AUZPLWA2.mjs";

// src/adapters/github/setup-pull-request.ts
var branchPrefix = (command) => `talos-chatops/${command}-`;
async function findSetupBranch(github, login, options) {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.pulls.list, { ...repo, state: "open", per_page: 100 });
  const pull = (await awaitApi(call, "list the pull requests", "pull-requests: read")).find(
    ({ head, base, user }) => head.ref.startsWith(branchPrefix("setup")) && head.repo?.id === base.repo.id && user?.login === login
  );
  return pull && { name: pull.head.ref, sha: pull.head.sha, pullRequest: pull.html_url };
}
async function proposeFiles(github, base, proposal, options) {
  const { rest, repo } = await openApi(github, options);
  const sha = await awaitApi(commitFiles(github, base.sha, proposal, options), "commit the files", "workflows: write");
  if (base.pullRequest !== void 0) {
    await awaitApi(
      rest.git.updateRef({ ...repo, ref: `heads/${base.name}`, sha }),
      "push the commit",
      "workflows: write"
    );
    return base.pullRequest;
  }
  const head = `${branchPrefix(proposal.command)}${sha.slice(0, 7)}`;
  await awaitApi(
    rest.git.createRef({ ...repo, ref: `refs/heads/${head}`, sha }),
    "push the commit",
    "workflows: write"
  );
  const call = rest.pulls.create({ ...repo, head, base: base.name, title: proposal.title, body: proposal.body });
  return (await awaitApi(call, `open a pull request for ${head}`, "pull-requests: write")).data.html_url;
}
async function commitFiles(github, parent, { title, files }, options) {
  const { rest, repo } = await openApi(github, options);
  const { data: base } = await rest.git.getCommit({ ...repo, commit_sha: parent });
  const { data: tree } = await rest.git.createTree({
    ...repo,
    base_tree: base.tree.sha,
    tree: files.map(({ path, text }) => ({
      path,
      mode: "100644",
      type: "blob",
      ...text === void 0 ? { sha: null } : { content: text }
    }))
  });
  return (await rest.git.createCommit({ ...repo, message: title, tree: tree.sha, parents: [parent] })).data.sha;
}

export {
  findSetupBranch,
  proposeFiles
};
