import { expect, it } from "vitest";
import { correctComments } from "../../src/action/dashboard/correct-comments.ts";
import { findClusters } from "../../src/action/job/find-clusters.ts";
import { commandTitle, openStates } from "../../src/report/operation/command-status.ts";
import { allPermissions } from "../support/github.ts";
import { startRequestScene } from "../support/request-scene.ts";

const command = "reboot talos-m02";

it.each([
  { key: "operation a", shown: openStates.running, run: 1, state: "succeeded", expected: "✅ done" },
  { key: "operation a", shown: openStates.running, run: 1, state: "interrupted", expected: "🛑 interrupted" },
  { key: "command 1", shown: openStates.starts, run: 1, state: "failed", expected: "❌ failed" },
  { key: "operation a", shown: openStates.running, run: 1, state: "running", expected: openStates.running },
  { key: "operation a", shown: openStates.running, run: 2, state: "paused", expected: openStates.running },
  { key: "operation a", shown: "❌ failed", run: 1, state: "succeeded", expected: "❌ failed" },
] as const)("correctComments() shows $expected for $shown in run $run, after run 1 is $state", async (row) => {
  const { world, repository, issue, run } = await startRequestScene();
  const job = run({ "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, allPermissions).value });
  const runs = `${job.publisher.links.repositoryUrl}/actions/runs`;
  const title = `## ${commandTitle({ command, cluster: "main" })}: `;
  await job.publisher.comment({ number: issue.number, key: row.key }, [
    `${title}${row.shown}\n\n[run](${runs}/${row.run})`,
  ]);

  const entry = { id: "a", command, url: `${runs}/1`, pullRequest: issue.number, state: row.state };
  for (const cluster of await findClusters("main", job)) await correctComments([entry], cluster, job);

  expect(issue.comments.slice(1).map(({ body }) => body)).toEqual([expect.stringContaining(title + row.expected)]);
});
