/** Operations that need more time than a job has. Under these limits, each job changes one node. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { dispatchEvent } from "../../simulators/github/event-payloads.ts";
import type { WorkflowRun } from "../../simulators/github/state.ts";
import { bundles } from "../support/bundles.ts";
import { approvalBy, isProgress, statesIn } from "../support/comment-facts.ts";
import { beforeUpdate, openRenovatePull } from "../support/open-renovate-pull.ts";
import { type Answer, type AnswerOptions, type Chatops, startChatops } from "../support/start-chatops.ts";
import { startWhole } from "../support/whole-scene.ts";

const example = readFileSync("examples/workflows/chatops.yaml", "utf8");
const workflow = example.replaceAll("timeout-minutes: 360", "timeout-minutes: 20");
const slowDrains = (text: string) => text.replace("operations: { ", "operations: { drainTimeout: 6h, ");

const states = ({ jobs }: Answer) => jobs.map(({ job, state }) => `${job} ${state}`);
const outcomeOf = ({ jobs }: Answer) => jobs.at(-1)?.step?.outputs["outcome"];
const reboots = ({ cluster }: Pick<Chatops, "cluster">) =>
  cluster.writes().filter(({ method }) => method.includes("Reboot")).length;
const progressOf = ({ issue }: Chatops) => issue.comments.find(({ body }) => isProgress(body))?.body;
const daysLater = (days: number) => ({
  environment: {
    NODE_OPTIONS: `--import=data:text/javascript,const{now}=Date;Date.now=()=>now()+${days * 86_400_000}`,
  },
});

/** The number of jobs follows the estimated time. */
const needsThreeJobs = /\d min\b[^\d\n]*\b3\b/;
const hasExpired = /\b14 .*approval_missing/s;

function latestRun({ repository }: Pick<Chatops, "repository">): WorkflowRun {
  const run = [...repository.runs.values()].at(-1);
  if (run === undefined) throw new Error("no run was started");
  return run;
}

/** Runs the workflow as `github-actions[bot]`, which any workflow can do. Nobody reviews it. */
function runAsBot(scene: Chatops, inputs: WorkflowRun["inputs"], options: AnswerOptions = {}) {
  const sender = scene.world.addUser("github-actions[bot]", { type: "Bot" });
  const event = dispatchEvent({ ...scene.origin, sender }, inputs);
  return scene.dispatch({}, { event, workflow, approver: undefined, ...options });
}

function runNext(scene: Chatops, run = latestRun(scene), options: AnswerOptions = {}) {
  return runAsBot(scene, run.inputs, { run, ...options });
}

/** Lets an approved reboot of three nodes pause after the first. */
async function startPaused() {
  const scene = await startChatops({ speed: 200 });
  const first = await scene.answer(scene.say("/talos reboot all"), { workflow });
  expect(outcomeOf(first)).toBe("paused");
  return { scene, first, next: latestRun(scene) };
}

async function expectRefused(answering: Promise<Answer>, reason: string | RegExp) {
  const answer = await answering;
  expect(states(answer).at(-1)).toBe("operate skipped");
  expect(answer.comments.join()).toMatch(reason);
}

