/** One test for each cell of the table "Who has to approve" in docs/internals/security.md, and attempts to get around it. */

import { beforeAll, describe, expect, it } from "vitest";
import { runsAllCases } from "../support/all-cases.ts";
import { approvedBy, configure, reboot, refused, shutdown, speed, started, watch } from "../support/approval-table.ts";
import { type ChatopsScene, startChatops } from "../support/chatops-scene.ts";
import { approvalBy } from "../support/comment-facts.ts";

describe("approval without the bot", () => {
  let scene: ChatopsScene;
  beforeAll(async () => {
    scene = await startChatops({ speed });
  });

  describe.each([
    { way: "a comment", sample: ["environment"], give: () => scene.answer(scene.say(`/talos ${reboot}`)) },
    {
      way: "Run workflow",
      sample: ["none"],
      give: () => scene.dispatch({ command: reboot, "pull-request": `${scene.issue.number}` }),
    },
  ])("of $way", ({ sample, give }) => {
    const cells = [
      { change: "environment", reviewers: ["bob"], result: approvedBy("bob") },
      { change: "environment", reviewers: [], result: refused("approval_unavailable") },
      { change: "comment", reviewers: ["bob"], result: refused("approval_unavailable") },
      { change: "none", reviewers: [], result: started },
    ];
    // Every run has all refusals, and each kind of approval in one of the ways.
    const tried = cells.filter(({ change, result }) => runsAllCases || result.reboots === 0 || sample.includes(change));

    it.each(tried)("with $change and reviewers $reviewers", async ({ change, reviewers, result }) => {
      configure(scene, change, reviewers);
      const happened = watch(scene);
      await give();
      expect(happened()).toEqual(result);
    });
  });

  it("offers the three options if the environment doesn't exist", async () => {
    configure(scene, "environment", []);
    scene.repository.environments.clear();
    const { comments, jobs } = await scene.answer(scene.say(`/talos ${reboot}`));
    expect(comments).toEqual([
      expect.stringMatching(/talos-main.*\/talos approve.*change: none.*approval_unavailable/s),
    ]);
    expect(jobs.at(-1)?.state).toBe("skipped");
  });

  it("runs neither of two operations in one comment", async () => {
    configure(scene, "environment", ["bob"]);
    const { comments } = await scene.answer(scene.say(`/talos ${reboot}\n/talos ${shutdown}`, { role: "admin" }));
    expect(scene.cluster.node("talos-m03").machine.power).toBe("on");
    expect(comments.join()).toContain("several_operations");
    expect(comments.join()).not.toContain(approvalBy("bob"));
  });
});
