/** Decides when a waiting sync gets its next run, and whether it has missed a window. Times are Unix milliseconds. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { leadHours } from "../../desired/cluster/sync-schedule.ts";
import { isWindowOpen, nextWindow, type WindowOpening } from "../../desired/cluster/windows.ts";

type Windows = Pick<Cluster, "windows">;

/** The longest wait for a window. The extra hour is needed because the schedule uses whole hours, and windows don't. */
export const maxWaitMs = (leadHours + 1) * 3_600_000;

/** The longest wait on a hosted runner. Private repositories pay per minute, and public ones shouldn't waste it. */
export const maxHostedWaitMs = 4 * 3_600_000;

const retryEveryMs = 30 * 60_000;

/**
 * Chooses when to start the sync workflow: when a window opens, and every half hour while it is open.
 *
 * The result is the earliest time for any cluster, waiting or not, so that one `wait` job can replace any other.
 * @param waiting the clusters with a waiting sync
 * @returns undefined if their windows are so far away that a scheduled run comes first
 */
export function nextStart(
  waiting: readonly Windows[],
  all: readonly Windows[],
  now: number,
  limitMs = maxWaitMs,
): number | undefined {
  const earliestOf = (clusters: readonly Windows[]) => Math.min(...clusters.map((one) => nextAttemptAt(one, now)));
  return earliestOf(waiting) - now <= limitMs ? earliestOf(all) : undefined;
}

/** Returns when to try a cluster's sync next. A cluster without windows needs no timed run, and gets Infinity. */
function nextAttemptAt({ windows }: Windows, now: number): number {
  if (windows.length === 0) return Number.POSITIVE_INFINITY;

  const retryAt = (Math.floor(now / retryEveryMs) + 1) * retryEveryMs;
  // `nextWindow` is undefined while a window is open, so `retryAt` is used only if one is open both now and then.
  const opening = nextWindow(windows, now) ?? nextWindow(windows, retryAt);
  return opening?.opensAt ?? retryAt;
}

/** Finds the window that the sync has waited for, if that window is over and no other one is open. */
export function findMissedWindow(
  { pausedFor, pausedAt }: { readonly pausedFor?: string; readonly pausedAt?: number },
  { windows }: Windows,
  now: number,
): WindowOpening | undefined {
  if (pausedFor !== "outside_window" || pausedAt === undefined || isWindowOpen(windows, now)) return undefined;

  const awaited = nextWindow(windows, pausedAt);
  return awaited && awaited.opensAt < now ? awaited : undefined;
}
