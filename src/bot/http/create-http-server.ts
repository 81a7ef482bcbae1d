/** Serves the webhook, the health probes and the metrics. */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { BotLog } from "../telemetry/create-log.ts";
import type { Metrics } from "../telemetry/create-metrics.ts";
import { type Answer, json, send } from "./answer.ts";
import { limitClients } from "./limit-clients.ts";
import { type ReceivedWebhook, receiveWebhook, type WebhookOptions } from "./receive-webhook.ts";

export interface ServerOptions extends WebhookOptions {
  readonly webhookPath: string;
  readonly notReadyReasons: () => readonly string[];
  readonly metrics: Pick<Metrics, "contentType" | "delivery" | "text">;
  readonly log: BotLog;
}

/** Creates the bot's HTTP server, with limits for slow and numerous clients. It doesn't listen yet. */
export function createHttpServer(options: ServerOptions): Server {
  const limits = {
    // GitHub waits for ten seconds, its Enterprise Server for thirty.
    requestTimeout: 30_000,
    headersTimeout: 10_000,
    keepAliveTimeout: 30_000,
    connectionsCheckingInterval: 5_000,
    maxHeaderSize: 16_384,
  };

  const server = createServer(limits, (request, response) => {
    answer(request, response, options).catch((error: unknown) => {
      options.log.failure("cannot answer an HTTP request", error);
      if (!response.headersSent) send(response, json(500, { error: "internal" }, { connection: "close" }));
    });
  });

  limitClients(server);
  return server;
}

async function answer(request: IncomingMessage, response: ServerResponse, options: ServerOptions): Promise<void> {
  const [path = "/"] = (request.url ?? "/").split("?");
  if (path === options.webhookPath) return answerWebhook(request, response, options);

  const page = pages[path];
  if (page === undefined) return send(response, json(404, { error: "not_found" }));
  if (request.method === "GET" || request.method === "HEAD") return send(response, await page(options));
  send(response, json(405, { error: "method_wrong" }, { allow: "GET, HEAD" }));
}

async function answerWebhook(
  request: IncomingMessage,
  response: ServerResponse,
  options: ServerOptions,
): Promise<void> {
  const startedAt = performance.now();
  const received = await receiveWebhook(request, options);
  send(response, received.answer);
  options.metrics.delivery(received.event, received.outcome, (performance.now() - startedAt) / 1000);
  logDelivery(received, options.log);
}

function logDelivery({ event, outcome, answer: { status } }: ReceivedWebhook, log: BotLog): void {
  if (status < 300) log.debug("delivery answered", { event, outcome, status });
  else log.warn("delivery refused", { outcome, status });
}

const pages: Readonly<Record<string, (options: ServerOptions) => Answer | Promise<Answer>>> = {
  "/": () => ({ status: 200, body: "talos-chatops: a GitHub App\n", contentType: "text/plain; charset=utf-8" }),
  "/healthz": () => json(200, { status: "alive" }),
  "/readyz": ({ notReadyReasons }) => {
    const reasons = notReadyReasons();
    return reasons.length === 0 ? json(200, { status: "ready" }) : json(503, { status: "not_ready", because: reasons });
  },
  "/metrics": async ({ metrics }) => ({
    status: 200,
    body: await metrics.text(),
    contentType: metrics.contentType,
  }),
};