describe.concurrent("a command that needs several jobs", () => {
  it("gives a writer nothing who starts the workflow, and notifies nobody after an abort", async () => {
    const { scene, next } = await startPaused();
    await expectRefused(runAsBot(scene, { ...next.inputs, operation: "another" }), "permission_denied");
    await expectRefused(runAsBot(scene, { ...next.inputs, command: "reboot talos-m01" }), "permission_denied");

    const byHand = await scene.dispatch(next.inputs, { approver: undefined, ...daysLater(15) });
    expect(statesIn(byHand.comments)).toEqual(["needs-approval"]);
    expect(byHand.comments.join(), "the approval has lasted 14 days").toMatch(/^> .* 14 /m);

    await scene.answer(scene.say("/talos abort"));
    expect(statesIn(progressOf(scene))).toEqual(["stopped"]);
    expect((await runNext(scene, next, { allJobs: true })).notices).toEqual([]);
    expect(reboots(scene)).toBe(1);
  });

  it("goes on after a person's continue, which doesn't renew the approval", async () => {
    const { scene, first, next } = await startPaused();
    expect(first.jobs[0]?.step?.summary).toMatch(needsThreeJobs);
    expect(progressOf(scene)).toContain(`/runs/${next.id})`);

    const continued = await scene.dispatch(
      { command: "continue" },
      { workflow, approver: undefined, ...daysLater(10) },
    );
    expect(outcomeOf(continued)).toBe("paused");
    expect(statesIn(progressOf(scene))).toEqual(["paused 2/3"]);
    expect(progressOf(scene)).toContain(approvalBy("bob"));

    const last = latestRun(scene);
    await expectRefused(runAsBot(scene, last.inputs, daysLater(15)), hasExpired);
    expect(outcomeOf(await runNext(scene, last))).toBe("succeeded");
    expect(statesIn(progressOf(scene))).toEqual(["done 3/3"]);
    expect(progressOf(scene)).toContain(approvalBy("bob"));
  });

  it("calls a person if the next run can't go on", async () => {
    const { scene, next } = await startPaused();
    const expired = await runNext(scene, next, { allJobs: true, ...daysLater(15) });
    expect(expired.notices).toEqual([expect.stringMatching(/⏸️ @.*main.*`\/talos continue`/s)]);
  });

  it("counts the job's earlier steps, and says what to do if the next run can't be started", async () => {
    const scene = await startChatops({ speed: 200 });
    const fiveHoursAgo = new Date(Date.now() - 5 * 3_600_000).toISOString();
    const onHit = () => {
      for (const job of latestRun(scene).jobs) job.startedAt = fiveHoursAgo;
    };
    scene.server.faults.add({ path: /\/jobs/, fault: { kind: "slow", delayMs: 0 }, onHit });
    scene.server.faults.add({ path: /dispatches/, fault: { kind: "status", status: 404 } });

    expect(states(await scene.answer(scene.say("/talos reboot all")))).toEqual(["plan done", "operate failed"]);
    expect(statesIn(progressOf(scene))).toEqual(["paused 1/3"]);
    expect(progressOf(scene)).toMatch(/next_run_missing.*`.*continue`/s);
  });
});

it("a relayed request continues in a new run, with its approval by comment", async () => {
  const settings = (text: string) => `${slowDrains(text)}    approvals: { change: comment }\n`;
  const scene = await startWhole({ speed: 200, settings });
  const request = scene.say("/talos reboot talos-m02 talos-m03");
  await scene.concluded(scene.say(await scene.approvalCommandFor(request), { author: "bob" }));
  await scene.settled();

  const outcomes = scene.runner.finished.flatMap(
    ({ job, step }) => (job === "operate" && step?.outputs["outcome"]) || [],
  );
  expect(outcomes).toEqual(["paused", "succeeded"]);
  expect(statesIn(scene.answersTo(request).filter(isProgress))).toEqual(["done 2/2"]);
  expect(reboots(scene)).toBe(2);
  scene.expectNoSecrets();
});

it("the sync of a merge continues in a new run, which reports the outcome", async () => {
  const scene = await startWhole({
    drift: { "talos-m02": beforeUpdate["talos-m02"], "talos-m03": beforeUpdate["talos-m03"] },
    speed: 200,
    settings: (text) => `${slowDrains(text)}    onMerge: sync\n`,
  });
  const pull = await openRenovatePull(scene, bundles);
  const outcomes = () =>
    [...scene.repository.checkRuns.values()].filter(
      ({ name, headSha }) => name === "talos sync / main" && headSha === pull.issue.pull?.headSha,
    );
  await pull.plan();
  await pull.merge("squash");
  expect(statesIn(pull.issue.comments.at(-1)?.body)).toEqual([expect.stringMatching(/^paused 1\//)]);
  expect(pull.issue.comments.at(-1)?.body).toContain(`/runs/${latestRun(scene).id})`);
  expect(outcomes()).toEqual([]);

  await scene.until(() => outcomes().length > 0);
  expect(outcomes()).toMatchObject([{ conclusion: "success" }]);
  expect(scene.cluster.nodes.map(({ machine }) => machine.booted.version)).toEqual(["v1.11.5", "v1.11.5", "v1.11.5"]);
  expect([...scene.repository.runs.values()].filter(({ event }) => event === "workflow_dispatch")).toHaveLength(1);
});
