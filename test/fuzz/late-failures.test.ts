import { expect, it } from "vitest";
import { runLateFailure } from "./run-late-failure.ts";
import { seedsUpTo } from "./seeds-up-to.ts";

it.each(seedsUpTo(20))("the late failure with seed %i stops the next node, and is reported", async (seed) => {
  expect((await runLateFailure(seed)).failure).toBeUndefined();
});
