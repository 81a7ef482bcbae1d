/**
 * Runs commands on a cluster with Longhorn or Ceph while its storage, its nodes and the runner fail.
 *
 * The law is the same for all of them: no last copy goes down, unless the command has `--allow last-copy` and its plan
 * lists that loss. The stand-ins record the losses. Once the faults are over, the task has to finish without the consent.
 */

import assert from "node:assert/strict";
import type { GateFinding } from "../../../src/health/gate.ts";
import type { OperationProgress } from "../../../src/operations/state/operation.ts";
import { completeHint, inComment } from "../../../src/report/complete-hint.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { nodesNamed } from "../../support/world/lacking.ts";
import { longhornCheck } from "../../support/world/longhorn.ts";
import { operateScene, type Scene } from "../../support/world/operate-scene.ts";
import { cephCheck } from "../../support/world/rook.ts";
import { isNodeReady, type Loss } from "../../support/world/storage-system.ts";
import { syncing } from "../../support/world/sync-configs.ts";
import type { WorldNode } from "../../support/world/world.ts";
import type { ProcessFaults } from "../create-schedule.ts";
import { injectFaults } from "../inject-faults.ts";
import type { ScheduleResult } from "../run-schedule.ts";
import { timeOf } from "../troubles.ts";
import { changes, createStorageSchedule, type StorageSchedule } from "./create-storage-schedule.ts";
import { StorageTroubles } from "./storage-troubles.ts";

const consent = "--allow last-copy";
const revertCommand = "sync --allow downgrade";

/** The faults and flags of these schedules break these rules of the world. The other schedules check them. */
const violations = [
  "control-planes-down",
  "quorum-lost",
  "too-many-down",
  "went-undrained",
  "write-before-gate",
  "write-without-lock",
] as const;

interface Trial extends StorageSchedule {
  readonly scene: Scene;
  readonly troubles: StorageTroubles;
  readonly repository: ReturnType<typeof syncing>;
  /** The findings of each plan that was approved with the consent, by operation id. */
  readonly approved: Map<string, readonly GateFinding[]>;
  /** The command that does what the owner wants now. */
  goal: string;
}

export async function runStorageSchedule(seed: number): Promise<ScheduleResult> {
  const trial = await setUp(createStorageSchedule(seed));
  const { log } = trial.scene.world;
  try {
    const isDone = await runWithFaults(trial);
    if (!isDone) await repairAndFinish(trial);
    return { log };
  } catch (error) {
    return { log, failure: `${error} (${trial.task.command}; npm run fuzz -- --storage 1 ${seed})` };
  }
}

async function setUp(schedule: StorageSchedule): Promise<Trial> {
  const { names, task, longhorn, ceph, hasChecks, autoRevert, maxUnavailable } = schedule;
  const checks = [longhorn && longhornCheck, ceph && cephCheck].filter((check) => check && hasChecks);
  const operations = { rebootTimeout: "3m", drainTimeout: "2m", autoRevert, maxUnavailable };
  const settings = `    operations: ${JSON.stringify(operations)}\n    checks: ${JSON.stringify(checks)}\n`;
  const configs = syncing({}, task.change ? changes[task.change] : {});
  const repository = { ...configs, nodes: nodesNamed(...names), settings, violations };

  const scene = await operateScene(repository);
  const { world } = scene;
  world.log.push(JSON.stringify(schedule));
  const troubles = new StorageTroubles(world, schedule);

  const { breaks, repairs } = task;
  const hasChange = ({ runs, config }: WorldNode) => runs.version === "v1.13.9" || `${config}`.includes("needs-reboot");
  world.defects = (one) => {
    if (hasChange(one)) return breaks ? [{ part: breaks }] : [];
    return repairs?.nodes.includes(one.node.name) ? [{ part: repairs.part }] : [];
  };
  for (const [index, one] of world.nodes.entries()) {
    one.bootMs = 20_000 + 15_000 * (index % 3);
    world.follow(one);
  }

  troubles.afterWrite("start");
  await world.time.elapse(90_000);
  return { ...schedule, scene, troubles, repository, approved: new Map(), goal: task.command };
}

