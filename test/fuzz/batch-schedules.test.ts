import { expect, it } from "vitest";
import { runBadBatchChange } from "./run-bad-change.ts";
import { runBatchSchedule } from "./run-schedule.ts";
import { seedsUpTo } from "./seeds-up-to.ts";

const seeds = seedsUpTo(5);

const pastFailures = [33, 121, 5083, 7116, 80073, 586328466];

/** The checks run while a handover's cordon keeps runners off a node, which isn't drained yet. */
const cordonedByHandover = 837364490;

it.each([...seeds, ...pastFailures, cordonedByHandover])(
  "the fault schedule with seed %i breaks no law of batches",
  async (seed) => {
    expect((await runBatchSchedule(seed)).failure).toBeUndefined();
  },
);

/** The revert of `upgrade-k8s` starts with one kubelet, while a check fails. A staged change isn't a revert. */
const pastBadChanges = [38, 67000030];

/** A check blames two workers, and the run is killed when only one of their reverts is in the journal. */
const interruptedRollback = 127355193;

it.each([...seeds, ...pastBadChanges, interruptedRollback])(
  "the bad change with seed %i stops at its batch, and its revert is accepted",
  async (seed) => {
    expect((await runBadBatchChange(seed)).failure).toBeUndefined();
  },
);
