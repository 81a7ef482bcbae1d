/** The main path, end to end: a comment upgrades a node, through the real bot, workflows and action. */

import { describe, expect, it } from "vitest";
import type { Comment, Repository } from "../simulators/github/state.ts";
import { approvalBy, statesIn } from "./support/comment-facts.ts";
import { startWhole } from "./support/whole-scene.ts";

const bot = "talos-chatops[bot]";
const action = "github-actions[bot]";
const reactions = ({ reactions: all }: Comment) => all.map(({ content, user }) => `${user.login} ${content}`);

/** GitHub records a deployment for the job that uses the environment. */
const deploymentsOf = ({ deployments }: Repository) =>
  [...deployments.values()].map(({ environment, statuses }) => `${environment} ${statuses.at(-1)?.state}`);

describe("/talos upgrade talos-m02", () => {
  it("upgrades the node after a review, and shows its progress on the pull request", async () => {
    const scene = await startWhole({ newProcesses: true });
    const { machine } = scene.cluster.node("talos-m02");
    const boot = machine.bootId;
    const comment = scene.say("/talos upgrade talos-m02");
    const run = await scene.inReview(comment);
    expect(reactions(comment)).toContain(`${bot} eyes`);
    const [plan] = scene.answersTo(comment);
    expect(statesIn(plan)).toEqual(["needs-approval"]);
    expect(machine.bootId).toBe(boot);
    await scene.approve(comment);
    expect(await scene.concluded(comment)).toBe("success");
    await scene.settled();
    expect(machine.bootId).not.toBe(boot);
    expect(machine).toMatchObject({ version: "v1.11.5", isUp: true, unschedulable: false });

    const answers = scene.answersTo(comment);
    expect(statesIn(answers)).toEqual(["done 1/1"]);
    expect(answers[0]).toContain(approvalBy("bob"));
    expect(answers[0]).toContain(`/acme/home-ops/actions/runs/${run.id}`);
    expect(deploymentsOf(scene.repository)).toEqual(["talos-main success"]);
    expect(reactions(comment)).toEqual([`${bot} eyes`, `${action} eyes`, `${action} rocket`, `${action} +1`]);
    expect(scene.runsOf(comment)).toHaveLength(1);
    scene.expectNoSecrets();
  });
});
