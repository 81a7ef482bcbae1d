/**
 * Runs one fault schedule in memory, on a virtual clock, and checks the invariants after each process.
 * The world checks its own at each write: quorum, never two control plane nodes down, drained first, lock held,
 * and a boot entry that works.
 */

import assert from "node:assert/strict";
import { pendingInstall } from "../../src/diff/install-record.ts";
import type { OperationResult } from "../../src/operations/operate.ts";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { UserError } from "../../src/shared/errors.ts";
import { operateScene, type Scene } from "../support/world/operate-scene.ts";
import type { World, WorldNode } from "../support/world/world.ts";
import { BatchLaws } from "./batch-laws.ts";
import {
  createBatchSchedule,
  createSchedule,
  createVersionsSchedule,
  type ProcessFaults,
  type Schedule,
} from "./create-schedule.ts";
import { injectFaults } from "./inject-faults.ts";
import { checkReports } from "./report-laws.ts";
import type { Scenario } from "./scenarios.ts";
import { poolOptions, setUpPool } from "./worker-pool.ts";

export interface ScheduleResult {
  /** The invariant that was broken, and the command to reproduce it. */
  readonly failure?: string;
  readonly log: readonly string[];
}

interface Trial extends Schedule {
  readonly scene: Scene;
  readonly world: World;
  readonly laws: BatchLaws | undefined;
  /** By operation id. */
  readonly operations: Map<string, Scenario>;
  readonly disruptions: { readonly id: string | undefined; readonly node: string }[];
}

const timeouts = "rebootTimeout: 4m, drainTimeout: 1m";

export const runSchedule = (seed: number) => run(createSchedule(seed), `1 ${seed}`);
export const runVersionsSchedule = (seed: number) => run(createVersionsSchedule(seed), `--versions 1 ${seed}`);
export const runBatchSchedule = (seed: number) => run(createBatchSchedule(seed), `--batches 1 ${seed}`);

/** @param repeat the arguments that repeat it */
async function run(schedule: Schedule, repeat: string): Promise<ScheduleResult> {
  const { pool } = schedule;
  const cluster = pool ? poolOptions(pool, timeouts) : { settings: `    operations: { ${timeouts} }\n` };
  // A worker can die between a gate and its write.
  const violations = schedule.processes.some(({ death }) => death) ? (["write-before-gate"] as const) : [];
  const options = { ...schedule.scenario.options, ...cluster, faults: schedule.nodeFaults, violations };
  const scene = await operateScene(options);
  const { world } = scene;
  if (pool) await setUpPool(world, pool);

  const laws = pool && new BatchLaws(world, pool);
  const trial: Trial = { ...schedule, scene, world, laws, operations: new Map(), disruptions: [] };
  world.log.push(JSON.stringify(schedule));
  try {
    await runWithFaults(trial);
    await repairAndFinish(trial);
    return { log: world.log };
  } catch (error) {
    return { log: world.log, failure: `${error} (${schedule.scenario.command}; npm run fuzz -- ${repeat})` };
  }
}

async function runWithFaults(trial: Trial): Promise<void> {
  const { world, processes, scenario, cordonedByHand } = trial;
  for (const one of world.nodes) if (one.node.name === cordonedByHand) one.cordon = "other";
  for (const [index, faults] of processes.entries()) {
    const { rival } = faults;
    await Promise.all([
      runProcess(trial, `process-${index}`, faults, index === 0 ? scenario : undefined),
      rival &&
        world.time.elapse(rival.seconds * 1000).then(() => runProcess(trial, `rival-${index}`, {}, rival.scenario)),
    ]);
    await world.time.elapse(faults.secondsUntilNext * 1000);
  }
}

/** Without this, a program that refuses everything would keep all other invariants. */
async function repairAndFinish(trial: Trial): Promise<void> {
  const { world } = trial;
  await world.time.elapse(1_200_000);
  for (const one of world.nodes) {
    one.fault = undefined;
    if (one.phase === "down") world.reboot(one);
    if (one.phase === "running") Object.assign(one, { kubeletReady: true, isTakenDown: false });
  }
  await world.time.elapse(120_000);
  // The first one may have to report that Talos rolled a node back.
  await runProcess(trial, "repaired-1", {});
  await runProcess(trial, "repaired-2", {});
  // `--stage` may neither reboot nor install twice. Its refusal names this workaround.
  if (world.record?.command.includes("--stage") && world.nodes.some(hasUnknownInstall)) {
    const command = trial.scenario.command.replace(" --stage", "");
    await runProcess(trial, "unstaged", {}, { command, isDone: ({ runs }) => runs.version === "v1.13.9" });
  }
  assert(world.record === undefined, "stuck: continue can't finish on a repaired cluster");
  assert(cordonedByUs(world).length === 0, "forgotten: a cordon is left");
}

