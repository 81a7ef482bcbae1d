/** Writes HTTP responses. */
import type { ServerResponse } from "node:http";
import { gzipSync } from "node:zlib";
import type { JsonObject } from "../objects/json.ts";
import { internal, StatusError, toStatus } from "../objects/status-error.ts";

/** The API server compresses only what is longer than this. */
const maxPlainBytes = 128 * 1024;

export function sendJson(
  response: ServerResponse,
  code: number,
  body: JsonObject,
  headers: Readonly<Record<string, string>> = {},
): void {
  if (response.headersSent || response.destroyed) return;

  const json = Buffer.from(JSON.stringify(body));
  const compresses = json.length > maxPlainBytes && response.req.headers["accept-encoding"]?.includes("gzip");
  if (compresses) response.setHeader("content-encoding", "gzip");
  response.writeHead(code, { "content-type": "application/json", ...headers });
  response.end(compresses ? gzipSync(json, { level: 1 }) : json);
}

export function sendError(response: ServerResponse, error: unknown): void {
  const { failure } =
    error instanceof StatusError ? error : internal(error instanceof Error ? error.message : "unknown");
  const seconds = failure.details?.retryAfterSeconds;
  sendJson(response, failure.code, toStatus(failure), seconds === undefined ? {} : { "retry-after": String(seconds) });
}

export function sendText(response: ServerResponse, code: number, text: string): void {
  response.writeHead(code, { "content-type": "text/plain; charset=utf-8" }).end(text);
}

/** `/readyz` and `/livez` list their checks only on failure or with `verbose`. */
export function sendHealth(response: ServerResponse, { pathname, searchParams }: URL, isHealthy: boolean): void {
  const checks = ["[+]ping ok", "[+]log ok", isHealthy ? "[+]etcd ok" : "[-]etcd failed: reason withheld"];
  const text = [...checks, `${pathname.slice(1)} check ${isHealthy ? "passed" : "failed"}`].join("\n");
  const isShort = isHealthy && !searchParams.has("verbose");
  sendText(response, isHealthy ? 200 : 500, isShort ? "ok" : `${text}\n`);
}
