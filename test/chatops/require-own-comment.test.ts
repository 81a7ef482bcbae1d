import { assert, expect, it } from "vitest";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { requireOwnComment } from "../../src/chatops/require-own-comment.ts";

const approve = `approve ${"a".repeat(32)}`;

function checkFirstLine(first: string, second: string): void {
  const parsed = parseCommand(first);
  assert(parsed.kind === "command");
  requireOwnComment(parsed.command, [first, second]);
}

it.each([
  ["reboot m1", "reboot m2"],
  ["reboot m1", "rebot m2"],
  ["reboot m1", "reset m2 --confirm m2"],
  ["reboot m1", approve],
  [approve, "reboot m1"],
])("requireOwnComment() refuses `%s` together with `%s`", (first, second) => {
  expect(() => checkFirstLine(first, second)).toThrow(expect.objectContaining({ code: "several_operations" }));
});

it.each([
  ["reboot m1", "status"],
  ["abort", "reboot m1"],
])("requireOwnComment() accepts `%s` together with `%s`", (first, second) => {
  expect(() => checkFirstLine(first, second)).not.toThrow();
});
