import { describe, expect, it } from "vitest";
import { startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import { openCommand } from "../../../src/action/command/command-context.ts";
import { verifyOperation, verifyResume } from "../../../src/action/operate-phase/verify-operation.ts";
import { emptyJournal, pausedFor } from "../../support/journals.ts";
import { clusterSettings, type RequestScene, startRequestScene } from "../../support/request-scene.ts";

const reboot = "reboot talos-m02";
const noMerges = { readMerges: async () => ({}) };
const digest = "0".repeat(64);

/** Plans a command on a pull request, for a cluster whose changes need no approval. */
async function planned(command = reboot, { change = "none", keepsApproval = false } = {}) {
  const scene = await startRequestScene();
  const { comment, issue, sha, run } = scene;
  scene.settle(`${clusterSettings}    approvals: { change: ${change} }\n`);

  const operation = { number: 1, command, cluster: "main", environment: "", sha, digest, keepsApproval };
  const event = { author: comment.user, lines: [command], pullRequest: issue.number };
  const variables = {};
  const verify = (pullRequest = issue.number) =>
    verifyOperation(operation, () => openCommand({ ...event, pullRequest }, run(variables).repository));
  return { ...scene, sha, operation, event, variables, verify };
}

type Change = (scene: Awaited<ReturnType<typeof planned>>) => unknown;

describe("verifyOperation()", () => {
  it.each<[string, string, Change]>([
    ["a re-run", "rerun_refused", ({ variables }) => Object.assign(variables, { GITHUB_RUN_ATTEMPT: "2" })],
    [
      "a run on a branch",
      "ref_refused",
      ({ variables }) => Object.assign(variables, { GITHUB_REF: "refs/heads/change" }),
    ],
    [
      "a run on a tag with the default branch's name",
      "ref_refused",
      ({ variables }) => Object.assign(variables, { GITHUB_REF: "refs/tags/main" }),
    ],
    [
      "a command with an additional node",
      "comment_changed",
      ({ event }) => Object.assign(event, { lines: [`${reboot} talos-m01`] }),
    ],
    ["a tenth attempt", "rerun_refused", ({ variables }) => Object.assign(variables, { GITHUB_RUN_ATTEMPT: "10" })],
    [
      "a run on a branch whose name starts with the default branch's",
      "ref_refused",
      ({ variables }) => Object.assign(variables, { GITHUB_REF: "refs/heads/main-copy" }),
    ],
    [
      "a comment by another owner of the requester's login",
      "comment_changed",
      ({ event, comment }) =>
        Object.assign(event, { commentId: comment.id, author: { login: "alice", id: comment.user.id + 1 } }),
    ],
    [
      "a bot's dispatch that isn't a handover",
      "permission_denied",
      ({ event, world }) =>
        Object.assign(event, { author: world.addUser("github-actions[bot]", { type: "Bot" }), admitted: true }),
    ],
    [
      "a commit ID that only matches the end of the head's",
      "head_moved",
      ({ event, operation, sha }) => {
        operation.command = `${reboot} @${sha.slice(-9)}`;
        event.lines = [operation.command];
      },
    ],
    [
      "a commit whose history is unreadable",
      "github_failed",
      ({ world, server, issue, event, sha }) => {
        Object.assign(event, { plannedSha: sha });
        world.mergePullRequest(issue, "alice", "squash");
        server.faults.add({ path: /\/compare\//, fault: { kind: "status", status: 403 } });
      },
    ],
    [
      "a command whose later comments can't be checked for an abort",
      "github_failed",
      ({ server, event, comment }) => {
        Object.assign(event, { commentId: comment.id });
        server.faults.add({ path: /\/issues\/comments\?/, fault: { kind: "status", status: 403 } });
      },
    ],
    ["another command", "comment_changed", ({ operation }) => Object.assign(operation, { command: "reboot all" })],
    ["a second operation in the comment", "several_operations", ({ event }) => event.lines.push("reboot talos-m01")],
    ["a mistyped operation in the comment", "several_operations", ({ event }) => event.lines.push("rebot talos-m01")],
    ["a dispatch for another head", "head_moved", ({ event }) => Object.assign(event, { sha: "1".repeat(40) })],
    ["a closed pull request", "input_invalid", ({ issue }) => Object.assign(issue, { state: "closed" })],
    [
      "an outdated branch",
      "branch_outdated",
      ({ world, repository }) => world.push(repository, "main", { "talos/a.yaml": "1" }),
    ],
    [
      "a commit outside the default branch",
      "ref_refused",
      ({ world, issue, event, sha }) => {
        world.mergePullRequest(issue, "alice", "squash");
        Object.assign(event, { plannedSha: sha });
      },
    ],
    [
      "a run that nobody has reviewed",
      "approval_missing",
      ({ world, repository, comment, settle, operation, variables }) => {
        const start = { path: ".github/workflows/talos.yaml", event: "issue_comment", ref: "refs/heads/main" };
        const run = startRun(world.state, repository, { ...start, actor: comment.user });
        Object.assign(variables, { GITHUB_RUN_ID: String(run.id) });
        settle(clusterSettings);
        operation.environment = "talos-main";
      },
    ],
  ])("refuses %s with %s", async (_, code, change) => {
    const scene = await planned();
    change(scene);
    await expect(scene.verify()).rejects.toMatchObject({ code });
  });

  it("refuses a head that was pushed after the plan", async () => {
    const { world, repository, verify } = await planned();
    const { verifyAgain } = await verify();

    world.push(repository, "change", { "x.yaml": "1" });

    await expect(verifyAgain()).rejects.toMatchObject({ code: "head_moved" });
  });

  it.each<{ name: string; code: string; happens: (scene: RequestScene) => unknown }>([
    {
      name: "a reverted edit",
      code: "comment_changed",
      happens: ({ world, comment }) => world.editComment(comment, comment.body),
    },
    {
      name: "a requester who lost permission",
      code: "permission_denied",
      happens: ({ world, repository }) => world.setRole(repository, "alice", "triage"),
    },
  ])("refuses $name", async ({ code, happens }) => {
    const scene = await planned();
    const event = { ...scene.event, commentId: scene.comment.id };
    const { verifyAgain } = await verifyOperation(scene.operation, () => openCommand(event, scene.run().repository));

    happens(scene);

    await expect(verifyAgain()).rejects.toMatchObject({ code });
  });

  it("refuses a reviewed command that was aborted while its job was queued", async () => {
    const { world, repository, issue, comment, event, operation, variables, verify } = await planned(reboot, {
      change: "environment",
    });
    const bob = world.addUser("bob");
    world.addEnvironment(repository, "talos-main", { reviewers: [bob] });
    const run = startRun(world.state, repository, {
      path: "talos.yaml",
      event: "issue_comment",
      ref: "main",
      actor: comment.user,
    });
    run.reviews.push({ state: "approved", user: bob, environment: "talos-main", comment: "" });
    Object.assign(variables, { GITHUB_RUN_ID: String(run.id) });
    Object.assign(event, { commentId: comment.id });
    operation.environment = "talos-main";
    const { verifyAgain } = await verify();

    world.comment(issue, { author: "alice", body: "/talos abort" });
    await expect(verifyAgain()).rejects.toMatchObject({ code: "cancelled" });
  });

  it("finds an abort among many comments, even if few API calls are left", async () => {
    const { world, issue, comment, event, verify } = await planned();
    Object.assign(event, { commentId: comment.id });
    world.comment(issue, { author: "alice", body: "/talos abort" });
    for (let count = 0; count < 100; count++) world.comment(issue, { author: "mallory", body: "Hello" });
    world.state.rateLimit = 20;

    await expect(verify()).rejects.toThrow("alice aborted it");
  });

  it("accepts a command that names the head", async () => {
    const { event, operation, sha, verify } = await planned();
    operation.command = `${reboot} @${sha.slice(0, 9)}`;
    event.lines = [operation.command];
    await expect(verify()).resolves.toMatchObject({ command: { name: "reboot" } });
  });

  it("refuses a command that names another commit", async () => {
    const { verify } = await planned(`${reboot} @0000000`);
    await expect(verify()).rejects.toMatchObject({ code: "head_moved" });
  });

  it("lets no other command than continue skip its review with keepsApproval", async () => {
    const { verify } = await planned(reboot, { change: "environment", keepsApproval: true });
    await expect(verify()).rejects.toMatchObject({ code: "plan_changed" });
  });

  it.each([
    { name: "under the rules for a change", line: "reset talos-m02 --confirm talos-m02", code: "plan_changed" },
    { name: "that its comment doesn't confirm", line: "reset talos-m02", code: "comment_changed" },
  ])("refuses a destructive command $name", async ({ line, code }) => {
    const { world, repository, event, verify } = await planned("reset talos-m02 --confirm talos-m02");
    world.setRole(repository, "alice", "admin");
    event.lines = [line];
    await expect(verify()).rejects.toMatchObject({ code });
  });

  it("accepts a branch that has the default branch's newer change too", async () => {
    const { world, repository, operation, verify } = await planned();
    world.push(repository, "main", { "talos/a.yaml": "1", "talos/README.md": "Only on main" });
    operation.sha = world.push(repository, "change", { "talos/a.yaml": "1" });
    await expect(verify()).resolves.toMatchObject({ command: { name: "reboot" } });
  });

  it("applies the current approval settings to an older commit of the default branch", async () => {
    const { repository, event, operation, settle, run } = await planned();
    operation.sha = repository.branches.get("main") ?? "";
    const dispatch = { ...event, pullRequest: undefined, sha: operation.sha };
    const { verifyAgain } = await verifyOperation(operation, () => openCommand(dispatch, run().repository));

    settle(`${clusterSettings}    approvals: { change: environment }\n`);

    await expect(verifyAgain()).rejects.toMatchObject({ code: "plan_changed" });
  });

  it("refuses a plan for another cluster", async () => {
    const { operation, verify } = await planned();
    operation.cluster = "staging";
    await expect(verify()).rejects.toMatchObject({ code: "plan_changed" });
  });

  it.each(["continue", "unlock"])("accepts %s after a push, because it doesn't apply the head", async (name) => {
    const { world, repository, verify } = await planned(name);
    world.push(repository, "change", { "x.yaml": "1" });
    await expect(verify()).resolves.toMatchObject({ command: { name } });
  });

  it("refuses a pull request from a fork", async () => {
    const { world, repository, verify } = await planned();
    const fork = world.fork(repository, "mallory");
    world.push(fork, "change", { "x.yaml": "1" });
    const { number } = world.openPullRequest({ base: repository, head: fork, branch: "change", author: "mallory" });

    await expect(verify(number)).rejects.toMatchObject({ code: "fork_refused" });
  });
});

describe("verifyResume()", () => {
  const record = {
    ...emptyJournal,
    id: "1",
    command: reboot,
    cluster: "main",
    requester: "alice",
    startedAt: 0,
    status: pausedFor("waiting"),
    digest,
    digestParts: {},
    nodes: [],
  } as const;

  it("doesn't trust the plan job that the earlier approval still counts", async () => {
    const { sha, verify } = await planned("continue", { change: "environment", keepsApproval: true });
    const resuming = verifyResume({ kind: "free", record: { ...record, revision: sha } }, await verify(), noMerges);
    await expect(resuming).rejects.toMatchObject({ code: "approval_missing" });
  });

  it("requires the journal's approval for a handover, whose author has no permission of its own", async () => {
    const { event, sha, verify } = await planned("continue");
    Object.assign(event, { handOver: { operation: record.id } });
    const handedOver = { ...record, revision: sha, status: pausedFor("time_limit") };

    const resuming = verifyResume({ kind: "free", record: handedOver }, await verify(), noMerges);

    await expect(resuming).rejects.toMatchObject({ code: "approval_missing" });
  });

  it("doesn't resume a destructive command under the rules for a change", async () => {
    const { world, repository, sha, verify } = await planned("continue");
    world.setRole(repository, "alice", "admin");
    const reset = { ...record, command: "reset talos-m02 --confirm talos-m02", revision: sha };
    const resuming = verifyResume({ kind: "free", record: reset }, await verify(), noMerges);
    await expect(resuming).rejects.toMatchObject({ code: "plan_changed" });
  });

  it("doesn't resume a destructive command for a requester who may not run it", async () => {
    const { sha, verify } = await planned("continue");
    const reset = { ...record, command: "reset talos-m02 --confirm talos-m02", revision: sha };
    const resuming = verifyResume({ kind: "free", record: reset }, await verify(), noMerges);
    await expect(resuming).rejects.toMatchObject({ code: "permission_denied" });
  });

  it("doesn't resume a destructive command for an approver who may not run it", async () => {
    const { world, repository, issue, event, sha, ...scene } = await planned("continue");
    const verified = await scene.verify();
    scene.settle(`${clusterSettings}    approvals: { change: comment, destroy: comment }\n`);
    world.setRole(repository, "alice", "admin");
    const id = digest.slice(0, 32);
    const said = world.comment(issue, { author: "bob", body: `/talos approve ${id}` });
    const comment = { ...event, author: said.user, commentId: said.id };
    const approval = { comment, planCommentId: 1, expectedId: async () => id };

    const resume = async (command: string) => {
      const context = openCommand({ ...event, id: "1", approval }, scene.run().repository);
      const cluster = await context.clusterOf(verified.command);
      const state = { kind: "free", record: { ...record, command, revision: sha } } as const;
      return verifyResume(state, { ...verified, context, cluster }, noMerges);
    };

    await expect(resume(reboot)).resolves.toMatchObject({ command: reboot });
    await expect(resume("reset talos-m02 --confirm talos-m02")).rejects.toMatchObject({ code: "permission_denied" });
  });

  it("resumes only an operation on the planned commit", async () => {
    const { world, repository, sha, verify } = await planned("continue");
    const verified = await verify();
    const resume = (revision: string) =>
      verifyResume({ kind: "free", record: { ...record, revision } }, verified, noMerges);

    const other = world.push(repository, "other", { "x.yaml": "1" });

    await expect(resume(sha)).resolves.toMatchObject({ revision: sha });
    await expect(resume(other)).rejects.toMatchObject({ code: "plan_changed" });
  });
});
