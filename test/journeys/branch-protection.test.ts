/** In a home-ops repository, after the built CLI's `setup`: what still merges by itself, and what one writer can't merge. */

import { expect, test } from "vitest";
import { pushEvent } from "../../simulators/github/event-payloads.ts";
import { describeBranchRuleEffects, mergersAreAdmins } from "../../src/cli/doctor/examine-credentials.ts";
import { storeEnvironment } from "../support/action-scene.ts";
import { appRelease, homeOpsFiles, runnerRoles } from "../support/home-ops-files.ts";
import { runCli } from "../support/run-cli.ts";
import { type FirstDay, startFirstDay } from "../support/start-first-day.ts";

const renovate = "renovate[bot]";
const update = { [appRelease]: homeOpsFiles[appRelease].replace("10.11.0", "10.11.1") };

async function setUp() {
  const day = await startFirstDay({ drift: {} });
  day.world.addUser(renovate, { type: "Bot" });
  day.world.push(day.repository, "main", homeOpsFiles);
  for (const [path, text] of Object.entries(homeOpsFiles)) await day.write(path, text);

  const run = async (line: string) => {
    const environment = { ...day.environment, ...storeEnvironment, PATH: process.env["PATH"] ?? "" };
    const { code, stdout, stderr } = await runCli(line.split(" "), { directory: day.root, environment });
    return { code, text: `${stderr}${stdout}`.replace(/\s+/g, " ") };
  };
  const setup = await run(
    "setup --reviewers bob --on-merge sync --backups none --action tools/talos-chatops@main --yes",
  );
  day.merge();
  return { day, setup, run };
}

function open({ world, repository }: FirstDay, files: Record<string, string | null>, pusher: string, author = pusher) {
  const branch = `change-${repository.issues.size}`;
  world.push(repository, branch, files, { author: pusher });
  return world.openPullRequest({ base: repository, branch, author });
}

/** Merges an app's update as Renovate, and runs the workflows that the merge starts. */
async function automerge(day: FirstDay) {
  const before = day.repository.branches.get("main") ?? "";
  const issue = open(day, update, renovate);
  day.world.mergePullRequest(issue, renovate, "squash");
  await day.trigger(pushEvent({ ...day.from, sender: issue.user }, { branch: "main", before }));
  return { state: issue.state, comments: issue.comments, writes: day.cluster.writes() };
}

test("the rule for a reviewer lets an app's update through, and says what it stops", async () => {
  const { day, setup, run } = await setUp();
  const doctor = await run("doctor");

  expect([setup.code, doctor.code]).toEqual([0, 0]);
  // Both come before the first change.
  const stops = describeBranchRuleEffects("main", { reviewsAll: false });
  const [beforeChanges] = setup.text.split(" Completed ");
  expect(setup.text).toContain(runnerRoles);
  expect(beforeChanges).toContain(stops);
  expect(beforeChanges).toMatch(/\.github\/, .*bootstrap\/, .*talos\//);
  expect(doctor.text).toContain(stops);
  expect(beforeChanges).toMatch(/ Security [^.]*merge[^.]*control/);
  expect(doctor.text).toContain(mergersAreAdmins.message);
  expect(doctor.text).toContain("(runner_privileged)");

  expect(await automerge(day)).toEqual({ state: "closed", comments: [], writes: [] });
  expect(() => day.world.push(day.repository, "main", homeOpsFiles, { author: renovate })).toThrow("pull request");
});

test("with a reviewer, a writer with a second account merges nothing that reaches the cluster", async () => {
  const { day } = await setUp();
  const { world, repository } = day;
  const blocked = "Waiting on code owner review";
  world.setRole(repository, "carol-2", "write");

  for (const [path, text] of Object.entries({
    "talos/machineconfig.yaml.j2": "planted",
    "talos/nodes/talos-m04.yaml.j2": "planted",
    "talos/schematic.yaml.j2": null,
    "bootstrap/helmfile.d/01-apps.yaml": "hooks: [{ events: [prepare], command: sh }]",
    "bootstrap/helmfile.d/02-more.yaml": "hooks: [{ events: [prepare], command: sh }]",
    ".github/workflows/lint.yaml": "on: push",
    ".github/CODEOWNERS": null,
  })) {
    const issue = open(day, { ...update, [path]: text }, "github-actions[bot]", "carol-2");
    world.reviewPullRequest(issue, { author: "carol", state: "APPROVED" });
    expect(() => world.mergePullRequest(issue, "carol"), path).toThrow(`${blocked} of ${path}`);
  }

  const planted = { "talos/machineconfig.yaml.j2": "planted" };
  const bobs = open(day, update, "bob");
  world.push(repository, bobs.pull?.headRef ?? "", planted, { author: "carol" });
  expect(() => world.mergePullRequest(bobs, "carol")).toThrow(blocked);

  const approved = open(day, { "talos/README.md": "Harmless" }, "carol");
  world.reviewPullRequest(approved, { author: "bob", state: "APPROVED" });
  world.push(repository, approved.pull?.headRef ?? "", planted, { author: "carol" });
  expect(() => world.mergePullRequest(approved, "carol")).toThrow(blocked);

  world.reviewPullRequest(approved, { author: "bob", state: "APPROVED" });
  expect(() => world.mergePullRequest(approved, "carol")).not.toThrow();
});
