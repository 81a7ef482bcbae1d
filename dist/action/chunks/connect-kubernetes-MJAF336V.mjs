import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_https
} from "./chunk-OKPUAPBQ.mjs";
import {
  require_node_tls
} from "./chunk-YL2PQB22.mjs";
import {
  require_node_net
} from "./chunk-RRMS3QLB.mjs";
import {
  fixKeyLabel,
  isRejectedCertificate,
  isUnknownAuthority,
  untilAborted
} from "./chunk-XH5YQUDX.mjs";
import {
  require_promises
} from "./chunk-UYJFSMS7.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import {
  _enum,
  _gte,
  _lte,
  _regex,
  array,
  boolean,
  int,
  literal,
  looseObject,
  nullish,
  number,
  object,
  optional,
  record,
  string,
  union
} from "./chunk-KSJLQQ6B.mjs";
import {
  parse,
  stringify
} from "./chunk-BYAHRG6R.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/kubernetes/connection/call-api.ts
var import_promises = __toESM(require_promises(), 1);

// src/adapters/kubernetes/connection/api-failure.ts
var ApiFailure = class extends Error {
  problem;
  constructor(problem, cause) {
    super(problem.message, { cause });
    this.problem = problem;
  }
};
var refused = (message, hint) => new ApiFailure({ kind: "refused", message, hint });
var codes = {
  unreachable: "kubernetes_unreachable",
  timeout: "kubernetes_unreachable",
  credential: "kubernetes_failed",
  refused: "kubernetes_failed"
};
async function attempt(action, run) {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof ApiFailure)) throw error;
    const { kind, message, hint } = error.problem;
    throw new UserError(`Cannot ${action}: ${message}`, { code: codes[kind], cause: error, hint });
  }
}
var Refusal = class extends ApiFailure {
  status;
  retryAfterSeconds;
  causes;
  /** @param isSecret whether the call was about a Secret */
  constructor(response, isSecret = false) {
    const { reason = "", message = "", details } = readStatus(response.text);
    const summary = `Kubernetes answered ${response.status} ${reason}`.trim();
    const text2 = message ? `${summary}: ${withoutValues(message, isSecret)}` : summary;
    super(
      isTemporary(response) ? { kind: "unreachable", message: text2, hint: "Check the control plane nodes and etcd with `status`." } : { kind: "refused", message: text2, hint: "Fix what Kubernetes reports, then run the command again." }
    );
    this.status = response.status;
    this.retryAfterSeconds = details?.retryAfterSeconds;
    this.causes = details?.causes ?? [];
  }
};
var permanentErrors = /typed patch object|failed to convert new object|more than one PodDisruptionBudget|request is too large|larger than max/;
function isTemporary({ status, text: text2 }) {
  return [429, 500, 502, 503, 504].includes(status) && !permanentErrors.test(text2);
}
function onRefusal(statuses, instead) {
  return (error) => {
    if (error instanceof Refusal && statuses.includes(error.status)) return instead(error);
    throw error;
  };
}
var ignoreNotFound = onRefusal([404], () => void 0);
function expectPresent(value) {
  if (value === void 0) throw unexpectedResponse();
  return value;
}
var unexpectedResponse = (cause) => new ApiFailure(
  {
    kind: "refused",
    message: "Kubernetes sent an unexpected response",
    hint: "Update talos-chatops. This Kubernetes version may be too new for it."
  },
  cause
);
function readStatus(text2) {
  try {
    return JSON.parse(text2) ?? {};
  } catch {
    return {};
  }
}
var rejectedValue = /\b(Invalid value|Unsupported value|Duplicate value|Not found): (?:"(?:\\.|[^"\\])*"|(?!: |, [\w.[\]]+: ).)*/g;
function withoutValues(message, isSecret) {
  const [firstLine = ""] = message.replace(/:\n\s*/, ": ").split(new RegExp("\\p{Cc}", "u"));
  const text2 = firstLine.replace(/, got .*/, "").replace(rejectedValue, "$1");
  return isSecret ? text2.replace(/(denied (?:the )?request):.*/, "$1") : text2;
}

// src/adapters/kubernetes/connection/send-request.ts
var import_node_https = __toESM(require_node_https(), 1);
var defaultLimits = {
  connectMs: 3e3,
  callMs: 15e3,
  totalMs: 4e4,
  responseBytes: 64 * 1024 * 1024
};
var connectTimeoutCode = "KUBERNETES_CONNECT_TIMEOUT";
var callTimeoutCode = "KUBERNETES_CALL_TIMEOUT";
var responseTooLargeCode = "KUBERNETES_RESPONSE_TOO_LARGE";
var codedError = (code) => Object.assign(new Error(code), { code });
async function sendRequest(server, apiRequest, { limits, signal }) {
  signal.throwIfAborted();
  const outgoing = openRequest(server, apiRequest);
  const giveUp = (code) => () => outgoing.destroy(codedError(code));
  const stop = giveUp("ABORT_ERR");
  const deadline = setTimeout(giveUp(callTimeoutCode), limits.callMs);
  signal.addEventListener("abort", stop, { once: true });
  limitConnecting(outgoing, limits.connectMs, giveUp(connectTimeoutCode));
  try {
    const incoming = await new Promise((resolve, reject) => {
      outgoing.once("response", resolve).on("error", reject);
    });
    return await readResponse(incoming, limits.responseBytes);
  } catch (error) {
    signal.throwIfAborted();
    throw error;
  } finally {
    clearTimeout(deadline);
    signal.removeEventListener("abort", stop);
  }
}
function openRequest({ url, agent, headers }, apiRequest) {
  const { method = "GET", path, query, contentType = "application/json", body } = apiRequest;
  const target = new URL(url);
  target.pathname = url.pathname.replace(/\/$/, "") + path;
  target.search = new URLSearchParams(query).toString();
  const json = body && JSON.stringify(body);
  const content = json && { "content-type": contentType, "content-length": Buffer.byteLength(json) };
  return (0, import_node_https.request)(target, { agent, method, headers: { accept: "application/json", ...headers, ...content } }).end(json);
}
function limitConnecting(outgoing, connectMs, giveUp) {
  outgoing.once("socket", (socket) => {
    if (!socket.connecting) return;
    const deadline = setTimeout(giveUp, connectMs);
    const stop = () => clearTimeout(deadline);
    socket.once("secureConnect", stop);
    outgoing.once("close", stop);
  });
}
async function readResponse(incoming, maxBytes) {
  const chunks = [];
  let length = 0;
  for await (const chunk of incoming) {
    length += chunk.byteLength;
    if (length > maxBytes) throw codedError(responseTooLargeCode);
    chunks.push(chunk);
  }
  return {
    status: incoming.statusCode ?? 0,
    headers: Object.fromEntries(Object.entries(incoming.headers).map(([name, value]) => [name, String(value)])),
    text: Buffer.concat(chunks).toString("utf8")
  };
}

