import { describe, expect, it } from "vitest";
import { openCommand } from "../../../src/action/command/command-context.ts";
import { recordedCommand } from "../../../src/operations/recorded-command.ts";
import { startRequestScene } from "../../support/request-scene.ts";

describe("openCommand()", () => {
  it("installs a machine from the default branch, because an install has no diff to review", async () => {
    const { comment, issue, repository, run } = await startRequestScene();
    const context = openCommand({ author: comment.user, lines: [], pullRequest: issue.number }, run().repository);
    const { sha } = await context.forCommand(recordedCommand({ command: "join talos-m02" })).target();
    expect(sha).toBe(repository.branches.get("main"));
  });
});
