import { describe, expect, it } from "vitest";
import { startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import type { ApprovalPolicy } from "../../../src/action/command/approval-policy.ts";
import { openCommand } from "../../../src/action/command/command-context.ts";
import { requireApproval } from "../../../src/action/command/require-approval.ts";
import { parseCommand } from "../../../src/chatops/parse-command.ts";
import { type ErrorCode, UserError } from "../../../src/shared/errors.ts";
import { installBot } from "../../support/install-bot.ts";
import { type RequestScene, startRequestScene } from "../../support/request-scene.ts";

const digest = "3fa9c1d2".padEnd(64, "0");
const other = "ffffffff".padEnd(64, "0");
const comment: ApprovalPolicy = { kind: "comment", checkUrl: "" };
const environment: ApprovalPolicy = { kind: "environment", environment: "talos-main" };

/** Posts a comment and lets the bot record it as a decision. */
async function say(
  scene: RequestScene,
  author: string,
  body = "/talos approve 3fa9c1d2000000000000000000000000",
  approved = digest,
) {
  const said = scene.world.comment(scene.issue, { author, body });
  await scene.bot.judge(scene.request, said, { digest: approved });
  return said;
}

/** The approvers' logins, or the error code. */
async function verify(
  scene: RequestScene,
  approval: ApprovalPolicy = comment,
  {
    line = "reboot talos-m02",
    ...given
  }: { readonly line?: string; readonly runId?: string; readonly token?: string } = {},
): Promise<readonly string[] | ErrorCode> {
  const { request, bot, issue, comment: asked } = scene;
  const run = scene.run({
    ...(given.runId !== undefined && { GITHUB_RUN_ID: given.runId }),
    ...(given.token !== undefined && { "INPUT_GITHUB-TOKEN": given.token }),
  });
  const author = { login: "alice", id: asked.user.id };
  const opened = { stored: request, appId: bot.app.id };
  const context = openCommand({ request: opened, pullRequest: issue.number, author, lines: [] }, run.repository);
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

describe("requireApproval() for a request that waits for a comment", () => {
  it("accepts another person's approval", async () => {
    const scene = await startRequestScene();
    await say(scene, "bob");
    expect(await verify(scene)).toEqual(["bob"]);
  });

  it.each<{ name: string; code: ErrorCode; happens: (scene: RequestScene) => unknown }>([
    { name: "a missing approval", code: "approval_missing", happens: () => undefined },
    { name: "a self-approval", code: "approval_missing", happens: (scene) => say(scene, "alice") },
    { name: "an approver without access", code: "permission_denied", happens: (scene) => say(scene, "mallory") },
    {
      name: "an approver who has lost permission",
      code: "permission_denied",
      happens: async (scene) => {
        await say(scene, "bob");
        scene.world.setRole(scene.repository, "bob", "read");
      },
    },
    { name: "a rejection", code: "approval_missing", happens: (scene) => say(scene, "bob", "/talos reject") },
    {
      name: "an approval of another plan",
      code: "plan_changed",
      happens: (scene) => say(scene, "bob", "/talos approve ffffffff000000000000000000000000", other),
    },
    {
      name: "a comment that names another plan",
      code: "comment_changed",
      happens: (scene) => say(scene, "bob", "/talos approve ffffffff000000000000000000000000"),
    },
    {
      name: "a comment that says something else",
      code: "comment_changed",
      happens: (scene) => say(scene, "bob", "/talos status"),
    },
    {
      name: "an approval without a digest",
      code: "comment_changed",
      happens: (scene) => say(scene, "bob", "/talos approve"),
    },
    {
      name: "an edited comment",
      code: "comment_changed",
      happens: async (scene) =>
        scene.world.editComment(await say(scene, "bob"), "/talos approve 3fa9c1d2000000000000000000000000"),
    },
    {
      name: "a deleted comment",
      code: "comment_changed",
      happens: async (scene) => scene.world.deleteComment(await say(scene, "bob")),
    },
    {
      name: "a comment older than the request",
      code: "comment_changed",
      happens: async (scene) => {
        const said = await say(scene, "bob");
        const earlier = new Date(Date.parse(scene.request.record.requestedAt) - 1_000).toISOString();
        Object.assign(said, { createdAt: earlier, updatedAt: earlier });
      },
    },
    {
      name: "an approval attributed to another person",
      code: "comment_changed",
      happens: ({ bot, request, world, issue }) => {
        const said = world.comment(issue, {
          author: "mallory",
          body: "/talos approve 3fa9c1d2000000000000000000000000",
        });
        return bot.judge(request, { ...said, user: world.addUser("bob") }, { digest });
      },
    },
    {
      name: "a record by another App",
      code: "approval_missing",
      happens: (scene) => {
        const said = scene.world.comment(scene.issue, {
          author: "bob",
          body: "/talos approve 3fa9c1d2000000000000000000000000",
        });
        return installBot(scene, "another-app").judge(scene.request, said, { digest });
      },
    },
  ])("refuses $name", async ({ code, happens }) => {
    const scene = await startRequestScene();
    await happens(scene);
    expect(await verify(scene)).toBe(code);
  });

  it("uses only the first decision", async () => {
    const scene = await startRequestScene();
    await say(scene, "bob", "/talos reject");
    await say(scene, "bob");
    expect(await verify(scene)).toBe("approval_missing");
    const again = await startRequestScene();
    await say(again, "bob");
    await say(again, "bob", "/talos reject");
    expect(await verify(again)).toEqual(["bob"]);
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

  it("never accepts a comment in place of a review", async () => {
    const scene = await startRequestScene();
    scene.world.setRole(scene.repository, "bob", "admin");
    await say(scene, "bob");
    expect(await verify(scene, environment, { runId: reviewed(scene, []) })).toBe("approval_missing");
    const runId = reviewed(scene, ["alice"]);
    expect(await verify(scene, environment, { line: shutdown, runId })).toBe("approval_missing");
  });

  it("lets a rejection by comment override a review", async () => {
    const scene = await startRequestScene();
    const runId = reviewed(scene, ["bob"]);
    await say(scene, "bob", "/talos reject");
    expect(await verify(scene, environment, { runId })).toBe("approval_missing");
  });

  it("refuses if the token can't read the reviews", async () => {
    const scene = await startRequestScene();
    const { value: token } = scene.world.addWorkflowToken(scene.repository, {
      contents: "read",
      checks: "read",
      pull_requests: "read",
    });
    expect(await verify(scene, environment, { runId: reviewed(scene, ["bob"]), token })).toEqual(
      "approval_unavailable",
    );
  });
});