// src/adapters/kubernetes/connection/classify-failure.ts
var order = ["timeout", "unreachable", "credential", "refused"];
var hints = {
  credential: "Check that the kubeconfig from `talosctl kubeconfig` matches the cluster.",
  timeout: "Run `status`. The API server may be overloaded, or etcd may be slow.",
  refused: "Read the API server's log: talosctl logs -k kube-apiserver.",
  unreachable: "Check that the control plane nodes are up and reachable from here."
};
function classifyAttempts(tries, limits) {
  const described = tries.map(({ server, error }) => ({ server, error, ...describe(error, limits) }));
  const kind = order.find((one) => described.some((tried) => tried.kind === one)) ?? "unreachable";
  const each = new Set(described.map(({ server, text: text2 }) => `${server.label} ${text2}`));
  const message = `Kubernetes is unreachable: ${[...each].join(", ")}`;
  return new ApiFailure({ kind, message, hint: hints[kind] }, described.find((tried) => tried.kind === kind)?.error);
}
var isRefusedCredential = (error) => isRejectedCertificate(systemErrorCode(error));
var isBroken = (error) => ["ECONNRESET", "EPIPE"].includes(systemErrorCode(error));
function classifyCredentialFailure(error) {
  if (!(error instanceof UserError)) return error;
  const { message, hint, code } = error;
  const kind = code === "unreachable" || code === "timeout" ? "unreachable" : "credential";
  return new ApiFailure({ kind, message, ...hint === void 0 ? {} : { hint } }, error);
}
function describe(error, limits) {
  if (isRefusedCredential(error)) return { kind: "credential", text: "rejected the client certificate" };
  const code = systemErrorCode(error);
  if (isUnknownAuthority(code)) return { kind: "credential", text: "has a certificate from an unknown CA" };
  const known = failures[code];
  if (known !== void 0) return known;
  if (code === connectTimeoutCode) {
    return { kind: "unreachable", text: `didn't accept a connection within ${limits.connectMs / 1e3} s` };
  }
  if (code === callTimeoutCode) return { kind: "timeout", text: `didn't respond within ${limits.callMs / 1e3} s` };
  if (code.startsWith("ERR_SSL_")) return { kind: "unreachable", text: "failed the TLS handshake" };
  return { kind: "unreachable", text: /^[A-Z0-9_]+$/.test(code) ? `failed with ${code}` : "failed" };
}
var outOfDate = { kind: "credential", text: "has a certificate that is expired or not yet valid" };
var noRoute = { kind: "unreachable", text: "cannot be reached" };
var unresolved = { kind: "unreachable", text: "cannot be resolved" };
var broken = { kind: "unreachable", text: "closed the connection" };
var failures = {
  ECONNREFUSED: { kind: "unreachable", text: "refused the connection" },
  ECONNRESET: broken,
  EPIPE: broken,
  EHOSTUNREACH: noRoute,
  ENETUNREACH: noRoute,
  EHOSTDOWN: noRoute,
  ETIMEDOUT: noRoute,
  ENOTFOUND: unresolved,
  EAI_AGAIN: unresolved,
  CERT_HAS_EXPIRED: outOfDate,
  CERT_NOT_YET_VALID: outOfDate,
  ERR_TLS_CERT_ALTNAME_INVALID: { kind: "credential", text: "has a certificate for other addresses" },
  [responseTooLargeCode]: { kind: "refused", text: "sent a response that is too large" }
};

// src/adapters/kubernetes/connection/call-api.ts
var rounds = 3;
var firstPauseMs = 200;
var maxPauseMs = 5e3;
function createCallApi(credentials, limits) {
  let preferred = "";
  return async (request2, { signal, isFinal = () => false, withinMs = limits.totalMs }) => {
    const deadline = AbortSignal.timeout(withinMs);
    const call = {
      request: request2,
      limits,
      signal: AbortSignal.any([signal, deadline]),
      isSettled: (response) => !isTemporary(response) || isFinal(response)
    };
    try {
      return await sendWithCredential(call);
    } catch (error) {
      signal.throwIfAborted();
      throw deadline.aborted ? timedOut(withinMs) : error;
    }
  };
  async function sendWithCredential(call) {
    const access = await accessFor(call);
    const outcome = await sendWithRetries(call, access);
    if (!isUnauthorized(outcome)) return unwrap(outcome);
    credentials.renew(access);
    const again = await sendWithRetries(call, await accessFor(call));
    if ("response" in again && again.response.status === 401) throw notAccepted();
    return unwrap(again);
  }
  function accessFor({ signal }) {
    return untilAborted(credentials.access, signal).catch((error) => {
      throw classifyCredentialFailure(error);
    });
  }
  async function sendWithRetries(call, { servers }) {
    let outcome = await tryServers(call, servers);
    for (let round = 1; round < rounds && "response" in outcome && !call.isSettled(outcome.response); round++) {
      await (0, import_promises.setTimeout)(pauseBefore(round, outcome.response), void 0, { signal: call.signal });
      outcome = await tryServers(call, servers);
    }
    return outcome;
  }
  async function tryServers(call, servers) {
    const tries = [];
    let unsettled;
    for (const server of inOrder(servers)) {
      const tried = await tryServer(call, server).catch((error) => {
        preferred = servers[servers.indexOf(server) + 1]?.label ?? "";
        throw error;
      });
      if ("error" in tried) {
        tries.push(tried);
        continue;
      }
      preferred = server.label;
      if (call.isSettled(tried.response)) return tried;
      unsettled = tried;
    }
    return unsettled ?? { tries, limits: call.limits };
  }
  function inOrder(servers) {
    return servers.toSorted((a, b) => Number(b.label === preferred) - Number(a.label === preferred));
  }
}
async function tryServer({ request: request2, ...options }, server) {
  const attempt2 = async () => ({ response: await sendRequest(server, request2, options) });
  const failed = (error) => {
    options.signal.throwIfAborted();
    return { server, error };
  };
  return attempt2().catch((error) => isBroken(error) ? attempt2().catch(failed) : failed(error));
}
function isUnauthorized(outcome) {
  if ("response" in outcome) return outcome.response.status === 401;
  return outcome.tries.some(({ error }) => isRefusedCredential(error));
}
function unwrap(outcome) {
  if ("response" in outcome) return outcome.response;
  throw classifyAttempts(outcome.tries, outcome.limits);
}
function pauseBefore(round, { headers: { "retry-after": seconds = "" } }) {
  const requestedMs = /^\d{1,6}$/.test(seconds) ? Number(seconds) * 1e3 : 0;
  return Math.min(maxPauseMs, Math.max(requestedMs, firstPauseMs * 2 ** (round - 1)));
}
var timedOut = (withinMs) => new ApiFailure({
  kind: "timeout",
  message: `Kubernetes didn't respond within ${withinMs / 1e3} s`,
  hint: "Run `status`. The API server may be overloaded, or etcd may be slow."
});
var notAccepted = () => new ApiFailure({
  kind: "credential",
  message: "Kubernetes rejected the kubeconfig's certificate, and also a new one",
  hint: "Check the cluster's CAs, and the clocks of this machine and the control plane nodes."
});

// src/adapters/kubernetes/connection/credentials.ts
var import_node_https2 = __toESM(require_node_https(), 1);
var import_node_net = __toESM(require_node_net(), 1);
var import_node_tls = __toESM(require_node_tls(), 1);

