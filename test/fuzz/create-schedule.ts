/** Turns a seed into a command and everything that goes wrong while it runs. */
import fc from "fast-check";
import type { Fault } from "../support/world/world.ts";
import { rivalScenarios, scenarios, syncScenarios } from "./scenarios.ts";

export type Schedule = ReturnType<typeof createSchedule>;
export type ProcessFaults = Partial<Schedule["processes"][number]>;

export const sometimes = <T>(percent: number, arbitrary: fc.Arbitrary<T>) =>
  fc.oneof({ weight: percent, arbitrary }, { weight: 100 - percent, arbitrary: fc.constant(undefined) });

const node = fc.constantFrom("m1", "m2", "m3", "w1");
const api = fc.oneof(fc.constant("kubernetes"), fc.constant("talos"), node);
/** Counts the writes of one process. Mostly early, because `continue` often makes only five. */
const write = fc.oneof(...[4, 4, 14, 50].map((max) => fc.integer({ min: max === 4 ? 2 : 1, max })));
const nodeFault = fc.constantFrom<Fault>(
  "comes-back-late",
  "drain-stuck",
  "install-fails",
  "kubelet-down",
  "never-returns",
  "pull-fails",
  "reboot-refused",
  "rolls-back",
);

export const processFaults = fc.record({
  kill: sometimes(45, fc.record({ at: write, after: fc.boolean() })),
  /** The hardest moment: a node got its command, and the journal doesn't know yet. */
  killAtChange: sometimes(50, fc.constantFrom(1, 1, 2, 3)),
  cancel: sometimes(15, fc.record({ write, atOnce: fc.boolean() })),
  outage: sometimes(30, fc.record({ write, api, seconds: fc.constantFrom(5, 30, 90, 1200) })),
  /** The nth observation after the journal was opened. */
  failedRead: sometimes(50, fc.record({ api, nth: fc.oneof(fc.constant(1), fc.integer({ min: 1, max: 6 })) })),
  lostAnswer: sometimes(20, write),
  runsOn: sometimes(10, node),
  /** A second operator starts this many seconds later, whether the process still runs or not. */
  rival: sometimes(15, fc.record({ scenario: fc.constantFrom(...rivalScenarios), seconds: fc.nat(200) })),
  secondsUntilNext: fc.constantFrom(0, 20, 60, 1000),
});

const schedule = fc.record({
  scenario: fc.constantFrom(...scenarios),
  nodeFaults: fc.dictionary(node, nodeFault, { maxKeys: 2 }),
  cordonedByHand: sometimes(15, node),
  /** The command itself, then each `continue`. */
  processes: fc.array(processFaults, { minLength: 2, maxLength: 4 }),
});

export function createSchedule(seed: number) {
  const sampled = sample(schedule, seed);
  // Chosen by the seed itself, so that the seeds of past failures keep their scenarios.
  const sync = seed % 4 === 2 ? syncScenarios[Math.floor(seed / 4) % syncScenarios.length] : undefined;
  return { ...sampled, scenario: sync ?? sampled.scenario };
}

export function sample<T>(arbitrary: fc.Arbitrary<T>, seed: number): T {
  const [sampled] = fc.sample(arbitrary, { seed, numRuns: 1, unbiased: true });
  if (sampled === undefined) throw new Error("fast-check returned no sample");
  return sampled;
}
