import type { Probot } from "probot";
import type { Clock } from "../operations/ports/clock.ts";
import { type Delivery, type DeliveryFilter, mayBeFromStranger } from "./deliveries/delivery.ts";
import { type BotRepository, createSettingsCache } from "./github/repository.ts";
import { createRelay } from "./relay/create-relay.ts";
import { explainRejectedPayload, readCommentPayload, readLabelPayload } from "./relay/read-payload.ts";
import type { BotLog } from "./telemetry/create-log.ts";
import type { RequestMetrics } from "./telemetry/create-metrics.ts";

/** Handles one delivery, which can arrive twice or out of order. If the handler throws, polling retries the event. */
export type BotHandler = (delivery: Pick<Delivery, "id" | "name" | "payload">, repo: BotRepository) => Promise<void>;

export type HandlerTable = readonly (readonly [
  event: Extract<Parameters<Probot["on"]>[0], string>,
  handler: BotHandler,
  /** Keeps unrelated deliveries out of the queue. */
  concerns?: (payload: unknown) => boolean,
])[];

/** Creates the handlers for comments and labels. Webhooks and polling both use them. */
export function createHandlers(settingsPath: string, metrics: RequestMetrics, clock: Clock): HandlerTable {
  const relay = createRelay({ settings: createSettingsCache(settingsPath), metrics, clock });
  const readers = [
    ["issue_comment.created", readCommentPayload],
    ["pull_request.labeled", readLabelPayload],
  ] as const;

  return readers.map(([event, read]) => {
    const handler: BotHandler = async ({ payload }, repo) => {
      const announcement = read(payload);
      if (announcement !== undefined) await relay(repo, announcement);
    };
    return [event, handler, (payload) => read(payload) !== undefined];
  });
}

/** Builds a filter that passes the deliveries that some handler wants, and logs the commands that it drops. */
export function filterFor(handlers: HandlerTable, log: BotLog): DeliveryFilter {
  return (name, action, payload) =>
    handlers.some(([event, , concerns]) => {
      const isSubscribed = event === name || event === `${name}.${action}`;
      if (!isSubscribed) return false;
      if (concerns === undefined || concerns(payload)) return true;

      // Anyone can comment, so a stranger must not be able to fill the log at its default level.
      const level = mayBeFromStranger(payload) ? "debug" : "info";
      const reason = explainRejectedPayload(payload);
      if (reason !== undefined) log[level]("ignored an event", { event: name, reason });
      return false;
    });
}
