/** Follows docs/getting-started/automatic-upgrades.md and the pages after it. The commands, files and comments come from the pages, and their output must have the real names and numbers. */

import { readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { stripVTControlCharacters } from "node:util";
import MarkdownIt from "markdown-it";
import { expect, test } from "vitest";
import { pushEvent, scheduleEvent } from "../../simulators/github/event-payloads.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { openPull, settings, storeEnvironment } from "../support/action-scene.ts";
import { atEnd } from "../support/at-end.ts";
import { textsOf } from "../support/clone-for-setup.ts";
import { dashboardsOf } from "../support/dashboard.ts";
import { beforeUpdate } from "../support/open-renovate-pull.ts";
import { renovateTo } from "../support/renovate-to.ts";
import { namesIn } from "../support/shown-steps.ts";
import { type FirstDay, startFirstDay } from "../support/start-first-day.ts";

const page = readFileSync("docs/getting-started/automatic-upgrades.md", "utf8");
const reviewerPage = readFileSync("docs/guides/approvals.md", "utf8");
const hourMs = 3_600_000;
const template = "talos/machineconfig.yaml.j2";

test("with Tailscale, one setup gets Renovate's patch onto the nodes in the window", async () => {
  const day = await followFirstSteps("Tailscale");
  const issue = await openUpdate(day);
  expect(issue.comments.map(({ body }) => body)).toEqual([expect.stringMatching(/v1\.11\.4.*v1\.11\.5/)]);

  await mergeAs(day, "renovate[bot]", issue);
  expect(day.cluster.writes(), "only the first run's backup").toMatchObject([{ method: "EtcdSnapshot" }]);
  const waits = [...day.repository.runs.values()].some(({ inputs }) => inputs["until"]);
  expect(waits, "only a self-hosted runner waits so long").toBe(false);

  const far = startRun(day.world.state, day.repository, {
    path: ".github/workflows/talos-sync.yaml",
    event: "workflow_dispatch",
    ref: "refs/heads/main",
    actor: day.from.sender,
    inputs: { until: new Date(Date.now() + 6 * hourMs).toISOString() },
  });
  await day.takeRun(far);
  expect(far.conclusion, "GitHub's runner doesn't wait so long for another runner either").toBe("success");

  // A job asks GitHub when it has started, to know how much time is left. So both clocks move.
  const laterMs = 7 * hourMs;
  Object.assign(day.world.state, { now: () => new Date(Date.now() + laterMs) });
  await day.trigger(scheduleEvent(day.from, "7 4 * * *"), { laterMs });
  expect(versionsOf(day)).toEqual(["v1.11.5", "v1.11.5", "v1.11.5"]);
  // This runner can't reach each node's API server, which is the only problem on the dashboard.
  expect(day.repository.issues.get(1)?.comments.at(-1)?.body).toMatch(/not ready.*6443/s);
  expect(dashboardsOf(day)).toMatchObject([{ comments: [{ body: expect.stringContaining("first-run") }] }]);
  expect(day.phone.requests, "only the test message").toHaveLength(1);
});

test("after the page that adds a reviewer, a command runs in the reviewer's environment", async () => {
  const day = await followFirstSteps("Docker");
  const [setup = ""] = step(1, reviewerPage).blocks;
  await day.setup(commandOf(setup).replace(/^setup /, ""), storeEnvironment, ["", "", "", "", "yes"]);
  day.merge();

  const [command = ""] = step(2, reviewerPage).blocks;
  const environment = /selects `(.+?)`/.exec(step(3, reviewerPage).text)?.[1];
  expect(await day.say(openPull(day), command)).toContain(`operate done ${environment}`);
});

/** Follows the tutorial until the pull request of `setup` is merged. */
async function followFirstSteps(runner: string) {
  const day = await startBeforeTutorial();
  const phone = await startHttpService(() => ({ status: 200 }));
  atEnd(phone.close);
  await writeSettings(day);
  await (runner === "Docker" ? setUpDocker : setUpTailscale)(day, `${phone.url}/topic`);

  const [pull = expect.fail("setup has opened no pull request")] = day.repository.issues.values();
  expect(step(4).text).toContain(`*${pull.title}*`);
  await mergeAs(day, "alice", pull);
  return { ...day, phone };
}

/** Renovate follows the rules that `setup` wrote. Its pull request gets a plan. */
async function openUpdate(day: FirstDay): Promise<Issue> {
  const { world, repository } = day;
  const [, before = "", after = ""] = /^-(.*)\n\+(.*)/.exec(step("What happens").blocks[0] ?? "") ?? [];
  const updated = renovateTo(textsOf(repository), "siderolabs/talos", "1.11.5");
  expect(updated).toEqual({ [template]: textsOf(repository)[template]?.replace(before, after) });

  const author = "renovate[bot]";
  world.push(repository, "update", updated, { author });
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

/** Returns the text and the code blocks of the section whose heading starts like this. */
function step(start: number | string, source = page) {
  const text = source.split(/^## /m).find((section) => section.startsWith(String(start))) ?? "";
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

async function writeSettings(day: FirstDay): Promise<void> {
  const [init = "", finished = "", validate = ""] = step("Write").blocks;
  expectShown(init, await day.cli(commandOf(init)));

  const simulated = finished.replace("https://api.akeyless.io", day.gateway.url);
  const text = `${simulated}\n    operations: { stabilization: 0s }\n`;
  await day.write(settings, text);
  day.world.push(day.repository, "main", { [settings]: text });
  expectShown(validate, await day.cli(commandOf(validate)));
}

async function setUpDocker(day: FirstDay, phoneUrl: string): Promise<void> {
  const [shown = "", start] = step(3).blocks;
  const output = await day.setup(commandOf(shown).replace(/^setup /, ""), storeEnvironment, [
    ...shownAnswers(),
    phoneUrl,
    "yes",
  ]);
  expectShown(shown, output);

  const printed = /TALOS_CHATOPS_KEYS=.*/.exec(output)?.[0].replace(day.root, "~");
  expect(start).toBe(`$ ${printed?.replace(resolve("."), "../talos-chatops")}`);
}

async function setUpTailscale(day: FirstDay, phoneUrl: string): Promise<void> {
  const flags = /\| Tailscale \| `setup (.+?)`/.exec(step(2).text)?.[1] ?? "";
  const output = await day.setup(flags, storeEnvironment, [...shownAnswers(), phoneUrl, "id", "tskey-1", "yes"]);

  expect(day.repository.environments.get("talos-chatops")?.secrets).toMatchObject({ TS_OAUTH_SECRET: "tskey-1" });
  expect(output).not.toMatch(/tskey-1|\/topic/);
}

/** Returns the page's answers, but with a window that opens in six hours. */
function shownAnswers(): readonly string[] {
  const clockIn = (hours: number) => new Date(Date.now() + hours * hourMs).toISOString().slice(11, 16);
  const shown = step(3).text.replace(/sat,sun .*/, `${clockIn(6)}-${clockIn(9)} UTC`);
  return [...shown.matchAll(/\]:(.*)/g)].map(([, answer = ""]) => answer);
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
    const line = typed.replace(/: yes$|(?<=\]): .*/, ":");
    const parts = line.trim().split(/ +/).length < 3 ? [line] : namesIn(line);
    const pattern = new RegExp(parts.map(RegExp.escape).join(".*"));
    expect(rest).toMatch(pattern);
    rest = rest.slice(rest.search(pattern)).replace(pattern, "");
  }
}
