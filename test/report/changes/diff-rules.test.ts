import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { SafePlan } from "../../../src/diff/redaction/redacted.ts";
import { renderOperationPlan } from "../../../src/report/operation/render-operation-plan.ts";
import { checkRunOutput } from "../../../src/report/plan/check-run-output.ts";
import { renderComment, renderSummary } from "../../../src/report/plan/render-comment.ts";
import { renderTerminal } from "../../../src/report/plan/render-terminal.ts";
import { sampleRuns } from "../../support/sample-in-fast-run.ts";
import { operationPlan } from "../operation/operation-cases.ts";
import { findMisplacedLines } from "./find-misplaced-lines.ts";
import { applyChange, bare, type Outcome, randomChange } from "./random-edits.ts";
import { nodeNames, planFiles, planNodes, readMarkdown, readTerminal, type ShownSection } from "./read-diffs.ts";

const outputs: Readonly<Record<string, (plan: SafePlan) => readonly ShownSection[]>> = {
  comment: (plan) => readMarkdown(renderComment(plan, {}).join("")),
  "check run": (plan) => readMarkdown(checkRunOutput(plan, {}).text),
  "job summary": (plan) => readMarkdown(renderSummary(plan, {})),
  "operation's plan": (plan) => readMarkdown(renderOperationPlan({ ...operationPlan(), plan }, {}).join("")),
  terminal: (plan) => readTerminal(renderTerminal(plan, { color: false, width: 120 })),
};

/** Subtracts one multiset of lines from another. */
function without(lines: readonly string[], others: readonly string[]): readonly string[] {
  const rest = [...lines];
  for (const line of others) if (rest.includes(line)) rest.splice(rest.indexOf(line), 1);
  return rest;
}

function expectLines(sections: readonly ShownSection[], name: string, { changed, moved, items }: Outcome): void {
  const hunks = sections.filter(({ nodes }) => nodes.includes(name)).flatMap((section) => section.hunks);
  const signed = hunks.flatMap(({ lines }) => lines.filter((line) => !line.startsWith(" ")).map(bare));

  // A moved item is shown whole, which also includes the edits within it.
  const extra = without(signed, changed);
  expect(without(changed, signed), "changed lines that are missing").toEqual([]);
  expect(without(extra, moved), "unchanged lines with a sign").toEqual([]);

  const textsWith = (sign: string) => extra.flatMap((line) => (line.startsWith(sign) ? line.slice(1) : [])).sort();
  expect(textsWith("+"), "a moved item is both removed and added").toEqual(textsWith("-"));
  expect(extra.length > 0, "a moved item is shown").toBe(moved.length > 0);

  const texts = hunks.map(({ lines }) => lines.map(bare).join("\n"));
  for (const item of items) expect(texts).toContainEqual(expect.stringContaining(item.join("\n")));
}

function expectTitles(sections: readonly ShownSection[]): void {
  let openLines = 0;
  for (const { title, nodes, hunks, isOpen } of sections) {
    expect(title).toMatch(/ [1-9]\d* changes?/);
    expect(nodes, title).toEqual([...new Set(nodes)]);
    expect(nodes, title).not.toEqual([]);

    const { length } = hunks.flatMap(({ lines }) => lines);
    expect(isOpen || openLines + length > 50, "only collapsed because of its size").toBe(true);
    openLines += isOpen ? length : 0;
  }
}

describe.each([
  { kind: "node", plan: planNodes },
  { kind: "file", plan: planFiles },
])("a diff per $kind", ({ plan }) => {
  it("shows each changed line for exactly its nodes, and keeps list items whole, in every output", async () => {
    await fc.assert(
      fc.property(randomChange, async (change) => {
        const outcomeOf = (name: string) => applyChange(change, name);
        const safePlan = await plan(outcomeOf);
        for (const read of Object.values(outputs)) {
          const sections = read(safePlan);
          expectTitles(sections);
          for (const name of nodeNames) expectLines(sections, name, outcomeOf(name));
        }
      }),
      { numRuns: sampleRuns(300) },
    );
  });

  it("says where each changed line is, in its breadcrumb or in the lines above it", async () => {
    await fc.assert(
      fc.property(randomChange, async (change) => {
        const sections = readMarkdown(renderComment(await plan((name) => applyChange(change, name)), {}).join(""));
        for (const name of nodeNames) {
          const hunks = sections.filter(({ nodes }) => nodes.includes(name)).flatMap((section) => section.hunks);
          expect(hunks.flatMap((hunk) => findMisplacedLines(hunk, applyChange(change, name)))).toEqual([]);
        }
      }),
      { numRuns: sampleRuns(300) },
    );
  });
});
