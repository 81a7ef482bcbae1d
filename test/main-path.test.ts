/** The main path, end to end: a comment upgrades a node, through the real bot, workflows and action. */

import { describe, expect, it } from "vitest";
import type { CheckRun, Comment, Repository } from "../simulators/github/state.ts";
import { statesIn } from "./support/comment-facts.ts";
import { startWhole, type WholeScene } from "./support/whole-scene.ts";

const bot = "talos-chatops[bot]";
const reactions = ({ reactions: all }: Comment) => all.map(({ content, user }) => `${user.login} ${content}`);

/** The statuses that the bot set on the check run, in order. */
function statusesOf({ server }: WholeScene, { id, externalId }: CheckRun): readonly unknown[] {
  const told = server.requests
    .filter(({ method, path }) => (method === "POST" || method === "PATCH") && path.includes("/check-runs"))
    .map(({ body, path }) => ({ path, ...JSON.parse(body) }))
    .filter(({ external_id: key, path }) => key === externalId || path.endsWith(`/check-runs/${id}`));
  const statuses = told.map(({ status }) => status).filter((status) => status !== undefined);
  return statuses.filter((status, index) => status !== statuses[index - 1]);
}

const deploymentsOf = ({ deployments }: Repository) =>
  [...deployments.values()].map(({ environment, statuses }) => `${environment} ${statuses.at(-1)?.state}`);

describe("/talos upgrade talos-m02", () => {
  it("upgrades the node after a review, and shows its progress on the pull request", async () => {
    const scene = await startWhole({ newProcesses: true });
    const { machine } = scene.cluster.node("talos-m02");
    const boot = machine.bootId;
    const comment = scene.say("/talos upgrade talos-m02");
    const request = await scene.requestOf(comment);
    expect(request.check).toMatchObject({ name: "talos upgrade talos-m02", headSha: scene.issue.pull?.headSha });
    const run = await scene.inReview(request);
    await scene.until(() => request.check.output.title?.includes("bob"));
    expect(reactions(comment)).toEqual([`${bot} eyes`]);
    const [plan] = scene.answersTo(comment);
    expect(statesIn(plan)).toEqual(["needs-approval"]);
    expect(machine.bootId).toBe(boot);
    await scene.approve(request);
    expect(await scene.concluded(request)).toBe("success");
    await scene.settled();
    expect(machine.bootId).not.toBe(boot);
    expect(machine).toMatchObject({ version: "v1.11.5", isUp: true, unschedulable: false });

    const { output } = request.check;
    expect(statusesOf(scene, request.check)).toEqual(["queued", "in_progress", "completed"]);
    expect(output.summary).toContain("**bob**");
    expect(output.summary).toContain(`/acme/home-ops/actions/runs/${run.id}`);
    expect(new Set(deploymentsOf(scene.repository))).toEqual(new Set(["talos-main success"]));
    expect(reactions(comment)).toEqual(["eyes", "rocket", "+1"].map((content) => `${bot} ${content}`));
    expect(await scene.notesOf(request)).toMatchObject([
      { phase: "plan", outcome: "planned", approval: "environment" },
      { phase: "operate", outcome: "succeeded" },
    ]);
    expect(scene.runsOf(request)).toHaveLength(1);
    scene.expectNoSecrets();
  });
});
