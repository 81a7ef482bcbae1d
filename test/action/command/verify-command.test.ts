import { describe, expect, it } from "vitest";
import { type CommandContext, openCommand } from "../../../src/action/command/command-context.ts";
import { refuseLaterPush } from "../../../src/action/command/verify-command.ts";
import { startRequestScene } from "../../support/request-scene.ts";

const refuse = async (context: CommandContext) => refuseLaterPush(context, await context.clusterOf({ name: "abort" }));

describe("refuseLaterPush()", () => {
  it("refuses a head whose push GitHub doesn't list yet", async () => {
    const { comment, issue, repository, run, world } = await startRequestScene();
    const event = {
      author: comment.user,
      lines: [],
      pullRequest: issue.number,
      comment: { id: comment.id, position: 1 },
    };
    const verify = () => refuse(openCommand(event, run().repository));
    for (const push of repository.activity) Object.assign(push, { timestamp: "2020-01-01T00:00:00Z" });
    await verify();
    world.push(repository, "change", { "x.yaml": "1" });
    repository.activity.shift();
    await expect(verify()).rejects.toMatchObject({ code: "head_moved" });
  });

  it("refuses a comment that no longer exists", async () => {
    const { comment, issue, run } = await startRequestScene();
    const deleted = { id: comment.id + 1000, position: 1 };
    const event = { author: comment.user, lines: [], pullRequest: issue.number, comment: deleted };

    await expect(refuse(openCommand(event, run().repository))).rejects.toMatchObject({
      code: "comment_changed",
    });
  });
});
