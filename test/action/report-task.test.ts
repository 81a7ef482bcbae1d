import { expect, it } from "vitest";
import { addJob, completeJob } from "../../simulators/github/runs/job-lifecycle.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { closeRun } from "../../src/action/close-run.ts";
import { reportTask } from "../../src/action/report-task.ts";
import { allPermissions } from "../support/github.ts";
import { clusterSettings, startRequestScene } from "../support/request-scene.ts";

const syncs = `${clusterSettings}    onMerge: sync\n`;
const broken = "clusters: [";

/** Starts a repository with these settings. `push` replaces them, and returns the task and the job of that push. */
async function startScene(first: string, mode = "sync") {
  const { world, repository, issue, settle, run, server } = await startRequestScene();
  settle(first);
  const head = () => repository.branches.get("main") ?? "";
  const { value: token } = world.addWorkflowToken(repository, { ...allPermissions, actions: "read" });

  const push = (settings: string) => {
    const before = head();
    settle(`${settings}\n`);
    const started = startRun(world.state, repository, {
      path: "a.yaml",
      event: "push",
      actor: issue.user,
      ref: "main",
    });
    const job = run({ INPUT_MODE: mode, GITHUB_RUN_ID: String(started.id), "INPUT_GITHUB-TOKEN": token });
    return {
      task: { kind: "commit", trigger: "push", sha: head(), before, onDefaultBranch: true } as const,
      job: { ...job, publisher: { ...job.publisher, usersToMention: async () => ["alice"] } },
      site: { state: world.state, repository, run: started },
    };
  };
  const hasPosted = (text: string) => JSON.stringify(server.requests).includes(`The automatic sync ${text}`);
  return { push, hasPosted };
}

it.each([
  { name: "with automatic sync", before: clusterSettings, after: syncs, isReported: true },
  { name: "without automatic sync", before: syncs, after: clusterSettings, isReported: false },
  { name: "that breaks settings with automatic sync", before: syncs, after: broken, isReported: true },
  { name: "that breaks settings without it", before: clusterSettings, after: broken, isReported: false },
  { name: "whose settings stay broken", before: broken, after: broken, isReported: true },
  { name: "that only gets a diff", before: syncs, after: syncs, mode: "auto", isReported: false },
])("reportTask() reports the failed plan of a push $name: $isReported", async (row) => {
  const { push, hasPosted } = await startScene(row.before, row.mode);
  const { task, job } = push(row.after);

  await reportTask(task, [job.publisher.redactor.text("No answer")], job);

  expect(hasPosted("failed")).toBe(row.isReported);
});

it("reportTask() resolves the notice when repaired settings turn out to have no automatic sync", async () => {
  const { push, hasPosted } = await startScene(broken);
  const failed = push(broken);
  await reportTask(failed.task, [failed.job.publisher.redactor.text("Invalid")], failed.job);

  const repaired = push(clusterSettings);
  await reportTask(repaired.task, [], repaired.job);

  expect(hasPosted("works again")).toBe(true);
});

it.each([
  { name: "with automatic sync", settings: syncs, isReported: true },
  { name: "without automatic sync", settings: clusterSettings, isReported: false },
])("closeRun() reports the lost plan job of a push $name: $isReported", async ({ settings, isReported }) => {
  const { push, hasPosted } = await startScene(settings);
  const { task, job, site } = push(settings);
  completeJob(site, addJob(site, { name: "plan", labels: ["talos"], environment: "", steps: [] }), "failure");

  await closeRun(task, job);

  expect(hasPosted("failed")).toBe(isReported);
});
