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
  /** The author's `author_association`, which says nothing about an organization member's role. */
  readonly seenAs?: "MEMBER" | "NONE";
}

async function openPullRequest({ author, pushers, sender = author, usedCalls = 0, seenAs }: Situation) {
  const { world, repository, server, run } = await startRequestScene();
  Object.assign(repository, { isPrivate: false });
  const userOf = (login: string) => world.addUser(login, { type: login.endsWith("[bot]") ? "Bot" : "User" });
  for (const { login } of pushers.map(userOf)) world.push(repository, "update", { "a.txt": login }, { author: login });
  const issue = world.openPullRequest({ base: repository, branch: "update", author: userOf(author).login });

  const { value, quota } = world.addWorkflowToken(repository, allPermissions);
  Object.assign(quota, { used: usedCalls, resetsAt: Number.MAX_SAFE_INTEGER });
  const job = run({ "INPUT_GITHUB-TOKEN": value });
  const origin = { repository, apiUrl: server.url, sender: userOf(sender) };
  const headSha = issue.pull?.headSha ?? "";
  if (seenAs) repository.shownAssociations = new Map([[userOf(author).id, seenAs]]);

  return {
    world,
    headSha,
    server,
    repository,
    spentCalls: () => quota.used - usedCalls,
    getsOfflineDiff(action: string, head = { fork: false, headSha }) {
      const { payload } = pullRequestEvent(origin, { issue, action });
      return admitsPullRequest(payload, head, job);
    },
    async getsRunner() {
      const task = { kind: "branch", branch: "update" } as const;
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
    { author: "former", pushers: ["former"], isTrusted: false },
    { author: "mallory", pushers: ["renovate[bot]"], isTrusted: false },
  ])("by $author, after pushes by $pushers, gets diffs and the runner: $isTrusted", async (situation) => {
    const { getsOfflineDiff, getsRunner, getsLiveDiff } = await openPullRequest(situation);
    const results = [await getsOfflineDiff("opened"), await getsRunner(), await getsLiveDiff()];
    expect(results).toEqual([situation.isTrusted, situation.isTrusted, situation.isTrusted]);
  });

  it.each([
    { who: "a private member", author: "alice", seenAs: "NONE", isTrusted: true },
    { who: "a public member", author: "alice", seenAs: "MEMBER", isTrusted: true },
    { who: "a member who has lost access", author: "former", seenAs: "MEMBER", isTrusted: false },
  ] as const)("by $who gets diffs and the runner: $isTrusted", async ({ isTrusted, ...situation }) => {
    const pull = await openPullRequest({ ...situation, pushers: [situation.author] });
    const results = [await pull.getsOfflineDiff("opened"), await pull.getsRunner(), await pull.getsLiveDiff()];
    expect(results).toEqual([isTrusted, isTrusted, isTrusted]);
  });

  it.each(["reopened", "ready_for_review", "edited", "synchronize"])(
    "by a former collaborator gets no diff after the action %s",
    async (action) => {
      const { getsOfflineDiff } = await openPullRequest({ author: "former", pushers: ["former"] });
      expect(await getsOfflineDiff(action)).toBe(false);
    },
  );

  it.each([
    { author: "renovate[bot]", action: "opened" },
    { author: "own-renovate[bot]", action: "synchronize" },
  ])("by $author gets only the offline diff if GitHub doesn't list its push", async ({ author, action }) => {
    const { getsOfflineDiff, getsRunner, getsLiveDiff } = await openPullRequest({ author, pushers: ["web-flow"] });
    expect([await getsOfflineDiff(action), await getsRunner(), await getsLiveDiff()]).toEqual([true, false, false]);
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

    expect([await getsOfflineDiff("opened"), await getsRunner()]).toEqual([false, false]);
  });

  it("fails after a private member's own push if the role can't be read", async () => {
    const { getsOfflineDiff, server } = await openPullRequest({ author: "alice", pushers: ["alice"], seenAs: "NONE" });
    server.faults.add({ path: /permission/, fault: { kind: "status", status: 422 }, times: Infinity });

    await expect(getsOfflineDiff("synchronize")).rejects.toMatchObject({ code: "github_failed" });
  });
});

it.each([
  { head: "its own commit", usedCalls: 0, getsDiff: true },
  { head: "its own commit", usedCalls: 900, getsDiff: false },
  { head: "our branch's head", usedCalls: 0, getsDiff: false },
  { head: "an older commit of our default branch", usedCalls: 0, getsDiff: false },
] as const)("a stranger's fork at $head gets a diff after $usedCalls calls: $getsDiff", async (row) => {
  const { world, repository, ...pull } = await openPullRequest({ ...row, author: "mallory", pushers: ["alice"] });
  const heads = {
    "its own commit": world.push(world.fork(repository, "mallory"), "own", { "b.txt": "" }),
    "our branch's head": pull.headSha,
    "an older commit of our default branch": world.push(repository, "main", { "b.txt": "old" }),
  };
  world.push(repository, "main", { "b.txt": "new" });

  expect(await pull.getsOfflineDiff("opened", { fork: true, headSha: heads[row.head] })).toBe(row.getsDiff);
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
      const { getsOfflineDiff, spentCalls } = await openPullRequest({
        author,
        pushers: ["alice"],
        sender: "alice",
        usedCalls,
      });
      expect([await getsOfflineDiff("synchronize"), spentCalls()]).toEqual([false, 0]);
    },
  );

  it.each(["strangers-app[bot]", "mallory"])("%s spends no reserved call", async (author) => {
    const { getsOfflineDiff, getsRunner, spentCalls } = await openPullRequest({
      author,
      pushers: ["alice"],
      usedCalls,
    });

    expect([await getsOfflineDiff("reopened"), await getsRunner()]).toEqual([false, false]);
    expect(spentCalls()).toBe(0);
  });
});
