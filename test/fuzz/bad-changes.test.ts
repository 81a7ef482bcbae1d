import { expect, it } from "vitest";
import { runBadChange } from "./run-bad-change.ts";

const seeds = Array.from({ length: 100 }, (_, index) => index + 1);

it.each(seeds)("the bad change with seed %i harms one node, and its revert is accepted", async (seed) => {
  expect((await runBadChange(seed)).failure).toBeUndefined();
});
