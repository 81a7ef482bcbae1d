import { expect, it, vi } from "vitest";
import type { Job } from "../../../src/action/job/open-job.ts";
import { dashboardOf } from "../../../src/action/job/post-problem.ts";
import type { ClusterDiff } from "../../../src/action/plan-phase/present-diff.ts";
import { reportDrift } from "../../../src/action/plan-phase/report-drift.ts";
import { updateDashboard } from "../../../src/adapters/github/dashboard-issue.ts";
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
  const comparison = { cluster, sha, settingsSha: sha, notifiesUsers: true };
  // Only the plan is read from the diff.
  await reportDrift({ kind: "planned", result } as unknown as ClusterDiff, comparison, job);

  expect(notify.mock.calls.map(([{ text }]) => text)).toEqual(texts);
});

it.each([
  { nodes: "all", branch: "main", resolves: true, sections: { git: expect.any(String), told: "" } },
  { nodes: "controlplane", branch: "main", resolves: true, sections: { told: "" } },
  { nodes: "controlplane w1", branch: "main", resolves: true, sections: { git: expect.any(String), told: "" } },
  { nodes: "w1", branch: "main", resolves: false, sections: { told: "<!-- m2 -->" } },
  { nodes: "all", branch: "change", resolves: false, sections: undefined },
])(
  "reportDrift() of $nodes on $branch resolves m2's notices: $resolves",
  async ({ nodes, branch, resolves, sections }) => {
    const { world, prepare, request } = await operateScene(syncing({}, {}));
    const { cluster, files } = request("sync");
    const { repository, run, sha, world: hub } = await startRequestScene();
    const opened = run({ "INPUT_GITHUB-TOKEN": hub.addWorkflowToken(repository, { issues: "write" }).value });
    const ports = portsOf(world, world.process("runner"), {});
    const job: Job = {
      ...opened,
      publisher: { ...opened.publisher, usersToMention: async () => ["alice"] },
      repository: { ...opened.repository, filesAt: () => files },
      connector: { ...opened.connector, withCluster: (_cluster, _files, work) => work(Object(ports), Object({})) },
    };
    const {
      publisher,
      repository: { github },
    } = job;
    const check = async (selector: string, settingsSha: string) => {
      const diff = { kind: "planned", showsDetails: true, drift: "clean", result: await prepare(`sync ${selector}`) };
      await reportDrift(Object(diff), { cluster, sha, settingsSha, notifiesUsers: true }, job);
      return publisher.dashboardSections.get(cluster.name);
    };

    world.at("m2").phase = "down";
    await updateDashboard(github, dashboardOf(cluster, { ...(await check("controlplane", sha)) }, publisher), calm);
    const drift = { key: cluster.name, title: "Drift", body: "m2 differs", nodes: ["m2"] };
    const { number = 0 } = await publishStickyIssue(github, drift, calm);
    publisher.dashboardSections.clear();
    world.at("m2").phase = "running";
    const notify = vi.spyOn(publisher, "notify");

    expect(await check(nodes, branch === "main" ? sha : "0".repeat(40))).toEqual(sections);
    expect(repository.issues.get(number)?.state).toBe(resolves ? "closed" : "open");
    expect(notify.mock.calls.map(([{ event }]) => event)).toEqual(resolves ? ["resolved"] : []);
  },
);
