import { expect, it } from "vitest";
import { listApprovingReviews } from "../../../src/adapters/github/reviews.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

async function openPull() {
  const { world, repository, connect } = await startTestGitHub();
  const sha = world.push(repository, "change", { "talos/a": "1" });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
  const list = (commit = sha) => listApprovingReviews(connect(), { number: issue.number, sha: commit }, calm);
  return { world, repository, issue, sha, list };
}

it.each([
  { states: ["APPROVED"], count: 1 },
  { states: ["COMMENTED"], count: 0 },
  { states: ["APPROVED", "COMMENTED"], count: 1 },
  { states: ["APPROVED", "CHANGES_REQUESTED"], count: 0 },
  { states: ["CHANGES_REQUESTED", "APPROVED", "APPROVED"], count: 1 },
] as const)("listApprovingReviews() finds $count after $states", async ({ states, count }) => {
  const { world, issue, list } = await openPull();
  for (const state of states) world.reviewPullRequest(issue, { author: "bob", state });

  expect(await list()).toHaveLength(count);
});

it("listApprovingReviews() binds an approval to the commit that was reviewed", async () => {
  const { world, repository, issue, sha, list } = await openPull();
  const { user, submittedAt } = world.reviewPullRequest(issue, { author: "bob", state: "APPROVED" });
  const later = world.push(repository, "change", { "talos/a": "2" });

  expect(await list()).toEqual([{ by: { login: "bob", id: user.id }, at: submittedAt }]);
  expect(await list(sha.slice(0, 12) + later.slice(12)), "a commit with the same short SHA").toEqual([]);
  expect(await list(later)).toEqual([]);
});

it("listApprovingReviews() ignores bots, and doesn't revive an approval when a later review is dismissed", async () => {
  const { world, issue, list } = await openPull();
  world.reviewPullRequest(issue, { author: "github-actions[bot]", state: "APPROVED" });
  world.dismissReview(world.reviewPullRequest(issue, { author: "dave", state: "APPROVED" }));
  world.reviewPullRequest(issue, { author: "bob", state: "APPROVED" });
  world.dismissReview(world.reviewPullRequest(issue, { author: "bob", state: "CHANGES_REQUESTED" }));

  expect(await list()).toEqual([]);
});

it("listApprovingReviews() ignores an approval that is withdrawn on a later page", async () => {
  const { world, issue, list } = await openPull();
  world.reviewPullRequest(issue, { author: "bob", state: "APPROVED" });
  for (let count = 0; count < 100; count++) world.reviewPullRequest(issue, { author: "alice", state: "COMMENTED" });
  world.reviewPullRequest(issue, { author: "bob", state: "CHANGES_REQUESTED" });

  expect(await list()).toEqual([]);
});
