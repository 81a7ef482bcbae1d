import { describe, expect, it } from "vitest";
import { choosePolicy, requireReviewers } from "../../../src/action/command/approval-policy.ts";
import { openCommand } from "../../../src/action/command/command-context.ts";
import type { Job } from "../../../src/action/job/open-job.ts";
import type { Risk } from "../../../src/chatops/command.ts";
import type { Cluster } from "../../../src/desired/cluster/cluster.ts";
import { startRequestScene } from "../../support/request-scene.ts";
import { readCluster } from "../../support/world/operate-scene.ts";
import { World } from "../../support/world/world.ts";

const unavailable = (reason: string) => ({ code: "approval_unavailable", message: expect.stringContaining(reason) });
const requestOf = (cluster: Cluster, risk: Risk) => ({ command: { name: "continue" } as const, cluster, risk });

async function checkReviewers(environment: string, { repository }: Job) {
  const request = requestOf(await readCluster(new World({}), {}), "change");
  return requireReviewers(environment, request, {
    event: { author: { login: "alice", id: 0 }, lines: [] },
    repository,
  });
}

describe("choosePolicy()", () => {
  async function choose(destroy: "cli" | "comment" | "environment", { isComment = false } = {}) {
    const { comment, run } = await startRequestScene();
    const event = { author: comment.user, lines: [] };
    const cluster = await openCommand(event, run().repository).clusterOf({ name: "help" });

    const approvals = { ...cluster.approvals, destroy };
    return choosePolicy(requestOf({ ...cluster, approvals }, "destroy"), {
      ...event,
      id: isComment ? String(comment.id) : undefined,
    });
  }

  it("refuses a command that is only for the CLI, although there is an environment", async () => {
    await expect(choose("cli")).rejects.toMatchObject(unavailable("only from the CLI"));
  });

  it("takes approval by comment only for a comment or a label", async () => {
    expect(await choose("comment", { isComment: true })).toEqual({
      kind: "comment",
    });
    await expect(choose("comment")).rejects.toMatchObject(unavailable("a comment or a label"));
  });

  it("refuses a change that needs a review if the cluster has no environment", async () => {
    const cluster = { ...(await readCluster(new World({}), {})), environment: undefined };
    const approvals = { ...cluster.approvals, change: "environment" } as const;
    const event = { author: { login: "alice", id: 1 }, lines: [] };
    expect(() => choosePolicy(requestOf({ ...cluster, approvals }, "change"), event)).toThrow(
      expect.objectContaining(unavailable("no environment")),
    );
  });

  it.each(["none", "comment"] as const)("ignores `change: %s` for a destructive command", async (change) => {
    const cluster = { ...(await readCluster(new World({}), {})), environment: "talos-main" };
    const approvals = { ...cluster.approvals, change, destroy: "environment" } as const;
    const event = { id: "1", author: { login: "alice", id: 1 }, lines: [] };
    expect(choosePolicy(requestOf({ ...cluster, approvals }, "destroy"), event).kind).toBe("environment");
  });

  it("doesn't let a comment replace an environment", async () => {
    expect(await choose("environment", { isComment: true })).toEqual({
      kind: "environment",
      environment: "talos-main",
    });
  });
});

describe("requireReviewers()", () => {
  it("accepts only an environment that exists and has a reviewer", async () => {
    const { world, repository, run } = await startRequestScene();
    world.addEnvironment(repository, "open", { reviewers: [] });
    world.addEnvironment(repository, "limited", { reviewers: [], branches: "protected" });
    world.addEnvironment(repository, "reviewed", { reviewers: [world.addUser("bob")] });
    const verify = (name: string) => checkReviewers(name, run());

    await expect(verify("missing")).rejects.toMatchObject(unavailable("doesn't exist"));
    await expect(verify("open")).rejects.toMatchObject(unavailable("has no required reviewers"));
    await expect(verify("limited")).rejects.toMatchObject(unavailable("has no required reviewers"));
    await expect(verify("reviewed")).resolves.toEqual([expect.stringContaining("any branch")]);
  });

  it("refuses an environment that the token can't read", async () => {
    const { world, repository, run } = await startRequestScene();
    world.addEnvironment(repository, "open", { reviewers: [] });
    const job = run({ "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, { contents: "read" }).value });

    await expect(checkReviewers("open", job)).rejects.toMatchObject(
      unavailable("returned 403: Resource not accessible"),
    );
  });
});
