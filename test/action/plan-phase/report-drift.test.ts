import { expect, it, vi } from "vitest";
import type { Job } from "../../../src/action/job/open-job.ts";
import { dashboardOf } from "../../../src/action/job/post-problem.ts";
import { reportDrift } from "../../../src/action/plan-phase/report-drift.ts";
import { updateDashboard } from "../../../src/adapters/github/dashboard-issue.ts";
import { publishStickyIssue } from "../../../src/adapters/github/sticky-issue.ts";
import { calm } from "../../support/github.ts";
import { startRequestScene } from "../../support/request-scene.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { syncing } from "../../support/world/sync-configs.ts";

async function startDriftChecks() {
  const { world, prepare, request } = await operateScene(syncing({}, {}));
  const { cluster, files } = request("sync");
  const { repository, run, server, sha, world: hub } = await startRequestScene();
  const opened = run({ "INPUT_GITHUB-TOKEN": hub.addWorkflowToken(repository, { issues: "write" }).value });
  const ports = portsOf(world, world.process("runner"), {});
  const job: Job = {
    ...opened,
    publisher: { ...opened.publisher, usersToMention: async () => ["alice"] },
    repository: { ...opened.repository, filesAt: () => files },
    connector: { ...opened.connector, withCluster: (_cluster, _files, work) => work(Object(ports), Object({})) },
  };
  const { publisher } = job;
  const { github } = job.repository;
  const notify = vi.spyOn(publisher, "notify");

  /** Checks the selected nodes as a new job would, and returns its notices and its changes to the dashboard. */
  const check = async (selector: string, { branch = "main", afterDiff = () => {} } = {}) => {
    publisher.dashboardSections.clear();
    publisher.notifiedClusters.clear();
    notify.mockClear();
    const diff = { kind: "planned", showsDetails: true, drift: "clean", result: await prepare(`sync ${selector}`) };
    afterDiff();
    const settingsSha = branch === "main" ? sha : "0".repeat(40);
    await reportDrift(Object(diff), { cluster, sha, settingsSha, notifiesUsers: true }, job);

    const sections = publisher.dashboardSections.get(cluster.name);
    await updateDashboard(github, dashboardOf(cluster, { ...sections }, publisher), calm);
    return { sections, notices: notify.mock.calls.map(([notice]) => notice) };
  };
  return { world, cluster, repository, server, github, check };
}

it.each([
  { recovers: false, texts: [expect.stringContaining("3 of 4 nodes")] },
  { recovers: true, texts: [] },
])("reportDrift() reports an unreachable node unless it has recovered ($recovers)", async ({ recovers, texts }) => {
  const { world, check } = await startDriftChecks();
  world.at("m2").phase = "down";
  const afterDiff = () => {
    if (recovers) world.at("m2").phase = "running";
  };

  const { notices } = await check("all", { afterDiff });

  expect(notices.map(({ text }) => text)).toEqual(texts);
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
    const { world, cluster, repository, github, check } = await startDriftChecks();
    world.at("m2").phase = "down";
    await check("controlplane");
    const drift = { key: cluster.name, title: "Drift", body: "m2 differs", nodes: ["m2"] };
    const { number = 0 } = await publishStickyIssue(github, drift, calm);
    world.at("m2").phase = "running";

    const checked = await check(nodes, { branch });

    expect(checked.sections).toEqual(sections);
    expect(repository.issues.get(number)?.state).toBe(resolves ? "closed" : "open");
    expect(checked.notices.map(({ event }) => event)).toEqual(resolves ? ["resolved"] : []);
  },
);

it.each(["never", "when m2 fails", "when w1 fails", "when w1 recovers"])(
  "partial checks resolve two outages only after both, if the dashboard is unreadable %s",
  async (unreadable) => {
    const { world, server, check } = await startDriftChecks();
    const refuseNextLookup = () =>
      server.faults.add({ method: "GET", path: /\/issues(\?|$)/, fault: { kind: "status", status: 403 } });
    world.at("m2").phase = "down";
    if (unreadable === "when m2 fails") refuseNextLookup();
    await check("controlplane");

    world.at("w1").phase = "down";
    if (unreadable === "when w1 fails") refuseNextLookup();
    expect((await check("w1")).notices).toMatchObject([{ event: "failed" }]);

    world.at("w1").phase = "running";
    if (unreadable === "when w1 recovers") refuseNextLookup();
    expect((await check("w1")).notices).toEqual([]);

    world.at("m2").phase = "running";
    await check("controlplane");
    expect((await check("w1")).notices).toMatchObject([{ event: "resolved" }]);
  },
);
