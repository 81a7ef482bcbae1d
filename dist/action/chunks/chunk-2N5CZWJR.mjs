import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  ignoreStatus,
  openApi
} from "./chunk-BB7ZNWSR.mjs";

// src/adapters/github/commits.ts
async function readDefaultBranch(github, options) {
  const { rest, repo } = await openApi(github, options);
  const { data } = await awaitApi(rest.repos.get(repo), "find the default branch", "contents: read");
  const name = data.default_branch;
  return { name, sha: await readBranchHead(github, name, options), isPublic: !data.private };
}
async function readBranchHead(github, name, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.git.getRef({ ...repo, ref: `heads/${name}` });
  return (await awaitApi(call, "find the default branch", "contents: read")).data.object.sha;
}
async function readMergeBase(github, { base, head }, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.compareCommitsWithBasehead({ ...repo, basehead: `${base}...${head}`, per_page: 1 });
  const response = await awaitApi(call.catch(ignoreStatus(404)), "find the merge base", "contents: read");
  return response === void 0 ? base : response.data.merge_base_commit.sha;
}
async function isAncestor(github, { commit, of }, options) {
  return commit === of || await readMergeBase(github, { base: of, head: commit }, options) === commit;
}
async function listChangedFiles(github, number, options) {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.pulls.listFiles, { ...repo, pull_number: number, per_page: 100 });
  const files = await awaitApi(call, "list the changed files", "pull-requests: read");
  return files.flatMap(({ filename, previous_filename: previous }) => previous ? [filename, previous] : [filename]);
}
async function readLastPush(github, branch, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.listActivities({ ...repo, ref: `refs/heads/${branch}`, per_page: 1 });
  const [last] = (await awaitApi(call, "find the branch's last push", "contents: read")).data;
  return last && { at: last.timestamp, sha: last.after };
}

export {
  readDefaultBranch,
  readBranchHead,
  readMergeBase,
  isAncestor,
  listChangedFiles,
  readLastPush
};
