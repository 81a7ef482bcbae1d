/** Anyone, including an App that isn't installed, can open a pull request between two branches of a public repository. */
import { describe, expect, it, vi } from "vitest";
import { pullRequestEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import { admitAuthor } from "../../src/action/admit-author.ts";
import { admitsPullRequest } from "../../src/action/strangers.ts";
import { listBranchPulls } from "../../src/adapters/github/pull-request.ts";
import { allPermissions } from "../support/github.ts";
import { startRequestScene } from "../support/request-scene.ts";

interface Situation {
  readonly author: string;
  /** Everyone who has pushed the branch, oldest first. */
  readonly pushers: readonly string[];
  /** Who caused the event. Default: the author. */
  readonly sender?: string;
  readonly usedCalls?: number;
}

async function openPullRequest({ author, pushers, sender = author, usedCalls = 0 }: Situation) {
  const { world, repository, server, run } = await startRequestScene();
  Object.assign(repository, { isPrivate: false });
  const userOf = (login: string) => world.addUser(login, { type: login.endsWith("[bot]") ? "Bot" : "User" });
  for (const { login } of pushers.map(userOf)) world.push(repository, "update", { "a.txt": login }, { author: login });
  const issue = world.openPullRequest({ base: repository, branch: "update", author: userOf(author).login });

  const { value, quota } = world.addWorkflowToken(repository, allPermissions);
  Object.assign(quota, { used: usedCalls, resetsAt: Number.MAX_SAFE_INTEGER });
  const job = run({ "INPUT_GITHUB-TOKEN": value });
  const origin = { repository, apiUrl: server.url, sender: userOf(sender) };

  return {
    server,
    repository,
    spentCalls: () => quota.used - usedCalls,
    getsOfflineDiff(action: string, fork = false) {
      const { payload } = pullRequestEvent(origin, { issue, action });
      return admitsPullRequest(payload, { fork }, job.repository);
    },
    async getsRunner() {
      const task = { kind: "branch", branch: "update", actor: origin.sender } as const;
      await admitAuthor(task, workflowRunEvent(origin, issue).payload, job);
      return vi.mocked(process.stdout.write).mock.calls.join().includes("name=author::admitted");
    },
    getsLiveDiff: async () => (await listBranchPulls(job.repository.github, "update", job.repository)).length > 0,
  };
}

describe("a pull request between two of our branches", () => {
  it.each([
    { author: "renovate[bot]", pushers: ["renovate[bot]"], isTrusted: true },
    { author: "own-renovate[bot]", pushers: ["own-renovate[bot]", "alice"], isTrusted: true },
    { author: "alice", pushers: ["bob"], isTrusted: true },
    { author: "strangers-app[bot]", pushers: ["alice"], isTrusted: false },
    { author: "renovate[bot]", pushers: ["alice"], isTrusted: false },
    { author: "mallory", pushers: ["renovate[bot]"], isTrusted: false },
  ])("by $author, after pushes by $pushers, gets diffs and the runner: $isTrusted", async (situation) => {
    const { getsOfflineDiff, getsRunner, getsLiveDiff } = await openPullRequest(situation);
    const results = [await getsOfflineDiff("opened"), await getsRunner(), await getsLiveDiff()];
    expect(results).toEqual([situation.isTrusted, situation.isTrusted, situation.isTrusted]);
  });

  it.each(["acme", "alice", "renovate[bot]"])("by a stranger gets no diff when %s pushes", async (sender) => {
    const { getsOfflineDiff } = await openPullRequest({ author: "mallory", pushers: [sender], sender });
    expect(await getsOfflineDiff("synchronize")).toBe(false);
  });

  it("by anyone gets diffs in a private repository", async () => {
    const { getsOfflineDiff, repository } = await openPullRequest({ author: "dan", pushers: ["alice"] });
    Object.assign(repository, { isPrivate: true });
    expect(await getsOfflineDiff("opened")).toBe(true);
  });

  it("gets no diff if the pushes can't be read", async () => {
    const { getsOfflineDiff, getsRunner, server } = await openPullRequest({ author: "a[bot]", pushers: ["a[bot]"] });
    server.faults.add({ path: /activity/, fault: { kind: "status", status: 422 }, times: Infinity });

    await expect(getsOfflineDiff("opened")).rejects.toMatchObject({ code: "github_failed" });
    await expect(getsRunner()).rejects.toMatchObject({ code: "github_failed" });
  });
});

it("a stranger's fork gets an offline diff, but only while there are calls to spare", async () => {
  const open = (usedCalls: number) => openPullRequest({ author: "mallory", pushers: ["alice"], usedCalls });
  expect(await (await open(0)).getsOfflineDiff("opened", true)).toBe(true);
  await expect((await open(900)).getsOfflineDiff("opened", true)).rejects.toMatchObject({ code: "github_failed" });
});

describe("while strangers have used up their half of the rate limit", () => {
  const usedCalls = 900;

  it.each([
    { author: "renovate[bot]", action: "opened" },
    { author: "dependabot[bot]", action: "opened" },
    { author: "own-renovate[bot]", action: "synchronize" },
  ])("$author gets its diffs after the action $action", async ({ author, action }) => {
    const { getsOfflineDiff, getsRunner, getsLiveDiff } = await openPullRequest({
      author,
      pushers: [author],
      usedCalls,
    });
    expect([await getsOfflineDiff(action), await getsRunner(), await getsLiveDiff()]).toEqual([true, true, true]);
  });

  it("the owner's push gets the runner", async () => {
    const { getsRunner } = await openPullRequest({ author: "alice", pushers: ["acme"], sender: "acme", usedCalls });
    expect(await getsRunner()).toBe(true);
  });

  it.each(["mallory", "strangers-app[bot]"])(
    "our push spends no reserved call on a pull request by %s",
    async (author) => {
      const { getsOfflineDiff } = await openPullRequest({
        author,
        pushers: ["alice"],
        sender: "alice",
        usedCalls,
      });
      await expect(getsOfflineDiff("synchronize")).rejects.toMatchObject({ code: "github_failed" });
    },
  );

  it.each(["strangers-app[bot]", "mallory"])("%s spends no reserved call", async (author) => {
    const { getsOfflineDiff, getsRunner, spentCalls } = await openPullRequest({
      author,
      pushers: ["alice"],
      usedCalls,
    });

    await expect(getsOfflineDiff("reopened")).rejects.toMatchObject({ code: "github_failed" });
    await expect(getsRunner()).rejects.toMatchObject({ code: "github_failed" });
    expect(spentCalls()).toBe(0);
  });
});
