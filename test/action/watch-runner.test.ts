import { expect, test } from "vitest";
import { addJob, beginJob, queueJob } from "../../simulators/github/runs/job-lifecycle.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { createPublisher } from "../../src/action/job/publisher.ts";
import { watchRunner } from "../../src/action/watch-runner.ts";
import type { CommentCommands } from "../../src/chatops/find-command-lines.ts";
import { calm, startTestGitHub } from "../support/github.ts";
import { quietJob } from "../support/quiet-job.ts";

const runner = { id: 1, name: "nas", labels: [], version: "2.331.0", isOnline: true, isBusy: false };

/** @param merged the pull request has this branch, and its merge starts the run */
async function start(merged?: string) {
  const branch = merged ?? "change";
  const { world, repository, connect } = await startTestGitHub();
  world.push(repository, branch, { ".github/talos-chatops.yaml": "1" });
  const issue = world.openPullRequest({ base: repository, branch, author: "acme" });
  if (merged) world.mergePullRequest(issue, "acme");
  const sha = repository.branches.get("main") ?? "";
  const github = connect({ actions: "read", contents: "read", pull_requests: "write" });
  /** GitHub lists the plan job after ten seconds. */
  return async (login: string, takenAtMs?: number, commands: CommentCommands = { lines: ["status"] }) => {
    const author = world.addUser(login);
    const run = startRun(world.state, repository, {
      path: "talos.yaml",
      event: "issue_comment",
      actor: author,
      ref: "main",
    });
    const site = { state: world.state, repository, run };
    const queue = (name: string, label: string) => {
      const job = addJob(site, { name, labels: [label], environment: "", steps: [] });
      queueJob(site, job);
      return job;
    };
    beginJob(site, queue("watch", "ubuntu-24.04"), runner);
    let now = 0;
    const sleep = async (ms: number) => {
      now += ms;
      const plan = run.jobs[1] ?? queue("plan", "talos");
      if (now === takenAtMs) beginJob(site, plan, runner);
    };
    const job = quietJob({ GITHUB_RUN_ID: String(run.id), GITHUB_REF: "refs/heads/main", GITHUB_SHA: sha });
    const publisher = createPublisher(github, job.publisher.links, { ...job.publisher, ...calm });
    await watchRunner(
      merged
        ? { kind: "commit", trigger: "push", sha, onDefaultBranch: true }
        : { kind: "command", event: { author, ...commands, pullRequest: issue.number } },
      { ...job, publisher, repository: { ...job.repository, github } },
      { now: () => now, sleep },
    );
    return { waitedMs: now, comments: issue.comments.map(({ body }) => body) };
  };
}

test("watchRunner() names the label after two minutes, and removes the notice when a later job starts", async () => {
  const watch = await start();
  const notice = expect.stringContaining("No runner with the label `talos` picked up [this job]");
  expect(await watch("acme")).toEqual({ waitedMs: 120_000, comments: [notice] });
  expect(await watch("acme", 30_000)).toEqual({ waitedMs: 30_000, comments: [] });
});

test("watchRunner() replies to a misplaced command only if the plan job has to wait", async () => {
  const watch = await start();
  const commands = { lines: [], misplaced: "/talos abort" };
  expect((await watch("acme", 10_000, commands)).comments).toEqual([]);
  expect(await watch("acme", undefined, commands)).toEqual({
    waitedMs: 10_000,
    comments: [expect.stringContaining("command_misplaced")],
  });
});

test("watchRunner() doesn't reply to a person without access", async () => {
  const watch = await start();
  expect(await watch("mallory")).toEqual({ waitedMs: 0, comments: [] });
});

test.each([
  { branch: "talos-chatops/setup-3f9a1c2", notices: 1 },
  { branch: "change", notices: 0 },
])("watchRunner() posts $notices notices after the merge of $branch", async ({ branch, notices }) => {
  const watch = await start(branch);
  expect((await watch("acme")).comments).toHaveLength(notices);
});
