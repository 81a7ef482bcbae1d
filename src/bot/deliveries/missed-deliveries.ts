/** Finds the deliveries that no process has handled, and decides when to retry each one. */

import type { DeliveryAttempt } from "../../adapters/github/webhook-deliveries.ts";
import type { RedeliveryReason } from "../telemetry/create-metrics.ts";
import type { DeliveryFilter } from "./delivery.ts";

export interface MissedDelivery {
  readonly guid: string;
  readonly event: string;
  /** The newest attempt. */
  readonly attemptId: string;
  readonly attempts: number;
  readonly lastAt: number;
  readonly reason: RedeliveryReason;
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
    if (reason === undefined) return [];
    return [{ guid, event: newest.event, attemptId: newest.id, attempts: all.length, lastAt: newest.at, reason }];
  });
}

function reasonFor(
  guid: string,
  attempts: readonly DeliveryAttempt[],
  { failedAt, isRecent, knows }: MissedRules,
): RedeliveryReason | undefined {
  const accepted = attempts.filter(({ status }) => status >= 200 && status < 300);
  if (accepted.length === 0) return "missed";

  const acceptedAt = Math.max(...accepted.map(({ at }) => at));
  const failure = failedAt(guid);
  // If it was accepted after the failure, another process has it.
  if (failure !== undefined) return acceptedAt <= failure ? "failed" : undefined;
  return isRecent(acceptedAt) && !knows(guid) ? "recent" : undefined;
}

export const maxAttempts = 8;

const maxPauseMs = 3_600_000;

/** Decides whether to request a delivery again now. Backs off exponentially from one minute to one hour. */
export function isDue({ reason, attempts, lastAt }: MissedDelivery, now: number): boolean {
  if (attempts >= maxAttempts) return false;
  if (reason === "recent") return true;

  const pauseMs = Math.min(60_000 * 2 ** (attempts - 1), maxPauseMs);
  return now - lastAt >= pauseMs;
}

/** These go first, because a person is waiting for a reply. */
const commandEvents = new Set(["issue_comment", "pull_request"]);

/** Sorts deliveries for redelivery: possible commands first, then the longest wait. */
export function inOrder(missed: readonly MissedDelivery[]): readonly MissedDelivery[] {
  const rank = ({ event }: MissedDelivery) => (commandEvents.has(event) ? 0 : 1);
  return missed.toSorted((a, b) => rank(a) - rank(b) || a.lastAt - b.lastAt);
}
