/**
 * Runs join, replace or restore under one fault schedule. The world checks that there are never two etcd clusters.
 * This file adds: no lost quorum, nothing overwritten that the approved plan didn't name, and no false success.
 */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { errorsOf } from "../../src/health/gate.ts";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { UserError } from "../../src/shared/errors.ts";
import { sample, sometimes } from "../support/sample.ts";
import { clusterToRecover, type RecoveryOptions } from "../support/world/cluster-to-recover.ts";
import type { RunOptions, Scene } from "../support/world/operate-scene.ts";
import type { Fault, World } from "../support/world/world.ts";
import { type ProcessFaults, processFaults } from "./create-schedule.ts";
import { injectFaults } from "./inject-faults.ts";
import type { ScheduleResult } from "./run-schedule.ts";

const restore = "restore latest --confirm main";
const scenarios: readonly (RecoveryOptions & { readonly command: string })[] = [
  { command: "join w1", lost: ["w1"] },
  { command: "join m2", lost: ["m2"], haveLeft: true },
  { command: "join m2 --confirm m2", lost: ["m2"], haveLeft: true, partitions: ["windows"] },
  { command: "replace m1 --confirm m1", lost: ["m1"] },
  { command: "replace m3 --confirm m3", lost: ["m3"], partitions: ["windows"] },
  { command: "replace w1 --confirm w1", lost: ["w1"] },
  { command: "replace m2 --confirm m2" },
  { command: restore, lost: ["m2", "m3"] },
  { command: restore, lost: ["m1", "m2"], partitions: ["windows"] },
  { command: restore, lost: ["m1", "m2", "m3", "w1"] },
  { command: restore },
];

const node = fc.constantFrom("m1", "m2", "m3", "w1");
const schedules = fc.record({
  scenario: fc.constantFrom(...scenarios),
  faults: fc.dictionary(node, fc.constantFrom<Fault>("comes-back-late", "kubelet-down", "never-returns"), {
    maxKeys: 2,
  }),
  attempts: fc.array(
    fc.record({
      faults: processFaults,
      resumes: fc.boolean(),
      /** After this write, or 0 for after the approval, a disk with data appears in the waiting machines. */
      swap: sometimes(25, fc.record({ write: fc.nat(5), reboots: fc.boolean() })),
      cutOff: sometimes(15, fc.uniqueArray(fc.oneof(node, fc.constant("kubernetes")), { maxLength: 4 })),
    }),
    { minLength: 2, maxLength: 3 },
  ),
});

interface Attempt {
  readonly faults: ProcessFaults;
  readonly resumes?: boolean;
  readonly swap?: { readonly write: number; readonly reboots: boolean } | undefined;
}

interface Trial {
  readonly scene: Scene;
  readonly command: string;
  /** The consequences that each approved plan showed, by digest. */
  readonly approved: Map<string, string>;
  hadQuorum: boolean;
}

export async function runRecoverySchedule(seed: number): Promise<ScheduleResult> {
  const schedule = sample(schedules, seed);
  const { scenario, faults, attempts } = schedule;
  const scene = await clusterToRecover({ ...scenario, faults });
  const { world } = scene;
  const trial: Trial = { scene, command: scenario.command, approved: new Map(), hadQuorum: world.hasQuorum };
  world.log.push(JSON.stringify(schedule));
  try {
    for (const [index, attempt] of attempts.entries()) {
      const { rival, secondsUntilNext } = attempt.faults;
      for (const api of attempt.cutOff ?? []) world.cutOff(api, 90_000);
      await Promise.all([
        runProcess(trial, `process-${index}`, attempt),
        rival && world.time.elapse(rival.seconds * 500).then(() => runProcess(trial, `rival-${index}`, { faults: {} })),
      ]);
      await world.time.elapse(secondsUntilNext * 1000);
    }
    await repairAndFinish(trial);
    return { log: world.log };
  } catch (error) {
    return { log: world.log, failure: `${error} (${scenario.command}; npm run fuzz -- 1 ${seed})` };
  }
}

