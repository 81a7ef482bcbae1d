import { expect, it } from "vitest";
import { chooseRevertStrategy } from "../../../src/operations/rules/revert-strategy.ts";

it.each([
  { hasRebooted: false, runsOldSystem: false, needsReboot: true, strategy: "apply" },
  { hasRebooted: true, runsOldSystem: false, needsReboot: false, strategy: "rollback" },
  { hasRebooted: true, runsOldSystem: false, needsReboot: true, strategy: "rollback" },
  { hasRebooted: true, runsOldSystem: true, needsReboot: true, strategy: "reboot" },
  { hasRebooted: true, runsOldSystem: true, needsReboot: false, strategy: "apply" },
])("chooseRevertStrategy() decides %j", ({ strategy, ...facts }) => {
  expect(chooseRevertStrategy(facts)).toBe(strategy);
});
