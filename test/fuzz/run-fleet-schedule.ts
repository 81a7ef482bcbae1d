/** Random merges, bad changes, kills and scheduled runs for a chain of three clusters. */
import * as fc from "fast-check";
import { sample } from "../support/sample.ts";
import { createFleet, type Fleet } from "../support/world/fleet.ts";
import type { MergeScene } from "../support/world/merge-scene.ts";

const names = ["lab", "staging", "production"];

const schedules = fc.record({
  soakSeconds: fc.tuple(fc.constantFrom(0, 600), fc.constantFrom(0, 600, 3600)),
  events: fc.array(
    fc.record({
      afterSeconds: fc.oneof(fc.nat(90), fc.nat(600), fc.nat(4000)),
      kind: fc.constantFrom("merge", "merge", "merge", "bad merge", "schedule", "schedule"),
      sysctl: fc.integer({ min: 1, max: 3 }),
      clusters: fc.oneof(fc.constant(names), fc.subarray(names)),
      kill: fc.option(fc.record({ cluster: fc.constantFrom(...names), at: fc.nat(25), after: fc.boolean() }), {
        freq: 2,
      }),
    }),
    { minLength: 2, maxLength: 6 },
  ),
});

/** A time in which all nodes of a cluster had one config. */
interface Period {
  readonly values: string | undefined;
  readonly from: number;
}

interface Model {
  readonly fleet: Fleet;
  readonly periods: Map<MergeScene, Period[]>;
  readonly failures: string[];
}

/** Checks that no cluster is ever ahead of the one before it, and that all catch up. */
export async function runFleetSchedule(seed: number) {
  const schedule = sample(schedules, seed);
  const fleet = await createFleet<string>({
    lab: {},
    staging: { after: ["lab"], soakSeconds: schedule.soakSeconds[0] },
    production: { after: ["staging"], soakSeconds: schedule.soakSeconds[1] },
  });
  const periods = new Map(fleet.scenes.map((scene) => [scene, [{ values: liveValues(scene), from: 0 }]]));
  const model: Model = { fleet, periods, failures: [] };

  for (const { afterSeconds, kind, sysctl, clusters, kill } of schedule.events) {
    await fleet.time.elapse(afterSeconds * 1000);
    const change = { sysctl, breaksApi: kind === "bad merge" };
    if (kind !== "schedule") await fleet.merge(Object.fromEntries(clusters.map((name) => [name, change])));

    watchWrites(model, kill);
    fleet.start().catch((error) => model.failures.push(String(error)));
  }

  const mayAsk = schedule.events.some(({ kind }) => kind === "bad merge");
  await catchUp(model, mayAsk);

  const behind = fleet.scenes.filter((scene) => liveValues(scene) !== valuesOf(scene.configAt(scene.head)));
  const [problem] = [
    ...model.failures,
    ...fleet.scenes.flatMap(({ world }) => world.violations.map(({ rule }) => rule)),
    ...behind.map(({ cluster }) => `${cluster.name} hasn't caught up`),
  ];
  const log = fleet.scenes.flatMap(({ cluster, pulls }) =>
    pulls.map(({ number, outcome, notice }) => `${cluster.name} #${number} ${outcome} ${JSON.stringify(notice)}`),
  );
  return { failure: problem && `Seed ${seed}: ${problem}`, log: [JSON.stringify(schedule), ...log] };
}

/** Checks each write of the jobs that start from now on. One of them may be killed. */
function watchWrites(model: Model, kill: { cluster: string; at: number; after: boolean } | null): void {
  let pending = kill;
  model.fleet.processFor = (scene) => {
    const own = pending?.cluster === scene.cluster.name ? pending : undefined;
    if (own) pending = null;

    const process = scene.process(own);
    process.afterWrite = (what) => {
      const periods = model.periods.get(scene) ?? [];
      const values = liveValues(scene);
      if (periods.at(-1)?.values !== values) periods.push({ values, from: model.fleet.time.now() });
      if (what.startsWith("apply-") && isAhead(scene, model)) model.failures.push(`${scene.cluster.name} is ahead`);
    };
    return process;
  };
}

/** Checks whether the cluster before this one has never run the operation's commit for the soak time. */
function isAhead({ cluster, world }: MergeScene, { fleet, periods }: Model): boolean {
  const [name] = cluster.after ?? [];
  if (name === undefined || world.record === undefined) return false;

  const earlier = fleet.at(name);
  const wanted = valuesOf(earlier.configAt(world.record.revision));
  return !periods.get(earlier)?.some(({ values, from }, index, all) => {
    const until = all[index + 1]?.from ?? fleet.time.now();
    return values === wanted && until - from >= (cluster.soakSeconds ?? 0) * 1000;
  });
}

/** Merges a good change, and runs the schedule. After a failure, a person approves what is asked. */
async function catchUp(model: Model, mayAsk: boolean): Promise<void> {
  const { fleet } = model;
  await fleet.time.elapse(3_600_000);
  watchWrites(model, null);
  await fleet.merge(Object.fromEntries(names.map((name) => [name, { sysctl: 4, breaksApi: false }])));

  for (let run = 0; run < 8; run++) {
    await fleet.run(30);
    const asking = names.filter((name) => mayAsk && fleet.lastPull(name)?.outcome === "asked");
    for (const name of asking) await fleet.syncByHand(name);
  }
}

function liveValues({ world }: MergeScene): string | undefined {
  const [values, other] = new Set(world.nodes.map(({ config }) => valuesOf(Buffer.from(config).toString())));
  return other === undefined ? values : undefined;
}

function valuesOf(config: string): string {
  return `${/(?<=count: \D?)\d+/.exec(config)?.[0]} ${config.includes("no-such-flag")}`;
}
