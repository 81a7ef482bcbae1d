/** Verifies and queues one delivery. GitHub gets its response before any handler runs. */
import { createHmac, timingSafeEqual } from "node:crypto";
import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { parseJson, textField } from "../../shared/untrusted-json.ts";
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
  readonly now: () => number;
}

export interface ReceivedWebhook {
  /** The event's name, or `unknown` if the signature wasn't verified. */
  readonly event: string;
  readonly outcome: DeliveryOutcome;
  readonly answer: Answer;
}

/** Checks a webhook's headers and signature, queues it if it is wanted, and returns the response to send. */
export async function receiveWebhook(request: IncomingMessage, options: WebhookOptions): Promise<ReceivedWebhook> {
  const { secrets, isStopping } = options;
  if (isStopping()) return refuse("stopping", 503, "stopping");

  const refusal = checkMethodAndType(request);
  if (refusal !== undefined) return refusal;

  const headers = readHeaders(request.headers);
  if ("answer" in headers) return headers;

  return withBody(request, (body) => {
    const isSigned = hasSignature(body, headers.signature, secrets);
    return isSigned ? admit(headers, body, options) : refuse("unsigned", 401, "signature_wrong");
  });
}

/** Queues a delivery whose signature is valid, unless it is unwanted or a duplicate. */
function admit(
  { id, event }: DeliveryHeaders,
  body: Buffer,
  { queue, journal, isWanted, now }: WebhookOptions,
): ReceivedWebhook {
  const payload = parseJson(body.toString());
  const isObject = typeof payload === "object" && payload !== null && !Array.isArray(payload);
  if (!isObject) return { ...refuse("invalid", 400, "payload_invalid"), event };

  const action = textField(payload, "action");
  if (!isWanted(event, action, payload)) return accept(event, "ignored");
  if (!journal.admit(id)) return accept(event, "duplicate");

  const bytes = body.length;
  const delivery: Delivery = { id, name: event, payload, bytes, lane: laneOf(id, payload), receivedAt: now() };
  if (queue.offer(delivery)) return accept(event, "accepted");

  journal.forget(id);
  return { ...refuse("full", 503, "queue_full"), event };
}

interface DeliveryHeaders {
  readonly id: string;
  readonly event: string;
  readonly signature: string;
}

function checkMethodAndType({ method, headers }: IncomingMessage): ReceivedWebhook | undefined {
  if (method !== "POST") return refuse("invalid", 405, "method_wrong", { allow: "POST" });
  const [type = ""] = (headers["content-type"] ?? "").split(";");
  if (type.trim().toLowerCase() === "application/json") return undefined;
  return refuse("invalid", 415, "content_type_wrong");
}

function readHeaders(headers: IncomingHttpHeaders): DeliveryHeaders | ReceivedWebhook {
  const id = String(headers["x-github-delivery"] ?? "");
  const event = String(headers["x-github-event"] ?? "");
  // Never allow a colon in the ID. Polled events have IDs such as `comment:123`, and share the journal.
  if (!/^[\dA-Za-z-]{1,64}$/.test(id) || !/^[a-z_]{1,64}$/.test(event)) {
    return refuse("invalid", 400, "headers_missing");
  }

  const signature = String(headers["x-hub-signature-256"] ?? "");
  // The length matters, because `timingSafeEqual` throws for a digest of another length.
  if (!/^sha256=[\da-f]{64}$/.test(signature)) return refuse("unsigned", 401, "signature_missing");
  return { id, event, signature };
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
function hasSignature(body: Buffer, signature: string, secrets: readonly string[]): boolean {
  const receivedDigest = Buffer.from(signature.slice("sha256=".length), "hex");
  const matches = secrets.map((secret) =>
    timingSafeEqual(createHmac("sha256", secret).update(body).digest(), receivedDigest),
  );
  return matches.includes(true);
}

/**
 * The size limit for a body. The largest relevant event has two texts, a comment and a pull request description. Each
 * has at most 262,144 bytes. If escapes in the JSON make an event larger than this, polling finds its command.
 */
const maxBodyBytes = 2 ** 20;

/**
 * Reads a whole body, and passes it to `use`. The bytes are valid only during that call.
 *
 * They are copied into one buffer, because a list of tiny chunks would take a hundred times their size.
 */
async function withBody(request: IncomingMessage, use: (body: Buffer) => ReceivedWebhook): Promise<ReceivedWebhook> {
  const tooLarge = refuse("too_large", 413, "too_large");
  if (Number(request.headers["content-length"] ?? 0) > maxBodyBytes) return tooLarge;

  const body = new ArrayBuffer(0, { maxByteLength: maxBodyBytes });
  // Resolves to undefined for a complete body. The first event wins, so `close` after `end` has no effect.
  const { promise: refusal, resolve } = Promise.withResolvers<ReceivedWebhook | undefined>();
  const add = (chunk: Buffer) => {
    const start = body.byteLength;
    if (start + chunk.length > maxBodyBytes) return resolve(tooLarge);

    body.resize(start + chunk.length);
    new Uint8Array(body).set(chunk, start);
  };

  request.on("data", add);
  request.on("end", () => resolve(undefined));
  request.on("close", () => resolve(refuse("invalid", 400, "incomplete")));
  try {
    return (await refusal) ?? use(Buffer.from(body));
  } finally {
    request.off("data", add);
    // Frees the memory now, instead of at the next garbage collection.
    body.resize(0);
  }
}
