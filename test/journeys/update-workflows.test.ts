/** Renovate moves the pin to an action that needs newer workflows. The owner follows the hint. */
import { expect, test } from "vitest";
import { pushEvent, scheduleEvent } from "../../simulators/github/event-payloads.ts";
import { storeEnvironment } from "../support/action-scene.ts";
import { calls, openPull } from "../support/drive-action.ts";
import { startFirstDay } from "../support/first-day-scene.ts";

const commands = ".github/workflows/talos-chatops.yaml";

test("an outdated workflow starts nothing, and setup updates it without losing the owner's edits", async () => {
  const day = await startFirstDay();
  const { world, repository, from } = day;
  await day.setup("--reviewers none --on-merge sync --yes", storeEnvironment);

  const workflows = Object.entries(day.merge()).filter(([path]) => path.startsWith(".github/workflows/"));
  const edit = (text: string) =>
    text
      .replace(/(?<=VERSION: )\d+/, "0")
      .replace("runs-on: talos", "runs-on: [self-hosted, nas]")
      .replace('"talos/**"', '"talos/**", "extra/**"')
      .replace(/( +)AKEYLESS_ACCESS_ID:/, "$1MY_TOKEN: mine\n$&");
  const before = repository.branches.get("main") ?? "";
  world.push(repository, "main", Object.fromEntries(workflows.map(([path, text]) => [path, edit(text)])));
  const callsBefore = calls(day);

  const issue = openPull(day);
  expect(await day.check(issue)).toEqual(["diff failed", "admit failed"]);
  expect(await day.trigger(pushEvent(from, { branch: "main", before }))).toEqual([
    "plan failed talos-chatops",
    "diff failed",
  ]);
  expect(await day.trigger(scheduleEvent(from, "43 2 * * *"))).toEqual([
    "snapshot failed talos-chatops",
    "report failed",
  ]);
  expect(day.finished.at(-1)?.step?.summary).toContain("workflow_outdated");

  expect(await day.say(issue, "/talos upgrade talos-m02")).not.toContainEqual(expect.stringContaining("operate"));
  const [, hinted = ""] =
    /`npx \S+ github:tools\/talos-chatops#\w+ setup (.*?)`/.exec(issue.comments.at(-1)?.body ?? "") ?? [];
  expect(hinted).toMatch(/^--action tools\/talos-chatops@\w+$/);
  expect(calls(day)).toBe(callsBefore);

  await day.setup(`${hinted} --yes`, storeEnvironment);
  expect(day.merge()[commands]).toMatch(/"extra\/\*\*".*runs-on: \[self-hosted, nas\].*MY_TOKEN: mine/s);
  expect(await day.say(openPull(day), "/talos upgrade talos-m02")).toContain("operate done talos-chatops");
});