// src/adapters/kubernetes/connection/parse-kubeconfig.ts
var text = string();
var optionalText = nullish(text);
var clusterSchema = object({
  server: string(),
  "certificate-authority-data": optionalText,
  "tls-server-name": optionalText,
  "insecure-skip-tls-verify": nullish(boolean())
});
var userSchema = object({
  "client-certificate-data": optionalText,
  "client-key-data": optionalText,
  token: optionalText
});
var kubeconfigSchema = object({
  "current-context": text,
  contexts: array(object({ name: text, context: object({ cluster: text, user: text }) })),
  clusters: array(object({ name: text, cluster: clusterSchema })),
  users: array(object({ name: text, user: userSchema }))
});
function parseKubeconfig(source) {
  const file = parseFile(source);
  const current = file["current-context"];
  const context = named(file.contexts, current, "context").context;
  const { cluster } = named(file.clusters, context.cluster, "cluster");
  const { user } = named(file.users, context.user, "user");
  if (cluster["insecure-skip-tls-verify"]) throw invalid("it disables TLS verification");
  if (!URL.canParse(cluster.server) || new URL(cluster.server).protocol !== "https:") {
    throw invalid("its server isn't an HTTPS URL");
  }
  return {
    server: cluster.server,
    authorities: decodePem("CA", cluster["certificate-authority-data"]),
    certificate: decodePem("certificate", user["client-certificate-data"]),
    key: decodePem("key", user["client-key-data"]),
    token: user.token || void 0,
    serverName: cluster["tls-server-name"] || void 0
  };
}
function withServer(source, server) {
  const file = parseFile(source);
  const clusters = file.clusters.map(({ name, cluster }) => ({ name, cluster: { ...cluster, server } }));
  return stringify({ apiVersion: "v1", kind: "Config", ...file, clusters }, { lineWidth: 0, compat: "yaml-1.1" });
}
function parseFile(source) {
  let value;
  try {
    value = parse(source, { maxAliasCount: 10, logLevel: "silent" });
  } catch {
    throw invalid("it is not valid YAML");
  }
  const result = kubeconfigSchema.safeParse(value);
  if (result.success) return result.data;
  const paths = result.error.issues.map(({ path }) => path.join(".")).filter((path) => path !== "");
  throw invalid(paths.length === 0 ? "it isn't a YAML mapping" : `invalid value at ${paths.join(", ")}`);
}
function named(entries, name, kind) {
  const found = entries.find((entry) => entry.name === name);
  if (found === void 0) throw invalid(`its current ${kind} is missing`);
  return found;
}
function decodePem(field, base64) {
  if (!base64) return void 0;
  const pem = Buffer.from(base64, "base64").toString("latin1");
  if (!pem.includes("-----BEGIN ")) throw invalid(`its ${field} cannot be read`);
  return fixKeyLabel(pem);
}
var invalid = (problem) => new UserError(`Cannot use the kubeconfig: ${problem}`, {
  code: "kubernetes_failed",
  hint: "Inspect the kubeconfig from `talosctl kubeconfig`."
});

// src/adapters/kubernetes/connection/credentials.ts
var connectionsPerServer = 16;
function createCredentials(kubeconfig, servers) {
  let current;
  let latest;
  const load = async () => {
    latest = accessOf(await kubeconfig(), servers);
    return latest;
  };
  const access = () => {
    current ??= load().catch((error) => {
      current = void 0;
      throw error;
    });
    return current;
  };
  return {
    access,
    renew(refused2) {
      if (latest !== refused2) return;
      dropConnections(refused2);
      latest = void 0;
      current = void 0;
    },
    close: () => latest && dropConnections(latest)
  };
}
function accessOf(text2, servers) {
  const kubeconfig = parseKubeconfig(text2);
  const urls = /* @__PURE__ */ new Set([new URL(kubeconfig.server).href, ...servers.map(serverUrl)]);
  return { kubeconfig: text2, servers: [...urls].map((url) => openServer(new URL(url), kubeconfig)) };
}
function openServer(url, { authorities, certificate, key, serverName, token }) {
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const servername = serverName ?? ((0, import_node_net.isIP)(host) === 0 ? host : "");
  const tls = { ca: authorities, cert: certificate, key, minVersion: "TLSv1.2" };
  try {
    (0, import_node_tls.createSecureContext)(tls);
  } catch (error) {
    throw new UserError("Cannot use the kubeconfig: its certificates or its key cannot be read", {
      code: "kubernetes_failed",
      cause: error
    });
  }
  return {
    url,
    label: url.host,
    agent: new import_node_https2.Agent({ ...tls, servername, keepAlive: true, maxSockets: connectionsPerServer }),
    headers: token ? { authorization: `Bearer ${token}` } : {}
  };
}
function dropConnections({ servers }) {
  for (const { agent } of servers) agent.destroy();
}
var apiPort = 6443;
function serverUrl(address) {
  if (address.includes("://")) return new URL(address).href;
  const url = new URL(`https://${(0, import_node_net.isIPv6)(address) ? `[${address}]` : address}`);
  if (url.port === "") url.port = String(apiPort);
  return url.href;
}

// src/adapters/kubernetes/connection/rest.ts
var fieldManager = "talos-chatops";
var pageSize = "500";
var maxPages = 200;
function mergePatch(path, body) {
  return { method: "PATCH", path, query: { fieldManager }, contentType: "application/merge-patch+json", body };
}
async function requestJson(call, request2, options) {
  return readJson(await call(request2, options), request2);
}
function readJson(response, { path }) {
  if (response.status < 200 || response.status >= 300) throw new Refusal(response, path.includes("/secrets"));
  return decode(() => expectPresent(JSON.parse(response.text) ?? void 0));
}
async function listAll(call, { path, query }, read, options) {
  let values = [];
  let token;
  for (let pages = 0; pages < maxPages; pages++) {
    const request2 = { path, query: { ...query, limit: pageSize, ...token && { continue: token } } };
    const expired = onRefusal(token ? [410] : [], () => void 0);
    const page = await requestJson(call, request2, options).catch(expired);
    values = page === void 0 ? [] : [...values, ...decode(() => expectPresent(page.items)?.map(read) ?? [])];
    token = page?.metadata?.continue;
    if (page !== void 0 && !token) return values;
  }
  throw refused(`Kubernetes returned more than ${maxPages} pages`, "Find out what creates so many objects.");
}
async function findCollection(call, { apiVersion, kind, namespace }, options) {
  const path = [apiVersion.includes("/") ? "/apis" : "/api", ...apiVersion.split("/").map(encodeURIComponent)].join(
    "/"
  );
  const list = await requestJson(call, { path }, options).catch(ignoreNotFound);
  const found = decode(() => list?.resources.find((one) => one.kind === kind && !one.name.includes("/")));
  const scope = found?.namespaced && namespace !== void 0 ? `/namespaces/${encodeURIComponent(namespace)}` : "";
  return found && `${path}${scope}/${found.name}`;
}
function decode(read) {
  try {
    return read();
  } catch (error) {
    throw unexpectedResponse(error);
  }
}

