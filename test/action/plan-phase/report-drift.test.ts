import { expect, it, vi } from "vitest";
import type { Job } from "../../../src/action/job/open-job.ts";
import type { ClusterDiff } from "../../../src/action/plan-phase/present-diff.ts";
import { reportDrift } from "../../../src/action/plan-phase/report-drift.ts";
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
