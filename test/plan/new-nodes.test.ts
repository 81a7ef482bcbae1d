import { expect, test } from "vitest";
import { renderTerminal } from "../../src/report/plan/render-terminal.ts";
import { summarizePlan } from "../../src/report/plan/summarize-plan.ts";
import { diff } from "../support/plan-modes.ts";

const file = { "w2.yaml": "machine: { type: worker }" };

test.each(["pull request", "offline"] as const)(
  "a plan (%s) names a new node that the settings don't list",
  async (mode) => {
    const plan = await diff(mode, file);

    expect(summarizePlan(plan).headline).toContain("1 new node");
    expect(renderTerminal(plan, { color: false, width: 300 })).toMatch(/New node: w2.*chatops init.*join w2/s);
  },
);

test("neither an older unlisted file nor a node that is off is a new node", async () => {
  const plan = await diff("pull request", {}, file, { off: "w1" });

  expect(summarizePlan(plan).headline).not.toContain("new node");
});