// src/adapters/kubernetes/reading/create-probe.ts
function createProbe(call) {
  return {
    observe: (waiting) => observe(call, waiting),
    resources: (selection, waiting) => attempt(`list ${selection.kind} (${selection.apiVersion})`, async () => {
      const { apiVersion, kind, name, labels } = selection;
      const path = await findCollection(call, selection, waiting);
      if (path === void 0) return [];
      const query = {
        ...name && { fieldSelector: `metadata.name=${name}` },
        ...labels && { labelSelector: labels }
      };
      return listAll(call, { path, query }, (item) => ({ apiVersion, kind, ...item }), waiting);
    })
  };
}
async function observe(call, { signal }) {
  const stop = new AbortController();
  const options = { signal: AbortSignal.any([signal, stop.signal]) };
  try {
    const [{ gitVersion }, nodes2, pods, allBudgets] = await Promise.all([
      requestJson(call, { path: "/version" }, options),
      listAll(call, { path: "/api/v1/nodes" }, readNode, options),
      listAll(call, { path: "/api/v1/pods" }, readPod, options),
      listAll(call, { path: "/apis/policy/v1/poddisruptionbudgets" }, readBudget, options)
    ]);
    const budgets = allBudgets.filter((budget) => budget !== void 0);
    return { kind: "read", facts: { version: expectPresent(gitVersion), nodes: nodes2, pods, budgets } };
  } catch (error) {
    if (!(error instanceof ApiFailure)) throw error;
    return { kind: "problem", problem: error.problem };
  } finally {
    stop.abort();
  }
}
var cordonAnnotation = "talos-chatops/cordon";
var controlPlaneLabel = "node-role.kubernetes.io/control-plane";
function readNode({ metadata = {}, spec, status }) {
  const internalAddress = status?.addresses?.find(({ type }) => type === "InternalIP")?.address;
  const ready = status?.conditions?.find(({ type }) => type === "Ready");
  const cordon2 = readCordonMark(metadata.annotations?.[cordonAnnotation]);
  return {
    name: expectPresent(metadata.name),
    ...internalAddress === void 0 ? {} : { internalAddress },
    controlPlane: metadata.labels?.[controlPlaneLabel] !== void 0,
    ready: ready?.status === "True",
    // The condition's reason is always KubeletNotReady. The container runtime's reason is part of the message.
    ...ready?.status === "False" && ready.message?.includes("NetworkPluginNotReady") && { awaitsCni: true },
    unschedulable: spec?.unschedulable ?? false,
    ...cordon2 === void 0 ? {} : { cordon: cordon2 },
    kubeletVersion: status?.nodeInfo?.kubeletVersion ?? ""
  };
}
var markSchema = object({ operation: string(), at: string() });
function readCordonMark(text2) {
  if (text2 === void 0) return void 0;
  try {
    return markSchema.parse(JSON.parse(text2));
  } catch {
    return { operation: "unknown", at: "" };
  }
}
var mirrorAnnotation = "kubernetes.io/config.mirror";
function readPod({ metadata = {}, spec, status }) {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true)?.kind;
  return {
    namespace: expectPresent(metadata.namespace),
    name: expectPresent(metadata.name),
    uid: expectPresent(metadata.uid),
    ...spec?.nodeName ? { node: spec.nodeName } : {},
    phase: status?.phase ?? "Unknown",
    ready: status?.conditions?.some(({ type, status: is }) => type === "Ready" && is === "True") ?? false,
    labels: metadata.labels ?? {},
    ...owner === void 0 ? {} : { owner },
    mirror: metadata.annotations?.[mirrorAnnotation] !== void 0,
    deleting: metadata.deletionTimestamp !== void 0,
    images: Object.fromEntries(spec?.containers?.map(({ name, image = "" }) => [name, image]) ?? [])
  };
}
function readBudget({ metadata, spec, status }) {
  const selector = spec?.selector;
  if (selector === void 0) return void 0;
  return {
    namespace: expectPresent(metadata?.namespace),
    name: expectPresent(metadata?.name),
    selector: {
      matchLabels: selector.matchLabels ?? {},
      matchExpressions: selector.matchExpressions?.map(readRequirement) ?? []
    },
    disruptionsAllowed: status?.disruptionsAllowed ?? 0,
    currentHealthy: status?.currentHealthy ?? 0,
    desiredHealthy: status?.desiredHealthy ?? 0
  };
}
function readRequirement({ key, operator, values = [] }) {
  const known = ["In", "NotIn", "Exists", "DoesNotExist"].find((one) => one === operator);
  if (known === void 0) throw unexpectedResponse();
  return { key, operator: known, values };
}

// src/adapters/kubernetes/control/evict.ts
var budgetCause = "DisruptionBudget";
var terminatingCause = "NamespaceTerminating";
async function evict(call, pod, { signal }) {
  const body = {
    apiVersion: "policy/v1",
    kind: "Eviction",
    metadata: { namespace: pod.namespace, name: pod.name },
    deleteOptions: { preconditions: { uid: pod.uid } }
  };
  const path = `/api/v1/namespaces/${encodeURIComponent(pod.namespace)}/pods/${encodeURIComponent(pod.name)}/eviction`;
  const isFinal = (response) => response.status === 429 && isFromBudget(new Refusal(response));
  try {
    await requestJson(call, { method: "POST", path, query: { fieldManager }, body }, { signal, isFinal });
    return { kind: "evicted" };
  } catch (error) {
    if (error instanceof Refusal) return readRefusal(error);
    throw error;
  }
}
function readRefusal(refusal) {
  const { status } = refusal;
  if (status === 404 || status === 409) return { kind: "gone" };
  if (status === 429 && isFromBudget(refusal)) return blockedBy(refusal);
  if (status === 403 && hasCause(refusal, terminatingCause)) return { kind: "evicted" };
  throw refusal;
}
var isFromBudget = (refusal) => hasCause(refusal, budgetCause);
var hasCause = ({ causes }, reason) => causes.some((cause) => cause.reason === reason);
function blockedBy({ causes, retryAfterSeconds }) {
  const message = causes.find(({ reason }) => reason === budgetCause)?.message ?? "";
  const budget = /disruption budget ([a-z0-9][a-z0-9.-]{0,252}) /.exec(message)?.[1];
  return {
    kind: "blocked",
    ...budget === void 0 ? {} : { budget },
    ...retryAfterSeconds === void 0 ? {} : { retryAfterSeconds }
  };
}

