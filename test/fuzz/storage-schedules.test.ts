import { expect, it } from "vitest";
import { seedsUpTo } from "./seeds-up-to.ts";
import { runStorageSchedule } from "./storage/run-storage-schedule.ts";

/**
 * Each loses a last copy if one part of the rule is removed: the question before an automatic rollback, the one just
 * before the node goes down, the one before an eviction, and the one about a whole batch.
 */
const needEachQuestion = [58, 76, 165, 141];
const seeds = [...seedsUpTo(40), ...needEachQuestion];

it.each(seeds)("the storage schedule with seed %i loses no last copy, and finishes", async (seed) => {
  expect((await runStorageSchedule(seed)).failure).toBeUndefined();
});
