/** The steps of docs/guides/bot.md, from `setup --bot new` to an approved upgrade. GitHub never reaches this bot. */
import { once } from "node:events";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { spawnNode } from "../../simulators/process/spawn-node.ts";
import { storeEnvironment } from "../support/action-scene.ts";
import { atEnd } from "../support/at-end.ts";
import { bundles } from "../support/bundles.ts";
import { readService } from "../support/compose-file.ts";
import { openPull } from "../support/drive-action.ts";
import { startFirstDay } from "../support/first-day-scene.ts";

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

test("one setup and one start lead to an approved upgrade, and a restart repeats nothing", async () => {
  const day = await startFirstDay();
  const { world, repository, server } = day;
  const output = await day.setup("--bot new --compose --reviewers bob --yes", storeEnvironment);
  expect(output).toContain("doctor, after the merge: no errors");
  expect(output.split("Left for you:")[1]?.match(/(?<=^ +\d\. ).*/gm)).toEqual(["Review and merge the pull request"]);
  day.merge();

  const issue = openPull(day);
  await day.say(issue, "/talos upgrade talos-m02");
  day.startRunner();
  const stop = await startBotService(output);

  const waiting = () => [...repository.runs.values()].filter(({ status }) => status === "waiting");
  await expect.poll(() => waiting().length).toBe(1);
  for (const run of waiting()) world.review(run, "talos-main", "bob", "approved");

  const app = [...world.state.apps.values()].find(({ slug }) => slug.startsWith("talos-chatops-acme"));
  const requests = () => [...repository.checkRuns.values()].filter((check) => check.app === app);
  await expect.poll(() => requests()[0]?.status).toBe("completed");
  expect(requests()).toMatchObject([{ conclusion: "success" }]);
  expect(day.cluster.node("talos-m02").machine.booted.version).toBe("v1.11.5");
  expect(app?.deliveries.filter(({ outcome }) => outcome?.status === "OK")).toEqual([]);

  // The new process fetches the first command again. It answers the second one after that, in the same lane.
  await stop();
  world.push(repository, issue.pull?.headRef ?? "", { "README.md": "The request is on the commit before this one." });
  world.mergePullRequest(issue, "alice");
  const before = { runs: repository.runs.size, comments: issue.comments.length };
  const { id } = world.comment(issue, { author: "alice", body: "/talos whoami" });
  await server.webhooks.settled();
  const stopAgain = await startBotService(output);
  await expect.poll(() => issue.comments.at(-1)?.id).not.toBe(id);
  await stopAgain();
  expect([requests().length, repository.runs.size, issue.comments.length]).toEqual([
    1,
    before.runs,
    before.comments + 2,
  ]);
});
