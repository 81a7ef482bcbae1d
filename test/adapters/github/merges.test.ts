import { expect, it } from "vitest";
import type { MergeMethod } from "../../../simulators/github/merges.ts";
import { awaitMergeLink, listMerges } from "../../../src/adapters/github/merges.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

it("listMerges() lists each merge that changed one of the paths, newest first", async () => {
  let now = Date.now();
  const { world, repository, connect } = await startTestGitHub({ now: () => new Date(now) });
  const merge = (method: MergeMethod, ...paths: readonly string[]) => {
    now += 1000;
    const branch = `change-${now}`;
    for (const path of paths) world.push(repository, branch, { [path]: branch });
    world.mergePullRequest(world.openPullRequest({ base: repository, branch, author: "alice" }), "bob", method);
  };
  merge("rebase", "talos/a", "talos/b", "settings");
  merge("squash", "settings");
  merge("merge", "talos/a");
  merge("squash", "README.md");
  const warnings: string[] = [];
  const listAfterPushes = async (count: number) => {
    const shas = Array.from({ length: count }, () => world.push(repository, "main", { "talos/a": `${++now}` }));
    const search = {
      sha: shas.at(-1) ?? "",
      paths: ["talos", "settings"],
      warn: (text: string) => warnings.push(text),
    };
    const numbers: number[] = [];
    for await (const { number } of listMerges(connect(), search, calm)) numbers.push(number);
    return numbers;
  };
  expect(await listAfterPushes(1)).toEqual([3, 2, 1]);
  merge("squash", "talos/b");
  expect([await listAfterPushes(29), warnings]).toEqual([[5, 3, 2, 1], []]);
  expect([await listAfterPushes(1), warnings]).toEqual([[2, 1], [expect.stringContaining("talos start no sync")]]);
});

it("awaitMergeLink() waits for the pull request of a merge, but not of a direct push", async () => {
  const { world, repository, connect } = await startTestGitHub();
  world.push(repository, "change", { "talos/a": "1" });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
  world.mergePullRequest(issue, "bob", "squash");
  repository.issues.delete(issue.number);

  let pauses = 0;
  const sleep = async () => void (++pauses === 2 && repository.issues.set(issue.number, issue));
  const timing = { ...calm, clock: { now: Date.now, sleep } };
  const wait = () => awaitMergeLink(connect(), { name: "main", sha: repository.branches.get("main") ?? "" }, timing);
  expect([await wait(), pauses]).toEqual([true, 2]);

  world.push(repository, "main", { "talos/a": "2" });
  expect([await wait(), pauses]).toEqual([true, 2]);
});
