import { expect, it } from "vitest";
import { describeParts } from "../../../src/operations/engine/planning/compare-digests.ts";

it("describeParts() doesn't blame the secrets for a change of the live config", () => {
  expect(describeParts(["live/a", "secrets/a", "secrets/b"])).toBe("the live config of a, the secrets of b");
});
