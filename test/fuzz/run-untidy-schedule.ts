/**
 * Brings one good change to an untidy cluster, and resumes it after each pause.
 * Nothing may be reverted or fail, each pause needs a cause, and the change has to be done in the end.
 */

import assert from "node:assert/strict";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { timeLimitCode } from "../../src/operations/state/operation-record.ts";
import { UserError } from "../../src/shared/errors.ts";
import { operateScene, type RunOptions, type Scene } from "../support/world/operate-scene.ts";
import { jobOf } from "../support/world/over-jobs.ts";
import { createUntidySchedule, type UntidySchedule, untidyOptions } from "./create-untidy-schedule.ts";
import { checkReports } from "./report-laws.ts";
import type { ScheduleResult } from "./run-schedule.ts";
import { Troubles, timeOf } from "./troubles.ts";
import { type Run, UntidyLaws } from "./untidy-laws.ts";
import { targetOf } from "./worker-pool.ts";

/** Far more than the pauses that any schedule can cause. */
const maxRuns = 300;

interface Trial {
  readonly schedule: UntidySchedule;
  readonly scene: Scene;
  readonly troubles: Troubles;
  readonly laws: UntidyLaws;
}

export async function runUntidySchedule(seed: number): Promise<ScheduleResult> {
  const schedule = createUntidySchedule(seed);
  const scene = await operateScene(untidyOptions(schedule));
  const { world } = scene;
  world.log.push(JSON.stringify(schedule));

  const troubles = new Troubles(world, schedule);
  const laws = new UntidyLaws(world, schedule, troubles);
  try {
    await troubles.begin();
    await runUntilDone({ schedule, scene, troubles, laws });
    laws.requireDone();
    return { log: world.log };
  } catch (error) {
    return { log: world.log, failure: `${error} (npm run fuzz -- --untidy 1 ${seed})` };
  }
}

async function runUntilDone(trial: Trial): Promise<void> {
  const { resumptions, change, acceptsChecks } = trial.schedule;
  const { world } = trial.scene;
  const command = `${trial.schedule.command}${acceptsChecks ? " --allow failing-checks" : ""}`;
  let line = command;

  for (let runs = 0; runs < maxRuns; runs++) {
    const progress = await run(trial, line);
    if (progress?.state === "succeeded") return;

    const { afterSeconds = 0, repeatsCommand } = resumptions[runs % resumptions.length] ?? {};
    const isNextJob = progress?.reason?.code === timeLimitCode;
    // The longer it takes, the less often a person looks.
    await world.time.elapse((isNextJob ? 20 : afterSeconds + runs * 300) * 1000);

    // A new `reboot` would rightly start from the first node.
    const startsAgain = repeatsCommand && !isNextJob && change !== "reboot";
    line = startsAgain || world.record === undefined ? command : "continue";
  }
  assert.fail("it never ends");
}

/** @returns undefined if the run couldn't start */
async function run(trial: Trial, line: string): Promise<OperationProgress | undefined> {
  const { scene, laws } = trial;
  const { world } = scene;
  const startedAt = world.time.now();
  world.log.push(`# ${timeOf(world)} starts ${line}`);

  const options = optionsOf(trial, { line, startedAt });
  const running = line === "continue" ? scene.continue(options) : scene.operate(line, options);
  const result = await running.catch((error: unknown): undefined => {
    if (!(error instanceof UserError)) throw error;
    world.log.push(`# ${error}`);
    laws.requireRefusable(error, { line, startedAt });
  });
  if (result === undefined) return undefined;

  const { progress } = result;
  world.log.push(`# ${timeOf(world)} ${progress.state}: ${progress.reason?.message ?? ""}`);
  checkReports(progress, world, scene.request("sync").cluster);
  laws.requireOutcome(progress, { line, startedAt });
  return progress;
}

function optionsOf(
  { scene: { world }, schedule: { nodes, jobMinutes }, troubles, laws }: Trial,
  current: Run,
): RunOptions {
  const callMs = (name: string | undefined) => nodes.find((node) => node.name === name)?.callMs ?? 0;
  const process = world.process(`process-${world.log.length}`);
  process.shortestSleepMs = 4000;
  process.slowWrite = (what) => {
    laws.beforeWrite(what);
    return what.startsWith("keep ") ? world.pullMs : callMs(targetOf(what));
  };
  process.slowRead = (name) => callMs(name) / 5;
  process.afterWrite = (what) => {
    laws.afterWrite(what);
    troubles.afterWrite(what);
  };

  let isPlanned = false;
  const onOperation = (progress: OperationProgress) => {
    if (!isPlanned) laws.afterPlan(current);
    isPlanned = true;
    troubles.progress = progress;
  };
  return { process, onOperation, job: jobMinutes === undefined ? undefined : jobOf(world, jobMinutes) };
}
