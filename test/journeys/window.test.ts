/** A sync waits for its window, through the workflows that `setup` writes and the built action. */

import { expect, test } from "vitest";
import { scheduleEvent } from "../../simulators/github/event-payloads.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { settings, storeEnvironment } from "../support/action-scene.ts";
import { textsOf } from "../support/clone-for-setup.ts";
import { dashboardsOf } from "../support/dashboard.ts";
import { copyConfirmation } from "../support/shown-commands.ts";
import { type FirstDay, startFirstDay } from "../support/start-first-day.ts";

const hourMs = 3_600_000;
const clockIn = (hours: number) => new Date(Date.now() + hours * hourMs).toISOString().slice(11, 16);
const runsOf = ({ repository }: FirstDay) => [...repository.runs.values()];
const lastRun = (day: FirstDay) => runsOf(day).at(-1) ?? expect.fail("there is no run");
const versionOf = ({ cluster }: FirstDay) => cluster.nodes[1]?.machine.booted.version;

const commentsWith = (day: FirstDay, text: string) =>
  dashboardsOf(day).flatMap(({ comments }) => comments.map(({ body }) => body).filter((body) => body.includes(text)));
const checkDrift = (day: FirstDay) => day.trigger(scheduleEvent(day.from, "17 5 * * *"));

/** After the first `setup`, the owner adds a window that opens in two hours. */
async function addWindow() {
  const day = await startFirstDay();
  await day.setup("--reviewers none --backups none --yes", storeEnvironment);
  day.merge();

  const window = `    windows: [{ from: "${clockIn(2)}", to: "${clockIn(5)}", timezone: UTC }]\n`;
  day.world.push(day.repository, "main", { [settings]: textsOf(day.repository)[settings] + window });
  await checkDrift(day);
  return day;
}

async function startWaiting() {
  const day = await addWindow();
  await day.setup("--yes", storeEnvironment);
  day.merge();

  const [dashboard = expect.fail("there is no dashboard")] = dashboardsOf(day);
  await day.say(dashboard, "/talos sync");
  await day.say(dashboard, copyConfirmation(dashboard));
  expect(lastRun(day).inputs).toHaveProperty("until");
  return { day, dashboard };
}

test("a schedule that no longer fits is told once, and setup repairs it", async () => {
  const day = await addWindow();
  await checkDrift(day);
  expect(commentsWith(day, "need an update")).toEqual([expect.stringMatching(/@alice.* setup /s)]);

  await day.setup("--yes", storeEnvironment);
  day.merge();
  await checkDrift(day);
  expect(commentsWith(day, "up to date")).toHaveLength(1);
});

test("the run that waits starts the sync when the window opens", async () => {
  const { day } = await startWaiting();
  const laterMs = Date.parse(lastRun(day).inputs["until"] ?? "") - Date.now() - 40_000;

  const early = await day.trigger(scheduleEvent(day.from, "7 4 * * *"), { laterMs });
  expect(early).toEqual(["plan done talos-chatops", "wait done talos-chatops"]);
  expect(day.cluster.writes()).toEqual([]);

  const sync = lastRun(day);
  await day.takeRun(sync, { laterMs });
  expect(versionOf(day)).toBe("v1.11.5");
  expect(lastRun(day)).toBe(sync);
});

test("the only runner answers a command while a run waits", async () => {
  const { day } = await startWaiting();
  const waiting = () =>
    runsOf(day).filter(({ jobs }) => jobs.some((job) => job.name === "wait" && job.status === "in_progress"));
  const first = lastRun(day);
  day.startRunner();
  await expect.poll(() => waiting().length > 0).toBe(true);

  const command = startRun(day.world.state, day.repository, {
    path: ".github/workflows/talos-chatops.yaml",
    event: "workflow_dispatch",
    ref: "refs/heads/main",
    actor: day.from.sender,
    inputs: { command: "status" },
  });
  await expect.poll(() => command.status === "completed" && waiting().length > 0).toBe(true);

  expect([first.conclusion, command.conclusion]).toEqual(["success", "success"]);
  expect(waiting().map(({ inputs }) => inputs)).toEqual([first.inputs]);
  expect(day.cluster.writes()).toEqual([]);
});

test("a missed window is told once, with a command that works", async () => {
  const { day, dashboard } = await startWaiting();
  for (const hours of [6, 7]) await day.trigger(scheduleEvent(day.from, "7 4 * * *"), { laterMs: hours * hourMs });
  expect(commentsWith(day, "missed its")).toEqual([expect.stringMatching(/@alice.*`\/talos sync --now`/s)]);
  expect(day.cluster.writes()).toEqual([]);

  await day.say(dashboard, "/talos sync --now");
  await day.say(dashboard, copyConfirmation(dashboard));
  expect(versionOf(day)).toBe("v1.11.5");
});
