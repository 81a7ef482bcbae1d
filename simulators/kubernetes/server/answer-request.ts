/** Handles one HTTP request: authentication, parsing, faults and the response. */

import type { IncomingMessage, ServerResponse } from "node:http";
import { TLSSocket } from "node:tls";
import type { Clock } from "../../clock.ts";
import { getObject } from "../api/api-state.ts";
import { asObject, asText } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import {
  type Failure,
  internal,
  methodNotAllowed,
  StatusError,
  unauthorized,
  unknownResource,
} from "../objects/status-error.ts";
import { answerResource, type Content } from "./answer-resource.ts";
import { callWebhooks } from "./call-webhooks.ts";
import { discover } from "./discovery.ts";
import type { ApiFault, ApiFaults } from "./faults.ts";
import { authorize, identifyUser, impersonate, type User } from "./identify-user.ts";
import { isKubeletProxy, isPodProxy, type ParsedRequest, parseRequest, type ResourceRequest } from "./parse-request.ts";
import { proxyKubelet } from "./proxy-kubelet.ts";
import { type ProxiedPods, proxyPod } from "./proxy-pod.ts";
import { readContent } from "./read-content.ts";
import { isWrite, type RecordedRequest, type RequestLog } from "./request-log.ts";
import { sendError, sendHealth, sendJson, sendText } from "./send-answer.ts";

export interface ServingOptions extends ProxiedPods {
  readonly logOf: (pod: KubeObject) => readonly string[];
  /** The clock for connections. The cluster's clock may run faster. */
  readonly networkClock: Clock;
  readonly faults: ApiFaults;
  readonly log: RequestLog;
  /** Users with read-only access. */
  readonly readers: ReadonlySet<string>;
  /** The types of its authorizers, such as `RBAC`. */
  readonly authorizers: () => readonly string[];
  readonly address: string;
  /** Version of the server, `v1.34.1`. */
  readonly version: () => string;
  /** Whether the etcd behind the server answers. */
  readonly etcdAnswers: () => boolean;
  readonly isEtcdFull: () => boolean;
  /** How long a request waits for an unavailable etcd. */
  readonly etcdTimeoutMs: number;
}

interface Exchange {
  readonly options: ServingOptions;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly url: URL;
  readonly user: User;
  readonly parsed: ParsedRequest;
  readonly content: Content;
  readonly record: RecordedRequest;
}

interface Reply {
  readonly code: number;
  send(response: ServerResponse): void;
}

export async function answerRequest(
  options: ServingOptions,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const url = new URL(request.url ?? "/", "https://kubernetes.default");
  // Clients stamp their Leases with this date, so it must not come from the accelerated clock.
  response.setHeader("date", options.networkClock.now().toUTCString());
  try {
    await execute(await open(options, request, response, url));
  } catch (error) {
    sendError(response, error);
  }
}

async function open(
  options: ServingOptions,
  request: IncomingMessage,
  response: ServerResponse,
  url: URL,
): Promise<Exchange> {
  const client = request.socket instanceof TLSSocket ? identifyUser(request.socket) : undefined;
  const content = await readContent(request);
  if (client === undefined) throw unauthorized();
  const user = impersonate(client, request.headersDistinct);
  const parsed = parseRequest(options.api.kinds, request.method ?? "GET", url);
  return {
    options,
    request,
    response,
    url,
    user,
    parsed,
    content,
    record: describe(options, request, url, user, parsed, content),
  };
}

function describe(
  { api, server }: ServingOptions,
  request: IncomingMessage,
  url: URL,
  user: User,
  parsed: ParsedRequest,
  { body }: Content,
): RecordedRequest {
  const about =
    parsed.kind === "resource"
      ? { ...parsed.request, resource: nameResource(parsed.request) }
      : { verb: (request.method ?? "GET").toLowerCase(), resource: url.pathname, namespace: "", name: "" };
  const { verb, resource, namespace, name } = about;
  const userAgent = request.headers["user-agent"] ?? "";
  const dryRun = url.searchParams.getAll("dryRun").includes("All");
  const ofBody = asText(asObject(asObject(body)["metadata"])["name"]);
  return {
    at: api.clock.now(),
    server,
    user: user.name,
    userAgent,
    verb,
    resource,
    namespace,
    name: name === "" && verb === "create" ? ofBody : name,
    dryRun,
    body,
  };
}

function nameResource({ kind, subresource }: ResourceRequest): string {
  if (isPodProxy(kind, subresource)) return "pods/proxy";
  const name = subresource === "" ? kind.plural : `${kind.plural}/${subresource}`;
  return kind.group === "" ? name : `${name}.${kind.group}`;
}