// src/adapters/kubernetes/control/manifests.ts
var talos = "talos";
var maxTries = 10;
function createManifestControl(call) {
  const withObject = (verb, name, work, waiting) => attempt(`${verb} ${titleOf(name)}`, async () => {
    const api = await findObjectApi(call, name, waiting);
    return api && work(api);
  });
  return {
    readObject: (name, waiting) => withObject("read", name, readObject, waiting),
    applyObject: async (object2, { manager = talos, signal }) => await withObject("apply", nameOf(object2), (api) => applyObject(api, object2, manager), { signal }) ?? "unknown-kind",
    putObject: async (object2, waiting) => await withObject("put", nameOf(object2), (api) => putObject(api, object2), waiting) ?? "unknown-kind",
    removeObject: (name, waiting) => withObject("remove", name, removeObject, waiting)
  };
}
var titleOf = ({ kind, namespace, name }) => `${kind} ${namespace === void 0 ? name : `${namespace}/${name}`}`;
function nameOf({ apiVersion, kind, metadata }) {
  const [group = "", version = ""] = apiVersion.includes("/") ? apiVersion.split("/") : ["", apiVersion];
  const { name, namespace } = metadata;
  return { group, version, kind, name, ...namespace !== void 0 && { namespace } };
}
async function findObjectApi(call, object2, waiting) {
  const { group, kind, name, namespace = "default" } = object2;
  const version = object2.version ?? (group === "" ? "v1" : await preferredVersion(call, group, waiting));
  if (version === void 0) return void 0;
  const apiVersion = group === "" ? version : `${group}/${version}`;
  const collection = await findCollection(call, { apiVersion, kind, namespace }, waiting);
  if (collection === void 0) return void 0;
  const path = `${collection}/${encodeURIComponent(name)}`;
  return { apiVersion, kind, collection, send: (request2) => requestJson(call, { path, ...request2 }, waiting) };
}
async function preferredVersion(call, group, waiting) {
  const { groups } = await requestJson(call, { path: "/apis" }, waiting);
  return expectPresent(groups).find(({ name }) => name === group)?.preferredVersion?.version;
}
async function readObject({ apiVersion, kind, send }) {
  const found = await send({ method: "GET" }).catch(ignoreNotFound);
  return found && { ...found, apiVersion, kind, metadata: { ...found.metadata, name: expectPresent(found.metadata?.name) } };
}
async function applyObject(api, body, manager) {
  const before = await readObject(api);
  const query = { fieldManager: manager, force: "true" };
  const after = await api.send({ method: "PATCH", query, contentType: "application/apply-patch+yaml", body });
  return describeChange(before, after);
}
async function putObject(api, object2) {
  for (let tries = 0; tries < maxTries; tries++) {
    const before = await readObject(api);
    const putting = before === void 0 ? api.send({ method: "POST", path: api.collection, query: { fieldManager }, body: object2 }) : api.send({ method: "PUT", query: { fieldManager }, body: basedOn(object2, before) });
    const after = await putting.catch(onRefusal([409], () => void 0));
    if (after !== void 0) return describeChange(before, after);
  }
  throw refused(`another client changed it during all ${maxTries} attempts`, "Find out what keeps updating it.");
}
function basedOn({ metadata, ...object2 }, before) {
  const live = before.metadata;
  const kept = Object.entries(live.annotations ?? {}).filter(([key]) => !isFromManifest(key, live));
  const annotations2 = { ...Object.fromEntries(kept), ...metadata.annotations };
  const resourceVersion = expectPresent(live.resourceVersion);
  return { ...object2, metadata: { finalizers: live.finalizers, ...metadata, annotations: annotations2, resourceVersion } };
}
function isFromManifest(annotation, { managedFields = [] }) {
  return managedFields.filter(({ manager = "" }) => [talos, "talosctl", fieldManager].includes(manager)).some(({ fieldsV1 }) => fieldsV1?.["f:metadata"]?.["f:annotations"]?.[`f:${annotation}`] !== void 0);
}
function describeChange(before, after) {
  const version = expectPresent(after.metadata?.resourceVersion);
  return before?.metadata["resourceVersion"] === version ? "unchanged" : "changed";
}
async function removeObject({ send }) {
  const found = await send({ method: "GET" }).catch(ignoreNotFound);
  if (found === void 0) return;
  const body = { preconditions: { uid: expectPresent(found.metadata?.uid) }, propagationPolicy: "Background" };
  await send({ method: "DELETE", body }).catch(ignoreNotFound);
}

// src/adapters/kubernetes/control/create-control.ts
function createControl(call) {
  return {
    cordon: (node, mark, waiting) => attempt(`cordon ${node}`, () => cordon(call, node, mark, waiting)),
    uncordon: (node, waiting) => attempt(`uncordon ${node}`, () => uncordon(call, node, waiting)),
    podsOn: (node, waiting) => attempt(`list the pods on ${node}`, () => {
      const query = { fieldSelector: `spec.nodeName=${node}` };
      return listAll(call, { path: "/api/v1/pods", query }, readPod, waiting);
    }),
    ...createManifestControl(call),
    evict: (pod, waiting) => attempt(`evict ${pod.namespace}/${pod.name}`, () => evict(call, pod, waiting))
  };
}
var maxTries2 = 10;
async function cordon(call, nodeName, mark, waiting) {
  return changeNode(call, nodeName, waiting, (node) => {
    if (node === void 0)
      throw refused("Kubernetes has no node of that name", "Compare the names: kubectl get nodes.");
    const isMarked = node.metadata?.annotations?.[cordonAnnotation] !== void 0;
    if (node.spec?.unschedulable && !isMarked) return { result: "cordoned-by-other" };
    return { result: "cordoned", change: { mark: JSON.stringify(mark), unschedulable: true } };
  });
}
async function uncordon(call, nodeName, waiting) {
  return changeNode(call, nodeName, waiting, (node) => {
    const isMarked = node?.metadata?.annotations?.[cordonAnnotation] !== void 0;
    return { result: void 0, ...isMarked ? { change: { mark: null, unschedulable: null } } : {} };
  });
}
async function changeNode(call, nodeName, waiting, decide) {
  const path = `/api/v1/nodes/${encodeURIComponent(nodeName)}`;
  for (let tries = 0; tries < maxTries2; tries++) {
    const node = await requestJson(call, { path }, waiting).catch(ignoreNotFound);
    const { result, change } = decide(node);
    if (change === void 0 || node === void 0) return result;
    const resourceVersion = expectPresent(node.metadata?.resourceVersion);
    const metadata = { resourceVersion, annotations: { [cordonAnnotation]: change.mark } };
    const patch = mergePatch(path, { metadata, spec: { unschedulable: change.unschedulable } });
    const patched = await requestJson(call, patch, waiting).catch(onRefusal([409], () => void 0));
    if (patched !== void 0) return result;
  }
  throw refused(`another client changed the node during all ${maxTries2} attempts`, "Find out what keeps updating it.");
}

// src/adapters/kubernetes/control/working-kubeconfig.ts
function workingKubeconfig(credentials, limits, { signal }) {
  return attempt("get a working kubeconfig", async () => {
    const { kubeconfig, servers } = await credentials.access().catch((error) => {
      throw classifyCredentialFailure(error);
    });
    const parsed = parseKubeconfig(kubeconfig);
    const tries = [];
    let refusal;
    for (const server of servers) {
      const response = await sendRequest(server, probe, { limits, signal }).catch((error) => {
        signal.throwIfAborted();
        tries.push({ server, error });
      });
      const url = server === servers[0] ? parsed.server : server.url.origin;
      if (response?.status === 200) return { text: withServer(kubeconfig, url), server: url, endpoint: parsed.server };
      if (response) refusal = new Refusal(response);
    }
    throw refusal ?? classifyAttempts(tries, limits);
  });
}
var probe = { path: "/api/v1/nodes", query: { limit: "1" } };

