import { describe, expect, it } from "vitest";
import { openCommand } from "../../../src/action/command/command-context.ts";
import type { RequestRecord } from "../../../src/chatops/request-record.ts";
import { recordedCommand } from "../../../src/operations/continue-operation.ts";
import { startRequestScene } from "../../support/request-scene.ts";

async function openRequest(change: Partial<RequestRecord> = {}) {
  const scene = await startRequestScene();
  const stored = { ...scene.request, record: { ...scene.request.record, ...change } };
  const event = { author: scene.comment.user, lines: [], pullRequest: scene.issue.number, sha: stored.record.headSha };
  const context = openCommand({ ...event, request: { stored, appId: scene.bot.app.id } }, scene.run().repository);
  return { ...scene, context };
}

describe("openCommand()", () => {
  it("refuses a request that was for another cluster", async () => {
    const { context } = await openRequest({ cluster: "staging" });
    await expect(context.clusterOf({ name: "continue" })).rejects.toMatchObject({ code: "request_unknown" });
  });

  it("refuses a request from before the merge, because it was for the pull request's own commit", async () => {
    const { context, world, issue } = await openRequest({ requestedAt: "2020-01-01T00:00:00Z" });
    world.mergePullRequest(issue, "alice", "squash");
    await expect(context.target()).rejects.toMatchObject({ code: "head_moved" });
  });

  it("installs a machine from the default branch, because an install has no diff to review", async () => {
    const { context, repository } = await openRequest();
    const { sha } = await context.forCommand(recordedCommand({ command: "join talos-m02" })).target();
    expect(sha).toBe(repository.branches.get("main"));
  });
});
