/** Merges a change whose harm shows only after the first node, and follows the hints. The revert may be interrupted. */

import assert from "node:assert/strict";
import * as fc from "fast-check";
import { sample, sometimes } from "../support/sample.ts";
import { inspect } from "../support/world/inspect.ts";
import { hasChange, lacking, nodesNamed } from "../support/world/lacking.ts";
import { breakVolumes, findVictim, jumboFrames, keepMtu } from "../support/world/lasting-harm.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";
import { followHints } from "./follow-hints.ts";
import type { ScheduleResult } from "./run-schedule.ts";

const changes = { sysctl: { machine: needsNoReboot }, talos: { talos: "v1.13.9" }, mtu: { documents: jumboFrames } };

const lastingHarm = fc.record({
  cause: fc.oneof(
    fc.record({ change: fc.constant("talos" as const), harm: fc.constant("volumes" as const) }),
    fc.record({
      change: fc.constantFrom("sysctl", "talos", "mtu"),
      harm: fc.constantFrom("agent", "cni", "pod-network"),
    }),
  ),
  names: fc.constantFrom(["m1", "m2", "m3"], ["m1", "m2", "m3", "w1", "w2"]),
  autoRevert: fc.constantFrom(true, true, false),
  /** A check is false from the harm on, until no node has the change. */
  hasCheck: fc.boolean(),
  triesAgain: sometimes(40, fc.constantFrom("continue", "sync")),
  /** What else the commit with the revert changes. */
  extra: fc.constantFrom({}, {}, { machine: '  sysctls:\n    vm.swappiness: "1"\n' }, { talos: "v1.13.10" }),
  /** Counts the writes of the revert. */
  kill: sometimes(40, fc.integer({ min: 3, max: 40 })),
  resumes: fc.boolean(),
});

type Schedule = typeof lastingHarm extends fc.Arbitrary<infer Value> ? Value : never;

export async function runLastingHarm(seed: number): Promise<ScheduleResult> {
  const schedule = sample(lastingHarm, seed);
  const scene = await openScene(schedule);
  const { log } = scene.world;
  log.push(JSON.stringify(schedule));

  try {
    await failAndRecover(scene, schedule);
    return { log };
  } catch (error) {
    return { log, failure: `${error} (npm run fuzz -- --bad-changes 1 ${seed})` };
  }
}

async function openScene({ cause: { change, harm }, names, autoRevert, hasCheck }: Schedule) {
  const checks = hasCheck ? "    checks: [{ apiVersion: v1, kind: Storage, expr: status.ok, timeout: 2m }]\n" : "";
  const settings = `    operations: { rebootTimeout: 2m, restartTimeout: 1m, autoRevert: ${autoRevert} }\n${checks}`;
  const scene = await lacking({ ...syncing({}, changes[change]), nodes: nodesNamed(...names), settings });
  const { world } = scene;

  const isBad = change === "mtu" ? keepMtu(world) : hasChange;
  const isVictim = findVictim(world, isBad);
  if (harm === "volumes") breakVolumes(world);
  world.work.lacks = (one, skill) => isVictim(one) && skill === harm;
  world.resources = () => [{ status: { ok: !world.nodes.some(isVictim) } }];
  return { ...scene, isBad };
}

type HarmScene = Awaited<ReturnType<typeof openScene>>;

async function failAndRecover(scene: HarmScene, { cause, triesAgain, extra, kill, resumes }: Schedule): Promise<void> {
  const { world, isBad } = scene;
  const sync = cause.change === "mtu" ? "sync --allow network" : "sync";
  const first = await run(scene, sync);
  const failure = triesAgain ? await run(scene, triesAgain.replace("sync", sync)) : first;
  assert(failure !== undefined && failure.state !== "succeeded", "false done: the bad change succeeded");
  assert(world.nodes.filter(isBad).length <= 2, "the change went on after its harm");

  let writes = 0;
  await followHints(failure, {
    // Another release in place of a bad one isn't a revert.
    revertCommit: () => scene.commit(cause.change in extra ? {} : extra),
    run: async (line) =>
      (await run(scene, line, () => ++writes === kill)) ?? run(scene, resumes && world.record ? "continue" : line),
  });

  const pods = [...world.nodes.flatMap((one) => world.work.podsOn(one)), ...world.apps.waiting];
  assert(!world.nodes.some((one) => isBad(one) || one.cordon), "a node keeps the change, or its cordon");
  assert(pods.every(({ ready }) => ready) && (await inspect(scene)).healthy, "the cluster isn't healthy");
}

async function run(scene: HarmScene, line: string, isKilled = () => false) {
  const { world } = scene;
  const process = Object.assign(world.process(`process-${world.log.length}`), { shortestSleepMs: 4000 });
  process.afterWrite = (what) => {
    if (!/^(acquire|release)/.test(what)) process.dead ||= isKilled();
  };

  world.log.push(`# starts ${line}`);
  const { progress } =
    (await (line === "continue" ? scene.continue({ process }) : scene.operate(line, { process }))) ?? {};
  world.log.push(`# ${progress?.state ?? "killed"}: ${progress?.reason?.message}. ${progress?.reason?.hint}`);
  await world.time.elapse(120_000);
  return progress;
}
