import { describe, expect, it } from "vitest";
import { startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import type { ApprovalPolicy } from "../../../src/action/command/approval-policy.ts";
import { openCommand } from "../../../src/action/command/command-context.ts";
import type { CommentApproval } from "../../../src/action/command/command-event.ts";
import { requireApproval } from "../../../src/action/command/require-approval.ts";
import { parseCommand } from "../../../src/chatops/parse-command.ts";
import { type ErrorCode, UserError } from "../../../src/shared/errors.ts";
import { type RequestScene, startRequestScene } from "../../support/request-scene.ts";

const digest = "3fa9c1d2".padEnd(64, "0");
const environment: ApprovalPolicy = { kind: "environment", environment: "talos-main" };

/** The approvers' logins, or the error code. */
async function verify(
  scene: RequestScene,
  approval: ApprovalPolicy,
  {
    line = "reboot talos-m02",
    ...given
  }: {
    readonly line?: string;
    readonly runId?: string;
    readonly token?: string;
    readonly byComment?: CommentApproval;
  } = {},
): Promise<readonly string[] | ErrorCode> {
  const { issue, comment: asked } = scene;
  const run = scene.run({
    ...(given.runId !== undefined && { GITHUB_RUN_ID: given.runId }),
    ...(given.token !== undefined && { "INPUT_GITHUB-TOKEN": given.token }),
  });
  const author = { login: "alice", id: asked.user.id };
  const context = openCommand(
    { pullRequest: issue.number, author, lines: [], approval: given.byComment },
    run.repository,
  );
  const [cluster] = (await context.settings()).clusters;
  const parsed = parseCommand(line);
  if (cluster === undefined || parsed.kind !== "command") throw new Error("the scene has a cluster and commands");
  const risk = line.startsWith("shutdown") ? "destroy" : "change";
  try {
    return await requireApproval(approval, { risk, command: parsed.command, cluster, digest }, context);
  } catch (error) {
    if (error instanceof UserError) return error.code;
    throw error;
  }
}

it("requireApproval() refuses a command that no comment has approved", async () => {
  expect(await verify(await startRequestScene(), { kind: "comment" })).toBe("approval_missing");
});

describe("requireApproval() for an approval by comment", () => {
  const id = digest.slice(0, 32);

  it.each([
    { name: "accepts the approver's comment", body: `/talos status\n/talos approve ${id}`, result: ["bob"] },
    { name: "refuses a rejection with the plan's ID", body: `/talos reject ${id}`, result: "plan_changed" },
    {
      name: "refuses an ID with a wrong last digit",
      body: `/talos approve ${id.slice(0, -1)}1`,
      result: "plan_changed",
    },
    { name: "refuses a comment that the requester wrote", writer: "alice", result: "comment_changed" },
    { name: "refuses a comment on another pull request", pullRequest: 99, result: "comment_changed" },
  ])("$name", async ({ body = `/talos approve ${id}`, writer = "bob", pullRequest, result }) => {
    const scene = await startRequestScene();
    const { id: commentId } = scene.world.comment(scene.issue, { author: writer, body });
    const comment = {
      author: scene.world.addUser("bob"),
      lines: [],
      commentId,
      pullRequest: pullRequest ?? scene.issue.number,
    };
    const byComment = { comment, planCommentId: 1, expectedId: async () => id };

    expect(await verify(scene, { kind: "comment" }, { byComment })).toEqual(result);
  });

  it("refuses a requester who has changed their login", async () => {
    const scene = await startRequestScene();
    const comment = {
      author: { login: "renamed", id: scene.comment.user.id },
      lines: [],
      commentId: scene.comment.id,
      pullRequest: scene.issue.number,
    };
    const byComment = { comment, planCommentId: 1, expectedId: async () => id };

    expect(await verify(scene, { kind: "comment" }, { byComment })).toBe("self_approval");
  });
});

/** A run that people have reviewed for the environment. */
function reviewed({ world, repository }: RequestScene, people: readonly string[], preventsSelfReview = false): string {
  const reviewers = ["alice", "bob"].map((login) => world.addUser(login));
  world.addEnvironment(repository, "talos-main", { reviewers, preventsSelfReview });
  const actor = world.addUser("talos-bot[bot]", { type: "Bot" });
  const start = { path: ".github/workflows/bot.yaml", event: "workflow_dispatch", actor, ref: "refs/heads/main" };
  const run = startRun(world.state, repository, start);
  for (const login of people) {
    run.reviews.push({ state: "approved", user: world.addUser(login), environment: "talos-main", comment: "" });
  }
  return String(run.id);
}

const shutdown = "shutdown talos-m02 --confirm talos-m02";

describe("requireApproval() for a request that waits for an environment", () => {
  it.each([
    { name: "a change, by the requester", people: ["alice"], line: "reboot talos-m02", prevents: false, is: ["alice"] },
    { name: "a change, by nobody", people: [], line: "reboot talos-m02", prevents: false, is: "approval_missing" },
    {
      name: "a change, by the requester where the environment prevents that",
      ...{ people: ["alice"], line: "reboot talos-m02", prevents: true, is: "approval_missing" },
    },
    {
      name: "a change, by another person where the environment asks for one",
      ...{ people: ["bob"], line: "reboot talos-m02", prevents: true, is: ["bob"] },
    },
    {
      name: "a destructive command, by the requester",
      ...{ people: ["alice"], line: shutdown, prevents: false, is: "approval_missing" },
    },
    { name: "a destructive command, by another person", people: ["bob"], line: shutdown, prevents: false, is: ["bob"] },
  ])("checks the review of $name", async ({ people, line, prevents, is }) => {
    const scene = await startRequestScene();
    expect(await verify(scene, environment, { line, runId: reviewed(scene, people, prevents) })).toEqual(is);
  });

  it.each([
    { name: "a rejection", review: { state: "rejected" } },
    { name: "an approval for another environment", review: { environment: "talos-main-staging" } },
  ])("doesn't count $name", async ({ review }) => {
    const scene = await startRequestScene();
    scene.world.addEnvironment(scene.repository, "talos-main-staging", {});
    const runId = reviewed(scene, ["bob"]);
    for (const stored of scene.repository.runs.get(Number(runId))?.reviews ?? []) Object.assign(stored, review);

    expect(await verify(scene, environment, { runId })).toBe("approval_missing");
  });

  it("accepts a destructive command that another person has approved in addition to the requester", async () => {
    const scene = await startRequestScene();
    const runId = reviewed(scene, ["alice", "bob"]);
    expect(await verify(scene, environment, { line: shutdown, runId })).toContain("bob");
  });

  it("refuses a destructive command that the requester has approved and another person has rejected", async () => {
    const scene = await startRequestScene();
    const runId = reviewed(scene, ["alice"]);
    const reviews = scene.repository.runs.get(Number(runId))?.reviews;
    reviews?.push({ state: "rejected", user: scene.world.addUser("bob"), environment: "talos-main", comment: "" });

    expect(await verify(scene, environment, { line: shutdown, runId })).toBe("approval_missing");
  });

  it("refuses the review of a requester who has changed their login", async () => {
    const scene = await startRequestScene();
    const runId = reviewed(scene, ["alice"], true);
    Object.assign(scene.comment.user, { login: "renamed" });
    expect(await verify(scene, environment, { runId })).toBe("approval_missing");
  });

  it.each([403, 404])("refuses the requester's own review if reading the environment returns %i", async (status) => {
    const scene = await startRequestScene();
    const runId = reviewed(scene, ["alice"], true);
    scene.server.faults.add({ path: /\/environments\//, fault: { kind: "status", status } });
    expect(await verify(scene, environment, { runId })).toBe("approval_missing");
  });

  it("refuses if the token can't read the reviews", async () => {
    const scene = await startRequestScene();
    const { value: token } = scene.world.addWorkflowToken(scene.repository, {
      contents: "read",
      checks: "read",
      pull_requests: "read",
    });
    expect(await verify(scene, environment, { runId: reviewed(scene, ["bob"]), token })).toEqual("github_failed");
  });
});
