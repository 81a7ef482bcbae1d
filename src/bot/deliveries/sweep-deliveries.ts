/** Asks GitHub to repeat failed deliveries. GitHub never retries on its own. */

import {
  type AppClient,
  type DeliveryAttempt,
  listDeliveries,
  redeliver,
} from "../../adapters/github/webhook-deliveries.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import type { BotLog } from "../telemetry/create-log.ts";
import type { Metrics } from "../telemetry/create-metrics.ts";
import type { DeliveryFilter } from "./delivery.ts";
import type { DeliveryJournal } from "./delivery-queue.ts";
import { findMissed, inOrder, isDue, type MissedDelivery, maxAttempts } from "./missed-deliveries.ts";

export interface SweepOptions {
  /** A client with the App's own token. */
  readonly app: () => Promise<AppClient>;
  readonly journal: Pick<DeliveryJournal, "failedAt" | "knows">;
  readonly isWanted: DeliveryFilter;
  readonly metrics: Pick<Metrics, "gaveUp" | "redelivered" | "swept">;
  readonly log: BotLog;
  readonly clock: Clock;
}

const everyMs = 3 * 60_000;
/** GitHub can redeliver for three days. */
const repeatableMs = 3 * 86_400_000;
/** The previous process may not have handled what it accepted in its last minutes. */
const recentMs = 5 * 60_000;
/** GitHub's clock may be ahead of ours. */
const skewMs = 60_000;
/** Sweeps overlap, because GitHub lists attempts with a delay. */
const overlapMs = 15 * 60_000;
const maxPages = 50;
const maxRedeliveries = 100;

/** Sweeps now and then every few minutes, until the signal aborts. Several processes can sweep at once. */
export async function sweepDeliveries(options: SweepOptions, signal: AbortSignal): Promise<void> {
  const { clock, log, metrics } = options;
  const memory: SweepMemory = {
    startedAt: clock.now(),
    attempts: new Map(),
    sweptUntil: undefined,
    recentSince: Number.POSITIVE_INFINITY,
    redelivered: new Set(),
    givenUp: new Set(),
  };

  while (!signal.aborted) {
    try {
      await sweep(options, memory, signal);
      metrics.swept("ok");
    } catch (error) {
      if (signal.aborted) return;
      metrics.swept("failed");
      log.failure("cannot check for missed deliveries", error);
    }
    await clock.sleep(everyMs, signal).catch(() => undefined);
  }
}

interface SweepMemory {
  readonly startedAt: number;
  /** Missed and recent attempts, by id. */
  attempts: ReadonlyMap<string, DeliveryAttempt>;
  /** When the last complete sweep started. */
  sweptUntil: number | undefined;
  /** The start of the previous process's last minutes. */
  recentSince: number;
  /** Deliveries from those minutes that were already requested again. */
  readonly redelivered: Set<string>;
  readonly givenUp: Set<string>;
}

/** Reads the attempts since the last sweep, and requests the missed deliveries that are due. */
async function sweep(options: SweepOptions, memory: SweepMemory, signal: AbortSignal): Promise<void> {
  const { clock, journal, isWanted } = options;
  const now = clock.now();
  const app = await options.app();
  const since = memory.sweptUntil === undefined ? now - repeatableMs : memory.sweptUntil - overlapMs;
  const listed = await listSince(app, since, options, signal);
  if (memory.sweptUntil === undefined) memory.recentSince = lastAcceptedBefore(memory.startedAt, listed) - recentMs;

  const attempts = new Map([...memory.attempts, ...listed.map((entry) => [entry.id, entry] as const)]);
  const missed = findMissed([...attempts.values()], {
    isWanted,
    failedAt: journal.failedAt,
    knows: (guid) => journal.knows(guid) || memory.redelivered.has(guid),
    isRecent: (at) => at >= memory.recentSince && at <= memory.startedAt + skewMs,
  });

  memory.attempts = keepNeeded(attempts, missed, now);
  memory.sweptUntil = now;
  noteGivenUp(missed, memory, options);
  await redeliverDue(app, missed, memory, options, signal);
}

function lastAcceptedBefore(startedAt: number, attempts: readonly DeliveryAttempt[]): number {
  const accepted = attempts.filter(({ status, at }) => status >= 200 && status < 300 && at <= startedAt);
  return accepted.reduce((last, { at }) => Math.max(last, at), Number.NEGATIVE_INFINITY);
}

async function listSince(
  app: AppClient,
  since: number,
  { log }: SweepOptions,
  signal: AbortSignal,
): Promise<readonly DeliveryAttempt[]> {
  const attempts: DeliveryAttempt[] = [];
  let cursor: string | undefined;

  for (let page = 0; page < maxPages; page++) {
    const { attempts: listed, cursor: next } = await listDeliveries(app, cursor, { signal });
    attempts.push(...listed.filter(({ at }) => at >= since));
    if (next === undefined || listed.length === 0 || listed.some(({ at }) => at < since)) return attempts;
    cursor = next;
  }

  log.warn("too many deliveries to check them all", { checked: attempts.length });
  return attempts;
}

/** Keeps missed deliveries to count their attempts, and recent ones because they may still fail. */
function keepNeeded(
  attempts: ReadonlyMap<string, DeliveryAttempt>,
  missed: readonly MissedDelivery[],
  now: number,
): ReadonlyMap<string, DeliveryAttempt> {
  const guids = new Set(missed.map(({ guid }) => guid));
  const isNeeded = ({ guid, at }: DeliveryAttempt) => {
    const isRecent = at >= now - overlapMs;
    const canBeRepeated = guids.has(guid) && at >= now - repeatableMs;
    return isRecent || canBeRepeated;
  };

  return new Map([...attempts].filter(([, attempt]) => isNeeded(attempt)));
}

function noteGivenUp(
  missed: readonly MissedDelivery[],
  { givenUp }: SweepMemory,
  { log, metrics }: SweepOptions,
): void {
  const exhausted = missed.filter(({ attempts }) => attempts >= maxAttempts);
  for (const { guid, attempts } of exhausted.filter(({ guid }) => !givenUp.has(guid))) {
    givenUp.add(guid);
    metrics.gaveUp();
    log.warn("gave up on a delivery after too many attempts", { delivery: guid, attempts });
  }

  const current = new Set(exhausted.map(({ guid }) => guid));
  for (const guid of givenUp) if (!current.has(guid)) givenUp.delete(guid);
}

async function redeliverDue(
  app: AppClient,
  missed: readonly MissedDelivery[],
  { redelivered }: SweepMemory,
  { clock, log, metrics }: SweepOptions,
  signal: AbortSignal,
): Promise<void> {
  const due = inOrder(missed.filter((delivery) => isDue(delivery, clock.now())));
  for (const { guid, attemptId, reason, attempts } of due.slice(0, maxRedeliveries)) {
    try {
      await redeliver(app, attemptId, { signal });
      if (reason === "recent") redelivered.add(guid);
      metrics.redelivered(reason);
      log.info("requested a redelivery", { delivery: guid, reason, attempts });
    } catch (error) {
      if (signal.aborted) throw error;
      log.failure("cannot request a redelivery", error, { delivery: guid, reason });
    }
  }
}
