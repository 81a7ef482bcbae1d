import { describe, expect, it } from "vitest";
import { followComments } from "../../../src/adapters/github/follow-comments.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

const abort = "/talos abort";
const startMs = Date.parse("2026-01-01T00:00:00Z");
const listPath = /\/issues\/comments\?/;

/** Follows the comments of a repository. `post` takes the comment's time, in seconds since the start. */
async function startFollowing(onReceive?: (body: string) => void) {
  let now = new Date(startMs);
  const { world, repository, server, connect } = await startTestGitHub({ now: () => now });
  const issue = world.openIssue(repository, { author: "acme", title: "Dashboard" });
  const received: string[] = [];
  const read = followComments(connect(), startMs, ({ body }) => {
    received.push(body);
    onReceive?.(body);
  });

  const post = (second: number, body: string) => {
    now = new Date(startMs + second * 1000);
    return world.comment(issue, { author: "acme", body });
  };
  const flood = (count: number, secondOf: (index: number) => number) =>
    Array.from({ length: count }, (_, index) => post(secondOf(index), `Spam ${index}`));
  return { world, server, received, post, flood, read: () => read(calm) };
}

describe("followComments()", () => {
  it("passes on a comment that GitHub lists later than a newer one", async () => {
    const { post, read, received } = await startFollowing();
    post(60, "Newer");
    await read();

    post(57, abort);
    await read();

    expect(received).toEqual(["Newer", abort]);
  });

  it("passes on the first comment after reading an empty list", async () => {
    const { post, read, received } = await startFollowing();
    expect(await read()).toBe(true);

    post(1, abort);

    expect(await read()).toBe(true);
    expect(received).toEqual([abort]);
  });

  it("passes on an older comment only if it changes after the start", async () => {
    const { world, post, read, received } = await startFollowing();
    const old = post(-60, "Changed");
    post(-60, "Unchanged");
    post(1, abort);
    world.hideComment(old);

    await read();

    expect(received.toSorted()).toEqual([abort, "Changed"]);
  });

  it.each([
    { name: "within one second", secondOf: () => 10 },
    { name: "over several minutes", secondOf: (index: number) => 1 + index },
  ])("passes on each comment of a flood $name once", async ({ secondOf }) => {
    const { flood, post, read, received } = await startFollowing();
    const comments = [...flood(250, secondOf), post(secondOf(250), abort)];

    expect(await read()).toBe(true);
    expect(received).toEqual(comments.map(({ body }) => body));
  });

  it("doesn't skip a comment behind an old one that has just changed", async () => {
    const { world, flood, post, read, received } = await startFollowing();
    const first = post(1, "First");
    flood(150, (index) => 1 + index);
    post(200, abort);
    post(300, "Last");
    world.hideComment(first);

    await read();

    expect(received).toContain(abort);
  });

  it("doesn't move past a comment that a deletion has moved to an earlier page", async () => {
    const { world, flood, post, read, received } = await startFollowing(() => {
      for (const comment of spam.splice(0).slice(0, 1)) world.deleteComment(comment);
    });
    const spam = flood(100, () => 1);
    post(1, abort);
    post(60, "Later");

    await read();

    expect(received).toContain(abort);
  });

  it("doesn't move past a comment that a deletion has moved to a cached page", async () => {
    const { world, server, flood, post, read, received } = await startFollowing();
    const first = post(1, "First");
    flood(99, () => 1);
    await read();
    post(1, abort);
    post(60, "Later");
    const onHit = () => world.deleteComment(first);
    server.faults.add({ path: /[?&]page=2/, fault: { kind: "slow", delayMs: 0 }, onHit });

    await read();

    expect(received).toContain(abort);
  });

  it.each([0, 1, 2])("throws if a read fails after %i pages, and loses no comment", async (after) => {
    const { server, flood, post, read, received } = await startFollowing();
    const comments = [...flood(250, (index) => 1 + index), post(300, abort)];
    server.faults.add({ path: listPath, after, times: Infinity, fault: { kind: "status", status: 403 } });
    await expect(read()).rejects.toMatchObject({ name: "UserError" });

    server.faults.clear();

    expect(await read()).toBe(true);
    expect(received).toEqual(comments.map(({ body }) => body));
  });

  it.each([
    { name: "within one second", secondOf: () => 1 },
    { name: "over several minutes", secondOf: (index: number) => 1 + index },
  ])("reads a flood $name in several calls when the rate limit is almost used up", async ({ secondOf }) => {
    const { world, flood, post, read, received } = await startFollowing();
    flood(150, secondOf);
    post(secondOf(150), abort);
    for (const { quota } of world.state.tokens.values()) Object.assign(quota, { used: 950, resetsAt: 2 ** 31 });

    expect(await read()).toBe(false);
    await read();

    expect(received).toContain(abort);
  });

  it("reaches an abort behind comments that GitHub can't send in a full page", async () => {
    const { server, flood, post, read, received } = await startFollowing();
    flood(30, (index) => 1 + index);
    post(60, abort);
    server.faults.add({ path: /per_page=100/, times: Infinity, fault: { kind: "status", status: 502 } });
    await expect(read()).rejects.toMatchObject({ code: "github_failed" });

    expect(await read()).toBe(true);
    expect(received).toContain(abort);
  });

  it("catches up with a flood when half of the rate limit is used up", async () => {
    const { world, flood, post, read, received } = await startFollowing();
    flood(150, () => 1);
    post(1, abort);
    for (const { quota } of world.state.tokens.values()) Object.assign(quota, { used: 600, resetsAt: 2 ** 31 });

    expect(await read()).toBe(true);
    expect(received).toContain(abort);
  });
});
