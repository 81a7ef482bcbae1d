import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import "./chunk-5CQYKC2S.mjs";
import {
  safeLink
} from "./chunk-NYJXBBS6.mjs";
import {
  codeSpan
} from "./chunk-CLBPKZDL.mjs";
import {
  removeStickyComment
} from "./chunk-YK3MDV67.mjs";
import "./chunk-PO7WIOW2.mjs";
import {
  readRole
} from "./chunk-XT6VOLEE.mjs";
import "./chunk-PHGQARF4.mjs";
import {
  awaitApi,
  ignoreStatus,
  openApi
} from "./chunk-BB7ZNWSR.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/adapters/github/workflow-run.ts
async function listJobs(github, runId, options) {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.actions.listJobsForWorkflowRun, { ...repo, run_id: runId, filter: "all", per_page: 100 });
  const jobs = await awaitApi(call.catch(ignoreStatus(404)), "read the run's jobs", "actions: read");
  return (jobs ?? []).filter(({ run_attempt: attempt = 1 }) => attempt === 1).toSorted((a, b) => a.id - b.id).map((job) => ({
    id: job.id,
    name: job.name,
    url: job.html_url ?? "",
    status: job.status,
    conclusion: job.conclusion ?? void 0,
    labels: job.labels,
    hasRunner: job.runner_id !== null && job.runner_id > 0
  }));
}

// src/report/runner-notice.ts
var runnerWaitMs = 12e4;
function renderRunnerNotice(labels, runUrl) {
  const named = `${labels.length === 1 ? "label" : "labels"} ${labels.map(codeSpan).join(", ")}`;
  return [
    "> [!WARNING]",
    `> No runner with the ${named} took ${safeLink("this job", runUrl)} within two minutes. It starts when one is free.`,
    "",
    "Open *Settings \u2192 Actions \u2192 Runners*:",
    "",
    `- **Missing or offline:** start a runner with the ${named}. For a scale set, the label is its name.`,
    "- **Active:** wait for its job. To stop an operation on your only runner, cancel that workflow run.",
    ""
  ].join("\n");
}

// src/action/watch-runner.ts
var pollEveryMs = 1e4;
async function watchRunner(task, { repository, publisher }, pace) {
  const number = await findPullRequest(task, repository);
  if (number === void 0) return;
  const place = { number, key: "runner" };
  const stuck = await findStuckJob(repository, pace);
  if (stuck) await publisher.comment(place, [renderRunnerNotice(stuck.labels, publisher.links.runUrl)]);
  else await publisher.post((github, waiting) => removeStickyComment(github, place, waiting));
}
async function findPullRequest(task, { github, signal }) {
  if (task.kind === "pull-request") return task.number;
  if (task.kind !== "command") return void 0;
  const role = await readRole(github, task.event.author, { signal });
  return role === "none" || role === "read" ? void 0 : task.event.pullRequest;
}
async function findStuckJob({ github, run, signal }, pace) {
  const deadline = pace.now() + runnerWaitMs;
  for (; ; ) {
    const jobs = await listJobs(github, Number(run.id), { signal });
    const queued = jobs.find(({ status, hasRunner }) => status === "queued" && !hasRunner);
    const isListed = jobs.filter(({ conclusion }) => conclusion !== "skipped").length > 1;
    if (isListed && queued === void 0 || pace.now() >= deadline) return queued;
    await pace.sleep(pollEveryMs, signal);
  }
}
export {
  watchRunner
};
