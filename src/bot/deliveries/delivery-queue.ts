/** A bounded queue with one lane per pull request or issue. Each lane runs in order, and lanes run in parallel. */
import { LruMap } from "toad-cache";
import { UserError } from "../../shared/errors.ts";
import type { BotLog } from "../telemetry/create-log.ts";
import type { Metrics } from "../telemetry/create-metrics.ts";
import { type Delivery, logFor, strangersLane } from "./delivery.ts";

export interface DeliveryQueue {
  /** Adds a delivery. Returns false if the queue is full. Possible strangers can only fill half of it. */
  offer(delivery: Delivery): boolean;
  /** The number of waiting deliveries. */
  readonly length: number;
  readonly working: number;
  readonly isFull: boolean;
  idle(): Promise<void>;
}

export interface QueueOptions {
  /** How many lanes run at once. */
  readonly lanes: number;
  /** How many deliveries may wait. */
  readonly capacity: number;
  readonly capacityBytes: number;
}

/**
 * Creates a queue that calls `work` for each delivery, one at a time in each lane.
 *
 * @param work Must not reject.
 */
export function createDeliveryQueue(work: (delivery: Delivery) => Promise<void>, options: QueueOptions): DeliveryQueue {
  /** A lane keeps its entry, even an empty one, while a delivery runs. That stops `offer` from starting a second. */
  const waitingByLane = new Map<string, Delivery[]>();
  /** Lanes with no running delivery, longest wait first. */
  const readyLanes: string[] = [];
  let idleListeners: (() => void)[] = [];
  let length = 0;
  let waitingBytes = 0;
  let working = 0;
  const isFull = (share = 1) => length >= options.capacity * share || waitingBytes >= options.capacityBytes * share;

  const startReadyLanes = () => {
    while (working < options.lanes) {
      const lane = readyLanes.shift();
      const delivery = lane === undefined ? undefined : waitingByLane.get(lane)?.shift();
      if (delivery === undefined) break;
      length--;
      waitingBytes -= delivery.bytes;
      working++;
      void work(delivery).finally(() => release(delivery.lane));
    }
    if (working === 0) {
      for (const resolve of idleListeners) resolve();
      idleListeners = [];
    }
  };

  const release = (lane: string) => {
    working--;
    if (waitingByLane.get(lane)?.length === 0) waitingByLane.delete(lane);
    else readyLanes.push(lane);
    startReadyLanes();
  };

  return {
    offer(delivery) {
      if (isFull(delivery.lane === strangersLane ? 0.5 : 1)) return false;

      const waiting = waitingByLane.get(delivery.lane);
      if (waiting === undefined) {
        waitingByLane.set(delivery.lane, [delivery]);
        readyLanes.push(delivery.lane);
      } else {
        waiting.push(delivery);
      }

      length++;
      waitingBytes += delivery.bytes;
      startReadyLanes();
      return true;
    },
    get length() {
      return length;
    },
    get working() {
      return working;
    },
    get isFull() {
      return isFull();
    },
    idle() {
      return working === 0 ? Promise.resolve() : new Promise((resolve) => idleListeners.push(resolve));
    },
  };
}

/** The deliveries that this process has seen. A repeated delivery is handled again only if it failed. */
export interface DeliveryJournal {
  /** Marks a delivery as seen. Returns false for a duplicate that hasn't failed. */
  admit(id: string): boolean;
  forget(id: string): void;
  failed(id: string, atMs: number): void;
  failedAt(id: string): number | undefined;
}

/** Creates an in-memory journal of at most `capacity` deliveries. */
export function createDeliveryJournal(capacity: number): DeliveryJournal {
  const entries = new LruMap<{ readonly failedAt?: number }>(capacity);
  return {
    admit(id) {
      const entry = entries.get(id);
      entries.set(id, {});
      return entry === undefined || entry.failedAt !== undefined;
    },
    forget: (id) => entries.delete(id),
    failed: (id, failedAt) => entries.set(id, { failedAt }),
    failedAt: (id) => entries.get(id)?.failedAt,
  };
}

interface DeliveryWork {
  readonly receive: (delivery: Delivery) => Promise<void>;
  readonly journal: DeliveryJournal;
  readonly metrics: Metrics;
  readonly log: BotLog;
  readonly now: () => number;
}

/**
 * Passes a delivery to its handlers, and records the metrics.
 *
 * Never rejects. A failure goes into the journal, so that a later poll or a redelivery can retry it.
 */
export async function workOnDelivery(delivery: Delivery, work: DeliveryWork): Promise<void> {
  const { receive, journal, metrics, now } = work;
  const startedAt = now();
  metrics.waited((startedAt - delivery.receivedAt) / 1000);

  const tookSeconds = () => (now() - startedAt) / 1000;
  try {
    await receive(delivery);
    metrics.handled(delivery.name, "ok", tookSeconds());
  } catch (error) {
    journal.failed(delivery.id, now());
    metrics.handled(delivery.name, "failed", tookSeconds());

    for (const cause of causesOf(error)) {
      metrics.handlerFailed(cause instanceof UserError ? cause.code : "bug");
      logFor(delivery, work.log).failure("cannot handle a delivery", cause);
    }
  }
}

/** Unwraps the handlers' errors from Probot's AggregateError. */
function causesOf(error: unknown): readonly unknown[] {
  return error instanceof AggregateError && error.errors.length > 0 ? error.errors : [error];
}
