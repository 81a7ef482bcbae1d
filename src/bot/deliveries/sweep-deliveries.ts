/**
 * Fetches the deliveries that didn't reach the bot from GitHub's log, and queues them. GitHub never retries on its own.
 * A bot without a public address gets all its deliveries this way.
 */

import {
  type AppClient,
  type DeliveryAttempt,
  listDeliveries,
  readPayload,
  readWebhookUrl,
} from "../../adapters/github/webhook-deliveries.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { isUnreachable } from "../../shared/app-needs.ts";
import type { BotLog } from "../telemetry/create-log.ts";
import type { Metrics } from "../telemetry/create-metrics.ts";
import { type DeliveryFilter, laneOf } from "./delivery.ts";
import type { DeliveryJournal, DeliveryQueue } from "./delivery-queue.ts";
import {
  byUrgency,
  type Fetches,
  findMissed,
  isDue,
  isFresh,
  type MissedDelivery,
  maxFetches,
} from "./missed-deliveries.ts";

export interface SweepOptions {
  /** A client with the App's own token. */
  readonly app: () => Promise<AppClient>;
  readonly queue: Pick<DeliveryQueue, "offer">;
  readonly journal: DeliveryJournal;
  readonly isWanted: DeliveryFilter;
  readonly metrics: Pick<Metrics, "fetched" | "gaveUp" | "swept">;
  readonly log: BotLog;
  readonly clock: Clock;
}

interface Pace {
  readonly source: "polling" | "webhooks";
  readonly everyMs: number;
  /** How many deliveries each sweep may fetch. What it doesn't use is saved for a flood. */
  readonly allowance: number;
}

/** GitHub documents no rate limit for an App's own token. Even in a flood, this stays below 5,000 calls an hour. */
const polling: Pace = { source: "polling", everyMs: 5_000, allowance: 3 };
const webhooks: Pace = { source: "webhooks", everyMs: 3 * 60_000, allowance: 100 };
const maxSaved = 1_600;
const maxBatch = 100;

/** GitHub keeps deliveries for three days. */
const keptMs = 3 * 86_400_000;
/** The previous process may not have handled what it accepted in its last minutes. */
const recentMs = 5 * 60_000;
/** GitHub's clock may be ahead of ours. */
const skewMs = 60_000;
/** Full listings overlap, because GitHub can list an attempt minutes late. */
const overlapMs = 15 * 60_000;
const maxPages = 50;

/** Sweeps until the signal aborts. Several processes can sweep at once, because handlers are safe to repeat. */
export async function sweepDeliveries(options: SweepOptions, signal: AbortSignal): Promise<void> {
  const { clock, log, metrics } = options;
  const memory: SweepMemory = {
    startedAt: clock.now(),
    pace: undefined,
    attempts: new Map(),
    listedAt: undefined,
    recentSince: Number.POSITIVE_INFINITY,
    fetches: new Map(),
    saved: maxSaved,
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
    await clock.sleep((memory.pace ?? polling).everyMs, signal).catch(() => undefined);
  }
}

interface SweepMemory {
  readonly startedAt: number;
  pace: Pace | undefined;
  /** Missed and recent attempts, by id. */
  readonly attempts: Map<string, DeliveryAttempt>;
  /** When the last full listing started. */
  listedAt: number | undefined;
  /** The start of the previous process's last minutes. */
  recentSince: number;
  /** By GUID. */
  readonly fetches: Map<string, Fetches>;
  /** The fetches that earlier sweeps didn't use. */
  saved: number;
}

/** Lists the new attempts, and queues the most urgent of the missed deliveries. */
async function sweep(options: SweepOptions, memory: SweepMemory, signal: AbortSignal): Promise<void> {
  const { clock, journal, isWanted } = options;
  const now = clock.now();
  const app = await options.app();

  const isFull = memory.listedAt === undefined || now - memory.listedAt >= webhooks.everyMs;
  if (isFull) await choosePace(app, memory, options, signal);
  const listed = await (isFull ? listAll : listNew)(app, memory, options, signal);
  for (const attempt of listed) memory.attempts.set(attempt.id, attempt);

  const missed = findMissed([...memory.attempts.values()], {
    isWanted,
    failedAt: journal.failedAt,
    knows: journal.knows,
    isRecent: (at) => at >= memory.recentSince && at <= memory.startedAt + skewMs,
  });
  forgetUnneeded(memory, missed, now);
  noteGivenUp(missed, memory, options);

  const due = missed.filter(({ guid }) => isDue(memory.fetches.get(guid), now));
  const batch = takeBatch(due, memory, now);
  for (const delivery of batch.toReversed()) await fetchDelivery(app, delivery, memory, options, signal);
}

