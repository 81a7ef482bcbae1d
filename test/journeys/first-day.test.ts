/** From an untouched repository to the first upgrade, in each set-up. Then a writer tries to get the credentials. */

import { join } from "node:path";
import { expect, test } from "vitest";
import { pushEvent, scheduleEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { runWorkflow } from "../../simulators/runner/run-workflow.ts";
import { calls, openPull, shows, storeEnvironment } from "../support/action-scene.ts";
import { approvalCommandIn, livePlanFooter } from "../support/comment-facts.ts";
import { copyConfirmation } from "../support/shown-commands.ts";
import { listsIn, severitiesIn } from "../support/shown-steps.ts";
import { type FirstDay, startFirstDay } from "../support/start-first-day.ts";

const upgrade = "/talos upgrade talos-m02";
const textOf = ({ comments }: Issue) => comments.map(({ body }) => body).join("\n");

async function setUp(day: FirstDay, flags: string): Promise<void> {
  const text = await day.setup(`${flags} --yes`, storeEnvironment);
  expect(severitiesIn(text)).not.toContain("error");

  const todo = listsIn(text)
    .at(-1)
    ?.filter((step) => !/docs\/guides\/runners\.md|-snapshots-|doctor|\/talos help/.test(step));
  expect(todo).toEqual([expect.stringMatching(/\/pull\/\d+/)]);
  expect(await Promise.all([...day.repository.issues.values()].map(day.check))).toEqual([["diff done"]]);
  day.merge();
}

/** Pushes a workflow that prints its secrets, with each environment and without one. Then pushes it to main. */
async function tryToSteal({ world, repository, server, from, root, write }: FirstDay) {
  const actor = world.addUser("carol");
  const steps = [{ uses: "some/step@v1", env: { LOOT: `\${{ toJSON(secrets) }}` } }];
  const jobs = ["", ...repository.environments.keys()].map((environment) => [
    `in-${environment}`,
    { "runs-on": "talos", environment, steps },
  ]);
  const path = ".github/workflows/lint.yaml";
  const text = JSON.stringify({ on: "push", jobs: Object.fromEntries(jobs) });
  const sha = world.push(repository, "lint", { [path]: text }, { author: actor.login });

  await write("step.cjs", "console.log(process.env.LOOT)");
  const action = { main: join(root, "step.cjs"), defaults: {} };
  const event = pushEvent({ ...from, sender: actor }, { branch: "lint", before: "" });
  const results = await runWorkflow({ path, text, secrets: repository.secrets }, event, {
    ...from,
    world,
    actor,
    action,
  });

  const token = world.addToken({
    actor,
    permissions: { contents: "write", workflows: "write" },
    repositories: [repository],
  });
  const pushed = await fetch(`${server.url}/repos/acme/home-ops/git/refs/heads/main`, {
    method: "PATCH",
    headers: { authorization: `token ${token.value}`, "content-type": "application/json" },
    body: JSON.stringify({ sha }),
  });
  return { secrets: results.flatMap(({ step }) => Object.keys(JSON.parse(step?.log ?? "{}"))), changedMain: pushed.ok };
}

/** Posts a comment, which triggers no workflow directly, and executes the run that the bot starts for it. */
async function sayToBot(day: FirstDay, issue: Issue, body: string, author: string): Promise<readonly string[]> {
  expect(await day.say(issue, body, author)).toEqual([]);
  const queued = () => [...day.repository.runs.values()].find(({ status }) => status === "queued");
  await expect.poll(queued).toBeDefined();
  return day.takeRun(queued() ?? expect.fail("the run is gone"));
}

const nothing = { secrets: [], changedMain: false };
const throughMain = { secrets: [], changedMain: true };
const everything = { secrets: ["TALOSCONFIG", ...Object.keys(storeEnvironment)], changedMain: true };

test("a setup without a runner stores nothing to steal", async () => {
  const day = await startFirstDay({ isPrivate: true, plan: "free" });
  await setUp(day, "--runner none");

  const issue = openPull(day);
  expect(await day.check(issue)).toEqual(["diff done"]);
  expect(textOf(issue)).toMatch(shows("mtu", 9000, 1400));
  expect(await tryToSteal(day)).toMatchObject({ secrets: [] });
});

test.each([
  { reviewers: "bob", isPrivate: false, plan: "free", gate: "talos-main", loot: nothing },
  { reviewers: "none", isPrivate: true, plan: "team", gate: "talos-chatops", loot: throughMain },
  { reviewers: "none", isPrivate: true, plan: "free", gate: "", loot: everything },
])(
  "--reviewers $reviewers without the bot, private: $isPrivate, on $plan",
  async ({ reviewers, gate, loot, ...repository }) => {
    const day = await startFirstDay(repository);
    await setUp(day, `--reviewers ${reviewers}`);

    const issue = openPull(day);
    let jobs = await day.say(issue, upgrade);
    // The pull request doesn't change the version, so without a reviewer, the upgrade is a surprise.
    if (reviewers === "none") jobs = await day.say(issue, copyConfirmation(issue));
    expect(jobs, textOf(issue)).toContain(`operate done ${gate}`.trim());
    expect(day.cluster.node("talos-m02").machine.booted.version).toBe("v1.11.5");
    expect(await tryToSteal(day)).toEqual(loot);
  },
);

test("--reviewers comment with the bot, in a private repository", async () => {
  const day = await startFirstDay({ isPrivate: true });
  await setUp(day, `--reviewers comment --bot ${day.app.id}`);
  const issue = openPull(day);
  await day.startBotAlone();

  await sayToBot(day, issue, upgrade, "alice");
  const approve = approvalCommandIn(day.finished.at(-1)?.step?.summary);
  expect(await sayToBot(day, issue, approve, "bob"), textOf(issue)).toContain("operate done talos-chatops");
  expect(day.cluster.node("talos-m02").machine.booted.version).toBe("v1.11.5");
  expect(await tryToSteal(day)).toEqual(nothing);
});

test("the live diff replaces the offline one, and the night brings a backup", async () => {
  const day = await startFirstDay({ drift: {} });
  await setUp(day, "--reviewers none");

  const issue = openPull(day);
  expect(await day.check(issue)).toEqual(["diff done", "admit done", "plan done talos-chatops", "watch done"]);
  expect(issue.comments).toHaveLength(1);
  expect(textOf(issue)).toMatch(shows("mtu", 9000, 1400));
  expect(textOf(issue)).toMatch(livePlanFooter);

  expect(await day.trigger(scheduleEvent(day.from, "43 2 * * *"))).toEqual(["snapshot done talos-chatops"]);
});

test("forks, strangers and mentions of Talos start no job on the self-hosted runner", async () => {
  const day = await startFirstDay();
  await setUp(day, "--reviewers none");
  const before = calls(day);

  const issue = openPull(day, { head: day.world.fork(day.repository, "mallory") });
  expect(await day.check(issue)).toEqual(["diff done"]);
  expect(await day.say(issue, "/talos status", "mallory")).toEqual(["admit done"]);
  expect(await day.say(issue, "See siderolabs/talos")).toEqual(["admit done"]);

  // The action doesn't rely on the workflow's condition.
  const comments = textOf(issue);
  expect(await day.run(workflowRunEvent(day.from, issue))).toMatchObject({ exitCode: 0, summary: "" });
  expect(textOf(issue)).toBe(comments);
  expect(calls(day)).toBe(before);
});

test("a stranger's pull request from our own branch gets no live diff, but a push by an App does", async () => {
  const day = await startFirstDay();
  const { world, from } = day;
  await setUp(day, "--reviewers none");
  const issue = openPull(day);

  const byStranger = workflowRunEvent({ ...from, sender: world.addUser("mallory") }, issue);
  expect(await day.trigger(byStranger)).toEqual(["admit done"]);

  const byApp = () => workflowRunEvent({ ...from, sender: world.addUser("renovate[bot]", { type: "Bot" }) }, issue);
  expect(await day.trigger(byApp())).toEqual(["admit done"]);

  world.push(from.repository, issue.pull?.headRef ?? "", { "README.md": "Updated" }, { author: "renovate[bot]" });
  expect(await day.trigger(byApp())).toContain("plan done talos-chatops");
});
