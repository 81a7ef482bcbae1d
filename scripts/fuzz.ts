/** Runs two random fault schedules per seed, or one merge or bad change. A single seed also prints its log. */

import { randomInt } from "node:crypto";
import { runBadBatchChange, runBadChange } from "../test/fuzz/run-bad-change.ts";
import { runFleetSchedule } from "../test/fuzz/run-fleet-schedule.ts";
import { runLateFailure } from "../test/fuzz/run-late-failure.ts";
import { runMergeSchedule, runSoloSchedule, runVersionsMergeSchedule } from "../test/fuzz/run-merge-schedule.ts";
import { runRecoverySchedule } from "../test/fuzz/run-recovery-schedule.ts";
import { runBatchSchedule, runSchedule, runVersionsSchedule } from "../test/fuzz/run-schedule.ts";
import { runUntidySchedule } from "../test/fuzz/run-untidy-schedule.ts";
import { runStorageSchedule } from "../test/fuzz/storage/run-storage-schedule.ts";

const faults = { runs: [runSchedule, runRecoverySchedule], seeds: 1000 };
const chosen = new Map([
  ["--merges", { runs: [runMergeSchedule, runSoloSchedule], seeds: 2000 }],
  ["--fleets", { runs: [runFleetSchedule], seeds: 300 }],
  ["--batches", { runs: [runBatchSchedule, runBadBatchChange], seeds: 1000 }],
  ["--bad-changes", { runs: [runBadChange], seeds: 3000 }],
  ["--late-failures", { runs: [runLateFailure], seeds: 1000 }],
  ["--untidy", { runs: [runUntidySchedule], seeds: 3000 }],
  ["--storage", { runs: [runStorageSchedule], seeds: 1000 }],
  ["--versions", { runs: [runVersionsSchedule, runVersionsMergeSchedule], seeds: 1000 }],
]).get(process.argv[2] ?? "");
const { runs, seeds } = chosen ?? faults;
const [count = seeds, first = randomInt(1e9)] = process.argv.slice(chosen ? 3 : 2).map(Number);
if (!Number.isInteger(count) || count < 1 || !Number.isInteger(first)) {
  console.error(
    "Usage: npm run fuzz -- [--merges | --fleets | --batches | --bad-changes | --late-failures | --untidy | --storage | --versions] [number of seeds] [first seed]",
  );
  process.exit(2);
}

console.log(`Seeds ${first} to ${first + count - 1}`);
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
