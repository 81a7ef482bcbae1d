/** Runs an operation as the action does: each job has a time limit, and starts the next one if it needs to. */

import assert from "node:assert/strict";
import type { OperationResult } from "../../../src/operations/operate.ts";
import type { RunOptions, Scene } from "./operate-scene.ts";
import type { Process, World } from "./world.ts";

export interface JobsOptions extends Omit<RunOptions, "job" | "process"> {
  /** The limit of each job. Default: 360. */
  readonly minutes?: number;
  /** Settings for the process of each job. */
  readonly process?: Pick<Process, "failsRead" | "slowWrite">;
  /** Called after a job that has started another one. */
  readonly between?: (job: FinishedJob) => void | Promise<void>;
}

export interface FinishedJob {
  readonly progress: OperationResult["progress"];
  /** On the virtual clock. */
  readonly tookMs: number;
}

/** Creates the limit of a job that starts now. `started` lists the operations for which it has started a run. */
export function jobOf({ time }: World, minutes: number): NonNullable<RunOptions["job"]> & { started: string[] } {
  const started: string[] = [];
  return {
    started,
    seconds: minutes * 60,
    endsAt: time.now() + minutes * 60_000,
    startNextRun: async (id) => void started.push(id),
  };
}

/** Runs a command, then each job that it starts. Returns them in order. */
export async function operateOverJobs(
  scene: Scene,
  line: string,
  { minutes = 360, between, process, ...options }: JobsOptions = {},
): Promise<readonly FinishedJob[]> {
  const { world } = scene;
  const jobs: FinishedJob[] = [];

  for (;;) {
    const startedAt = world.time.now();
    const job = jobOf(world, minutes);
    const run = { ...options, job, process: { ...world.process(`job-${jobs.length + 1}`), ...process } };
    const result = await (jobs.length === 0 ? scene.operate(line, run) : scene.continue(run));
    assert(result, "the job was killed");

    const finished = { progress: result.progress, tookMs: world.time.now() - startedAt };
    jobs.push(finished);
    if (job.started.length === 0) return jobs;
    await between?.(finished);
  }
}