// src/adapters/kubernetes/lock/create-cluster-lock.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/adapters/kubernetes/lock/lease.ts
var leaseName = "talos-chatops";
var annotations = {
  holder: "talos-chatops/holder",
  /** Unique for each acquisition. Distinguishes two holders with the same identity. */
  acquisition: "talos-chatops/acquisition",
  /** The journal. It stays after an interrupted operation. */
  record: "talos-chatops/record",
  /** Set while a person holds the lock. */
  person: "talos-chatops/person",
  /** Set by `abort`. */
  abort: "talos-chatops/abort",
  /** Seconds per node in earlier operations, for estimates. */
  durations: "talos-chatops/durations"
};
var leaseSeconds = 60;
var holderSchema = object({ name: string(), identity: string(), url: optional(string()) });
var personSchema = object({ reason: optional(string()) });
var durationsSchema = record(string(), int().check(_gte(0)));
var abortSchema = object({ by: string() });
var latestTime = 864e13;
var nodes = array(string());
var roundSchema = union([
  object({ kind: _enum(["config", "nodes", "try"]), nodes }),
  object({ kind: _enum(["kubernetes", "talos"]), nodes, version: string().check(_regex(/^[\w.-]+$/)) }),
  object({ kind: literal("watch"), nodes, ran: string() }),
  object({ kind: literal("revert"), nodes, ran: string(), cause: string() })
]);
var recordSchema = looseObject({
  version: literal(1),
  id: string(),
  command: string(),
  cluster: string(),
  revision: string(),
  requester: string(),
  startedAt: number().check(_gte(0), _lte(latestTime)),
  state: string(),
  digest: string(),
  digestParts: record(string(), string()),
  raftIndex: optional(number()),
  // The other fields count only if the signature matches.
  approval: optional(
    looseObject({ pullRequest: optional(int()), requester: object({ login: string(), id: int() }) })
  ),
  rounds: optional(array(roundSchema)),
  nodes: array(
    looseObject({
      name: string(),
      state: string(),
      step: optional(string()),
      steps: optional(array(string())),
      disruptedAt: optional(number()),
      bootTime: optional(number()),
      ran: optional(string()),
      image: optional(string()),
      changedEarlier: optional(boolean()),
      sent: optional(array(string()))
    })
  )
});
function readLease({ metadata = {}, spec }) {
  const notes = metadata.annotations ?? {};
  const identity = spec?.holderIdentity ?? "";
  const renewedAt = readTime(spec?.renewTime);
  const person = readAnnotation(notes[annotations.person], personSchema);
  const abort = readAnnotation(notes[annotations.abort], abortSchema);
  const record2 = readAnnotation(notes[annotations.record], recordSchema);
  const { acquisition } = annotations;
  return {
    resourceVersion: expectPresent(metadata.resourceVersion),
    ...identity === "" ? {} : { holder: holderOf(identity, readAnnotation(notes[annotations.holder], holderSchema)) },
    ...notes[acquisition] === void 0 ? {} : { acquisition: notes[acquisition] },
    since: readTime(spec?.acquireTime)?.toISOString() ?? "",
    ...renewedAt === void 0 ? {} : { renewedAt: renewedAt.getTime() },
    durationSeconds: spec?.leaseDurationSeconds ?? leaseSeconds,
    durations: readAnnotation(notes[annotations.durations], durationsSchema),
    transitions: spec?.leaseTransitions ?? 0,
    ...person === void 0 ? {} : { person: withoutUndefined(person) },
    ...record2 === void 0 ? {} : { record: record2 },
    ...abort === void 0 ? {} : { abortedBy: describeHolder({ name: abort.by }) }
  };
}
function readTime(time) {
  const date = new Date(time ?? "");
  return Number.isNaN(date.getTime()) ? void 0 : date;
}
function holderOf(identity, note) {
  if (note?.identity !== identity) return { name: describeHolder({ name: identity }), identity };
  const { url } = note;
  return { name: describeHolder(note), identity, ...url === void 0 ? {} : { url } };
}
function withoutUndefined({ reason }) {
  return reason === void 0 ? {} : { reason };
}
function readAnnotation(text2, schema) {
  if (text2 === void 0) return void 0;
  try {
    return schema.parse(JSON.parse(text2));
  } catch {
    return void 0;
  }
}
function describeHolder({ name }) {
  const plain = name.replaceAll(/[^\p{L}\p{N} .,:;@/#()+_-]/gu, "").trim();
  return plain === "" ? "an unknown holder" : plain.slice(0, 80);
}

// src/adapters/kubernetes/lock/lease-change.ts
function acquired(lease, { holder, acquisition, at }) {
  return {
    notes: {
      [annotations.holder]: JSON.stringify(holder),
      [annotations.acquisition]: acquisition,
      [annotations.person]: null,
      ...lease?.holder?.identity === holder.identity ? {} : { [annotations.abort]: null }
    },
    spec: {
      holderIdentity: holder.identity,
      leaseDurationSeconds: leaseSeconds,
      acquireTime: microTime(at),
      renewTime: microTime(at),
      leaseTransitions: transitionsAfter(lease, holder)
    }
  };
}
function renewed(at, record2) {
  return {
    notes: record2 === void 0 ? {} : { [annotations.record]: JSON.stringify(record2) },
    spec: { renewTime: microTime(at) }
  };
}
function heldByPerson(lease, { holder, reason, at }) {
  return {
    notes: {
      [annotations.holder]: JSON.stringify(holder),
      [annotations.acquisition]: null,
      [annotations.person]: JSON.stringify({ reason }),
      [annotations.abort]: null
    },
    spec: {
      holderIdentity: holder.identity,
      leaseDurationSeconds: null,
      acquireTime: microTime(at),
      renewTime: null,
      leaseTransitions: transitionsAfter(lease, holder)
    }
  };
}
function released(record2, durations) {
  const kept = record2 === void 0 ? {} : { [annotations.record]: record2 === null ? null : JSON.stringify(record2) };
  return {
    notes: {
      [annotations.holder]: null,
      [annotations.acquisition]: null,
      [annotations.person]: null,
      [annotations.abort]: null,
      ...kept,
      ...durations && { [annotations.durations]: JSON.stringify(durations) }
    },
    spec: { holderIdentity: null, leaseDurationSeconds: null, acquireTime: null, renewTime: null }
  };
}
function abortRequested(by, at) {
  return { notes: { [annotations.abort]: JSON.stringify({ by, at: at.toISOString() }) }, spec: {} };
}
var microTime = (date) => date.toISOString().replace("Z", "000Z");
function transitionsAfter(lease, { identity }) {
  if (lease === void 0) return 0;
  return lease.holder?.identity === identity ? lease.transitions : lease.transitions + 1;
}

// src/adapters/kubernetes/lock/lease-clock.ts
var skewMs = 3e4;
var LeaseClock = class {
  #now;
  #timers;
  /** The server's clock minus our monotonic clock, at the last response. */
  #serverOffsetMs;
  #seen;
  constructor(now, timers) {
    this.#now = now;
    this.#timers = timers;
  }
  learn(date) {
    if (date !== void 0) this.#serverOffsetMs = date.getTime() - this.#timers.elapsedMs();
  }
  /** Uses the clock that is ahead, so that a slow clock can't make the heartbeat look old. */
  stamp() {
    return new Date(Math.max(...this.#readings()));
  }
  /** In milliseconds; 0 if it has expired. */
  untilExpiry(lease) {
    const durationMs = lease.durationSeconds * 1e3;
    const unchangedFor = this.#unchangedForMs(lease);
    const byWatching = durationMs - unchangedFor;
    if (lease.renewedAt === void 0) return Math.max(0, byWatching);
    const age = Math.min(...this.#readings()) - lease.renewedAt;
    return Math.max(0, Math.min(byWatching, durationMs + skewMs - age));
  }
  #unchangedForMs({ renewedAt, acquisition, holder }) {
    const heartbeat = JSON.stringify([renewedAt, acquisition, holder?.identity]);
    const atMs = this.#timers.elapsedMs();
    if (this.#seen?.heartbeat !== heartbeat) this.#seen = { heartbeat, atMs };
    return atMs - this.#seen.atMs;
  }
  #readings() {
    const own = this.#now().getTime();
    return this.#serverOffsetMs === void 0 ? [own] : [own, this.#serverOffsetMs + this.#timers.elapsedMs()];
  }
};
var heartbeatMs = 1e4;
var retryMs = 4e3;
var heartbeatTimeoutMs = 12e3;
var loseAfterMs = leaseSeconds * 1e3 * 2 / 3;
function createTimers() {
  return {
    elapsedMs: () => performance.now(),
    after(delayMs, action) {
      const timer = setTimeout(action, delayMs);
      timer.unref();
      return () => clearTimeout(timer);
    }
  };
}

// src/adapters/kubernetes/lock/held-lock.ts
var maxTries3 = 10;
function holdLock(options) {
  const held = new Heartbeat(options);
  held.start();
  const { record: record2 } = options.lease;
  return {
    lost: held.lost,
    abortRequested: held.abortRequested,
    ...record2 === void 0 ? {} : { previous: record2 },
    save: (page, { signal }) => held.save(page, signal),
    check: () => held.check(),
    release: ({ keep, durations }) => held.release(keep, durations)
  };
}
var Heartbeat = class {
  #options;
  #lost = new AbortController();
  #abort = new AbortController();
  #lease;
  /** When the last successful write was sent. We can't be sure that we held the lock any later. */
  #confirmedAt;
  #nextBeat = () => void 0;
  #giveUp = () => void 0;
  /** Serializes writes. */
  #queue = Promise.resolve();
  #stampMs;
  #isOver = false;
  constructor(options) {
    this.#options = options;
    this.#lease = options.lease;
    this.#confirmedAt = options.acquiredAt;
    this.#stampMs = options.lease.renewedAt ?? 0;
  }
  get lost() {
    return this.#lost.signal;
  }
  get abortRequested() {
    return this.#abort.signal;
  }
  start() {
    this.#refuseWhenOver();
    this.#adopt(this.#lease);
    this.#watch();
    this.#schedule(heartbeatMs);
  }
  save(record2, signal) {
    return attempt("write the journal of the operation", () => this.#write((at) => renewed(at, record2), { signal }));
  }
  check() {
    this.#refuseWhenOver();
  }
  async release(keep, durations) {
    if (this.#isOver) return;
    this.#nextBeat();
    const signal = new AbortController().signal;
    try {
      const free = () => released(keep ?? null, durations && { ...this.#lease.durations, ...durations });
      await attempt("release the lock", () => this.#write(free, { signal, withinMs: releaseTimeoutMs }, true));
    } catch (error) {
      if (!this.lost.aborted) throw error;
    } finally {
      this.#end();
    }
  }
  #schedule(delayMs) {
    if (!this.#isOver) this.#nextBeat = this.#options.timers.after(delayMs, () => void this.#beat());
  }
  async #beat() {
    try {
      const signal = new AbortController().signal;
      await this.#write((at) => renewed(at, void 0), { signal, withinMs: heartbeatTimeoutMs });
      this.#schedule(heartbeatMs);
    } catch {
      this.#schedule(retryMs);
    }
  }
  /** Marks the lock as lost unless it is renewed in time. */
  #watch() {
    const { timers } = this.#options;
    this.#giveUp();
    const leftMs = Math.max(0, loseAfterMs - (timers.elapsedMs() - this.#confirmedAt.elapsedMs));
    this.#giveUp = timers.after(leftMs, () => this.#lose(notRenewed()));
  }
  #write(change, options, isRelease = false) {
    const writing = this.#queue.then(() => this.#writeNow(change, options, isRelease));
    this.#queue = writing.catch(() => void 0);
    return writing;
  }
  async #writeNow(change, { signal, ...options }, isRelease) {
    const { store, clock } = this.#options;
    const calling = { ...options, signal: AbortSignal.any([signal, this.lost]) };
    for (let tries = 0; tries < maxTries3; tries++) {
      this.#refuseWhenOver();
      const sentAt = momentOf(this.#options);
      const stamp = this.#nextStamp();
      const written = await store.change(this.#lease, change(stamp), calling);
      if (written !== "conflict") return this.#renewed(written, sentAt);
      const { lease, date } = await store.read(calling);
      clock.learn(date);
      if (isRelease && lease?.holder === void 0) return;
      this.#expectOurs(lease);
      if (lease?.renewedAt === stamp.getTime()) return this.#renewed(this.#lease, sentAt);
    }
    throw this.#lose(notRenewed());
  }
  /** Timestamps are unique, so that we recognize our own write after a lost response. */
  #nextStamp() {
    this.#stampMs = Math.max(this.#stampMs + 1, this.#options.clock.stamp().getTime());
    return new Date(this.#stampMs);
  }
  #renewed(lease, sentAt) {
    this.#confirmedAt = sentAt;
    this.#adopt(lease);
    if (!this.#isOver) this.#watch();
  }
  /** Other programs change only the holder identity, not the acquisition. */
  #expectOurs(lease) {
    const isOurs = lease?.acquisition === this.#lease.acquisition && lease?.holder?.identity === this.#lease.holder?.identity;
    if (lease === void 0 || !isOurs) throw this.#lose(takenOver(lease));
    this.#adopt(lease);
  }
  #adopt(lease) {
    this.#lease = lease;
    if (lease.abortedBy !== void 0 && !this.#abort.signal.aborted) this.#abort.abort(lease.abortedBy);
  }
  /** Also checks the wall clock, because the monotonic clock stops while the machine sleeps. */
  #refuseWhenOver() {
    this.lost.throwIfAborted();
    if (this.#isOver) throw notHeld();
    const { elapsedMs, wallMs } = momentOf(this.#options);
    const sinceMs = Math.max(elapsedMs - this.#confirmedAt.elapsedMs, wallMs - this.#confirmedAt.wallMs);
    if (sinceMs >= loseAfterMs) throw this.#lose(notRenewed());
  }
  #lose(error) {
    this.#end();
    this.#lost.abort(error);
    return error;
  }
  #end() {
    this.#isOver = true;
    this.#nextBeat();
    this.#giveUp();
  }
};
var releaseTimeoutMs = 2e4;
function momentOf({ timers, now }) {
  return { elapsedMs: timers.elapsedMs(), wallMs: now().getTime() };
}
var notRenewed = () => new UserError(`Lost the cluster lock: it could not be renewed for ${loseAfterMs / 1e3} s`, {
  code: "lock_held",
  hint: "Check the cluster with `status`, then resume with `continue`."
});
function takenOver(lease) {
  const reason = lease?.holder === void 0 ? "it was removed" : `${describeHolder(lease.holder)} acquired it`;
  const hint = "Find out who else is working on the cluster before you resume.";
  return new UserError(`Lost the cluster lock: ${reason}`, { code: "lock_held", hint });
}
var notHeld = () => new UserError("Cannot write the journal of the operation: the lock was released", { code: "lock_held" });

// src/adapters/kubernetes/lock/lease-store.ts
var maxAnnotationBytes = 200 * 1024;
function createLeaseStore(call, namespace) {
  const collection = `/apis/coordination.k8s.io/v1/namespaces/${encodeURIComponent(namespace)}/leases`;
  const path = `${collection}/${leaseName}`;
  const toRequest = (lease, { notes, spec }) => lease === void 0 ? { method: "POST", path: collection, query: { fieldManager }, body: newLease({ notes, spec }) } : mergePatch(path, { metadata: { resourceVersion: lease.resourceVersion, annotations: notes }, spec });
  return {
    async read(options) {
      const response = await call({ path }, options);
      const lease = response.status === 404 ? void 0 : readLease(readJson(response, { path }));
      return { lease, date: readTime(response.headers["date"]) };
    },
    async change(lease, change, options) {
      refuseTooLong(change);
      const request2 = toRequest(lease, change);
      const response = await call(request2, options);
      if (response.status === 404 && lease === void 0) throw noSuchNamespace(namespace);
      return [404, 409].includes(response.status) ? "conflict" : readLease(readJson(response, request2));
    }
  };
}
var newLease = ({ notes, spec }) => ({
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  metadata: { name: leaseName, annotations: withoutNull(notes) },
  spec: withoutNull(spec)
});
var withoutNull = (fields) => Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== null));
function refuseTooLong({ notes }) {
  const bytes = Object.values(notes).reduce((sum, value) => sum + Buffer.byteLength(value ?? ""), 0);
  if (bytes <= maxAnnotationBytes) return;
  throw refused(`the journal has ${bytes} bytes, but the limit is ${maxAnnotationBytes}`, "Select fewer nodes.");
}
var noSuchNamespace = (namespace) => refused(
  `the namespace ${namespace} does not exist`,
  "Create it, or change operations.lockNamespace in the settings."
);

// src/adapters/kubernetes/lock/create-cluster-lock.ts
function createClusterLock(call, { namespace, now, timers }) {
  const lock = new LeaseLock(createLeaseStore(call, namespace), now, timers);
  return {
    read: (waiting) => attempt("read the cluster lock", () => lock.read(waiting)),
    readDurations: (waiting) => attempt("read the cluster lock", () => lock.readDurations(waiting)),
    acquire: (holder, waiting) => attempt("acquire the cluster lock", () => lock.acquire(holder, waiting)),
    lockFor: (holder, reason, waiting) => attempt("lock the cluster", () => lock.lockFor(holder, reason, waiting)),
    unlock: (waiting) => attempt("unlock the cluster", () => lock.unlock(waiting)),
    requestAbort: (by, waiting) => attempt("ask the operation to stop", () => lock.requestAbort(by, waiting))
  };
}
var maxTries4 = 20;
var LeaseLock = class {
  #store;
  #clock;
  #now;
  #timers;
  constructor(store, now, timers) {
    this.#store = store;
    this.#clock = new LeaseClock(now, timers);
    this.#now = now;
    this.#timers = timers;
  }
  async read(waiting) {
    return this.#stateOf(await this.#readLease(waiting));
  }
  async readDurations(waiting) {
    return (await this.#readLease(waiting))?.durations ?? {};
  }
  async acquire(holder, waiting) {
    const acquisition = (0, import_node_crypto.randomUUID)();
    let acquiredAt = momentOf({ timers: this.#timers, now: this.#now });
    const lease = await this.#settle(waiting, (current) => {
      this.#refuseWhenHeld(current, holder, "operation");
      acquiredAt = momentOf({ timers: this.#timers, now: this.#now });
      return { change: acquired(current, { holder, acquisition, at: this.#clock.stamp() }) };
    });
    const parts = { store: this.#store, clock: this.#clock, timers: this.#timers, now: this.#now };
    return holdLock({ ...parts, lease, acquiredAt });
  }
  async lockFor(holder, reason, waiting) {
    await this.#settle(waiting, (lease) => {
      this.#refuseWhenHeld(lease, holder, "person");
      return { change: heldByPerson(lease, { holder, reason, at: this.#clock.stamp() }) };
    });
  }
  async unlock(waiting) {
    await this.#settle(waiting, (lease) => {
      if (lease?.holder === void 0) return { result: lease };
      if (lease.person === void 0 && this.#clock.untilExpiry(lease) > 0) throw this.#held(lease, lease.holder);
      return { change: released(void 0) };
    });
  }
  async requestAbort(by, waiting) {
    let isRequested = false;
    await this.#settle(waiting, (lease) => {
      isRequested = this.#isRunning(lease);
      if (!isRequested || lease?.abortedBy !== void 0) return { result: lease };
      return { change: abortRequested(by, this.#now()) };
    });
    return isRequested;
  }
  /** Writes only if the Lease hasn't changed since the decision. Otherwise decides again. */
  async #settle(waiting, decide) {
    for (let tries = 0; tries < maxTries4; tries++) {
      const lease = await this.#readLease(waiting);
      const decision = decide(lease);
      if ("result" in decision) return decision.result;
      const written = await this.#store.change(lease, decision.change, waiting);
      if (written !== "conflict") return written;
    }
    throw refused(`another client changed the lock during all ${maxTries4} attempts`, "Check who holds it now.");
  }
  async #readLease(waiting) {
    const { lease, date } = await this.#store.read(waiting);
    this.#clock.learn(date);
    return lease;
  }
  #stateOf(lease) {
    const { holder, record: record2, person, renewedAt, since = "" } = lease ?? {};
    const kept = record2 === void 0 ? {} : { record: record2 };
    if (lease === void 0 || holder === void 0) return { kind: "free", ...kept };
    if (person !== void 0) return { kind: "person", holder, since, ...person };
    const expiresInMs = this.#clock.untilExpiry(lease);
    return { kind: "operation", holder, since, expired: expiresInMs === 0, expiresInMs, renewedAt, ...kept };
  }
  #isRunning(lease) {
    return lease?.holder !== void 0 && lease.person === void 0 && this.#clock.untilExpiry(lease) > 0;
  }
  /** The same identity is the same run or person, so a later step can take over from an earlier one. */
  #refuseWhenHeld(lease, { identity }, as) {
    const holder = lease?.holder;
    if (lease === void 0 || holder === void 0) return;
    const isHeldAs = lease.person === void 0 ? "operation" : "person";
    const isExpired = isHeldAs === "operation" && this.#clock.untilExpiry(lease) === 0;
    const isOurs = isHeldAs === as && holder.identity === identity;
    if (!isExpired && !isOurs) throw this.#held(lease, holder);
  }
  #held(lease, holder) {
    const who = describeHolder(holder);
    const since = /^[0-9T:.-]+Z$/.test(lease.since) ? ` since ${lease.since.replace(/\.\d+Z$/, "Z")}` : "";
    if (lease.person !== void 0) {
      return new UserError(`The cluster is locked by ${who}${since}`, {
        code: "lock_held",
        hint: "Ask them, or unlock it."
      });
    }
    return new UserError(`The cluster is locked: ${who} has been running an operation${since}`, {
      code: "lock_held",
      hint: "Wait for it to finish, or stop it with `abort`."
    });
  }
};

// src/adapters/kubernetes/connect-kubernetes.ts
function connectKubernetes(options) {
  const { lockNamespace, now, timers = createTimers() } = options;
  const credentials = createCredentials(options.kubeconfig, options.servers);
  const limits = { ...defaultLimits, ...options.limits };
  const call = createCallApi(credentials, limits);
  return {
    probe: createProbe(call),
    control: { ...createControl(call), kubeconfig: (waiting) => workingKubeconfig(credentials, limits, waiting) },
    lock: createClusterLock(call, { namespace: lockNamespace, now, timers }),
    close: credentials.close
  };
}
export {
  connectKubernetes
};
