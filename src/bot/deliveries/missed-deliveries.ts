/** Finds the deliveries that no process has handled, and decides when to fetch each one. */

import type { DeliveryAttempt } from "../../adapters/github/webhook-deliveries.ts";
import type { FetchReason } from "../telemetry/create-metrics.ts";
import type { DeliveryFilter } from "./delivery.ts";

/** GitHub's newest attempt of a delivery. */
export interface MissedDelivery extends DeliveryAttempt {
  readonly reason: FetchReason;
}

/** How often this process has fetched a delivery, and when it last did. */
export interface Fetches {
  readonly count: number;
  readonly lastAt: number;
}

export interface MissedRules {
  readonly isWanted: DeliveryFilter;
  /** When handling failed in this process. */
  readonly failedAt: (guid: string) => number | undefined;
  /** Whether the previous process may have accepted it and then died. */
  readonly isRecent: (acceptedAt: number) => boolean;
  /** Whether this process has seen it. */
  readonly knows: (guid: string) => boolean;
}

/** Groups GitHub's attempts by delivery, and returns the wanted deliveries that may not have been handled. */
export function findMissed(attempts: readonly DeliveryAttempt[], rules: MissedRules): readonly MissedDelivery[] {
  return [...Map.groupBy(attempts, ({ guid }) => guid)].flatMap(([guid, all]) => {
    const newest = all.reduce((a, b) => (b.at >= a.at ? b : a));
    const reason = rules.isWanted(newest.event, newest.action) ? reasonFor(guid, all, rules) : undefined;
    return reason === undefined ? [] : [{ ...newest, reason }];
  });
}

function reasonFor(
  guid: string,
  attempts: readonly DeliveryAttempt[],
  { failedAt, isRecent, knows }: MissedRules,
): FetchReason | undefined {
  if (failedAt(guid) !== undefined) return "failed";
  if (knows(guid)) return undefined;

  const accepted = attempts.filter(({ status }) => status >= 200 && status < 300);
  if (accepted.length === 0) return "missed";
  return accepted.some(({ at }) => isRecent(at)) ? "recent" : undefined;
}

export const maxFetches = 8;

const maxPauseMs = 3_600_000;

/** Decides whether to fetch a delivery now. After the first time, the pause grows from ten seconds to one hour. */
export function isDue(fetches: Fetches | undefined, now: number): boolean {
  if (fetches === undefined) return true;

  const pauseMs = Math.min(10_000 * 3 ** (fetches.count - 1), maxPauseMs);
  return fetches.count < maxFetches && now - fetches.lastAt >= pauseMs;
}

/** Not edits: an operation edits its progress comment all the time. */
const commandEvents = new Set(["issue_comment.created", "pull_request.labeled"]);
/** An older command is refused anyway. */
const freshMs = 15 * 60_000;

/** Tells whether a command in the delivery could still run. */
export function isFresh({ at }: MissedDelivery, now: number): boolean {
  return now - at <= freshMs;
}

/**
 * Sorts deliveries by urgency: fresh ones before old ones, then possible commands first, then the newest first.
 *
 * So a new command doesn't wait behind a backlog, whether from a restart or from a stranger's comments.
 */
export function byUrgency(missed: readonly MissedDelivery[], now: number): readonly MissedDelivery[] {
  const rank = (delivery: MissedDelivery) => {
    const mayBeCommand = commandEvents.has(`${delivery.event}.${delivery.action}`);
    return (isFresh(delivery, now) ? 0 : 2) + (mayBeCommand ? 0 : 1);
  };
  return missed.toSorted((a, b) => rank(a) - rank(b) || b.at - a.at);
}
