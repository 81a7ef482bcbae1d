/** Verifies and queues one delivery. GitHub gets its response before any handler runs. */
import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { verify } from "@octokit/webhooks-methods";
import { type Delivery, type DeliveryFilter, laneOf } from "../deliveries/delivery.ts";
import type { DeliveryJournal, DeliveryQueue } from "../deliveries/delivery-queue.ts";
import type { DeliveryOutcome } from "../telemetry/create-metrics.ts";
import { type Answer, json } from "./answer.ts";

export interface WebhookOptions {
  readonly secrets: readonly string[];
  readonly queue: Pick<DeliveryQueue, "isFull" | "offer">;
  readonly journal: Pick<DeliveryJournal, "forget" | "admit">;
  readonly isWanted: DeliveryFilter;
  readonly isStopping: () => boolean;
  readonly uploads: Uploads;
  readonly now: () => number;
}

export interface ReceivedWebhook {
  /** `unknown` until the signature is verified. */
  readonly event: string;
  readonly outcome: DeliveryOutcome;
  readonly answer: Answer;
}

/** Checks a webhook's headers and signature, queues it if it is wanted, and returns the response to send. */
export async function receiveWebhook(request: IncomingMessage, options: WebhookOptions): Promise<ReceivedWebhook> {
  const { uploads, secrets, isStopping } = options;
  if (isStopping()) return refuse("stopping", 503, "stopping");

  const wrong = findWrongRequest(request);
  if (wrong !== undefined) return wrong;

  const named = readHeaders(request.headers);
  if ("answer" in named) return named;

  const body = await readBody(request, uploads);
  if (body.kind !== "body") return refuseBody(body.kind);
  if (!(await hasSignature(body.text, named.signature, secrets))) return refuse("unsigned", 401, "signature_wrong");
  return admit(named, body, options);
}

/** Queues a delivery whose signature is valid, unless it is unwanted or a duplicate. */
function admit(
  { id, event }: NamedDelivery,
  { text, bytes }: { readonly text: string; readonly bytes: number },
  { queue, journal, isWanted, now }: WebhookOptions,
): ReceivedWebhook {
  const payload = parseObject(text);
  if (payload === undefined) return { ...refuse("invalid", 400, "payload_invalid"), event };

  const action = typeof payload["action"] === "string" ? payload["action"] : undefined;
  if (!isWanted(event, action, payload)) return accept(event, "ignored");
  if (!journal.admit(id)) return accept(event, "duplicate");

  const delivery: Delivery = { id, name: event, payload, bytes, lane: laneOf(id, payload), receivedAt: now() };
  if (queue.offer(delivery)) return accept(event, "accepted");

  journal.forget(id);
  return { ...refuse("full", 503, "queue_full"), event };
}

interface NamedDelivery {
  readonly id: string;
  readonly event: string;
  readonly signature: string;
}

function findWrongRequest({ method, headers }: IncomingMessage): ReceivedWebhook | undefined {
  if (method !== "POST") return refuse("invalid", 405, "method_wrong", { allow: "POST" });
  const [type = ""] = (headers["content-type"] ?? "").split(";");
  if (type.trim().toLowerCase() === "application/json") return undefined;
  return refuse("invalid", 415, "content_type_wrong");
}

function readHeaders(headers: IncomingHttpHeaders): NamedDelivery | ReceivedWebhook {
  const id = String(headers["x-github-delivery"] ?? "");
  const event = String(headers["x-github-event"] ?? "");
  if (!/^[\dA-Za-z-]{1,64}$/.test(id) || !/^[a-z_]{1,64}$/.test(event)) {
    return refuse("invalid", 400, "headers_missing");
  }

  const signature = String(headers["x-hub-signature-256"] ?? "");
  if (!/^sha256=[\da-f]{64}$/.test(signature)) return refuse("unsigned", 401, "signature_missing");
  return { id, event, signature };
}

function refuseBody(kind: Exclude<ReadBody["kind"], "body">): ReceivedWebhook {
  if (kind === "busy") return refuse("full", 503, "busy");
  return kind === "too_large" ? refuse("too_large", 413, "too_large") : refuse("invalid", 400, "incomplete");
}

function parseObject(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null && !Array.isArray(value) ? { ...value } : undefined;
  } catch {
    return undefined;
  }
}

function accept(event: string, outcome: DeliveryOutcome): ReceivedWebhook {
  return { event, outcome, answer: json(202, { status: outcome }) };
}

/**
 * Builds an error response that closes the connection.
 *
 * The body may be unread, so the connection can't be reused.
 */
function refuse(
  outcome: DeliveryOutcome,
  status: number,
  error: string,
  headers: Readonly<Record<string, string>> = {},
): ReceivedWebhook {
  return { event: "unknown", outcome, answer: json(status, { error }, { connection: "close", ...headers }) };
}

/** Checks the body's signature. Tries every secret, so that timing doesn't reveal which one matched. */
async function hasSignature(text: string, signature: string, secrets: readonly string[]): Promise<boolean> {
  // verify() throws on an empty body.
  if (text === "") return false;
  const matches = await Promise.all(secrets.map((secret) => verify(secret, text, signature)));
  return matches.includes(true);
}

type ReadBody =
  | { readonly kind: "body"; readonly text: string; readonly bytes: number }
  | { readonly kind: "busy" | "gone" | "too_large" };

/** The bodies that a server is reading. Anyone can send one, because the signature is checked at the end. */
interface Uploads {
  readonly open: Set<Upload>;
  bytes: number;
}

interface Upload {
  bytes: number;
  end(result: ReadBody): void;
}

/** GitHub sends nothing larger. */
const maxBodyBytes = 25 * 2 ** 20;
const maxTotalBytes = 64 * 2 ** 20;

/** Reads a whole body. When all bodies together exceed the limit, the largest one ends as `busy`. */
async function readBody(request: IncomingMessage, uploads: Uploads): Promise<ReadBody> {
  if (Number(request.headers["content-length"] ?? 0) > maxBodyBytes) return { kind: "too_large" };

  const { promise, resolve } = Promise.withResolvers<ReadBody>();
  const chunks: Buffer[] = [];
  const upload: Upload = { bytes: 0, end };

  function add(chunk: Buffer): void {
    chunks.push(chunk);
    upload.bytes += chunk.length;
    uploads.bytes += chunk.length;
    if (upload.bytes > maxBodyBytes) end({ kind: "too_large" });
    else if (uploads.bytes > maxTotalBytes) largestOf(uploads).end({ kind: "busy" });
  }

  function end(result: ReadBody): void {
    if (!uploads.open.delete(upload)) return;

    uploads.bytes -= upload.bytes;
    chunks.length = 0;
    // The connection stays open for the answer.
    request.off("data", add);
    resolve(result);
  }

  uploads.open.add(upload);
  request.on("data", add);
  request.on("end", () => end({ kind: "body", text: Buffer.concat(chunks).toString(), bytes: upload.bytes }));
  request.on("close", () => end({ kind: "gone" }));
  return promise;
}

function largestOf({ open }: Uploads): Upload {
  return [...open].reduce((largest, upload) => (upload.bytes > largest.bytes ? upload : largest));
}
