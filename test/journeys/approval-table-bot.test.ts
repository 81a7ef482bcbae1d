/** One test for each cell of the table "Who has to approve" in docs/internals/security.md. */
import { beforeAll, describe, expect, it } from "vitest";
import { runsAllCases } from "../support/all-cases.ts";
import { approvedBy, configure, reboot, refused, speed, started, watch } from "../support/approval-table.ts";
import { startWhole, type WholeScene } from "../support/whole-scene.ts";

describe("approval with the bot", () => {
  let scene: WholeScene;
  beforeAll(async () => {
    scene = await startWhole({ speed });
  });

  function review(): void {
    const waiting = [...scene.repository.runs.values()].filter(({ status }) => status === "waiting");
    for (const run of waiting) scene.world.review(run, "talos-main", "bob", "approved");
  }

  function comment(): void {
    const summary = [...scene.repository.checkRuns.values()].findLast(({ name }) => name.includes(reboot))?.output
      .summary;
    scene.say(summary?.match(/\/talos approve \w{32}/)?.[0] ?? "", { author: "carol" });
  }

  describe.each([
    { way: "a comment", sample: ["comment"], give: () => scene.say(`/talos ${reboot}`) },
    {
      way: "a label",
      sample: ["environment", "none"],
      give: () => scene.world.addLabel(scene.issue, "talos/reboot/talos-m02", "alice"),
    },
  ])("of $way", ({ sample, give }) => {
    const cells = [
      { change: "environment", reviewers: ["bob"], approve: review, result: approvedBy("bob") },
      { change: "environment", reviewers: [], result: refused("approval_unavailable") },
      { change: "comment", reviewers: [], approve: comment, result: approvedBy("carol") },
      { change: "none", reviewers: [], result: started },
    ];
    // Every run has all refusals, and each kind of approval in one of the ways.
    const tried = cells.filter(({ change, result }) => runsAllCases || result.reboots === 0 || sample.includes(change));

    it.each(tried)("with $change and reviewers $reviewers", async ({ change, reviewers, approve, result }) => {
      configure(scene, change, reviewers);
      const happened = watch(scene);
      give();
      await scene.settled();
      approve?.();
      await scene.settled();
      expect(happened()).toEqual(result);
    });
  });
});
