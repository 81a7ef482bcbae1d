import { expect, test } from "vitest";
import { addJob, beginJob, queueJob } from "../../simulators/github/runs/job-lifecycle.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { createPublisher } from "../../src/action/job/publisher.ts";
import { watchRunner } from "../../src/action/watch-runner.ts";
import { calm, startTestGitHub } from "../support/github.ts";
import { quietJob } from "../support/quiet-job.ts";

const runner = { id: 1, name: "nas", labels: [], version: "2.331.0", isOnline: true, isBusy: false };

async function start() {
  const { world, repository, connect } = await startTestGitHub();
  world.push(repository, "change", { "a.yaml": "1" });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "acme" });
  const github = connect({ actions: "read", pull_requests: "write" });
  /** GitHub lists the plan job after ten seconds. */
  return async (login: string, takenAtMs?: number) => {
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
    const job = quietJob({ GITHUB_RUN_ID: String(run.id) });
    const publisher = createPublisher(github, job.publisher.links, { ...job.publisher, ...calm });
    await watchRunner(
      { kind: "command", event: { author, lines: ["status"], pullRequest: issue.number } },
      { ...job, publisher, repository: { ...job.repository, github } },
      { now: () => now, sleep },
    );
    return { waitedMs: now, comments: issue.comments.map(({ body }) => body) };
  };
}

test("watchRunner() names the label after two minutes, and removes the notice when a later job starts", async () => {
  const watch = await start();
  const notice = expect.stringContaining("No runner with the label `talos` took [this job]");
  expect(await watch("acme")).toEqual({ waitedMs: 120_000, comments: [notice] });
  expect(await watch("acme", 30_000)).toEqual({ waitedMs: 30_000, comments: [] });
});

test("watchRunner() doesn't reply to a person without access", async () => {
  const watch = await start();
  expect(await watch("mallory")).toEqual({ waitedMs: 0, comments: [] });
});
