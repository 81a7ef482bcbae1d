import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  ignoreStatus,
  openApi
} from "./chunk-BB7ZNWSR.mjs";

// src/adapters/github/pull-request.ts
async function readPullRequest(github, number, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.pulls.get({ ...repo, pull_number: number });
  const { data } = await awaitApi(call, `read pull request ${number}`, "pull-requests: read");
  const { state, head, base, merged_at: at, merged_by: by } = data;
  const pull = { number, open: state === "open", headSha: head.sha, headRef: head.ref, baseSha: base.sha };
  if (at === null || base.ref !== base.repo.default_branch)
    return { ...pull, fork: isFork(head.repo?.id, base.repo.id) };
  return { ...pull, fork: false, merged: { by: { login: by?.login ?? "ghost", id: by?.id ?? 0 }, at } };
}
function isFork(headRepositoryId, baseRepositoryId) {
  return typeof headRepositoryId !== "number" || headRepositoryId !== baseRepositoryId;
}
async function findLabeling(github, claim, options) {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.issues.listEvents, { ...repo, issue_number: claim.number, per_page: 100 });
  const events = await awaitApi(call.catch(ignoreStatus(404)), "read who added the label", "issues: read");
  const distance = (at) => Math.abs(Date.parse(at) - Date.parse(claim.at));
  return events?.filter((event) => event.event === "labeled" && event.actor?.id === claim.by).filter((event) => "label" in event && event.label.name === claim.label).map(({ id, created_at: at }) => ({ id, at })).toSorted((a, b) => distance(a.at) - distance(b.at) || a.id - b.id)[0];
}
async function removeLabel(github, { number, label }, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.issues.removeLabel({ ...repo, issue_number: number, name: label }).catch(ignoreStatus(404));
  await awaitApi(call, "remove the label", "pull-requests: write");
}

export {
  readPullRequest,
  isFork,
  findLabeling,
  removeLabel
};
