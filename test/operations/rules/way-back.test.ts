import { expect, it } from "vitest";
import { chooseWayBack } from "../../../src/operations/rules/way-back.ts";

it.each([
  { hasRebooted: false, runsOldSystem: false, needsReboot: true, way: "apply" },
  { hasRebooted: true, runsOldSystem: false, needsReboot: false, way: "rollback" },
  { hasRebooted: true, runsOldSystem: false, needsReboot: true, way: "rollback" },
  { hasRebooted: true, runsOldSystem: true, needsReboot: true, way: "reboot" },
  { hasRebooted: true, runsOldSystem: true, needsReboot: false, way: "apply" },
])("chooseWayBack() decides %j", ({ way, ...facts }) => {
  expect(chooseWayBack(facts)).toBe(way);
});
