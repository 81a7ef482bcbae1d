import { expect, it } from "vitest";
import { seedsUpTo } from "./seeds-up-to.ts";
import { runStorageSchedule } from "./storage/run-storage-schedule.ts";

/**
 * Each loses a last copy if one part of the rule is removed: the question before an automatic rollback, the one just
 * before the node goes down, the one before an eviction, and the one about a whole batch.
 */
const needEachQuestion = [58, 76, 165, 336];
/** Longhorn's managers are down while a detached volume loses a replica, and a reboot leaves OSDs without a kubelet. */
const regressions = [159, 731_000_181, 731_000_494, 845_000_072, 912_000_173, 77_000_112];
/** An operation takes over from one that was killed during a drain, and pauses before its rollout. */
const inheritedCordon = 731_000_536;
const seeds = [...seedsUpTo(40), ...needEachQuestion, ...regressions, inheritedCordon];

it.each(seeds)("the storage schedule with seed %i loses no last copy, and finishes", async (seed) => {
  expect((await runStorageSchedule(seed)).failure).toBeUndefined();
});
