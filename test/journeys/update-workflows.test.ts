/** Renovate moves the pin to an action that needs newer workflows. The owner follows the hint. */

import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { pushEvent, scheduleEvent } from "../../simulators/github/event-payloads.ts";
import { addLabel, calls, openPull, storeEnvironment } from "../support/action-scene.ts";
import { dashboardsOf } from "../support/dashboard.ts";
import { type FirstDay, startFirstDay } from "../support/start-first-day.ts";

const commands = ".github/workflows/talos-chatops.yaml";

/** The output of `setup` at commit 1dfb6275, which users run unchanged with newer pins. Don't regenerate it. */
const released = "test/fixtures/released-workflows";

const backup = ({ from }: FirstDay) => scheduleEvent(from, "43 2 * * *");

test("the released workflows work unchanged, and the dashboard only asks for setup because of their paths", async () => {
  const day = await startFirstDay();
  await day.setup("--reviewers none --on-merge plan --yes", storeEnvironment);
  const [pin = ""] = /\S+\/talos-chatops@\w+/.exec(day.merge()[commands] ?? "") ?? [];

  const withPin = (name: string) =>
    readFileSync(`${released}/${name}`, "utf8")
      .replace(/\S+\/talos-chatops@\w+/g, pin)
      .replace('"talos/**"', '"before-a-move/**"');
  const workflows = readdirSync(released).map((name) => [`.github/workflows/${name}`, withPin(name)]);
  day.world.push(day.repository, "main", Object.fromEntries(workflows));

  expect(await day.trigger(backup(day))).toEqual(["snapshot done talos-chatops"]);
  const upgrade = "/talos upgrade talos-m02 --version v1.11.5";
  expect(await day.say(openPull(day), upgrade)).toContain("operate done talos-chatops");
  expect(await day.trigger(scheduleEvent(day.from, "7 4 * * *"))).toEqual(["plan done talos-chatops"]);
  await day.trigger(scheduleEvent(day.from, "17 5 * * *"));

  const comments = dashboardsOf(day).flatMap((dashboard) => dashboard.comments.map(({ body }) => body));
  expect(comments).toContainEqual(expect.stringMatching(/@alice.*`paths`.* setup --action/s));
  expect(comments).not.toContainEqual(expect.stringContaining("older version"));
});

test("a workflow of version 4 takes backups but changes no node, and setup updates it without losing the owner's edits", async () => {
  const day = await startFirstDay();
  const { world, repository, from } = day;
  await day.setup("--reviewers none --on-merge sync --yes", storeEnvironment);

  const workflows = Object.entries(day.merge()).filter(([path]) => path.startsWith(".github/workflows/"));
  const edit = (text: string) =>
    text
      .replace(/(?<=VERSION: )\d+/, "4")
      .replace("runs-on: talos", "runs-on: [self-hosted, nas]")
      .replace('"talos/**"', '"talos/**", "extra/**"')
      .replace(/( +)AKEYLESS_ACCESS_ID:/, "$1MY_TOKEN: mine\n$&");
  const before = repository.branches.get("main") ?? "";
  world.push(repository, "main", Object.fromEntries(workflows.map(([path, text]) => [path, edit(text)])));

  const issue = openPull(day);
  expect(await day.trigger(pushEvent(from, { branch: "main", before }))).toEqual([
    "plan failed talos-chatops",
    "close done",
    "diff done",
  ]);
  expect(day.finished.at(-3)?.step?.summary).toContain("workflow_outdated");
  expect(await day.trigger(backup(day))).toEqual(["snapshot done talos-chatops"]);

  const callsBefore = calls(day);
  expect(await day.say(issue, "/talos upgrade talos-m02")).not.toContainEqual(expect.stringContaining("operate"));
  const [, hinted = ""] =
    /`sh -c .*\/tools\/talos-chatops .* -q \w+ && node \S+ setup (.*?)'`/.exec(issue.comments.at(-1)?.body ?? "") ?? [];
  expect(hinted).toMatch(/^--action tools\/talos-chatops@\w+$/);
  expect(calls(day)).toBe(callsBefore);

  await day.trigger(scheduleEvent(from, "17 5 * * *"));
  const notices = dashboardsOf(day).flatMap((dashboard) => dashboard.comments.map(({ body }) => body));
  expect(notices).toContainEqual(expect.stringMatching(/@alice.*older version.* setup --action/s));

  await day.setup(`${hinted} --yes`, storeEnvironment);
  expect(day.merge()[commands]).toMatch(/"extra\/\*\*".*runs-on: \[self-hosted, nas\].*MY_TOKEN: mine/s);
  const labeled = openPull(day, { change: addLabel });
  expect(await day.say(labeled, "/talos apply talos-m02 --mode staged")).toContain("operate done talos-chatops");
});
