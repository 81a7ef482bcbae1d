import { expect, it } from "vitest";
import { seedsUpTo } from "./seeds-up-to.ts";
import { runStorageSchedule } from "./storage/run-storage-schedule.ts";

it.each(seedsUpTo(60))("the storage schedule with seed %i loses no last copy, and finishes", async (seed) => {
  expect((await runStorageSchedule(seed)).failure).toBeUndefined();
});
