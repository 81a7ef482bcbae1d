/** Follows docs/tutorial.md and the pages after it. The commands, files and comments come from the pages, and their output must have the real names and numbers. */

import { readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { stripVTControlCharacters } from "node:util";
import MarkdownIt from "markdown-it";
import { expect, test } from "vitest";
import { pushEvent, scheduleEvent } from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { storeEnvironment } from "../support/action-scene.ts";
import { runsAllCases } from "../support/all-cases.ts";
import { dashboardsOf } from "../support/dashboard.ts";
import { openPull, settings } from "../support/drive-action.ts";
import { type FirstDay, startFirstDay } from "../support/first-day-scene.ts";
import { nightly } from "../support/notice-scene.ts";
import { beforeUpdate } from "../support/renovate-scene.ts";
import { textsOf } from "../support/setup-scene.ts";
import { namesIn } from "../support/shown-steps.ts";

const page = readFileSync("docs/tutorial.md", "utf8");
const reviewerPage = readFileSync("docs/add-reviewer.md", "utf8");
const hourMs = 3_600_000;
const template = "talos/machineconfig.yaml.j2";

test("the tutorial has at most 1,500 words", () => {
  expect(page.match(/\S+/g)?.length).toBeLessThanOrEqual(1500);
});

test("the tutorial upgrades one node by comment, and the others by merge", async () => {
  const day = await followFirstSteps();
  const issue = await openUpdate(day, "alice");
  expect(issue.comments.map(({ body }) => body)).toEqual([expect.stringMatching(/v1\.11\.4.*v1\.11\.5/)]);
  expect(day.cluster.writes()).toEqual([]);

  await day.say(issue, step(7).blocks[0] ?? "");
  expect(versionsOf(day)).toEqual(["v1.11.4", "v1.11.5", "v1.11.4"]);
  await mergeAs(day, "alice", issue);
  expect(versionsOf(day)).toEqual(["v1.11.5", "v1.11.5", "v1.11.5"]);
});

// dashboard.test.ts has the push, and merge.test.ts has the window.
test.runIf(runsAllCases)(
  "after the one setup, the owner only pushes, and Renovate's Talos patch rolls out in the window",
  async () => {
    const clockIn = (hours: number) => new Date(Date.now() + hours * hourMs).toISOString().slice(11, 16);
    const opens = clockIn(2);
    const day = await followFirstSteps(`    windows: [{ from: "${opens}", to: "${clockIn(4)}", timezone: UTC }]\n`);
    const { cluster, from, repository } = day;
    const [dashboard = expect.fail("there is no dashboard")] = dashboardsOf(day);

    await pushAs(day, "renovate[bot]", { "kubernetes/apps/plex.yaml": "tag: 2" });
    expect(cluster.writes()).toEqual([]);

    const sysctl = textsOf(repository)[template]?.replace("  sysctls:\n", '$&    vm.dirty_ratio: "11"\n') ?? "";
    await pushAs(day, "alice", { [template]: sysctl });
    expect(cluster.nodes.map(({ machine }) => Buffer.from(machine.activeConfig ?? []).includes("dirty_ratio"))).toEqual(
      [true, true, true],
    );

    await mergeAs(day, "renovate[bot]", await openUpdate(day, "renovate[bot]"));
    await day.trigger(scheduleEvent(from, nightly));
    expect([versionsOf(day), dashboard.body.includes(opens)]).toEqual([["v1.11.4", "v1.11.4", "v1.11.4"], true]);

    await day.trigger(scheduleEvent(from, "7 4 * * *"), { laterMs: 3 * hourMs });
    expect(versionsOf(day)).toEqual(["v1.11.5", "v1.11.5", "v1.11.5"]);
    expect([dashboard.comments.length, repository.issues.size]).toEqual([0, 3]);
  },
);

test("after the page that adds a reviewer, a command runs in the reviewer's environment", async () => {
  const day = await followFirstSteps();
  const [setup = ""] = step(1, reviewerPage).blocks;
  await day.setup(commandOf(setup).replace(/^setup /, ""), storeEnvironment, ["", "", "yes"]);
  day.merge();

  const [command = ""] = step(2, reviewerPage).blocks;
  const environment = /selects `(.+?)`/.exec(step(3, reviewerPage).text)?.[1];
  expect(await day.say(openPull(day), command)).toContain(`operate done ${environment}`);
});

/** Follows the tutorial until the pull request of `setup` is merged. */
async function followFirstSteps(moreSettings = ""): Promise<FirstDay> {
  const day = await startBeforeTutorial();
  await writeSettings(day, moreSettings);
  await setUp(day);

  const [pull = expect.fail("setup has opened no pull request")] = day.repository.issues.values();
  expect(step(5).text).toContain(`*${pull.title}*`);
  await mergeAs(day, "alice", pull);
  return day;
}

/** Opens the pull request of step 6, and waits for its plan. */
async function openUpdate(day: FirstDay, author: string): Promise<Issue> {
  const { world, repository } = day;
  const [, before = "", after = ""] = /^-(.*)\n\+(.*)/.exec(step(6).blocks[0] ?? "") ?? [];
  const updated = textsOf(repository)[template]?.replace(before, after) ?? "";
  world.push(repository, "update", { [template]: updated }, { author });

  const issue = world.openPullRequest({ base: repository, branch: "update", author });
  await day.check(issue);
  return issue;
}

function versionsOf({ cluster }: FirstDay): readonly string[] {
  return cluster.nodes.map(({ machine }) => machine.booted.version);
}

/** Merges a pull request, and runs the workflows that the merge starts. */
async function mergeAs(day: FirstDay, login: string, issue: Issue) {
  const before = day.repository.branches.get("main") ?? "";
  day.world.mergePullRequest(issue, login);
  await day.trigger(pushEvent({ ...day.from, sender: day.world.addUser(login) }, { branch: "main", before }));
}

async function pushAs(day: FirstDay, author: string, files: Readonly<Record<string, string>>) {
  const before = day.repository.branches.get("main") ?? "";
  day.world.push(day.repository, "main", files, { author });
  await day.trigger(pushEvent({ ...day.from, sender: day.world.addUser(author) }, { branch: "main", before }));
}

/** Returns the text and the code blocks of a numbered step. */
function step(number: number, source = page) {
  const text = source.split(/^## /m).find((section) => section.startsWith(`${number}. `)) ?? "";
  const fences = new MarkdownIt().parse(text, {}).filter(({ type }) => type === "fence");
  return { text, blocks: fences.map(({ content }) => content.trimEnd()) };
}

/** The repository and the nodes have the old version, and there are no settings. Renovate is in use. */
async function startBeforeTutorial(): Promise<FirstDay> {
  const day = await startFirstDay({ drift: beforeUpdate });
  const old = textsOf(day.repository)[template]?.replace(":v1.11.5", ":v1.11.4") ?? "";
  day.world.addUser("renovate[bot]", { type: "Bot" });
  day.world.push(day.repository, "main", { [template]: old, "renovate.json": "{}" });
  await day.write(template, old);
  await day.write("renovate.json", "{}");
  await rm(join(day.root, settings));
  return day;
}

async function writeSettings(day: FirstDay, more: string): Promise<void> {
  const [init = "", finished = "", validate = ""] = step(2).blocks;
  expectShown(init, await day.cli(commandOf(init)));

  const simulated = finished.replace("https://api.akeyless.io", day.gateway.url);
  await day.write(settings, `${simulated}\n    operations: { stabilization: 0s }\n${more}`);
  expectShown(validate, await day.cli(commandOf(validate)));
}

async function setUp(day: FirstDay): Promise<void> {
  const [start = "", end = ""] = step(3).blocks;
  const output = await day.setup(commandOf(start).replace(/^setup /, ""), storeEnvironment, ["", "", "yes", "", "yes"]);
  expectShown(`${start}\n${end}`, output);

  const printed = output.trimEnd().split("\n").at(-1)?.trim().replace(day.root, "~");
  expect(step(4).blocks).toEqual([`$ ${printed?.replace(resolve("."), "../talos-chatops")}`]);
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
  for (const typed of block.split("\n").filter((one) => !/^(\$ |…$)/.test(one))) {
    // The terminal of the test doesn't echo an answer.
    const line = typed.replace(/: yes$/, ":");
    const parts = line.trim().split(/ +/).length < 3 ? [line] : namesIn(line);
    const pattern = new RegExp(parts.map((part) => part.replace(/[^\w ]/g, "\\$&")).join(".*"));
    expect(rest).toMatch(pattern);
    rest = rest.slice(rest.search(pattern)).replace(pattern, "");
  }
}
