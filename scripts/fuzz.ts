/** Runs two random fault schedules per seed, or one merge schedule. A single seed also prints its faults and writes. */

import { randomInt } from "node:crypto";
import { runMergeSchedule } from "../test/fuzz/run-merge-schedule.ts";
import { runRecoverySchedule } from "../test/fuzz/run-recovery-schedule.ts";
import { runSchedule } from "../test/fuzz/run-schedule.ts";

const merges = process.argv[2] === "--merges";
const [count = merges ? 2000 : 1000, first = randomInt(1e9)] = process.argv.slice(merges ? 3 : 2).map(Number);
if (!Number.isInteger(count) || count < 1 || !Number.isInteger(first)) {
  console.error("Usage: npm run fuzz -- [--merges] [number of seeds] [first seed]");
  process.exit(2);
}

console.log(`Seeds ${first} to ${first + count - 1}`);
const runs = merges ? [runMergeSchedule] : [runSchedule, runRecoverySchedule];
let failed = 0;
for (let done = 1; done <= count; done++) {
  for (const run of runs) {
    const { failure, log } = await run(first + done - 1);
    if (count === 1) console.log(log.join("\n"));
    if (failure === undefined) continue;
    failed++;
    console.log(failure);
  }
  if (done % 1000 === 0 || done === count) console.log(`${failed} of ${runs.length * done} schedules failed`);
}
process.exitCode = failed === 0 ? 0 : 1;
