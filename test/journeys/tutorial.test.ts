/** Follows docs/tutorial.md. The commands, files and comments come from the page, and its output must have the real names and numbers. */

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { stripVTControlCharacters } from "node:util";
import MarkdownIt from "markdown-it";
import { expect, test } from "vitest";
import type { Issue } from "../../simulators/github/state.ts";
import { spawnNode } from "../../simulators/process/spawn-node.ts";
import { storeEnvironment } from "../support/action-scene.ts";
import { atEnd } from "../support/at-end.ts";
import { bundles } from "../support/bundles.ts";
import { readService } from "../support/compose-file.ts";
import { openPull, settings } from "../support/drive-action.ts";
import { type FirstDay, startFirstDay } from "../support/first-day-scene.ts";
import { beforeUpdate } from "../support/renovate-scene.ts";
import { textsOf } from "../support/setup-scene.ts";
import { namesIn } from "../support/shown-steps.ts";

const page = readFileSync("docs/tutorial.md", "utf8");
const template = "talos/machineconfig.yaml.j2";

test("the tutorial has at most 1,500 words", () => {
  expect(page.match(/\S+/g)?.length).toBeLessThanOrEqual(1500);
});

test("the tutorial ends with an upgraded node, and a restart of the bot repeats nothing", async () => {
  const day = await startBeforeTutorial();
  const { world, repository } = day;

  await writeSettings(day);
  const output = await setUp(day);
  day.startRunner();
  const stopBot = await startBotService(output);

  expect(step(5).text).toContain(`*${[...repository.issues.values()][0]?.title}*`);
  day.merge();

  const [, before = "", after = ""] = /^-(.*)\n\+(.*)/.exec(step(6).blocks[0] ?? "") ?? [];
  const issue = openPull(day, { path: template, change: (text) => text.replace(before, after) });
  await day.check(issue);
  expect(issue.comments.map(({ body }) => body)).toEqual([expect.stringMatching(/v1\.11\.4.*v1\.11\.5/)]);

  await day.say(issue, step(7).blocks[0] ?? "");
  const waiting = () => [...repository.runs.values()].filter(({ status }) => status === "waiting");
  await expect.poll(() => waiting().length).toBe(1);
  expect(day.cluster.writes()).toEqual([]);

  const environment = /selects `(.+?)`/.exec(step(8).text)?.[1] ?? "";
  for (const run of waiting()) world.review(run, environment, "bob", "approved");

  await expect.poll(() => requestsOf(day)[0]?.status).toBe("completed");
  expect(requestsOf(day)).toMatchObject([{ conclusion: "success" }]);
  expect(day.cluster.nodes.map(({ machine }) => machine.booted.version)).toEqual(["v1.11.4", "v1.11.5", "v1.11.4"]);
  // The bot has no public address, so GitHub has never reached it.
  expect(botOf(day)?.deliveries.filter(({ outcome }) => outcome?.status === "OK")).toEqual([]);

  await stopBot();
  await expectNoRepeat(day, issue, output);
});

/** Returns the text and the code blocks of a numbered step. */
function step(number: number) {
  const text = page.split(/^## /m).find((section) => section.startsWith(`${number}. `)) ?? "";
  const fences = new MarkdownIt().parse(text, {}).filter(({ type }) => type === "fence");
  return { text, blocks: fences.map(({ content }) => content.trimEnd()) };
}

/** The repository and the nodes have the old version, and there are no settings. */
async function startBeforeTutorial(): Promise<FirstDay> {
  const day = await startFirstDay({ drift: beforeUpdate });
  const old = textsOf(day.repository)[template]?.replace(":v1.11.5", ":v1.11.4") ?? "";
  day.world.push(day.repository, "main", { [template]: old });
  await day.write(template, old);
  await rm(join(day.root, settings));
  return day;
}

async function writeSettings(day: FirstDay): Promise<void> {
  const [init = "", finished = "", validate = ""] = step(2).blocks;
  expectShown(init, await day.cli(commandOf(init)));

  const simulated = finished.replace("https://api.akeyless.io", day.gateway.url);
  await day.write(settings, `${simulated}\n    operations: { stabilization: 0s }\n`);
  expectShown(validate, await day.cli(commandOf(validate)));
}

async function setUp(day: FirstDay): Promise<string> {
  const [start = "", end = ""] = step(3).blocks;
  const output = await day.setup(commandOf(start).replace(/^setup /, ""), storeEnvironment, ["", "", "", "", "yes"]);
  expectShown(`${start}\n${end}`, output);

  const printed = output.trimEnd().split("\n").at(-1)?.trim().replace(day.root, "~");
  expect(step(4).blocks).toEqual([`$ ${printed?.replace(resolve("."), "../talos-chatops")}`]);
  return output;
}

function commandOf(block: string): string {
  return /^\$ talos-chatops (.+)/.exec(block)?.[1] ?? expect.fail(`There is no command in: ${block}`);
}

/**
 * Each line of the block must be in the output, in the same order. `…` stands for lines that the page leaves out.
 *
 * Of a sentence, only names and numbers count. test/contract/tutorial-output.test.ts checks its wording.
 */
function expectShown(block: string, output: string): void {
  let rest = stripVTControlCharacters(output);
  for (const line of block.split("\n").filter((one) => !/^(\$ |…$)/.test(one))) {
    const parts = line.trim().split(/ +/).length < 3 ? [line] : namesIn(line);
    const pattern = new RegExp(parts.map((part) => part.replace(/[^\w ]/g, "\\$&")).join(".*"));
    expect(rest).toMatch(pattern);
    rest = rest.slice(rest.search(pattern)).replace(pattern, "");
  }
}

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
