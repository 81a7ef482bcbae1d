import { describe, expect, it } from "vitest";
import { addReceipt, findUncompared } from "../../../src/action/plan-phase/add-receipt.ts";
import { presentDiff } from "../../../src/action/plan-phase/present-diff.ts";
import type { NodeDiff } from "../../../src/diff/node-diff.ts";
import { absentCode } from "../../../src/diff/note-absent.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { omissionNotice } from "../../../src/report/text/pack-pieces.ts";
import { invalidNode, plan, revision, unchangedNode, unreachableNode } from "../../support/plans.ts";
import { quietJob } from "../../support/quiet-job.ts";
import { mergeScene, oneNode } from "../../support/world/merge-scene.ts";

interface Case {
  readonly name: string;
  readonly nodes?: readonly NodeDiff[];
  readonly shown?: { readonly summary: string } | { readonly showsDetails: boolean };
  readonly hasReceipt: boolean;
}

const target = { sha: revision, settingsSha: revision, pullRequest: 1, trusted: true, readBase: async () => undefined };
const cutOff = omissionNotice([{ name: "w1", text: "", wrappers: [] }], "the log");

function unreachableWith(code: typeof absentCode | "change_unknown") {
  const notes = [{ code, severity: "warning", message: "A note" }] as const;
  return unreachableNode("w1", { kind: "timeout", message: "no answer" }, { role: "worker", notes });
}

describe("addReceipt()", () => {
  it.each<Case>([
    { name: "signs a complete plan", hasReceipt: true },
    { name: "signs a plan with an absent worker", nodes: [unreachableWith(absentCode)], hasReceipt: true },
    { name: "skips a plan with an unreachable node", nodes: [unreachableWith("change_unknown")], hasReceipt: false },
    { name: "skips a plan with an invalid node", nodes: [invalidNode("w1", "Invalid YAML")], hasReceipt: false },
    { name: "skips a plan that shows only counts", shown: { showsDetails: false }, hasReceipt: false },
    { name: "skips a plan whose job summary is truncated", shown: { summary: cutOff }, hasReceipt: false },
  ])("$name", async ({ nodes = [], shown, hasReceipt }) => {
    const { configs } = await (await mergeScene(oneNode)).plan("sync");
    const { inputs, publisher } = quietJob();
    const redactor = createRedactor();
    const made = plan([unchangedNode("m1"), ...nodes]);
    const diff = presentDiff({ plan: made, safe: redactor.plan(made), configs, redactor }, inputs, publisher);

    const { check } = addReceipt(Object.assign(diff, shown), target, []);
    expect(check.summary.includes(" receipt ")).toBe(hasReceipt);
  });
});

it("findUncompared() lists a node whose changes are withheld", () => {
  const safe = createRedactor().plan(plan([unchangedNode("m1")]));
  const nodes = safe.nodes.map(({ name }) => ({ kind: "withheld", name, changes: 1, notes: [] }) as const);
  expect(findUncompared({ ...safe, nodes })).toMatchObject([{ name: "m1" }]);
});
