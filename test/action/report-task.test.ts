import { expect, it } from "vitest";
import { reportTask } from "../../src/action/report-task.ts";
import { allPermissions } from "../support/github.ts";
import { clusterSettings, startRequestScene } from "../support/request-scene.ts";

const syncs = `${clusterSettings}    onMerge: sync\n`;

it.each([
  { name: "with automatic sync", settings: syncs, mode: "sync", isReported: true },
  { name: "with unreadable settings", settings: "clusters: [", mode: "sync", isReported: true },
  { name: "without automatic sync", settings: clusterSettings, mode: "sync", isReported: false },
  { name: "that only gets a diff", settings: syncs, mode: "auto", isReported: false },
])("reportTask() reports the failed plan of a push $name: $isReported", async ({ settings, mode, isReported }) => {
  const { world, repository, settle, run, sha, server } = await startRequestScene();
  settle(settings);
  const job = run({ INPUT_MODE: mode, "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, allPermissions).value });

  const push = { kind: "commit", trigger: "push", sha, onDefaultBranch: true } as const;
  const publisher = { ...job.publisher, usersToMention: async () => ["alice"] };
  await reportTask(push, [publisher.redactor.text("No answer")], { ...job, publisher });

  expect(JSON.stringify(server.requests).includes("The automatic sync failed")).toBe(isReported);
});
