import { describe, expect, it, vi } from "vitest";
import { isOriginalComment } from "../../../src/adapters/github/comments.ts";
import { followComments } from "../../../src/adapters/github/follow-comments.ts";
import { publishStickyComment } from "../../../src/adapters/github/sticky-comment.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

describe("isOriginalComment()", () => {
  it.each([
    { name: "an unedited comment", node: { lastEditedAt: null }, isOriginal: true },
    { name: "a missing node", node: null, isOriginal: false },
    { name: "a node that isn't a comment", node: {}, isOriginal: false },
  ])("is $isOriginal for $name", async ({ node, isOriginal }) => {
    const { connect } = await startTestGitHub();
    vi.spyOn(globalThis, "fetch").mockResolvedValue(Response.json({ data: { node } }));
    expect(await isOriginalComment(connect(), { nodeId: "IC_1" }, calm)).toBe(isOriginal);
  });
});

it("publishStickyComment() downloads a flood only once, and still finds its comment behind it", async () => {
  const { world, repository, server, connect } = await startTestGitHub();
  const issue = world.openIssue(repository, { author: "acme", title: "Dashboard" });
  for (let count = 0; count < 500; count++) world.comment(issue, { author: "mallory", body: "Spam" });
  const github = connect();

  for (const text of ["a", "b", "c"])
    await publishStickyComment(github, { number: issue.number, key: "k", parts: [text] }, calm);

  expect(issue.comments.slice(500)).toMatchObject([{ body: expect.stringMatching(/c$/) }]);
  expect(server.requests.filter(({ path, status }) => /[?&]page=[1-5]/.test(path) && status === 200)).toHaveLength(5);
});

it("followComments() doesn't skip a comment that a deletion moves to an earlier page", async () => {
  const at = new Date();
  const { world, repository, connect } = await startTestGitHub({ now: () => at });
  const issue = world.openIssue(repository, { author: "acme", title: "Dashboard" });
  const spam = Array.from({ length: 100 }, () => world.comment(issue, { author: "mallory", body: "Spam" }));
  world.comment(issue, { author: "acme", body: "/talos abort" });
  const received: string[] = [];

  await followComments(connect(), at.getTime() - 1_000, ({ body }) => {
    received.push(body);
    for (const comment of spam.splice(0)) world.deleteComment(comment);
  })(calm);

  expect(received).toContain("/talos abort");
});