/** Takes the most urgent deliveries. Only fresh ones may use the saved fetches, so that a restart doesn't use them up. */
function takeBatch(due: readonly MissedDelivery[], memory: SweepMemory, now: number): readonly MissedDelivery[] {
  const { allowance } = memory.pace ?? polling;
  const fresh = due.filter((delivery) => isFresh(delivery, now)).length;
  const size = Math.max(allowance, Math.min(fresh, allowance + memory.saved, maxBatch));

  const batch = byUrgency(due, now).slice(0, size);
  memory.saved = Math.min(memory.saved + allowance - batch.length, maxSaved);
  return batch;
}

/** Reads from the App's webhook URL whether deliveries can reach the bot. */
async function choosePace(app: AppClient, memory: SweepMemory, { log }: SweepOptions, signal: AbortSignal) {
  const pace = isUnreachable(await readWebhookUrl(app, { signal })) ? polling : webhooks;
  if (pace !== memory.pace) log.info("receiving events", { source: pace.source });
  memory.pace = pace;
}

/** Lists the attempts since the last full listing, or at the start all that GitHub has kept. */
async function listAll(app: AppClient, memory: SweepMemory, options: SweepOptions, signal: AbortSignal) {
  const now = options.clock.now();
  const since = memory.listedAt === undefined ? now - keptMs : memory.listedAt - overlapMs;
  const listed = await listUntil(app, ({ at }) => at < since, options, signal);

  if (memory.listedAt === undefined) memory.recentSince = lastAcceptedBefore(memory.startedAt, listed) - recentMs;
  memory.listedAt = now;
  return listed.filter(({ at }) => at >= since);
}

/** Lists the pages that have only new attempts, and the next one. That is usually one call. */
async function listNew(app: AppClient, memory: SweepMemory, options: SweepOptions, signal: AbortSignal) {
  const since = options.clock.now() - overlapMs;
  const listed = await listUntil(app, ({ id, at }) => at < since || memory.attempts.has(id), options, signal);
  return listed.filter(({ at }) => at >= since);
}

async function listUntil(
  app: AppClient,
  endsListing: (attempt: DeliveryAttempt) => boolean,
  { log }: SweepOptions,
  signal: AbortSignal,
): Promise<readonly DeliveryAttempt[]> {
  const attempts: DeliveryAttempt[] = [];
  let cursor: string | undefined;

  for (let page = 0; page < maxPages; page++) {
    const { attempts: listed, cursor: next } = await listDeliveries(app, cursor, { signal });
    attempts.push(...listed);
    if (next === undefined || listed.length === 0 || listed.some(endsListing)) return attempts;
    cursor = next;
  }

  log.warn("too many deliveries to check them all", { checked: attempts.length });
  return attempts;
}

function lastAcceptedBefore(startedAt: number, attempts: readonly DeliveryAttempt[]): number {
  const accepted = attempts.filter(({ status, at }) => status >= 200 && status < 300 && at <= startedAt);
  return accepted.reduce((last, { at }) => Math.max(last, at), Number.NEGATIVE_INFINITY);
}

/** Keeps the missed deliveries, and those that arrived lately, because their handlers may still fail. */
function forgetUnneeded({ attempts, fetches }: SweepMemory, missed: readonly MissedDelivery[], now: number): void {
  const guids = new Set(missed.map(({ guid }) => guid));
  for (const [id, { guid, at }] of attempts) {
    const mayStillFail = Math.max(at, fetches.get(guid)?.lastAt ?? at) >= now - overlapMs;
    const canBeFetched = guids.has(guid) && at >= now - keptMs;
    if (mayStillFail || canBeFetched) continue;

    attempts.delete(id);
    fetches.delete(guid);
  }
}

/** Logs each delivery that was fetched too often, and marks it as handled. */
function noteGivenUp(missed: readonly MissedDelivery[], { fetches }: SweepMemory, options: SweepOptions): void {
  for (const { guid } of missed.filter(({ guid }) => fetches.get(guid)?.count === maxFetches)) {
    options.journal.admit(guid);
    options.metrics.gaveUp();
    options.log.warn("gave up on a delivery after too many attempts", { delivery: guid, attempts: maxFetches });
  }
}

/** Reads a delivery's payload, and queues it if a handler wants it. */
async function fetchDelivery(
  app: AppClient,
  { id, guid, event, action, reason }: MissedDelivery,
  { fetches }: SweepMemory,
  { queue, journal, isWanted, clock, log, metrics }: SweepOptions,
  signal: AbortSignal,
): Promise<void> {
  fetches.set(guid, { count: (fetches.get(guid)?.count ?? 0) + 1, lastAt: clock.now() });

  try {
    const { payload, bytes } = await readPayload(app, id, { signal });
    metrics.fetched(reason);
    if (!journal.admit(guid) || !isWanted(event, action, payload)) return;

    const delivery = { id: guid, name: event, payload, bytes, lane: laneOf(guid, payload), receivedAt: clock.now() };
    if (!queue.offer(delivery)) journal.failed(guid, clock.now());
  } catch (error) {
    if (signal.aborted) throw error;
    log.failure("cannot fetch a delivery", error, { delivery: guid, reason });
  }
}
