/**
 * act runs the workflows that `setup` writes, with the built action.
 * `support/run-with-act.ts` lists what act lacks, and the two edits that the workflows need for it.
 */

import { describe, expect, it } from "vitest";
import { recordNodes } from "../../playground/record-nodes.ts";
import { pushEvent, scheduleEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { addLabel, calls, openPull, storeEnvironment } from "../support/action-scene.ts";
import { approvalBy, livePlanFooter, statesIn } from "../support/comment-facts.ts";
import { problemsOf } from "../support/dashboard.ts";
import { type FirstDay, startFirstDay } from "../support/start-first-day.ts";
import { runWithAct } from "./support/run-with-act.ts";

const upgrade = "/talos upgrade talos-m02";
const plan = "plan done talos-chatops";
const admitted = ["admit done", plan, "watch done"];

const textOf = ({ comments }: Issue) => comments.map(({ body }) => body).join("\n");
const logOf = ({ finished }: FirstDay) => finished.map(({ step }) => step?.log).join("\n");
const versionOf = ({ cluster }: FirstDay) => cluster.node("talos-m02").machine.booted.version;
const jobsOf = ({ repository }: FirstDay) => [...repository.runs.values()].flatMap(({ jobs }) => jobs);
const selfHostedJobs = (day: FirstDay) =>
  jobsOf(day).flatMap(({ name, labels }) => (labels[0] === "talos" ? name : []));
const changedNodes = ({ cluster }: FirstDay) => [...new Set(cluster.writes().map(({ node }) => node))];

async function setUp(day: FirstDay, flags: string): Promise<void> {
  await day.setup(`${flags} --yes`, storeEnvironment);
  day.merge();
}

function dispatch({ world, repository, from, takeRun }: FirstDay, file: string, inputs: Record<string, string>) {
  const start = { path: `.github/workflows/${file}`, actor: from.sender, ref: "refs/heads/main", inputs };
  return takeRun(startRun(world.state, repository, { ...start, event: "workflow_dispatch" }));
}

function expectNoSecrets(day: FirstDay): void {
  const published = [logOf(day), ...day.server.requests.map(({ body }) => body)].join("\n");
  expect(day.secrets.filter((secret) => published.includes(secret))).toEqual([]);
}

describe("under act, the workflows that setup writes", () => {
  it("post the offline diff, replace it with the live one, and sync the merge", async () => {
    const day = await startFirstDay({ runner: runWithAct, drift: {} });
    const { world, repository, from, cluster } = day;
    await setUp(day, "--reviewers none --on-merge sync");
    await recordNodes(day, { environment: storeEnvironment });

    const issue = openPull(day, { change: addLabel });
    expect(await day.check(issue), logOf(day)).toEqual(["diff done", ...admitted]);
    const posted = day.server.requests.filter(({ method, path }) => method === "POST" && path.endsWith("/comments"));
    expect(posted[0]?.body, "the offline diff comes first").not.toMatch(livePlanFooter);
    expect(textOf(issue)).toMatch(/^\+rack: first$/m);
    expect(textOf(issue)).toMatch(livePlanFooter);
    expect(cluster.writes()).toEqual([]);

    const before = repository.branches.get("main") ?? "";
    world.mergePullRequest(issue, "alice");
    const merged = pushEvent(from, { branch: "main", before });
    expect(await day.trigger(merged), logOf(day)).toEqual([plan, "operate done talos-chatops", "diff done"]);
    expect(changedNodes(day)).toEqual(["talos-m02"]);
    expect(statesIn(textOf(issue))).toContain("done 1/1");

    expect(await day.trigger(scheduleEvent(from, "7 4 * * *")), "nothing is left to sync").toEqual([plan]);
    expectNoSecrets(day);
  });

  it("start no job on the self-hosted runner for a fork or a stranger", async () => {
    const day = await startFirstDay({ runner: runWithAct });
    const { world, repository, from } = day;
    await setUp(day, "--reviewers none");
    const before = calls(day);

    const fromFork = openPull(day, { head: world.fork(repository, "mallory") });
    expect(await day.check(fromFork), logOf(day)).toEqual(["diff done"]);
    expect(await day.say(fromFork, "Looks good")).toEqual([]);
    expect(await day.say(fromFork, upgrade, "mallory")).toEqual(["admit done"]);

    const byStranger = workflowRunEvent({ ...from, sender: world.addUser("mallory") }, openPull(day));
    expect(await day.trigger(byStranger)).toEqual(["admit done"]);

    expect(selfHostedJobs(day)).toEqual([]);
    expect(calls(day)).toBe(before);
  });

  it("close a plan that the reviewer rejects, and execute one that is approved", async () => {
    const day = await startFirstDay({ runner: runWithAct });
    await setUp(day, "--reviewers bob");
    const issue = openPull(day);

    const rejected = await day.say(issue, upgrade, "alice", {
      review: async (run, environment) => day.world.review(run, environment, "bob", "rejected"),
    });
    expect(rejected, logOf(day)).toEqual([...admitted, "operate failed talos-main", "close done"]);
    expect(textOf(issue)).toMatch(/🛑 .*\*\*bob\*\*/);
    expect(day.cluster.writes()).toEqual([]);

    expect(await day.say(issue, upgrade), logOf(day)).toEqual([...admitted, "operate done talos-main"]);
    expect(versionOf(day)).toBe("v1.11.5");
    expect(changedNodes(day)).toEqual(["talos-m02"]);
    expect(statesIn(textOf(issue))).toContain("done 1/1");
    expect(textOf(issue)).toContain(approvalBy("bob"));
    expect(selfHostedJobs(day)).toEqual(Array(2).fill(["plan", "upgrade talos-m02"]).flat());
    expectNoSecrets(day);
  });

  it("execute a dispatched command, on a GitHub plan without environments", async () => {
    const day = await startFirstDay({ runner: runWithAct, isPrivate: true, plan: "free", drift: {} });
    await setUp(day, "--reviewers none");
    const issue = openPull(day, { change: addLabel });

    const inputs = { command: "apply talos-m02", "pull-request": String(issue.number) };
    expect(await dispatch(day, "talos-chatops.yaml", inputs), logOf(day)).toEqual(["plan done", "operate done"]);
    expect(changedNodes(day)).toEqual(["talos-m02"]);
    expect(statesIn(textOf(issue))).toContain("done 1/1");
    expectNoSecrets(day);
  });

  it("execute the request that the bot dispatches", async () => {
    const day = await startFirstDay({ runner: runWithAct });
    const { repository, app } = day;
    await setUp(day, `--reviewers bob --bot ${app.id}`);
    const issue = openPull(day);
    await day.startBotAlone();

    expect(await day.say(issue, upgrade)).toEqual([]);
    await expect.poll(() => repository.runs.size).toBe(1);
    const [run = expect.fail("no run")] = repository.runs.values();
    expect(await day.takeRun(run), logOf(day)).toEqual([plan, "operate done talos-main"]);

    expect(statesIn(textOf(issue))).toContain("done 1/1");
    expect(versionOf(day)).toBe("v1.11.5");
    expectNoSecrets(day);
  });

  it("report drift and save a snapshot, by the schedule's minute or by a dispatch", async () => {
    const day = await startFirstDay({ runner: runWithAct });
    const { repository, from } = day;
    const snapshots = () => [...repository.artifacts.values()].filter(({ name }) => name.endsWith(".db.gz.age"));
    await setUp(day, "--reviewers none");

    expect(await day.trigger(scheduleEvent(from, "17 5 * * *")), logOf(day)).toEqual(["drift done talos-chatops"]);
    expect(problemsOf(day)).toMatchObject([{ state: "open", body: expect.stringContaining("talos-m02") }]);

    expect(await day.trigger(scheduleEvent(from, "43 2 * * *")), logOf(day)).toEqual(["snapshot done talos-chatops"]);
    expect(snapshots()).toHaveLength(1);

    expect(await dispatch(day, "talos-schedule.yaml", { mode: "snapshot" })).toEqual(["snapshot done talos-chatops"]);
    expect(snapshots()).toHaveLength(2);
    expectNoSecrets(day);
  });
});
