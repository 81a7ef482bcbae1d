import { expect, test } from "vitest";
import { operationCheckOf, syncCheckOf } from "../../../src/action/command/sync-check.ts";
import { recordedCommand } from "../../../src/operations/recorded-command.ts";

test.each([
  ["sync", true],
  ["sync main/all", true],
  ["sync m1", false],
  ["sync --exclude w1", false],
  ["apply all", false],
])("the check of %s replaces that of a push: %s", (command, replaces) => {
  expect(operationCheckOf(recordedCommand({ command }), "main") === syncCheckOf({ name: "main" })).toBe(replaces);
});
