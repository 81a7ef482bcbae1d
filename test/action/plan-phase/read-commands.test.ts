import { describe, expect, it } from "vitest";
import { openCommand } from "../../../src/action/command/command-context.ts";
import { answerLine } from "../../../src/action/plan-phase/answer-line.ts";
import { startRequestScene } from "../../support/request-scene.ts";

async function answer(line: string, cluster?: string) {
  const { comment, issue, run } = await startRequestScene();
  const job = run();
  const event = { author: comment.user, lines: [line], pullRequest: issue.number, cluster };
  return answerLine(line, 1, openCommand(event, job.repository), job);
}

describe("answerLine()", () => {
  it("answers `whoami`", async () => {
    expect((await answer("whoami")).answers).toEqual([expect.not.objectContaining({ kind: "error" })]);
  });

  it.each([
    {
      name: "two operations in one comment",
      lines: ["reboot talos-m01", "reboot talos-m02"],
      code: "several_operations",
    },
    {
      name: "an approval beside an operation",
      lines: [`approve ${"0".repeat(32)}`, "reboot talos-m02"],
      code: "several_operations",
    },
    { name: "a command that names another commit", lines: ["reboot talos-m02 @0123abc"], code: "head_moved" },
  ])("refuses $name", async ({ lines, code }) => {
    const { comment, issue, run } = await startRequestScene();
    const job = run();
    const context = openCommand({ author: comment.user, lines, pullRequest: issue.number }, job.repository);

    for (const [index, line] of lines.entries()) {
      expect((await answerLine(line, index + 1, context, job)).answers).toMatchObject([{ error: { code } }]);
    }
  });

  it("uses the cluster of a dispatch for a read-only command", async () => {
    expect((await answer("schematic talos-m02", "other")).answers).toMatchObject([
      { error: { code: "cluster_unknown" } },
    ]);
  });
});
