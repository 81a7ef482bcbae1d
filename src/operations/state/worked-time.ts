/** Measures how long an operation has worked. Every report shows this duration. */

import type { OperationProgress } from "./operation.ts";

type Timed = Pick<OperationProgress, "startedAt" | "resumed" | "workedMs">;

/**
 * Adds up the time of all runs of an operation, without the time between them.
 *
 * For example, a sync applies configs for 2 minutes on Tuesday, and reboots for 10 minutes in Sunday's window.
 * It has worked for 12 minutes.
 * @param until the end of the current run or the current time, in Unix milliseconds
 */
export function workedMs(progress: Timed, until: number): number {
  const { startedAt, resumed, workedMs: finalMs } = progress;
  if (finalMs !== undefined) return finalMs;
  return resumed ? resumed.workedMs + until - resumed.at : until - startedAt;
}
