import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isAuthor,
  readIdentity
} from "./chunk-PO7WIOW2.mjs";
import {
  awaitApi,
  openApi
} from "./chunk-BB7ZNWSR.mjs";

// src/adapters/github/drift-issue.ts
var driftLabel = "talos-drift";
function publishDriftIssue(github, drift, options) {
  return awaitApi(publish(github, drift, options), "update the drift issue", "issues: write");
}
async function publish(github, drift, options) {
  const { rest, repo, repoWithoutRetry } = await openApi(github, options);
  const issue = await findIssue(github, drift.key, options);
  const isOpen = issue?.state === "open";
  if (drift.body === void 0) return isOpen ? close(github, issue.number, options) : { action: "untouched" };
  const text = { title: drift.title, body: `${marker(drift.key)}
${drift.body}` };
  if (issue === void 0) {
    const { data } = await rest.issues.create({ ...repoWithoutRetry, ...text, labels: [driftLabel] });
    return { action: "opened", number: data.number, url: data.html_url };
  }
  const { number, html_url: url } = issue;
  if (isOpen && issue.body === text.body && issue.title === text.title) return { action: "untouched", number, url };
  await rest.issues.update({ ...repo, issue_number: number, ...text, state: "open" });
  return { action: isOpen ? "updated" : "reopened", number, url };
}
async function findIssue(github, key, options) {
  const { rest, repo, paginate } = await openApi(github, options);
  const identity = await readIdentity(github, options);
  return (await paginate(rest.issues.listForRepo, { ...repo, labels: driftLabel, state: "all", per_page: 100 })).toSorted((a, b) => a.number - b.number).find(({ body, user, pull_request }) => !pull_request && isAuthor(identity, user) && body?.startsWith(marker(key)));
}
async function close(github, number, options) {
  const { rest, repo, repoWithoutRetry } = await openApi(github, options);
  const issue = { issue_number: number };
  await rest.issues.createComment({ ...repoWithoutRetry, ...issue, body: "The nodes match the repository again." });
  const { data } = await rest.issues.update({ ...repo, ...issue, state: "closed", state_reason: "completed" });
  return { action: "closed", number, url: data.html_url };
}
function marker(key) {
  return `<!-- talos-chatops drift ${encodeURIComponent(key)} -->`;
}

export {
  publishDriftIssue
};
