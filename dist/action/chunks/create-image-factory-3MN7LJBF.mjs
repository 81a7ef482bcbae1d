import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_net
} from "./chunk-RRMS3QLB.mjs";
import {
  parseJson,
  textField
} from "./chunk-SIECBLCT.mjs";
import {
  describeFailure,
  fetchRetrying,
  readText
} from "./chunk-XH5YQUDX.mjs";
import "./chunk-UYJFSMS7.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/image-factory/create-image-factory.ts
var import_node_net = __toESM(require_node_net(), 1);
var maxBytes = 64 * 1024;
function createImageFactory(options) {
  const base = new URL(options.url);
  const request = { timeoutMs: options.timeoutMs ?? 12e4, delayMs: options.retryDelayMs, fetch: options.fetch };
  return {
    submit: (schematic, { signal }) => submit(base, schematic, { ...request, signal }),
    hasImage: (reference, { signal }) => hasManifest(base, reference, { ...request, signal })
  };
}
async function submit(base, schematic, request) {
  const { status, text } = await post(base, schematic, request).catch((error) => {
    if (request.signal.aborted) throw error;
    throw submitFailed(base, describeFailure(error, request.timeoutMs), error);
  });
  if (status === 400) {
    throw new UserError(`Cannot submit the schematic: the image factory ${base.host} rejected it`, {
      code: "factory_failed",
      hint: "Check the names of its fields and extensions."
    });
  }
  if (status !== 200 && status !== 201) throw submitFailed(base, `it responded with ${status}`);
  const id = textField(parseJson(text), "id") ?? "";
  if (!/^[0-9a-f]{64}$/.test(id)) throw submitFailed(base, "its response has no schematic ID");
  return id;
}
async function post(base, schematic, request) {
  const url = `${base.href.replace(/\/+$/, "")}/schematics`;
  const headers = { "content-type": "application/yaml" };
  const response = await fetchRetrying(url, { method: "POST", body: schematic, headers, redirect: "error" }, request);
  return { status: response.status, text: await readText(response, maxBytes) };
}
function submitFailed(base, reason, cause) {
  return new UserError(`Cannot submit the schematic to the image factory ${base.host}: ${reason}`, {
    code: "factory_failed",
    hint: "Check the factory setting, and that the factory is reachable from here.",
    cause
  });
}
var accept = [
  "application/vnd.oci.image.index.v1+json",
  "application/vnd.oci.image.manifest.v1+json",
  "application/vnd.docker.distribution.manifest.list.v2+json",
  "application/vnd.docker.distribution.manifest.v2+json"
].join(", ");
var pattern = /^(?<host>[^/\s]+)\/(?<name>[a-z0-9][a-z0-9._/-]*?)(?::(?<tag>\w[\w.-]{0,127}))?(?:@(?<digest>[a-z0-9]+:[0-9a-f]{32,128}))?$/;
var maxTokenBytes = 64 * 1024;
var maxRedirects = 3;
async function hasManifest(factory, reference, options) {
  const { host, name, tag, digest } = pattern.exec(reference)?.groups ?? {};
  if (host === void 0 || name === void 0) throw checkFailed(reference, "it isn't a full image reference");
  const lookup = { factory, reference, name, options };
  const scheme = host === factory.host ? factory.protocol : "https:";
  const url = allowed(`${scheme}//${host}/v2/${name}/manifests/${digest ?? tag ?? "latest"}`, lookup);
  const first = await head(url, lookup);
  const response = first.status === 401 ? await head(url, lookup, await getToken(first, lookup)) : first;
  if (response.ok) return true;
  if (response.status === 404 || response.status === 400) return false;
  throw checkFailed(reference, `its registry responded with ${response.status}`);
}
async function head(url, lookup, token) {
  let target = url;
  for (let redirects = 0; redirects <= maxRedirects; redirects++) {
    const withToken = token !== void 0 && target.host === url.host;
    const headers = { accept, ...withToken && { authorization: `Bearer ${token}` } };
    const response = await send(target, { method: "HEAD", redirect: "manual", headers }, lookup);
    const location = response.status >= 300 && response.status < 400 ? response.headers.get("location") : null;
    if (location === null || !URL.canParse(location, target.href)) return response;
    target = allowed(new URL(location, target).href, lookup);
  }
  throw checkFailed(lookup.reference, "its registry redirects too often");
}
async function getToken(refusal, lookup) {
  const challenge = readChallenge(refusal.headers.get("www-authenticate") ?? "");
  if (challenge === void 0) throw checkFailed(lookup.reference, "its registry requires a login");
  const realm = allowed(challenge.realm, lookup);
  if (challenge.service !== void 0) realm.searchParams.set("service", challenge.service);
  realm.searchParams.set("scope", `repository:${lookup.name}:pull`);
  const response = await send(realm, { method: "GET", redirect: "error" }, lookup);
  const body = response.ok ? parseJson(await readText(response, maxTokenBytes)) : void 0;
  const token = textField(body, "token") ?? textField(body, "access_token");
  if (token !== void 0) return token;
  throw checkFailed(lookup.reference, "its registry doesn't allow anonymous access");
}
async function send(url, init, { reference, options }) {
  try {
    return await fetchRetrying(url, init, options);
  } catch (error) {
    if (options.signal.aborted) throw error;
    throw checkFailed(reference, describeFailure(error, options.timeoutMs), error);
  }
}
function allowed(address, { factory, reference }) {
  const url = URL.canParse(address) ? new URL(address) : void 0;
  if (url === void 0 || url.username !== "" || url.password !== "") {
    throw checkFailed(reference, "its registry's address is not valid");
  }
  if (url.host === factory.host && url.protocol === factory.protocol) return url;
  const { protocol, hostname } = url;
  const isName = hostname.includes(".") && !hostname.startsWith("[") && (0, import_node_net.isIP)(hostname) === 0;
  if (protocol === "https:" && isName) return url;
  throw checkFailed(reference, "its registry is neither the configured image factory nor a public HTTPS host");
}
function readChallenge(header) {
  if (!/^bearer\s/i.test(header)) return void 0;
  const parameter = (name) => new RegExp(`[\\s,]${name}="([^"]*)"`, "i").exec(header)?.[1];
  const realm = parameter("realm");
  const service = parameter("service");
  return realm === void 0 ? void 0 : { realm, ...service !== void 0 && { service } };
}
function checkFailed(reference, reason, cause) {
  return new UserError(`Cannot check that the image ${reference} exists: ${reason}`, {
    code: "factory_failed",
    hint: "Check the image reference, and that its registry can be reached from here.",
    cause
  });
}
export {
  createImageFactory
};