/** @param scenario default: `continue` */
async function runProcess(trial: Trial, name: string, faults: ProcessFaults, scenario?: Scenario): Promise<void> {
  const { scene, world, operations, disruptions } = trial;
  let found: string | undefined;
  let replaced: string | undefined;
  let whileRunning: OperationProgress | undefined;
  const options = injectFaults(world, name, faults, (what) => {
    const id = world.record?.id;
    const node = /^(?:reboot|rollback|reset|shutdown|upgrade) (.+)/.exec(what)?.[1];
    if (node !== undefined && !settlesInstall(trial, node)) disruptions.push({ id, node });
    if (what === "acquire") found = id;
    if (what === "save" && id !== found) replaced = found;
  });
  // Checked at once: a second operator may be queueing for the lock.
  const onOperation = (progress: OperationResult["progress"]) => {
    if (scenario) operations.set(progress.id, scenario);
    if (progress.state === "running") {
      whileRunning = progress;
      return;
    }
    world.log.push(`# ${name} ${progress.state}: ${progress.reason?.message ?? ""}`);
    if (progress.state === "succeeded") checkSuccess(trial, progress);
    // A success drops the takeover warning, which it must have shown until then.
    checkMessages(world, progress.state === "succeeded" ? (whileRunning ?? progress) : progress, replaced);
    checkReports(progress, world, scene.request("sync").cluster);
  };
  world.log.push(`# ${name} starts ${scenario?.command ?? "continue"}`);
  const watched = trial.laws?.watch({ ...options, onOperation }) ?? { ...options, onOperation };
  const running = scenario ? scene.operate(scenario.command, watched) : scene.continue(watched);
  await running.catch((error: unknown) => {
    if (!(error instanceof UserError) && error !== options.signal?.reason) throw error;
    world.log.push(`# ${name}: ${error}`);
  });
  options.process.dead = true;
  trial.laws?.require();
  checkNothingTwice(trial);
  checkCordonsRecorded(world);
}

function hasUnknownInstall({ install, bootTime }: WorldNode): boolean {
  return pendingInstall({ install, bootId: String(bootTime) })?.state === "started";
}

/** An install that was recorded, but wrote nothing, costs its upgrade one more reboot. */
function settlesInstall({ world }: Trial, name: string): boolean {
  const one = world.at(name);
  return hasUnknownInstall(one) && !one.isPending && !world.record?.command.startsWith("reboot");
}

function countDisruptions({ disruptions }: Trial, id: string | undefined, node: string): number {
  return disruptions.filter((one) => one.id === id && one.node === node).length;
}

function hasDied({ world }: Trial, name: string): boolean {
  return world.log.includes(`# ${name} dies`);
}

function checkNothingTwice(trial: Trial): void {
  for (const { id, node } of trial.disruptions) {
    const scenario = trial.operations.get(id ?? "");
    // If the node booted its old system again, `continue` asks for a second attempt.
    const changesSystem = /^(upgrade |rollback |sync)/.test(scenario?.command ?? "");
    const mayRetry = changesSystem && ["rolls-back", "never-returns"].includes(trial.nodeFaults[node] ?? "");
    const isReverted =
      /^(apply|upgrade |sync)/.test(scenario?.command ?? "") && trial.nodeFaults[node] === "kubelet-down";
    const allowed = (scenario?.reboots?.(node) ?? 1) + Number(mayRetry || isReverted);
    assert(countDisruptions(trial, id, node) <= allowed, `done twice: ${node} was taken down again`);
  }
}

function checkCordonsRecorded(world: World): void {
  for (const name of cordonedByUs(world)) {
    assert(
      world.record?.nodes.some((node) => node.name === name),
      `forgotten: ${name} is cordoned, but not in the journal`,
    );
  }
}

function checkSuccess(trial: Trial, { id, nodes }: OperationProgress): void {
  const { world, operations } = trial;
  for (const { name } of nodes) {
    // A worker that has died by itself may be down now, or may have had its reboot that way.
    const isDone =
      hasDied(trial, name) || operations.get(id)?.isDone(world.at(name), countDisruptions(trial, id, name), world);
    assert(isDone, `false success: ${name} isn't done`);
    assert(!cordonedByUs(world).includes(name), `false success: ${name} is cordoned`);
  }
}

function checkMessages(
  world: World,
  { id, state, reason, findings }: OperationProgress,
  replaced: string | undefined,
): void {
  const text = [reason, ...findings].map((one) => one?.message).join("\n");
  assert(text.includes(replaced ?? ""), "forgotten: an operation was replaced without a message");
  if (world.record?.id !== id || (state !== "failed" && state !== "cancelled")) return;
  for (const name of cordonedByUs(world)) {
    assert(new RegExp(`${name}\\b[^.\n]* cordoned`).test(text), `no message: ${name} is left cordoned`);
  }
}

function cordonedByUs({ nodes }: World): readonly string[] {
  return nodes.filter(({ cordon }) => cordon !== undefined && cordon !== "other").map(({ node }) => node.name);
}
