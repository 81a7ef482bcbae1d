import { describe, expect, it } from "vitest";
import { enterEnvironment } from "../../../simulators/github/runs/gate.ts";
import { addJob, beginJob, completeJob } from "../../../simulators/github/runs/job-lifecycle.ts";
import { completeRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import type { Job } from "../../../simulators/github/runs/run-state.ts";
import { minuteMs, startRelay } from "../start-relay.ts";

const runner = { id: 1, name: "runner", labels: [], version: "2.330.0", isOnline: true, isBusy: false };

/** Starts a run whose plan job is queued. Each job asks for a runner with the label `<job>-runner`. */
async function startQueuedRun() {
  const scene = await startRelay();
  await scene.say("/talos reboot talos-w01");
  const run = scene.runs()[0] ?? expect.unreachable();
  const site = { state: scene.world.state, repository: scene.repository, run };

  const queue = (name: string, environment = "") => {
    const job = addJob(site, { name, labels: [`${name}-runner`], environment, steps: [name] });
    enterEnvironment(site, job);
    return job;
  };
  return { ...scene, site, run, queue, plan: queue("plan"), pickUp: (job: Job) => beginJob(site, job, runner) };
}

describe("the runner notice", () => {
  it("appears once the plan job has waited two minutes, and is removed when the job starts", async () => {
    const { time, plan, pickUp, replies } = await startQueuedRun();
    await time.pass(2 * minuteMs - 1);
    expect(replies()).toEqual([]);

    await time.pass(minuteMs);
    expect(replies()).toEqual([expect.stringContaining("plan-runner")]);

    pickUp(plan);
    await time.pass(minuteMs);
    expect(replies()).toEqual([]);
  });

  it("appears for the operate job, but not while that job waits for its reviewer", async () => {
    const { world, repository, time, site, run, plan, queue, pickUp, replies } = await startQueuedRun();
    world.addEnvironment(repository, "talos", { reviewers: [world.addUser("root")] });
    pickUp(plan);
    completeJob(site, plan, "success");
    await time.pass(minuteMs);
    const operate = queue("operate", "talos");
    await time.pass(3 * minuteMs);
    expect(replies()).toEqual([]);

    world.review(run, "talos", "root", "approved");
    await time.pass(3 * minuteMs);
    expect(replies()).toEqual([expect.stringContaining("operate-runner")]);

    pickUp(operate);
    await time.pass(minuteMs);
    expect(replies()).toEqual([]);
  });

  it("is removed when the run is cancelled, which ends the watch", async () => {
    const { world, time, run, replies, callsDuring } = await startQueuedRun();
    await time.pass(3 * minuteMs);
    world.cancelRun(run);
    await time.pass(minuteMs);

    expect(replies()).toEqual([]);
    expect(await callsDuring(() => time.pass(minuteMs))).toEqual([]);
  });

  it("appears once with two replicas, even if a check fails", async () => {
    const { server, time, addBot, replies } = await startQueuedRun();
    server.faults.add({ path: /\/jobs/, fault: { kind: "status", status: 403 }, times: 2 });
    await addBot();
    await time.pass(3 * minuteMs);

    expect(replies()).toHaveLength(1);
  });

  it("survives a restart of the bot, and is still removed when the job starts", async () => {
    const { time, plan, pickUp, restart, replies } = await startQueuedRun();
    await time.pass(3 * minuteMs);
    await restart();
    expect(replies()).toHaveLength(1);

    pickUp(plan);
    await time.pass(minuteMs);
    expect(replies()).toEqual([]);
  });
});

it.each([
  { name: "reports a plan job that failed without a reply", hasReply: false, notices: 1 },
  { name: "adds nothing to the reply of a failed plan job", hasReply: true, notices: 0 },
])("the bot $name", async ({ hasReply, notices }) => {
  const { world, pull, time, site, run, plan, pickUp } = await startQueuedRun();
  const reply = `[Run](https://github.com/acme/home-ops/actions/runs/${run.id})`;
  world.comment(pull, { author: "github-actions[bot]", body: hasReply ? reply : "An unrelated comment" });
  const before = pull.comments.length;

  pickUp(plan);
  completeJob(site, plan, "failure");
  completeRun(site);
  await time.pass(minuteMs);
  expect(pull.comments.slice(before)).toHaveLength(notices);
});
