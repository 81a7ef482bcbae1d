import { expect, it } from "vitest";
import { runBadBatchChange } from "./run-bad-change.ts";
import { runBatchSchedule } from "./run-schedule.ts";
import { seedsUpTo } from "./seeds-up-to.ts";

const seeds = seedsUpTo(20);

const pastFailures = [5083, 7116, 586328466];

it.each([...seeds, ...pastFailures])("the fault schedule with seed %i breaks no law of batches", async (seed) => {
  expect((await runBatchSchedule(seed)).failure).toBeUndefined();
});

it.each(seeds)("the bad change with seed %i stops at its batch, and its revert is accepted", async (seed) => {
  expect((await runBadBatchChange(seed)).failure).toBeUndefined();
});
