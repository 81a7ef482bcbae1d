/** The bot as `setup --bot new --compose` leaves it: the command of the Compose file, without a public address. */

import { once } from "node:events";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import type { Issue } from "../../simulators/github/state.ts";
import { spawnNode } from "../../simulators/process/spawn-node.ts";
import { storeEnvironment } from "../support/action-scene.ts";
import { atEnd } from "../support/at-end.ts";
import { bundles } from "../support/bundles.ts";
import { readService } from "../support/compose-file.ts";
import { openPull } from "../support/drive-action.ts";
import { type FirstDay, startFirstDay } from "../support/first-day-scene.ts";

test("the bot's service takes a command to an approved upgrade, and its restart repeats nothing", async () => {
  const day = await startFirstDay();
  const { world, repository } = day;
  const output = await day.setup("--bot new --compose --reviewers bob --yes", storeEnvironment);
  day.startRunner();
  const stopBot = await startBotService(output);
  day.merge();

  const issue = openPull(day);
  await day.say(issue, "/talos upgrade talos-m02");
  const waiting = () => [...repository.runs.values()].filter(({ status }) => status === "waiting");
  await expect.poll(() => waiting().length).toBe(1);
  expect(day.cluster.writes()).toEqual([]);
  for (const run of waiting()) world.review(run, "talos-main", "bob", "approved");

  await expect.poll(() => requestsOf(day)[0]?.status).toBe("completed");
  expect(requestsOf(day)).toMatchObject([{ conclusion: "success" }]);
  expect(day.cluster.node("talos-m02").machine.booted.version).toBe("v1.11.5");
  // The bot has no public address, so GitHub has never reached it.
  expect(botOf(day)?.deliveries.filter(({ outcome }) => outcome?.status === "OK")).toEqual([]);

  await stopBot();
  await expectNoRepeat(day, issue, output);
});

/** Runs the command of the Compose file's bot, and returns a function that stops it. */
async function startBotService(setupOutput: string): Promise<() => Promise<unknown>> {
  const { words, environment } = await readService("bot", setupOutput);
  const args = words.slice(1).map((word) => word.replace(resolve("dist"), bundles));
  const child = spawnNode(args, { environment: { ...environment, PORT: "0" } });
  const closed = once(child, "close");
  child.stdout.resume();

  const stop = () => {
    child.kill();
    return closed;
  };
  atEnd(async () => void (await stop()));
  return stop;
}

function botOf({ world }: FirstDay) {
  return [...world.state.apps.values()].find(({ slug }) => slug.startsWith("talos-chatops-acme"));
}

function requestsOf(day: FirstDay) {
  return [...day.repository.checkRuns.values()].filter(({ app }) => app === botOf(day));
}

/** A new process fetches the first command again. It answers the second one after that, in the same lane. */
async function expectNoRepeat(day: FirstDay, issue: Issue, setupOutput: string): Promise<void> {
  const { world, repository, server } = day;
  world.push(repository, issue.pull?.headRef ?? "", { "README.md": "The request is on the commit before this one." });
  world.mergePullRequest(issue, "alice");
  const before = { runs: repository.runs.size, comments: issue.comments.length };
  const { id } = world.comment(issue, { author: "alice", body: "/talos whoami" });
  await server.webhooks.settled();

  const stop = await startBotService(setupOutput);
  await expect.poll(() => issue.comments.at(-1)?.id).not.toBe(id);
  await stop();
  expect(requestsOf(day)).toHaveLength(1);
  expect([repository.runs.size, issue.comments.length]).toEqual([before.runs, before.comments + 2]);
}
