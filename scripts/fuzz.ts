/** Runs two random fault schedules per seed. A single seed also prints its faults and writes. */

import { randomInt } from "node:crypto";
import { runRecoverySchedule } from "../test/fuzz/run-recovery-schedule.ts";
import { runSchedule } from "../test/fuzz/run-schedule.ts";

const [count = 1000, first = randomInt(1e9)] = process.argv.slice(2).map(Number);
if (!Number.isInteger(count) || count < 1 || !Number.isInteger(first)) {
  console.error("Usage: npm run fuzz -- [number of seeds] [first seed]");
  process.exit(2);
}

console.log(`Seeds ${first} to ${first + count - 1}`);
let failed = 0;
for (let done = 1; done <= count; done++) {
  for (const run of [runSchedule, runRecoverySchedule]) {
    const { failure, log } = await run(first + done - 1);
    if (count === 1) console.log(log.join("\n"));
    if (failure === undefined) continue;
    failed++;
    console.log(failure);
  }
  if (done % 1000 === 0 || done === count) console.log(`${failed} of ${2 * done} schedules failed`);
}
process.exitCode = failed === 0 ? 0 : 1;
