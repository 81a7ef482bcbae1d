import { expect, it } from "vitest";
import { runRecoverySchedule } from "./run-recovery-schedule.ts";

const seeds = Array.from({ length: 150 }, (_, index) => index + 1);
const pastFailures = [738889926];

it.each([...seeds, ...pastFailures])("the recovery schedule with seed %i breaks no invariant", async (seed) => {
  expect((await runRecoverySchedule(seed)).failure).toBeUndefined();
});
