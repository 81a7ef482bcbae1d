/** The notice after a merge offers a command, so it has to show what that command does. */

import { expect, it } from "vitest";
import { postMergeNotice } from "../../src/action/command/post-merge-notice.ts";
import { errorsOf } from "../../src/health/gate.ts";
import type { MergeHistory } from "../../src/operations/on-merge/merge-ports.ts";
import { followMerges } from "../../src/operations/on-merge/on-merge.ts";
import { startRequestScene } from "../support/request-scene.ts";
import { copyCommand } from "../support/shown-commands.ts";
import { storageChecks } from "../support/world/cluster-to-repair.ts";
import { nodesNamed } from "../support/world/lacking.ts";
import { Longhorn } from "../support/world/longhorn.ts";
import { mergeScene } from "../support/world/merge-scene.ts";

/** Merges a Talos version with `onMerge: ask` while m2 is unhealthy, and returns the notice. */
async function mergeDespiteDamage(talos: string, { isReviewed = false } = {}) {
  const settings = `    checks: ${JSON.stringify(storageChecks)}\n`;
  const scene = await mergeScene({ nodes: nodesNamed("m1", "m2", "m3"), settings });
  const { world } = scene;
  new Longhorn(world);
  scene.cluster = { ...scene.cluster, onMerge: "ask" };
  if (isReviewed) {
    const approvals = { ...scene.cluster.approvals, change: "environment" } as const;
    scene.cluster = { ...scene.cluster, approvals, environment: "prod" };
    world.at("m3").pods = world.at("m3").pods.map((pod) => ({ ...pod, owner: undefined }));
  }
  world.at("m2").kubeletReady = false;
  scene.merge(await scene.open({ talos }));

  const github = await startRequestScene();
  const token = github.world.addWorkflowToken(github.repository, {
    pull_requests: "write",
    checks: "write",
    actions: "read",
  });
  github.world.addEnvironment(github.repository, "prod", { reviewers: [github.world.addUser("alice")] });
  const { repository, publisher } = github.run({ "INPUT_GITHUB-TOKEN": token.value });
  const context = scene.contextOf(scene.process());
  let posting = async () => {};
  const notify: MergeHistory["notify"] = (to, notice, plan) => {
    const request = {
      to: { by: to.by, pull: { number: github.issue.number } },
      notice,
      plan,
      offersReview: isReviewed,
    };
    posting = () => postMergeNotice({ ...request, cluster: scene.cluster }, repository, publisher);
    return Promise.resolve();
  };
  await world.time.pass(followMerges({ ...context, history: { ...context.history, notify } }));
  // Post afterward, because the virtual clock doesn't wait for GitHub.
  await posting();
  return { scene, notice: github.issue.comments.at(-1)?.body ?? "" };
}

it("shows the repair that the command makes, and offers a command that starts it", async () => {
  const { scene, notice } = await mergeDespiteDamage("v1.13.9");
  expect(notice).toMatch(/This is a repair: it starts with m2/);
  expect(notice).not.toMatch(/--allow|waits until this is resolved/);

  const command = copyCommand(notice, "sync").replace("/talos ", "");
  expect(errorsOf((await scene.plan(command)).findings)).toEqual([]);
});

it("names the risk of each flag in its command", async () => {
  const { notice } = await mergeDespiteDamage("v1.13.7");
  expect(notice).toMatch(/--allow downgrade @plan-\w+\n```\n\n.*`--allow downgrade` accepts this risk: Talos/);
});

it("offers no ID for a command whose plan it doesn't show", async () => {
  const { notice } = await mergeDespiteDamage("v1.13.9", { isReviewed: true });
  expect(notice).toMatch(/To approve.*drain_loses_data/s);
  expect(copyCommand(notice, "sync")).not.toContain("@plan-");
});
