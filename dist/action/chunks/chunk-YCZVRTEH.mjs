import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  openApi
} from "./chunk-BB7ZNWSR.mjs";

// src/adapters/github/check-run.ts
var annotationsPerRequest = 50;
async function beginCheckRun(github, check, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.checks.create({
    ...repo,
    name: check.name,
    head_sha: check.sha,
    status: "in_progress",
    ...check.detailsUrl !== void 0 && { details_url: check.detailsUrl },
    ...check.externalId !== void 0 && { external_id: check.externalId }
  });
  const { data } = await awaitApi(call, "create the check run", "checks: write");
  return { id: data.id, url: data.html_url ?? "" };
}
async function finishCheckRun(github, { id }, result, options) {
  const { rest, repo } = await openApi(github, options);
  const { conclusion, title, summary, text } = result;
  const remaining = result.annotations.map(toApi);
  do {
    const annotations = remaining.splice(0, annotationsPerRequest);
    const output = { title, summary, ...text !== void 0 && { text }, annotations };
    const end = remaining.length === 0 && { conclusion, status: "completed" };
    const call = rest.checks.update({ ...repo, check_run_id: id, ...end, output });
    await awaitApi(call, "finish the check run", "checks: write");
  } while (remaining.length > 0);
}
async function recordCheckRun(github, { name, sha, conclusion, ...output }, options) {
  const { rest, repo } = await openApi(github, options);
  await awaitApi(
    rest.checks.create({ ...repo, name, head_sha: sha, conclusion, output }),
    "create the check run",
    "checks: write"
  );
}
async function hasCheckRun(github, { name, sha }, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.checks.listForRef({ ...repo, ref: sha, check_name: name, per_page: 1 });
  return (await awaitApi(call, "read the check runs", "checks: read")).data.total_count > 0;
}
function toApi(annotation) {
  return {
    path: annotation.path,
    start_line: annotation.startLine,
    end_line: annotation.endLine,
    annotation_level: annotation.level,
    message: annotation.message,
    ...annotation.title !== void 0 && { title: annotation.title }
  };
}

export {
  beginCheckRun,
  finishCheckRun,
  recordCheckRun,
  hasCheckRun
};
