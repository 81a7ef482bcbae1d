import { expect, it } from "vitest";
import type { MergeMethod } from "../../../simulators/github/merges.ts";
import { awaitPush, listPushes } from "../../../src/adapters/github/merges.ts";
import type { Push } from "../../../src/operations/state/merge-schema.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

async function start() {
  const { world, repository, connect } = await startTestGitHub();
  const head = () => ({ name: "main", sha: repository.branches.get("main") ?? "" });
  let count = 0;
  const merge = (method: MergeMethod, ...paths: readonly string[]) => {
    const branch = `change-${++count}`;
    for (const path of paths) world.push(repository, branch, { [path]: branch });
    const issue = world.openPullRequest({ base: repository, branch, author: "alice" });
    world.mergePullRequest(issue, "bob", method);
    return issue;
  };
  const push = (path: string, author = "carol") => world.push(repository, "main", { [path]: `${++count}` }, { author });
  const list = async () => {
    const search = { ...head(), paths: ["talos", "settings"], warn: expect.fail };
    const pushes: Push[] = [];
    for await (const one of listPushes(connect(), search, calm)) pushes.push(one);
    return pushes;
  };
  return { world, repository, connect, head, merge, push, list };
}

it("listPushes() lists each merge and push that changed one of the paths, newest first", async () => {
  const { merge, push, list } = await start();
  merge("rebase", "talos/a", "talos/b", "settings");
  merge("squash", "settings");
  push("talos/a");
  merge("merge", "talos/a");
  merge("squash", "README.md");

  const found = (await list()).map(({ pull, by }) => `${pull?.number ?? "push"} by ${by.login}`);
  expect(found).toEqual(["3 by bob", "push by carol", "2 by bob", "1 by bob"]);

  for (let count = 0; count < 50; count++) push("apps/plex");
  expect(await list(), "it reads only one page").toEqual([]);
});

it("listPushes() names the person who has force-pushed, also an older commit of someone else", async () => {
  const { world, repository, merge, head, push, list } = await start();
  merge("squash", "talos/a");
  const merged = head().sha;
  const dropped = push("talos/a");
  world.forcePush(repository, "main", merged, "mallory");

  const [latest, ...earlier] = await list();
  expect(latest).toMatchObject({ sha: merged, before: dropped, by: { login: "mallory" } });
  expect([latest?.pull, earlier.length]).toEqual([undefined, 2]);
});

it("listPushes() attributes a merge queue's push to the user who merged", async () => {
  const { world, repository, merge, list } = await start();
  merge("squash", "talos/a");
  const activity = repository.activity.find(({ type }) => type === "pr_merge") ?? expect.unreachable();
  Object.assign(activity, {
    type: "merge_queue_merge",
    actor: world.addUser("github-merge-queue[bot]", { type: "Bot" }),
  });

  expect(await list()).toMatchObject([{ by: { login: "bob" } }]);
});

it("listPushes() doesn't mistake a full page with a branch deletion for the whole history", async () => {
  const { repository, connect, head, push } = await start();
  push("talos/a");
  for (let count = 0; count < 49; count++) push("apps/plex");
  const oldest = repository.activity[48] ?? expect.unreachable();
  repository.activity.splice(49, 0, { ...oldest, type: "branch_deletion", after: "0".repeat(40) });

  const pushes = listPushes(connect(), { ...head(), paths: ["talos"], warn: expect.fail }, calm);
  expect(await pushes.next()).toEqual({ done: true, value: Date.parse(oldest.timestamp) });
});

it("awaitPush() waits for the pull request of a merge, but not of a direct push", async () => {
  const { repository, connect, head, merge, push } = await start();
  const issue = merge("squash", "talos/a");
  repository.issues.delete(issue.number);

  let pauses = 0;
  const sleep = async () => void (++pauses === 2 && repository.issues.set(issue.number, issue));
  const wait = () => awaitPush(connect(), head(), { ...calm, clock: { now: Date.now, sleep } });
  expect([await wait(), pauses]).toEqual([true, 2]);

  push("talos/a");
  expect([await wait(), pauses]).toEqual([true, 2]);
});