/** @returns whether the task is done */
async function runWithFaults(trial: Trial): Promise<boolean> {
  const { world } = trial.scene;
  for (const [index, { step, flag, consents, faults, secondsUntilNext }] of trial.runs.entries()) {
    if (index > 0 && step === "revert") revertCommit(trial);

    const command = [trial.goal, flag, consents && consent].filter(Boolean).join(" ");
    const resumes = index > 0 && step === "continue" && world.record !== undefined;
    const progress = await run(trial, resumes ? "continue" : command, faults);
    if (isDone(trial, progress)) return true;
    await world.time.elapse(secondsUntilNext * 1000);
  }
  return false;
}

function revertCommit(trial: Trial): void {
  // The revert of a repair would break the nodes again.
  if (trial.task.change === undefined || trial.task.repairs) return;
  trial.repository.desired = trial.repository.config;
  trial.goal = revertCommand;
}

function isDone({ scene: { world }, goal, task }: Trial, progress: OperationProgress | undefined): boolean {
  const isRevert = progress?.command.includes("downgrade") === true;
  if (goal === revertCommand || task.breaks) return progress?.state === "succeeded" && isRevert;

  const isGone = world.nodes.some(({ phase }) => phase === "off" || phase === "maintenance");
  return progress?.state === "succeeded" || (isGone && world.record === undefined);
}

/** Without this, a program that holds every node would keep the law. */
async function repairAndFinish(trial: Trial): Promise<void> {
  const { scene, task, troubles } = trial;
  const { world } = scene;
  troubles.repair({ wipes: task.command.startsWith("reset") });
  await world.time.elapse(1_800_000);

  let line = world.record ? "continue" : trial.goal;
  let progress: OperationProgress | undefined;
  const reasons: (string | undefined)[] = [];
  const isStuck = () => reasons.length > 15 || reasons.filter((reason) => reason === reasons.at(-1)).length > 3;
  while (!isStuck()) {
    progress = await run(trial, line);
    if (isDone(trial, progress)) {
      assert.deepEqual(cordonedNodes(trial), [], "forgotten: a cordon is left");
      return;
    }

    reasons.push(progress?.reason?.message);
    const isPaused = progress?.state === "paused";
    if (task.breaks && !isPaused) revertCommit(trial);
    line = nextCommand(trial, progress);
    // The consent doesn't cover everything that broken storage causes, such as an app that doesn't return.
    if (!line.includes("last-copy")) troubles.endLastingFaults();
    await world.time.elapse(300_000);
  }
  assert.fail(`stuck: ${progress?.reason?.message}. ${progress?.reason?.hint}`);
}

