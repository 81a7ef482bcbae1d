import { expect, it, vi } from "vitest";
import type { Job } from "../../../src/action/job/open-job.ts";
import type { ClusterDiff } from "../../../src/action/plan-phase/present-diff.ts";
import { reportDrift } from "../../../src/action/plan-phase/report-drift.ts";
import { publishStickyIssue } from "../../../src/adapters/github/sticky-issue.ts";
import { calm } from "../../support/github.ts";
import { startRequestScene } from "../../support/request-scene.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { syncing } from "../../support/world/sync-configs.ts";

it.each([
  { recovers: false, texts: [expect.stringContaining("3 of 4 nodes")] },
  { recovers: true, texts: [] },
])("reportDrift() reports an unreachable node unless it has recovered ($recovers)", async ({ recovers, texts }) => {
  const { world, prepare, request } = await operateScene(syncing({}, {}));
  const { cluster, files } = request("sync");
  world.at("m2").phase = "down";
  const result = await prepare("sync");
  if (recovers) world.at("m2").phase = "running";

  const { run, sha } = await startRequestScene();
  const opened = run({});
  const ports = portsOf(world, world.process("runner"), {});
  const job: Job = {
    ...opened,
    publisher: { ...opened.publisher, usersToMention: async () => ["alice"] },
    repository: { ...opened.repository, filesAt: () => files },
    connector: { ...opened.connector, withCluster: (_cluster, _files, work) => work(Object(ports), Object({})) },
  };
  const notify = vi.spyOn(job.publisher, "notify");
  // Only the plan is read from the diff.
  await reportDrift({ kind: "planned", result } as unknown as ClusterDiff, { cluster, sha, notifiesUsers: true }, job);

  expect(notify.mock.calls.map(([{ text }]) => text)).toEqual(texts);
});

it.each([
  { line: "sync", isPartial: false, state: "closed" },
  { line: "sync w1", isPartial: true, state: "open" },
])("reportDrift() leaves the drift of m2 $state after a clean plan of $line", async ({ line, isPartial, state }) => {
  const { prepare, request } = await operateScene(syncing({}, {}));
  const { cluster } = request(line);
  const diff = { kind: "planned", result: await prepare(line) } as unknown as ClusterDiff;

  const { connect, repository, run, sha } = await startRequestScene();
  const github = connect();
  const drift = { key: cluster.name, title: "Drift", body: "m2 differs", nodes: ["m2"] };
  const { number = 0 } = await publishStickyIssue(github, drift, calm);
  const opened = run({});
  const job = { ...opened, repository: { ...opened.repository, github } };
  await reportDrift(diff, { cluster, sha, notifiesUsers: true, isPartial }, job);

  expect(repository.issues.get(number)?.state).toBe(state);
});
