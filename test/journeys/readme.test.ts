/** The README's first set-up, through the workflows that it writes, the built action, and the bot of the Compose file. */

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { scheduleEvent } from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { clockAheadVariables, spawnNode } from "../../simulators/process/spawn-node.ts";
import { atEnd } from "../support/at-end.ts";
import { bundles } from "../support/bundles.ts";
import { adminPermissions } from "../support/clone-for-setup.ts";
import { statesIn } from "../support/comment-facts.ts";
import { readService } from "../support/compose-file.ts";
import { dashboardsOf, verdictOf } from "../support/dashboard.ts";
import { severitiesIn } from "../support/shown-steps.ts";
import { type Owner, startOwner } from "./support/start-owner.ts";

const [, flags] = /^\$ .* setup (.+)/m.exec(readFileSync("README.md", "utf8")) ?? [];
const [old, next] = ["v1.11.5", "v1.11.6"];
const me = "acme";
const nightMs = 12 * 3_600_000;

test("a comment, an approval, a night, a label and the merge upgrade the cluster, and alarm nobody", async () => {
  const owner = await startOwner();
  const { repository, world } = owner;
  const output = await owner.setup(`${flags} --yes`, { ...owner.variables, GITHUB_TOKEN: usePersonalAccount(owner) });
  expect(severitiesIn(output)).not.toContain("error");
  let stopBot = await startBotService(owner, output);
  await owner.changeMain(owner.merge);

  const pull = owner.openUpdate(`Update Talos to ${next}`, old, next);
  await owner.check(pull);
  expect(bodiesOf(pull)).toEqual([expect.stringContaining(next)]);

  await owner.say(pull, "/talos upgrade talos-m02", me);
  await approveNextRun(owner, pull);
  expect(versionsOf(owner)).toEqual([old, next, old]);
  expectCalm(owner, "after the comment", [pull]);

  // A process gets its clock when it starts.
  await stopBot();
  await passNight(owner);
  stopBot = await startBotService(owner, output);
  expectCalm(owner, "after the night", [pull]);

  expect.soft([...repository.labels.keys()]).toContain("talos/sync");
  world.addLabel(pull, "talos/sync", me);
  await approveNextRun(owner, pull);
  expect(versionsOf(owner)).toEqual([next, next, next]);
  expectCalm(owner, "after the label", [pull]);

  await stopBot();
  world.push(repository, pull.pull?.headRef ?? "", { "README.md": "The requests are on the commit before this one." });
  await owner.changeMain(() => world.mergePullRequest(pull, me, "squash"));
  await expectNoRepeat(owner, pull, output);
  expectCalm(owner, "after the merge", []);

  expect(statesIn(bodiesOf(pull))).toEqual(["done 1/1", "done 3/3"]);
  expect([...repository.runs.values()].map(({ conclusion }) => conclusion)).not.toContain("failure");
  // The App has no webhook, so the bot has found every request by polling.
  expect(botOf(owner)).toMatchObject({ isWebhookActive: false, deliveries: [] });
});

/** Turns the repository's owner into a user on the free plan, and returns that user's token. */
function usePersonalAccount({ repository, world }: Owner): string {
  Object.assign(repository.owner, { type: "User" });
  Object.assign(repository, { plan: "free" });
  world.setRole(repository, me, "admin");
  return world.addToken({ actor: repository.owner, permissions: adminPermissions, repositories: [repository] }).value;
}

/** Runs the command of the Compose file's bot, and returns a function that stops it. */
async function startBotService({ clock }: Owner, setupOutput: string): Promise<() => Promise<unknown>> {
  const { words, environment } = await readService("bot", setupOutput);
  const args = words.slice(1).map((word) => word.replace(resolve("dist"), bundles));
  const child = spawnNode(args, { environment: { ...environment, ...clockAheadVariables(clock.offsetMs), PORT: "0" } });
  const closed = once(child, "close");
  child.stdout.resume();

  const stop = () => {
    child.kill();
    return closed;
  };
  atEnd(async () => void (await stop()));
  return stop;
}