/** Follows the hint. The owner only gives the consent if the storage can't recover, or can't be read without a repair. */
function nextCommand({ scene: { world }, goal, troubles }: Trial, progress: OperationProgress | undefined): string {
  const hint = progress ? completeHint(progress.reason?.hint ?? "", progress, inComment) : "";
  const offered = [...hint.matchAll(/`\/talos ([^`]+)`/g)].map(([, line = ""]) => line);

  const withoutKubelet = world.nodes.filter(({ broken }) => broken.has("kubelet") || broken.has("node"));
  // OSDs outlive their kubelet, so only a reboot proves that this node's OSDs are the ones that Ceph misses.
  const hasCeph = world.storage.some(({ name }) => name === "Ceph");
  const hidesOsds = hasCeph && withoutKubelet.some(({ node }) => !world.reboots.includes(node.name));
  const mayConsent = troubles.cannotRecover || !world.hasApi || withoutKubelet.length > 1 || hidesOsds;
  const isHeld = progress?.reason?.message.includes(" spare ");
  const withConsent = mayConsent && isHeld ? offered.find((line) => line.includes("last-copy")) : undefined;
  return withConsent ?? (progress?.state === "paused" && offered.includes("continue") ? "continue" : goal);
}

/** @returns undefined if the process was killed, or couldn't start */
async function run(trial: Trial, line: string, faults: ProcessFaults = {}): Promise<OperationProgress | undefined> {
  const { scene, troubles, approved } = trial;
  const { world } = scene;
  world.log.push(`# ${timeOf(world)} starts ${line}`);

  const options = injectFaults(world, `process-${world.log.length}`, withinCluster(trial, faults), (what) =>
    troubles.afterWrite(what),
  );
  // Only these writes take time. No fault can start between the last question and the write that stops a copy.
  options.process.slowWrite = (what) => (/^(cordon|install|pull|apply|forfeit|remove-member)/.test(what) ? 3000 : 0);

  let current: OperationProgress | undefined;
  const forbidden: string[] = [];
  world.onLoss = (loss) => {
    const text = `${loss.node} is ${loss.how} with the last copy of ${loss.system}'s ${loss.volume}`;
    const excuse = excuseFor(trial, loss, current);
    world.log.push(`# ${timeOf(world)} loss: ${text} (${excuse ?? "forbidden"})`);
    if (excuse === undefined) forbidden.push(text);
  };

  const start = async () => {
    const plan = line.includes("last-copy") ? await scene.prepare(line) : undefined;
    const approval = plan && { digest: plan.digest.value, parts: plan.digest.parts };
    const onOperation = (progress: OperationProgress) => {
      current = progress;
      if (plan && progress.state === "running") approved.set(progress.id, plan.findings);
    };
    if (line === "continue") return scene.continue({ ...options, onOperation });
    return scene.operate(line, { ...options, onOperation, approval });
  };
  const result = await start().catch((error: unknown): undefined => {
    if (!(error instanceof UserError) && error !== options.signal?.reason) throw error;
    world.log.push(`# ${error}`);
  });
  options.process.dead = true;

  const progress = result?.progress;
  const { state = "no outcome", reason } = progress ?? {};
  world.log.push(`# ${timeOf(world)} ${state}: ${reason?.message ?? ""}. ${reason?.hint ?? ""}`);
  assert(forbidden.length === 0, `last copy lost: ${forbidden[0]}`);
  if (state === "paused" && world.hasApi) {
    const [cordoned] = cordonedNodes(trial).filter((name) => isWell(world.at(name)) && !world.isCutOff(name));
    assert(cordoned === undefined, `a pause leaves ${cordoned} cordoned: ${reason?.message}`);
  }
  return progress;
}

/** Leaves out the faults of the general schedules that need a node which this cluster may lack. */
function withinCluster({ names }: Trial, { outage, runsOn: _, ...faults }: ProcessFaults): ProcessFaults {
  return { ...faults, outage: outage?.api === "w1" && !names.includes("w1") ? undefined : outage };
}

function excuseFor({ troubles, approved }: Trial, loss: Loss, current: OperationProgress | undefined) {
  const findings = current?.command.includes("last-copy") ? (approved.get(current.id) ?? []) : [];
  const listed = findings.filter(({ message }) => message.includes(loss.system) && message.includes(loss.node));
  const subject = loss.volume === "pool" ? "OSDs" : loss.volume;

  const namesVolume = ({ code, evidence }: GateFinding) =>
    code === "storage_needs_node" && evidence.some((line) => line.includes(subject));
  if (listed.some(namesVolume)) return "accepted";
  if (listed.some(({ code }) => code === "storage_unreadable") && troubles.isUnknown(loss.system)) return "accepted";
  return troubles.hidesFault(loss) ? "hidden" : undefined;
}

const isWell = (one: WorldNode) => one.phase === "running" && isNodeReady(one) && one.broken.size === 0;

function cordonedNodes({ scene: { world } }: Trial): readonly string[] {
  return world.nodes.filter(({ cordon }) => cordon !== undefined).map(({ node }) => node.name);
}
