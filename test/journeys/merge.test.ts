/** From Renovate's pull request to a changed cluster, through the example workflows and the built bundles. */

import { describe, expect, it } from "vitest";
import { letTimePass } from "../../playground/playground-repository.ts";
import type { JobResult, RunnerOptions } from "../../simulators/runner/run-workflow.ts";
import { bundles } from "../support/bundles.ts";
import { approvalBy, forecastOf, mentionIn, statesIn } from "../support/comment-facts.ts";
import { dashboardsOf } from "../support/dashboard.ts";
import { beforeUpdate, openRenovatePull } from "../support/open-renovate-pull.ts";
import { startWhole } from "../support/whole-scene.ts";

const hourMs = 3_600_000;
const clockIn = (hours: number) => new Date(Date.now() + hours * hourMs).toISOString().slice(11, 16);
const window = `    windows: [{ from: "${clockIn(-1)}", to: "${clockIn(2)}", timezone: UTC }]\n`;
const beforeWindow = {
  environment: { NODE_OPTIONS: `--import=data:text/javascript,const{now}=Date;Date.now=()=>now()-${3 * hourMs}` },
};
const states = (jobs: readonly JobResult[]) => jobs.map(({ job, state }) => `${job} ${state}`);

async function start(settings = "") {
  const scene = await startWhole({
    drift: beforeUpdate,
    speed: 200,
    settings: (text) => `${text}    onMerge: sync\n${settings}`,
  });
  const pull = await openRenovatePull(scene, bundles);
  // The tests choose each run's clock, so no job may start the scheduled workflow.
  scene.repository.disabledWorkflows.add(".github/workflows/sync.yaml");
  const review: NonNullable<RunnerOptions["review"]> = async (run, environment) =>
    scene.world.review(run, environment, "bob", "approved");
  return {
    scene,
    pull,
    review,
    lastComment: () => pull.issue.comments.at(-1)?.body,
    versions: () => scene.cluster.nodes.map(({ machine }) => machine.booted.version),
  };
}

describe.concurrent("Renovate's pull request", () => {
  it("upgrades three nodes in the window after its merge", async () => {
    const { scene, pull, lastComment, versions } = await start(window);
    await pull.plan();
    expect(lastComment()).toMatch(/v1\.11\.4.* → .*v1\.11\.5/);
    expect(lastComment()).toContain(forecastOf("sync"));
    expect(lastComment()).toMatch(/\*\*\. \D+`talos-m02`.*`talos-m01`\D+12 min/);

    expect(states(await pull.merge("squash", beforeWindow))).toEqual(["plan done", "operate done"]);
    expect(statesIn(lastComment())).toEqual(["scheduled"]);
    expect(scene.cluster.writes()).toEqual([]);

    scene.world.mergePullRequest(scene.openPull("docs", { "README.md": "Unrelated" }), "mallory");
    expect(states(await pull.schedule()).slice(-2)).toEqual(["plan done", "operate done"]);
    expect(versions()).toEqual(["v1.11.5", "v1.11.5", "v1.11.5"]);
    expect(statesIn(lastComment())).toEqual(["done 3/3"]);
    expect(lastComment()).toContain(approvalBy("bob"));
    expect(pull.issue.comments).toHaveLength(2);
    expect([...scene.repository.checkRuns.values()]).toContainEqual(
      expect.objectContaining({ name: "talos sync / main", conclusion: "success" }),
    );

    await scene.answered(scene.say("/talos diff", { on: pull.issue }));
    const outputs = scene.runner.finished.map(({ step }) => step?.outputs["changed"]);
    expect(outputs.filter(Boolean).at(-1)).toBe("false");
    scene.expectNoSecrets();
  });

  it("needs a review if no reviewer has merged it, and reports a failure", async () => {
    const { scene, pull, review, lastComment } = await start();
    await pull.plan();
    for (const node of scene.cluster.nodes) await node.setFault({ kind: "pull-denied" });
    const jobs = await pull.merge(
      "rebase",
      {
        async review(...waiting) {
          expect(statesIn(lastComment())).toEqual(["needs-approval"]);
          expect(mentionIn(lastComment()), "no reviewer of the environment has merged it").toMatch(
            /@alice.*talos\W+main/,
          );
          expect(scene.cluster.writes()).toEqual([]);
          await review(...waiting);
        },
      },
      "alice",
    );
    expect(jobs.at(-1)).toMatchObject({ environment: "talos-main", state: "failed" });
    expect(lastComment()).toMatch(/❌ @alice @bob \*\*.*sync .*main/);
    expect(statesIn(pull.issue.comments.map(({ body }) => body))).not.toContain("needs-approval");
    expect(dashboardsOf(scene)[0]?.body).toContain("❌ `sync`");
  });

  it("turns red after a failed trial, and its merge then touches no node", async () => {
    const { scene, pull, lastComment } = await start("    approvals: { change: none }\n");
    await scene.bot.stop();
    await pull.plan();
    const [plan] = pull.issue.comments;
    expect(plan?.body).toContain(forecastOf("sync"));

    const node = scene.cluster.node("talos-m02");
    node.machine.faults.set({ kind: "rolled-back" });
    letTimePass(scene.repository);
    await pull.say("/talos upgrade talos-m02");
    expect([...scene.repository.checkRuns.values()].filter(({ name }) => name === "talos sync / main")).toMatchObject([
      { headSha: pull.issue.pull?.headSha, conclusion: "failure" },
    ]);
    expect(plan?.body).toContain(forecastOf("ask"));

    node.repair("rolled-back");
    const writes = scene.cluster.writes().length;
    const jobs = await pull.merge("squash", {}, "renovate[bot]");
    expect(states(jobs.filter(({ state }) => state !== "skipped"))).toEqual(["plan done"]);
    expect(lastComment()).toContain("change_failed_before");
    expect(dashboardsOf(scene)[0]?.body.split("<!-- nodes -->")[0]).toMatch(
      /v1\.11\.5 .* talos-m02.*\/actions\/runs\//,
    );
    expect(scene.cluster.writes()).toHaveLength(writes);
  });

  it("is merged by Renovate after a review, synced early through the bot, and paused for a newer merge", async () => {
    const { scene, pull, versions } = await start(`${window}    approvals: { change: comment }\n`);
    await pull.plan();
    scene.world.reviewPullRequest(pull.issue, { author: "alice", state: "APPROVED" });
    await pull.merge("squash", beforeWindow, "renovate[bot]");
    const waiting = pull.issue.comments.at(-1);
    expect(statesIn(waiting?.body)).toEqual(["scheduled"]);
    expect(waiting?.body).toContain(approvalBy("alice"));

    Object.assign(scene.repository.activity[0] ?? {}, { timestamp: new Date(0).toISOString() });
    const approve = await scene.approvalCommandFor(scene.say("/talos sync --now", { on: pull.issue }));
    expect(scene.cluster.writes()).toEqual([]);
    const own = pull.issue.comments.at(-1);
    const approval = scene.say(approve, { on: pull.issue, author: "bob" });
    await scene.until(() => versions().includes("v1.11.5") || scene.runsOf(approval)[0]?.status === "completed");
    scene.world.mergePullRequest(scene.openPull("newer", { "talos/notes.md": "Newer" }), "alice");

    expect(await scene.concluded(approval)).toBe("success");
    expect(own?.body).toMatch(/^## [^\n]*⏸️.*`superseded`/ms);
    expect(own?.body).toContain(approvalBy("bob"));
    expect(versions()).toContain("v1.11.4");
    expect(statesIn(waiting?.body)).toEqual(["replaced"]);
  });
});
