/** Connects each webhook event to what the bot does about it. */
import type { Probot } from "probot";
import type { Clock } from "../operations/ports/clock.ts";
import { fromComment, fromLabel } from "./commands/command-event.ts";
import { createCommandHandler } from "./commands/handle-commands.ts";
import { readCommentPayload, readLabelPayload } from "./commands/read-payload.ts";
import { refuseRerun } from "./commands/refuse-rerun.ts";
import { createEditHandler } from "./commands/withdraw-requests.ts";
import type { Delivery, DeliveryFilter } from "./deliveries/delivery.ts";
import { type BotRepository, createSettingsCache } from "./github/repository.ts";
import { Dispatcher } from "./requests/dispatcher.ts";
import { Follower } from "./requests/follower.ts";
import { createKnownRuns, requestOfEvent } from "./requests/known-runs.ts";
import type { RequestMetrics } from "./telemetry/create-metrics.ts";

/** A delivery can arrive twice or out of order. If a handler throws, the delivery is fetched again. */
export type BotHandler = (delivery: Pick<Delivery, "id" | "name" | "payload">, repo: BotRepository) => Promise<void>;

export type HandlerTable = readonly (readonly [
  event: Extract<Parameters<Probot["on"]>[0], string>,
  handler: BotHandler,
  /** Keeps unrelated deliveries out of the queue. */
  concerns?: (payload: unknown) => boolean,
])[];

/**
 * Creates the table of webhook handlers, and the follower that they use.
 *
 * Call this once per process. All handlers must share one follower, or a request could get two runs.
 */
export function createHandlers(settingsPath: string, metrics: RequestMetrics, clock: Clock) {
  const settings = createSettingsCache(settingsPath);
  const dispatcher = new Dispatcher(metrics, clock);
  const follower = new Follower(dispatcher, metrics, clock);
  const handleCommands = createCommandHandler({ settings, dispatcher, follower, metrics, clock });
  const handleEdit = createEditHandler(dispatcher);
  const runs = createKnownRuns();

  const onComment: BotHandler = async ({ payload }, repo) => {
    const comment = readCommentPayload(payload);
    if (comment.kind === "comment") await handleCommands(repo, fromComment(comment));
    else if (comment.kind !== "ignored") await handleEdit(repo, comment);
  };

  const onLabel: BotHandler = async ({ payload }, repo) => {
    const label = readLabelPayload(payload);
    const event = label.kind === "label" && (await fromLabel(repo, label));
    if (event) await handleCommands(repo, event);
  };

  const onRun: BotHandler = async ({ payload }, repo) => {
    const request = await requestOfEvent(repo, payload, runs);
    if (request !== undefined) await follower.follow(repo, request);
  };

  const handlers: HandlerTable = [
    ["issue_comment", onComment, (payload) => readCommentPayload(payload).kind !== "ignored"],
    ["pull_request.labeled", onLabel, (payload) => readLabelPayload(payload).kind !== "ignored"],
    ["check_run.rerequested", ({ payload }, repo) => refuseRerun(repo, payload, settings, metrics)],
    ["workflow_run", onRun],
    ["workflow_job", onRun],
    ["deployment_review", onRun],
  ];
  return { handlers, follower };
}

/** Builds a filter that passes the deliveries that some handler wants. Without a payload, the name decides. */
export function filterFor(handlers: HandlerTable): DeliveryFilter {
  return (name, action, payload) =>
    handlers.some(([event, , concerns]) => {
      const isSubscribed = event === name || event === `${name}.${action}`;
      if (!isSubscribed) return false;
      return payload === undefined || concerns === undefined || concerns(payload);
    });
}