/** A refusal is recorded like any other answer. */
async function execute(exchange: Exchange): Promise<void> {
  const { log } = exchange.options;
  log.begin(exchange.record);
  try {
    await applyFaults(exchange);
  } catch (error) {
    if (error instanceof StatusError) log.answered(exchange.record, error.failure.code);
    throw error;
  }
}

async function applyFaults(exchange: Exchange): Promise<void> {
  const { options, record, request, response } = exchange;
  const faults = options.faults.meet(record);
  for (const fault of faults) if (fault.kind === "slow") await pause(options.networkClock, fault.delayMs);
  if (faults.some(({ kind }) => kind === "hang")) return;
  if (faults.some(({ kind }) => kind === "reset")) {
    request.socket.destroy();
    return;
  }
  const error = faults.find((fault) => fault.kind === "error");
  if (error !== undefined) throw new StatusError(failureOf(error));
  const clock = faults.find((fault) => fault.kind === "clock");
  if (clock !== undefined) response.setHeader("date", new Date(Date.now() + clock.offsetMs).toUTCString());
  const isLost = faults.some(({ kind }) => kind === "lost-answer");
  if (!response.destroyed) await answer(exchange, { isLost });
}

function failureOf({ code, reason, message, retryAfterSeconds }: ApiFault & { kind: "error" }): Failure {
  return {
    code,
    message: message ?? "the server is not able to answer now",
    ...(reason !== undefined && { reason }),
    ...(retryAfterSeconds !== undefined && { details: { retryAfterSeconds } }),
  };
}

async function answer(exchange: Exchange, { isLost }: { readonly isLost: boolean }): Promise<void> {
  const { options, parsed, response, request, record } = exchange;
  if (parsed.kind === "path" || isUnknownGroup(exchange)) {
    answerPath(exchange);
    return;
  }
  if (parsed.kind === "unknown-resource") throw unknownResource();
  if (parsed.kind === "method") throw methodNotAllowed();
  authorize(exchange.user, options, parsed.request);
  await reachEtcd(options);
  const stores = isWrite(record) && record.verb !== "delete";
  if (stores && options.isEtcdFull()) throw internal("etcdserver: mvcc: database space exceeded");
  const reply = await prepareReply(exchange, parsed.request);
  options.log.answered(record, reply.code);
  if (isLost) request.socket.destroy();
  else reply.send(response);
}

async function prepareReply(
  { options, request, url, content, record }: Exchange,
  asked: ResourceRequest,
): Promise<Reply> {
  if (isPodProxy(asked.kind, asked.subresource))
    return proxyPod(options, asked, { ...content, method: request.method });
  if (isKubeletProxy(asked.subresource)) return { code: 200, send: proxyKubelet(options, asked) };
  if (asked.subresource === "log") {
    const lines = options.logOf(getObject(options.api, asked.kind, asked));
    const tail = lines.slice(-Number(url.searchParams.get("tailLines") ?? lines.length));
    return { code: 200, send: (response) => sendText(response, 200, tail.map((line) => `${line}\n`).join("")) };
  }
  if (record.verb === "create" && record.resource === "pods") callWebhooks(options, asked.namespace);

  const userAgent = request.headers["user-agent"] ?? "";
  const { code, body } = answerResource(options.api, asked, url.searchParams, content, userAgent);
  return { code, send: (response) => sendJson(response, code, body) };
}

/** No handler of the API gets such a path, so its 404 is plain text. */
function isUnknownGroup({ options, url }: Exchange): boolean {
  const [, root, group] = url.pathname.split("/");
  return root === "apis" && !options.api.kinds.all().some((kind) => kind.group === group);
}

async function reachEtcd({ api, etcdAnswers, etcdTimeoutMs }: ServingOptions): Promise<void> {
  if (etcdAnswers()) return;
  await pause(api.clock, etcdTimeoutMs);
  if (!etcdAnswers()) throw internal("etcdserver: request timed out");
}

function answerPath({ options, url, response }: Exchange): void {
  const { api, version, address, etcdAnswers } = options;
  if (["/readyz", "/livez", "/healthz"].includes(url.pathname)) {
    sendHealth(response, url, etcdAnswers());
    return;
  }
  const document = discover({ version: version(), kinds: api.kinds.all(), address }, url.pathname);
  if (document !== undefined) sendJson(response, 200, document);
  else sendText(response, 404, "404 page not found\n");
}

function pause(clock: Clock, delayMs: number): Promise<void> {
  return new Promise((resolve) => {
    clock.after(delayMs, resolve);
  });
}
