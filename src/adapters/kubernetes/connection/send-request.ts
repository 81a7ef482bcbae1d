/** Sends one request to one server and reads the whole response. */
import type { ClientRequest, IncomingMessage } from "node:http";
import { request } from "node:https";
import type { Socket } from "node:net";
import { pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { untilAborted } from "../../../shared/until-aborted.ts";
import type { Server } from "./server.ts";

export interface RequestLimits {
  /** The timeout for connecting to one server, including the TLS handshake. */
  readonly connectMs: number;
  /** The timeout for one attempt at one server. */
  readonly callMs: number;
  /** The timeout for all attempts together. */
  readonly totalMs: number;
  /** The size limit for a decompressed response. A page of 500 pods has a few megabytes. */
  readonly responseBytes: number;
}

export const defaultRequestLimits: RequestLimits = {
  connectMs: 3_000,
  callMs: 15_000,
  totalMs: 40_000,
  responseBytes: 64 * 1024 * 1024,
};

export interface ApiRequest {
  readonly method?: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  readonly contentType?: string;
  readonly body?: object;
}

export interface ApiResponse {
  readonly status: number;
  /** Names are lowercase. */
  readonly headers: Readonly<Record<string, string>>;
  readonly text: string;
}

interface SendOptions {
  readonly limits: RequestLimits;
  readonly signal: AbortSignal;
}

/** Our own error codes, for failures that have no code in Node.js. */
export const connectTimeoutCode = "KUBERNETES_CONNECT_TIMEOUT";
export const callTimeoutCode = "KUBERNETES_CALL_TIMEOUT";
export const responseTooLargeCode = "KUBERNETES_RESPONSE_TOO_LARGE";

export const codedError = (code: string): Error => Object.assign(new Error(code), { code });

/**
 * Sends one request to one server, and returns the response, whatever its status.
 *
 * @throws an Error with a `code`, or the signal's reason
 */
export async function sendRequest(server: Server, apiRequest: ApiRequest, options: SendOptions): Promise<ApiResponse> {
  const { locator } = server;
  if (locator === undefined) return sendTo(server, apiRequest, options);

  const found = await untilAborted(locator.find, options.signal);
  return sendTo(found, apiRequest, options).catch((error: unknown) => {
    if (!options.signal.aborted) locator.forget();
    throw error;
  });
}

async function sendTo(server: Server, apiRequest: ApiRequest, { limits, signal }: SendOptions): Promise<ApiResponse> {
  signal.throwIfAborted();
  const outgoing = openRequest(server, apiRequest);

  const failWith = (code: string) => () => outgoing.destroy(codedError(code));
  const onAbort = failWith("ABORT_ERR");
  const deadline = setTimeout(failWith(callTimeoutCode), limits.callMs);
  signal.addEventListener("abort", onAbort, { once: true });
  outgoing.once("socket", (socket) => limitConnecting(outgoing, socket, limits.connectMs));

  try {
    const incoming = await new Promise<IncomingMessage>((resolve, reject) => {
      outgoing.once("response", resolve).on("error", reject);
    });
    return await readResponse(incoming, limits.responseBytes);
  } catch (error) {
    signal.throwIfAborted();
    throw error;
  } finally {
    clearTimeout(deadline);
    signal.removeEventListener("abort", onAbort);
  }
}

function openRequest({ url, agent, headers }: Server, apiRequest: ApiRequest): ClientRequest {
  const { method = "GET", path, query, contentType = "application/json", body } = apiRequest;
  const target = new URL(url);
  target.pathname = url.pathname.replace(/\/$/, "") + path;
  target.search = new URLSearchParams(query).toString();

  const json = body && JSON.stringify(body);
  // Node doesn't set the length for the body of a DELETE.
  const content = json && { "content-type": contentType, "content-length": Buffer.byteLength(json) };
  const accepted = { accept: "application/json", "accept-encoding": "gzip" };
  return request(target, {
    agent,
    method,
    headers: { ...accepted, ...headers, ...apiRequest.headers, ...content },
  }).end(json);
}

const connectTicks = 10;

/** Fails the request if connecting takes too long. Time spent waiting for a free socket in the pool doesn't count. */
function limitConnecting(outgoing: ClientRequest, socket: Socket, connectMs: number): void {
  // Skip a pooled socket. `reusedSocket` can't tell, because it is false if the request was queued for the socket.
  if (!socket.connecting) return;

  // Count ticks, so that a pause of this process costs only one. A single timer would fire before the response is read.
  let ticks = 0;
  const timer = setInterval(() => {
    ticks += 1;
    if (ticks === connectTicks) outgoing.destroy(codedError(connectTimeoutCode));
  }, connectMs / connectTicks);
  const stop = () => clearInterval(timer);
  socket.once("secureConnect", stop);
  outgoing.once("close", stop);
}

async function readResponse(incoming: IncomingMessage, maxBytes: number): Promise<ApiResponse> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of bodyOf(incoming)) {
    length += chunk.byteLength;
    if (length > maxBytes) throw codedError(responseTooLargeCode);
    chunks.push(chunk);
  }

  return {
    status: incoming.statusCode ?? 0,
    headers: Object.fromEntries(Object.entries(incoming.headers).map(([name, value]) => [name, String(value)])),
    text: Buffer.concat(chunks).toString("utf8"),
  };
}

/** Returns the decompressed body. The API server compresses responses of more than 128 KiB. */
function bodyOf(incoming: IncomingMessage): Readable {
  if (incoming.headers["content-encoding"] !== "gzip") return incoming;
  // The callback can ignore errors, because the pipeline also passes them to the reader.
  return pipeline(incoming, createGunzip(), () => undefined);
}
