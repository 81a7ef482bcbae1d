/** The operate job refuses what nobody has approved. It runs in this process, on an in-memory cluster. */

import { describe, expect, it, vi } from "vitest";
import { addJob } from "../../../simulators/github/runs/job-lifecycle.ts";
import { startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import { openCommand } from "../../../src/action/command/command-context.ts";
import type { PlannedOperation } from "../../../src/action/command/planned-operation.ts";
import { executeCommand, runOperatePhase } from "../../../src/action/operate-phase/run-operate-phase.ts";
import { syncMerges } from "../../../src/action/operate-phase/sync-merges.ts";
import { verifyOperation } from "../../../src/action/operate-phase/verify-operation.ts";
import type { ClusterLock } from "../../../src/operations/ports/cluster-lock.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { calm } from "../../support/github.ts";
import { clusterSettings, inMemory, startRequestScene } from "../../support/request-scene.ts";

const ignore = async () => undefined;
const permissions = {
  contents: "write",
  pull_requests: "write",
  issues: "write",
  checks: "write",
  actions: "read",
} as const;
const cancel = { ...calm, stop: calm.signal, enableGracePeriod: ignore, end: ignore };

/** Opens the job for a sync of the latest push. The environment has a reviewer, who hasn't approved it. */
async function openOperateJob(change: Partial<PlannedOperation>, { settings = "onMerge: sync", attempt = "1" } = {}) {
  const { world, repository, comment, settle, run } = await startRequestScene();
  settle(`${clusterSettings}    ${settings}\n`);
  world.addEnvironment(repository, "talos-main", { reviewers: [world.addUser("bob")] });
  const sha = world.push(repository, "main", { "talos/a.yaml": "1" }, { author: "alice" });
  const start = { path: ".github/workflows/talos.yaml", event: "push", ref: "refs/heads/main", actor: comment.user };

  const operation = {
    ...{ number: 1, command: "sync", cluster: "main", environment: "talos-main" },
    ...{ sha, push: repository.activity[0]?.id, digest: "0".repeat(64) },
    ...change,
  };
  const workflowRun = startRun(world.state, repository, start);
  const job = run({
    GITHUB_SHA: sha,
    GITHUB_RUN_ID: String(workflowRun.id),
    "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, permissions).value,
    GITHUB_RUN_ATTEMPT: attempt,
    INPUT_OPERATION: JSON.stringify(operation),
    "INPUT_PLAN-DIGEST": "0".repeat(64),
  });
  const event = { author: comment.user, lines: [operation.command] };
  const { connector, lock } = inMemory(job.connector);
  return { job: { ...job, connector }, operation, event, lock, world, repository, workflowRun };
}

/** Lets the job find the lock held, and free a moment later. Returns its attempts to acquire the lock. */
function queueOnce(lock: ClusterLock, meanwhile: () => unknown) {
  return vi
    .spyOn(lock, "acquire")
    .mockImplementation(async () => expect.fail("it has gone on"))
    .mockImplementationOnce(async () => {
      meanwhile();
      throw new UserError("The cluster is locked", { code: "lock_held" });
    });
}

describe("syncMerges() for a sync that has asked for a review", () => {
  it.each([
    { name: "a run that nobody has reviewed", code: "approval_missing" },
    { name: "a plan for another push", change: { push: 0 }, code: "plan_changed" },
    { name: "a review in another environment", change: { environment: "staging" }, code: "plan_changed" },
    { name: "a re-run", attempt: "2", code: "rerun_refused" },
  ])("refuses $name", async ({ change = {}, attempt, code }) => {
    const { job } = await openOperateJob(change, { attempt });
    await expect(syncMerges(job, cancel)).rejects.toMatchObject({ code });
  });
});

it("runOperatePhase() refuses an operation that doesn't have the digest of the plan", async () => {
  const { job, event } = await openOperateJob({ digest: "f".repeat(64) });
  await expect(
    runOperatePhase({ kind: "command", event }, job, cancel, () => expect.fail("it has run")),
  ).rejects.toMatchObject({
    code: "input_invalid",
  });
});

it("executeCommand() doesn't release another lock than the approved one", async () => {
  const unlock = { command: "unlock", environment: "" };
  const { job, operation, event } = await openOperateJob(unlock, { settings: "approvals: { change: none }" });
  const verified = await verifyOperation(operation, () => openCommand(event, job.repository));

  await expect(executeCommand(verified, job, cancel)).rejects.toMatchObject({ code: "plan_changed" });
});

it.each([
  { command: "reboot talos-m02", afterPlanMs: 5_000, code: "cancelled" },
  { command: "continue", afterPlanMs: 5_000, code: "cancelled" },
  { command: "unlock", afterPlanMs: 5_000, code: "cancelled" },
  { command: "continue", afterPlanMs: -5_000, code: "nothing_to_continue" },
])("$command ends with $code if the cluster recorded an abort $afterPlanMs ms after the plan", async (row) => {
  const planned = { command: row.command, environment: "" };
  const scene = await openOperateJob(planned, { settings: "approvals: { change: none }" });
  const { job, operation, event, lock, world, repository, workflowRun: run } = scene;
  const verified = await verifyOperation(operation, () => openCommand(event, job.repository));

  const plan = addJob(
    { state: world.state, repository, run },
    { name: "plan", labels: [], environment: "", steps: [] },
  );
  plan.completedAt = new Date().toISOString();
  vi.spyOn(lock, "read").mockResolvedValue({ kind: "free", abortedAt: Date.parse(plan.completedAt) + row.afterPlanMs });

  await expect(executeCommand(verified, job, cancel)).rejects.toMatchObject({ code: row.code });
});

it.each(["comment", "cluster"])("syncMerges() obeys an abort during the review that the %s shows", async (source) => {
  const { job, lock, world, repository, workflowRun: run } = await openOperateJob({});
  run.reviews.push({ state: "approved", user: world.addUser("bob"), environment: "talos-main", comment: "" });
  const plan = addJob(
    { state: world.state, repository, run },
    { name: "plan", labels: [], environment: "", steps: [] },
  );
  plan.startedAt = new Date(Date.now() - 60_000).toISOString();

  if (source === "comment") {
    world.comment(repository.issues.get(1) ?? expect.unreachable(), { author: "alice", body: "/talos abort" });
  } else {
    vi.spyOn(lock, "read").mockResolvedValue({ kind: "free", abortedAt: Date.now() - 30_000 });
  }

  await syncMerges(job, cancel);
  expect([...repository.checkRuns.values()].map(({ conclusion }) => conclusion)).toContain("cancelled");
  expect(job.publisher.failures).toEqual([]);
});

describe("after queueing for the lock,", () => {
  it("executeCommand() refuses a requester who has lost permission", async () => {
    const reboot = { command: "reboot talos-m02", environment: "" };
    const { job, operation, event, lock, world, repository } = await openOperateJob(reboot, {
      settings: "approvals: { change: none }",
    });
    const verified = await verifyOperation(operation, () => openCommand(event, job.repository));
    queueOnce(lock, () => world.setRole(repository, "alice", "triage"));

    await expect(executeCommand(verified, job, cancel)).rejects.toMatchObject({ code: "permission_denied" });
  });

  it("syncMerges() doesn't use a review that a newer push has overtaken", async () => {
    const { job, lock, world, repository, workflowRun } = await openOperateJob({});
    workflowRun.reviews.push({ state: "approved", user: world.addUser("bob"), environment: "talos-main", comment: "" });
    const attempts = queueOnce(lock, () =>
      world.push(repository, "main", { "talos/a.yaml": "2" }, { author: "alice" }),
    );

    await syncMerges(job, cancel);
    expect(attempts).toHaveBeenCalledOnce();
  });
});
