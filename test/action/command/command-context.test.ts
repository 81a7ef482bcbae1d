import { describe, expect, it, vi } from "vitest";
import { openCommand, requirePermission } from "../../../src/action/command/command-context.ts";
import { recordedCommand } from "../../../src/operations/recorded-command.ts";
import { startRequestScene } from "../../support/request-scene.ts";

describe("openCommand()", () => {
  it("doesn't reuse a user's permission from another cluster", async () => {
    const { comment, run } = await startRequestScene();
    const context = openCommand({ author: comment.user, lines: [] }, run().repository);
    const command = recordedCommand({ command: "reboot talos-m02" });
    const main = await context.clusterOf(command);
    const prod = { ...main, name: "prod", permissions: [{ role: "admin" as const }] };

    await requirePermission(command, main, context);

    await expect(requirePermission(command, prod, context)).rejects.toMatchObject({ code: "permission_denied" });
  });

  it("reads neither settings nor nodes from a fork", async () => {
    const { world, repository, comment, run } = await startRequestScene();
    const fork = world.fork(repository, "mallory");
    world.push(fork, "change", { "x.yaml": "1" });
    const { number } = world.openPullRequest({ base: repository, head: fork, branch: "change", author: "mallory" });
    const job = run();
    const settingsAt = vi.spyOn(job.repository, "settingsAt");

    await openCommand({ author: comment.user, lines: [], pullRequest: number }, job.repository).settings();

    const defaultSha = repository.branches.get("main");
    expect(settingsAt.mock.calls).toEqual([[defaultSha, defaultSha]]);
  });

  it("installs a machine from the default branch, because an install has no diff to review", async () => {
    const { comment, issue, repository, run } = await startRequestScene();
    const context = openCommand({ author: comment.user, lines: [], pullRequest: issue.number }, run().repository);
    const { sha } = await context.forCommand(recordedCommand({ command: "join talos-m02" })).target();
    expect(sha).toBe(repository.branches.get("main"));
  });
});