/** Executes the run that the bot starts. The owner approves their own command, and no node changes before that. */
async function approveNextRun(owner: Owner, pull: Issue): Promise<void> {
  const { cluster, repository, world } = owner;
  const writes = cluster.writes().length;
  const queued = () => [...repository.runs.values()].find(({ status }) => status === "queued");
  await expect.poll(queued).toBeDefined();

  const jobs = await owner.takeRun(queued() ?? expect.fail("the run is gone"), {
    async review(run, environment) {
      expect(statesIn(bodiesOf(pull)).at(-1)).toBe("needs-approval");
      expect(cluster.writes()).toHaveLength(writes);
      world.review(run, environment, me, "approved");
    },
  });
  expect(jobs, bodiesOf(pull).at(-1)).toContain("operate done talos-main");
}

/** Runs the scheduled comparison of the nodes with the default branch. */
async function passNight({ clock, from, trigger }: Owner): Promise<void> {
  clock.offsetMs += nightMs;
  expect(await trigger(scheduleEvent(from, "17 5 * * *"))).toContain("drift done talos-chatops");
}

/** @param unmerged the pull requests that nodes run, which the dashboard has to name above its history */
function expectCalm(owner: Owner, when: string, unmerged: readonly Issue[]): void {
  // The requests also have the texts that a later edit has replaced.
  const texts = owner.server.requests
    .filter(({ method, path }) => ["POST", "PATCH"].includes(method) && path.includes("/issues"))
    .map(({ body }): string => JSON.parse(body).body ?? "");
  const [present = ""] = dashboardsOf(owner)[0]?.body.split("<!-- operations -->") ?? [];

  const seen = {
    signs: dashboardsOf(owner).map(verdictOf),
    mentions: texts.filter((text) => /(?<![\w`])@\w/.test(text)),
    warnings: texts.filter((text) => /\[!WARNING\]|\[!CAUTION\]|⚠/.test(text)),
    needsOwner: texts.filter(needsOwner).map((body) => body.split("\n")[1]),
    phone: owner.messages().filter(({ event }) => event !== "test"),
    named: [...new Set(present.match(/(?<!&)#\d+/g))],
  };
  const named = unmerged.map(({ number }) => `#${number}`);
  expect.soft(seen, when).toEqual({ signs: ["✅"], mentions: [], warnings: [], needsOwner: [], phone: [], named });
}

/** Checks whether a dashboard needs the owner for more than the approval of their own command, which links to its run. */
function needsOwner(body: string): boolean {
  const asksForApproval = /^.*\n.*`(upgrade talos-m02|sync)`.*\/actions\/runs\//.test(body);
  return verdictOf({ body }) === "✋" && !asksForApproval;
}

/** Restarts the bot, which polls the recent label again. Its reply to a later comment shows that it has handled the label. */
async function expectNoRepeat(owner: Owner, pull: Issue, setupOutput: string): Promise<void> {
  const { world, repository } = owner;
  const before = { runs: repository.runs.size, comments: pull.comments.length };
  const { id } = world.comment(pull, { author: me, body: "/talos help" });

  const stop = await startBotService(owner, setupOutput);
  await expect.poll(() => pull.comments.at(-1)?.id).not.toBe(id);
  await stop();
  expect([repository.runs.size, pull.comments.length]).toEqual([before.runs, before.comments + 2]);
}

function bodiesOf({ comments }: Issue): readonly string[] {
  return comments.map(({ body }) => body);
}

function versionsOf({ cluster }: Owner): readonly string[] {
  return cluster.nodes.map(({ machine }) => machine.booted.version);
}

function botOf({ world }: Owner) {
  return [...world.state.apps.values()].find(({ slug }) => slug.startsWith("talos-chatops-acme"));
}
