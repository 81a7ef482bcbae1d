/** Turns a seed into a command and everything that goes wrong while it runs. */
import * as fc from "fast-check";
import { sample, sometimes } from "../support/sample.ts";
import type { Fault } from "../support/world/world.ts";
import {
  batchScenarios,
  rivalScenarios,
  type Scenario,
  scenarios,
  syncScenarios,
  versionScenarios,
} from "./scenarios.ts";
import { createPool, type Pool } from "./worker-pool.ts";

export interface Schedule {
  readonly scenario: Scenario;
  readonly nodeFaults: Readonly<Record<string, Fault>>;
  readonly cordonedByHand: string | undefined;
  /** The command itself, then each `continue`. */
  readonly processes: readonly (ProcessFaults & { readonly secondsUntilNext: number })[];
  /** Default: one worker. */
  readonly pool?: Pool;
}

export interface ProcessFaults extends Partial<typeof processFaults extends fc.Arbitrary<infer Value> ? Value : never> {
  /** The Lease expires at this write. */
  readonly lostLock?: number;
  /** A worker goes down by itself. */
  readonly death?: { readonly write: number; readonly worker: string };
  readonly jobMinutes?: number;
}

const node = fc.constantFrom<string>("m1", "m2", "m3", "w1");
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
  killAtChange: sometimes(50, fc.constantFrom<number>(1, 1, 2, 3)),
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
  processes: fc.array(processFaults, { minLength: 2, maxLength: 4 }),
});

export function createSchedule(seed: number): Schedule {
  const sampled = sample(schedule, seed);
  // Chosen by the seed itself, so that the seeds of past failures keep their scenarios.
  const sync = seed % 4 === 2 ? syncScenarios[Math.floor(seed / 4) % syncScenarios.length] : undefined;
  return { ...sampled, scenario: sync ?? sampled.scenario };
}

/** Draws the same faults for a cluster whose repository has only versions. */
export function createVersionsSchedule(seed: number): Schedule {
  const sampled = sample(schedule, seed);
  return { ...sampled, scenario: versionScenarios[seed % versionScenarios.length] ?? sampled.scenario };
}

/** Draws the same kinds of faults for a pool of workers. They come later, because the first batches have one node. */
export function createBatchSchedule(seed: number): Schedule {
  const pool = createPool(seed);
  const names = pool.workers.map(({ name }) => name).filter((name) => name !== pool.absent?.name);
  const worker = fc.constantFrom(...names);
  const write = fc.oneof(...[2, 8, 20].map((each) => fc.integer({ min: 2, max: each * names.length })));
  const faults = fc.record({
    kill: sometimes(35, fc.record({ at: write, after: fc.boolean() })),
    killAtChange: sometimes(30, fc.integer({ min: 1, max: names.length })),
    cancel: sometimes(15, fc.record({ write, atOnce: fc.boolean() })),
    outage: sometimes(25, fc.record({ write, api: fc.oneof(api, worker), seconds: fc.constantFrom(5, 30, 90, 1200) })),
    failedRead: sometimes(30, fc.record({ api: fc.oneof(api, worker), nth: fc.integer({ min: 1, max: 60 }) })),
    lostAnswer: sometimes(25, write),
    lostLock: sometimes(15, write),
    death: sometimes(20, fc.record({ write, worker })),
    jobMinutes: sometimes(20, fc.constantFrom(10, 45, 150)),
    runsOn: sometimes(20, worker),
    rival: sometimes(10, fc.record({ scenario: fc.constantFrom(...rivalScenarios), seconds: fc.nat(600) })),
    secondsUntilNext: fc.constantFrom(0, 20, 60, 1000),
  });

  const batchSchedule = fc.record({
    scenario: fc.constantFrom(...batchScenarios),
    nodeFaults: fc.oneof(fc.constant({}), fc.dictionary(worker, nodeFault, { maxKeys: 2 })),
    cordonedByHand: sometimes(20, worker),
    processes: fc.array(faults, { minLength: 2, maxLength: 4 }),
  });
  return { ...sample(batchSchedule, seed), pool };
}
