import { expect, it } from "vitest";
import { runUntidySchedule } from "./run-untidy-schedule.ts";
import { seedsUpTo } from "./seeds-up-to.ts";

/** A node is silent at its pull, its try and its dry run. A backup starts during a pull. The API is silent twice. */
const regressions = [104, 102, 171, 324, 1899];
/** The only other node is off. A test pod outlasts the checks' answer. An app waits for another worker of the batch. */
const aroundPods = [859, 1270, 1561];
/** A webhook refuses the test pod of a full node for a moment. */
const withFullNodes = [135];
/** A verified worker is switched off just before it is tested again. */
const offAtRetest = [979204075];
const seeds = [...seedsUpTo(12), ...regressions, ...aroundPods, ...withFullNodes, ...offAtRetest];

it.each(seeds)("the good change with seed %i gets through an untidy cluster", async (seed) => {
  expect((await runUntidySchedule(seed)).failure).toBeUndefined();
});
