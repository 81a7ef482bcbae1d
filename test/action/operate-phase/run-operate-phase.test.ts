/** The operate job refuses what nobody has approved. It runs in this process, on an in-memory cluster. */
import { describe, expect, it } from "vitest";
import { startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import { openCommand } from "../../../src/action/command/command-context.ts";
import type { PlannedOperation } from "../../../src/action/command/planned-operation.ts";
import type { Connector } from "../../../src/action/job/connector.ts";
import { executeCommand, runOperatePhase } from "../../../src/action/operate-phase/run-operate-phase.ts";
import { syncMerges } from "../../../src/action/operate-phase/sync-merges.ts";
import { verifyOperation } from "../../../src/action/operate-phase/verify-operation.ts";
import { withSecretScope } from "../../../src/diff/redaction/secret-scope.ts";
import { calm } from "../../support/github.ts";
import { clusterSettings, startRequestScene } from "../../support/request-scene.ts";
import { portsOf } from "../../support/world/operate-scene.ts";
import { World } from "../../support/world/world.ts";

const ignore = async () => undefined;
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
  const job = run({
    GITHUB_SHA: sha,
    GITHUB_RUN_ID: String(startRun(world.state, repository, start).id),
    GITHUB_RUN_ATTEMPT: attempt,
    INPUT_OPERATION: JSON.stringify(operation),
    "INPUT_PLAN-DIGEST": "0".repeat(64),
  });
  const event = { author: comment.user, lines: [operation.command] };
  return { job: { ...job, connector: inMemory(job.connector) }, operation, event };
}

function inMemory(connector: Connector): Connector {
  const world = new World({});
  const ports = {
    ...portsOf(world, world.process("job"), {}),
    timeLimitSeconds: 3600,
    audit: { readHistory: async () => [], saveEntry: ignore, removeEntry: ignore, postEvent: ignore },
    notifier: { send: async () => [], holdSilences: async () => [], endSilences: async () => [] },
  };
  return { ...connector, withCluster: (_cluster, _files, work) => withSecretScope((scope) => work(ports, scope)) };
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
  await expect(runOperatePhase(event, job, cancel, () => expect.fail("it has run"))).rejects.toMatchObject({
    code: "input_invalid",
  });
});

it("executeCommand() doesn't release another lock than the approved one", async () => {
  const unlock = { command: "unlock", environment: "" };
  const { job, operation, event } = await openOperateJob(unlock, { settings: "approvals: { change: none }" });
  const verified = await verifyOperation(operation, () => openCommand(event, job.repository));

  await expect(executeCommand(verified, job, cancel)).rejects.toMatchObject({ code: "plan_changed" });
});
