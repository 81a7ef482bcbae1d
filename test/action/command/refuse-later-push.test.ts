import { describe, expect, it } from "vitest";
import { type CommandContext, openCommand } from "../../../src/action/command/command-context.ts";
import { refuseLaterPush } from "../../../src/action/command/refuse-later-push.ts";
import { startRequestScene } from "../../support/request-scene.ts";

const refuse = async (context: CommandContext) => refuseLaterPush(context, await context.clusterOf({ name: "abort" }));

function eventOf({ comment, issue }: Pick<Awaited<ReturnType<typeof startRequestScene>>, "comment" | "issue">) {
  return { author: comment.user, lines: [], pullRequest: issue.number, commentId: comment.id };
}

describe("refuseLaterPush()", () => {
  it("refuses a head whose push GitHub doesn't list yet", async () => {
    const { comment, issue, repository, run, world } = await startRequestScene();
    const event = eventOf({ comment, issue });
    const verify = () => refuse(openCommand(event, run().repository));
    for (const push of repository.activity) Object.assign(push, { timestamp: "2020-01-01T00:00:00Z" });
    await verify();
    world.push(repository, "change", { "x.yaml": "1" });
    repository.activity.shift();
    await expect(verify()).rejects.toMatchObject({ code: "head_moved" });
  });

  it.each([
    { when: "in the second of the comment", delayMs: 0 },
    { when: "after the comment", delayMs: 1_000 },
  ])("refuses a head that was pushed $when", async ({ delayMs }) => {
    const { comment, issue, repository, run } = await startRequestScene();
    const event = eventOf({ comment, issue });
    const timestamp = new Date(Date.parse(comment.createdAt) + delayMs).toISOString();
    for (const push of repository.activity) Object.assign(push, { timestamp });

    await expect(refuse(openCommand(event, run().repository))).rejects.toMatchObject({ code: "head_moved" });
  });

  it.each([
    { path: "talos/a.yaml", code: "head_moved" },
    { path: "apps/a.yaml", code: undefined },
  ])(
    "ends with $code if the default branch changes $path after a comment on a merged pull request",
    async ({ path, code }) => {
      const { comment, issue, repository, run, world } = await startRequestScene();
      const event = eventOf({ comment, issue });
      world.mergePullRequest(issue, "alice", "squash");
      world.push(repository, "main", { "talos/earlier.yaml": "1" });
      for (const push of repository.activity) Object.assign(push, { timestamp: "2020-01-01T00:00:00Z" });
      world.push(repository, "main", { [path]: "1" });

      expect(await refuse(openCommand(event, run().repository)).catch((error) => error.code)).toBe(code);
    },
  );

  it.each([
    { path: "talos/a.yaml", code: "head_moved" },
    { path: "apps/a.yaml", code: undefined },
  ])("ends with $code if $path changes after a label on a merged pull request", async ({ path, code }) => {
    const { comment, issue, repository, run, world } = await startRequestScene();
    world.mergePullRequest(issue, "alice", "squash");
    world.push(repository, "main", { "talos/earlier.yaml": "1" });
    for (const push of repository.activity) Object.assign(push, { timestamp: "2020-01-01T00:00:00Z" });

    const event = { author: comment.user, lines: [], pullRequest: issue.number, requestedAt: issue.closedAt ?? "" };
    world.push(repository, "main", { [path]: "1" });

    expect(await refuse(openCommand(event, run().repository)).catch((error) => error.code)).toBe(code);
  });

  it("refuses a later merge whose pull request GitHub doesn't list yet", async () => {
    const { comment, issue, repository, run, world } = await startRequestScene();
    const event = eventOf({ comment, issue });
    world.mergePullRequest(issue, "alice", "squash");
    for (const push of repository.activity) Object.assign(push, { timestamp: "2020-01-01T00:00:00Z" });

    world.push(repository, "later", { "talos/a.yaml": "1" });
    const later = world.openPullRequest({ base: repository, branch: "later", author: "bob" });
    world.mergePullRequest(later, "bob", "squash");
    repository.issues.delete(later.number);

    await expect(refuse(openCommand(event, run().repository))).rejects.toMatchObject({ code: "head_moved" });
  });

  it("refuses a comment that no longer exists", async () => {
    const { comment, issue, run } = await startRequestScene();
    const event = { author: comment.user, lines: [], pullRequest: issue.number, commentId: comment.id + 1000 };

    await expect(refuse(openCommand(event, run().repository))).rejects.toMatchObject({
      code: "comment_changed",
    });
  });
});