/** Without this, a program that refuses everything would keep all other invariants. */
async function repairAndFinish(trial: Trial): Promise<void> {
  const { world } = trial.scene;
  for (const one of world.nodes) one.fault = undefined;
  await world.time.elapse(1_200_000);
  for (const one of world.nodes) {
    if (one.phase === "down") world.boot(one);
    if (one.phase === "running") one.kubeletReady = true;
  }
  await world.time.elapse(60_000);
  await runProcess(trial, "repaired-1", { faults: {}, resumes: true });
  const command = trial.command.replace(/^join (\w+)$/, "$& --confirm $1");
  await runProcess({ ...trial, command }, "repaired-2", { faults: {} });
  // A restore goes ahead without a worker that doesn't answer.
  if (command === restore)
    await runProcess({ ...trial, command: "join w1 --confirm w1" }, "repaired-3", { faults: {} });
  for (const { node } of world.nodes) assert(hasJoined(world, node.name), `stuck: ${node.name} hasn't joined`);
  assert(world.record === undefined, "stuck: a journal is left");
}

async function runProcess(trial: Trial, name: string, { faults, resumes, swap }: Attempt): Promise<void> {
  const { scene, command, approved } = trial;
  const { world } = scene;
  let digest = resumes ? world.record?.digest : undefined;
  let writes = 0;
  const options: RunOptions = {
    ...injectFaults(world, name, faults, (what) => {
      checkWrite(trial, what, approved.get(digest ?? "") ?? "");
      if (++writes === swap?.write) swapDisks(world, swap.reboots);
    }),
    onOperation: (progress) => checkOutcome(world, progress),
  };
  const start = async () => {
    const plan = await scene.prepare(command);
    if (errorsOf(plan.findings).length > 0) return void world.log.push(`# refused: ${plan.findings[0]?.message}`);
    digest = plan.digest.value;
    if (command.includes("--confirm")) approved.set(digest, plan.consequences?.join("\n") ?? "");
    if (swap?.write === 0) swapDisks(world, swap.reboots);
    return scene.operate(command, { ...options, approval: { digest } });
  };
  world.log.push(`# ${name} starts ${digest ? "continue" : command}`);
  await (digest ? scene.continue(options) : start()).catch((error: unknown) => {
    if (!(error instanceof UserError) && error !== options.signal?.reason) throw error;
  });
  if (options.process) options.process.dead = true;
  assert(
    !world.log.some((line) => line.startsWith("!")),
    world.log.find((line) => line.startsWith("!")),
  );
}

function swapDisks(world: World, reboots: boolean): void {
  for (const one of world.nodes.filter(({ phase }) => phase === "maintenance")) {
    one.partitions = [`photos-${world.log.length}`];
    if (reboots) world.swapMachine(one, one.partitions);
  }
}

/** Logs instead of throwing, because a killed or cancelled process would swallow the error. */
function checkWrite(trial: Trial, what: string, approved: string): void {
  const { log, hasQuorum, etcdCluster } = trial.scene.world;
  const [call, name] = what.split(" ");
  const label = /^overwrite (.+)/.exec(log.at(-1) ?? "")?.[1];
  if (label && !new RegExp(`^${name} .* ${label} `, "m").test(approved)) log.push(`! ${label} wasn't confirmed`);
  if (call === "reset" && !new RegExp(`EPHEMERAL .*\\b${name}\\b`).test(approved))
    log.push(`! ${what} wasn't confirmed`);
  if (trial.hadQuorum && (!hasQuorum || call === "reset")) log.push(`! ${what} hit a working etcd`);
  if (etcdCluster > 2) log.push("! etcd was restored twice");
  trial.hadQuorum ||= hasQuorum;
}

function checkOutcome(world: World, { state, reason, nodes }: OperationProgress): void {
  if (state === "running") return;
  world.log.push(`# ${state}: ${reason?.message ?? ""}`);
  if (state === "succeeded") for (const { name } of nodes) assert(hasJoined(world, name), `false success: ${name}`);
}

function hasJoined(world: World, name: string): boolean {
  const { phase, kubeletReady, registered, memberId } = world.at(name);
  return phase === "running" && kubeletReady && registered && (memberId === undefined || world.members.has(memberId));
}
