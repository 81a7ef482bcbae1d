import { createHash } from "node:crypto";
import { isIP } from "node:net";
import * as z from "zod/mini";
import { UserError } from "../../shared/errors.ts";
import { type Fetch, fetchRetrying, type RetryOptions } from "../../shared/network/fetch-retrying.ts";
import { manifestTypes } from "../../shared/network/manifest-types.ts";
import { readText } from "../../shared/network/read-text.ts";
import {
  describeFailure,
  isInterrupted,
  isNetworkFailure,
  isOutageStatus,
} from "../../shared/network/request-failures.ts";
import { parseJson, textField } from "../../shared/untrusted-json.ts";
import type { ImageFactory } from "../../talos/schematic/image-factory.ts";

export interface ImageFactoryOptions {
  /** The factory's base URL, such as `https://factory.talos.dev`. */
  readonly url: string;
  readonly fetch?: Fetch;
  /** The timeout per attempt (default: 2 minutes). The factory builds an image when its manifest is first requested. */
  readonly timeoutMs?: number;
  readonly retryDelayMs?: number;
}

interface Failure {
  readonly status?: number;
  readonly cause?: unknown;
  readonly hasRoute?: boolean;
}

const maxBytes = 64 * 1024;
/** The timeout for reading a schematic. It is short because the factory builds nothing, and the result is optional. */
const schematicMs = 10_000;

/**
 * Creates a client for https://github.com/siderolabs/image-factory. Failures have the code `factory_failed`.
 *
 * A lookup that can't connect at all isn't an outage, because some runners never reach the registries of their nodes.
 * Once the factory has accepted a schematic, the runner is known to have a route to it.
 */
export function createImageFactory(options: ImageFactoryOptions): ImageFactory {
  const base = new URL(options.url);
  const request = { timeoutMs: options.timeoutMs ?? 120_000, delayMs: options.retryDelayMs, fetch: options.fetch };
  let hasSubmitted = false;
  const queryFor = (reference: string, signal: AbortSignal): ImageQuery => ({
    factory: base,
    reference,
    hasRoute: hasSubmitted && reference.startsWith(`${base.host}/`),
    options: { ...request, signal },
  });

  return {
    async submit(schematic, { signal }) {
      const id = await submit(base, schematic, { ...request, signal });
      hasSubmitted = true;
      return id;
    },
    readSchematic: (id, { signal }) =>
      readSchematic(base, id, { ...request, timeoutMs: Math.min(request.timeoutMs, schematicMs), signal }),
    hasImage: (reference, { signal }) => hasManifest(queryFor(reference, signal)),
    architecturesOf: (reference, { signal }) => readArchitectures(queryFor(reference, signal)),
  };
}

async function submit(base: URL, schematic: string, request: RetryOptions): Promise<string> {
  const init = { method: "POST", body: schematic, headers: { "content-type": "application/yaml" } };
  const { status, text } = await callFactory(schematicsUrl(base), init, request).catch((error: unknown) => {
    if (request.signal.aborted) throw error;
    throw submitFailed(base, describeFailure(error, request.timeoutMs), { cause: error });
  });

  if (status === 400) {
    throw new UserError(`Cannot submit the schematic: the image factory ${base.host} rejected it`, {
      code: "factory_failed",
      hint: "Check the names of its fields and extensions.",
    });
  }
  if (status !== 200 && status !== 201) throw submitFailed(base, `it responded with ${status}`, { status });

  const id = textField(parseJson(text), "id") ?? "";
  if (!/^[0-9a-f]{64}$/.test(id)) throw submitFailed(base, "its response has no schematic ID");
  return id;
}

async function callFactory(url: string, init: RequestInit, request: RetryOptions) {
  const response = await fetchRetrying(url, { ...init, redirect: "error" }, request);
  return { status: response.status, text: await readText(response, maxBytes) };
}

function submitFailed(base: URL, reason: string, { cause, status = 0 }: Failure = {}): UserError {
  return new UserError(`Cannot submit the schematic to the image factory ${base.host}: ${reason}`, {
    code: "factory_failed",
    hint: "Check the factory setting, and that the factory is reachable from here.",
    isOutage: isOutageStatus(status) || isNetworkFailure(cause),
    cause,
  });
}

const schematicsUrl = (base: URL) => `${base.href.replace(/\/+$/, "")}/schematics`;

async function readSchematic(base: URL, id: string, request: RetryOptions): Promise<string> {
  const failed = (reason: string, { cause, status = 0 }: Failure = {}) =>
    new UserError(`Cannot read the schematic from the image factory ${base.host}: ${reason}`, {
      code: "factory_failed",
      hint: "Check the factory setting, or add the schematic to the repository.",
      isOutage: isOutageStatus(status) || isInterrupted(cause),
      cause,
    });

  const url = `${schematicsUrl(base)}/${encodeURIComponent(id)}`;
  const { status, text } = await callFactory(url, { method: "GET" }, request).catch((error: unknown) => {
    if (request.signal.aborted) throw error;
    throw failed(describeFailure(error, request.timeoutMs), { cause: error });
  });
  if (status !== 200) throw failed(`it responded with ${status}`, { status });

  const isGenuine = text !== undefined && createHash("sha256").update(text).digest("hex") === id;
  if (!isGenuine) throw failed("its response doesn't match the ID");
  return text;
}

/** Splits an image reference of the form `host/name:tag@digest`. The tag and the digest are optional. */
const imageReferencePattern =
  /^(?<host>[^/\s]+)\/(?<name>[a-z0-9][a-z0-9._/-]*?)(?::(?<tag>\w[\w.-]{0,127}))?(?:@(?<digest>[a-z0-9]+:[0-9a-f]{32,128}))?$/;

const maxRedirects = 3;

interface ImageQuery {
  readonly factory: URL;
  readonly reference: string;
  /** The runner has reached the registry before, so a failed connection is an outage. */
  readonly hasRoute: boolean;
  readonly options: RetryOptions;
}

interface ImageLookup extends ImageQuery {
  /** The repository's path in its registry. */
  readonly name: string;
  readonly method: "GET" | "HEAD";
}

async function hasManifest(query: ImageQuery): Promise<boolean> {
  const response = await callRegistry("HEAD", query);
  if (response.ok) return true;
  // 400: the factory can't build the image, because an extension doesn't exist for this version.
  if (response.status === 404 || response.status === 400) return false;
  throw checkFailed(query.reference, `its registry responded with ${response.status}`);
}

/** Validates the architecture strictly, because plans display the value. */
const platformSchema = z.object({ architecture: z.string().check(z.regex(/^[a-z0-9]{1,16}$/)) });

const manifestSchema = z.object({
  manifests: z.optional(z.array(z.object({ platform: platformSchema }))),
  config: z.optional(z.object({ digest: z.string().check(z.regex(/^[a-z0-9]+:[0-9a-f]+$/)) })),
});

/**
 * Lists the architectures of an image.
 * An index lists its platforms, with `unknown` for attestations. A single-platform image has it in its config.
 */
async function readArchitectures(query: ImageQuery): Promise<readonly string[]> {
  const { manifests = [], config } = manifestSchema.safeParse(await readJson(query)).data ?? {};
  if (config === undefined)
    return manifests.map(({ platform }) => platform.architecture).filter((name) => name !== "unknown");

  const platform = platformSchema.safeParse(await readJson(query, `blobs/${config.digest}`)).data;
  return platform === undefined ? [] : [platform.architecture];
}

async function readJson(query: ImageQuery, path?: string): Promise<unknown> {
  return parseBody(await callRegistry("GET", query, path), query);
}

async function parseBody(response: Response, query: ImageQuery): Promise<unknown> {
  const text = await readText(response, maxBytes).catch((error: unknown) => {
    throw checkFailed(query.reference, describeFailure(error, query.options.timeoutMs), { cause: error });
  });
  return response.ok ? parseJson(text) : undefined;
}

/**
 * Sends a request, with an anonymous token if needed (https://distribution.github.io/distribution/spec/auth/token/).
 * The reference comes from a pull request, so every address must pass `requireAllowedUrl`.
 *
 * @param path below the image's repository. Default: its manifest.
 */
async function callRegistry(method: ImageLookup["method"], query: ImageQuery, path?: string): Promise<Response> {
  const { factory, reference } = query;
  const { host, name, tag, digest } = imageReferencePattern.exec(withApiHost(reference))?.groups ?? {};
  if (host === undefined || name === undefined) throw checkFailed(reference, "it isn't a full image reference");

  const lookup = { ...query, name, method };
  const scheme = host === factory.host ? factory.protocol : "https:";
  const manifest = `manifests/${digest ?? tag ?? "latest"}`;
  const url = requireAllowedUrl(`${scheme}//${host}/v2/${name}/${path ?? manifest}`, lookup);

  const first = await sendFollowingRedirects(url, lookup);
  const response =
    first.status === 401 ? await sendFollowingRedirects(url, lookup, await getToken(first, lookup)) : first;

  // A web server or a proxy's login page responds with 200 for any image.
  const isWebPage = response.ok && /html/i.test(response.headers.get("content-type") ?? "");
  if (isWebPage) throw checkFailed(reference, "its registry responded with a web page");
  return response;
}

/**
 * Names the host and path at which Docker Hub serves an image. A reference without a host also means Docker Hub.
 *
 * The host docker.io only redirects to a home page: https://github.com/home-assistant/supervisor/issues/6525
 */
function withApiHost(reference: string): string {
  const [, host = "docker.io", rest = ""] = /^(?:([^/]*[.:][^/]*|localhost)\/)?(.*)$/s.exec(reference) ?? [];
  if (host !== "docker.io" && host !== "index.docker.io") return reference;

  const namespace = rest.includes("/") ? "" : "library/";
  return `registry-1.docker.io/${namespace}${rest}`;
}

/** Follows redirects manually, to check each address. */
async function sendFollowingRedirects(url: URL, lookup: ImageLookup, token?: string): Promise<Response> {
  let target = url;
  for (let redirects = 0; redirects <= maxRedirects; redirects++) {
    const headers: Record<string, string> = { accept: manifestTypes };
    // Never pass the token on to another host.
    if (token !== undefined && target.host === url.host) headers["authorization"] = `Bearer ${token}`;
    const response = await send(target, { method: lookup.method, redirect: "manual", headers }, lookup);

    const isRedirect = response.status >= 300 && response.status < 400;
    const location = isRedirect ? response.headers.get("location") : null;
    if (location === null || !URL.canParse(location, target.href)) return response;
    target = requireAllowedUrl(new URL(location, target).href, lookup);
  }
  throw checkFailed(lookup.reference, "its registry redirects too often");
}

async function getToken(refusal: Response, lookup: ImageLookup): Promise<string> {
  const challenge = readChallenge(refusal.headers.get("www-authenticate") ?? "");
  if (challenge === undefined) throw checkFailed(lookup.reference, "its registry requires a login");

  const realm = requireAllowedUrl(challenge.realm, lookup);
  if (challenge.service !== undefined) realm.searchParams.set("service", challenge.service);
  realm.searchParams.set("scope", `repository:${lookup.name}:pull`);
  const response = await send(realm, { method: "GET", redirect: "error" }, lookup);

  const body = await parseBody(response, lookup);
  const token = textField(body, "token") ?? textField(body, "access_token");
  if (token !== undefined) return token;
  throw checkFailed(lookup.reference, "its registry doesn't allow anonymous access");
}

async function send(url: URL, init: RequestInit, { reference, options, hasRoute }: ImageLookup): Promise<Response> {
  const response = await fetchRetrying(url, init, options).catch((error: unknown) => {
    if (options.signal.aborted) throw error;
    throw checkFailed(reference, describeFailure(error, options.timeoutMs), { cause: error, hasRoute });
  });

  const { status } = response;
  if (isOutageStatus(status)) throw checkFailed(reference, `its registry responded with ${status}`, { status });
  return response;
}

/**
 * Parses an address. Throws unless it is the configured factory, or HTTPS with a domain name.
 *
 * Internal names such as `kubernetes.default.svc` pass, because any name can resolve to a private address. The host
 * still needs a trusted certificate, and `beforeApproval` keeps an unapproved pull request from choosing it.
 */
function requireAllowedUrl(address: string, { factory, reference }: ImageLookup): URL {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (url === undefined || url.username !== "" || url.password !== "") {
    throw checkFailed(reference, "its registry's address is not valid");
  }
  if (url.host === factory.host && url.protocol === factory.protocol) return url;

  const { protocol, hostname } = url;
  const isName = hostname.includes(".") && !hostname.startsWith("[") && isIP(hostname) === 0;
  if (protocol === "https:" && isName) return url;
  throw checkFailed(reference, "its registry is neither the configured image factory nor a public HTTPS host");
}

function readChallenge(header: string): { realm: string; service: string | undefined } | undefined {
  if (!/^bearer\s/i.test(header)) return undefined;
  const parameter = (name: string) => new RegExp(`[\\s,]${name}="([^"]*)"`, "i").exec(header)?.[1];
  const realm = parameter("realm");
  const service = parameter("service");
  return realm === undefined ? undefined : { realm, service };
}

/**
 * Creates the error for a failed lookup.
 * The reference is safe to show, because readInstallImage rejects one that contains a secret.
 */
function checkFailed(reference: string, reason: string, { cause, hasRoute, status = 0 }: Failure = {}): UserError {
  // Without a known route, a failure to connect is no outage. Only a timeout or a lost connection is.
  const isTemporary = hasRoute ? isNetworkFailure(cause) : isInterrupted(cause);
  return new UserError(`Cannot check that the image ${reference} exists: ${reason}`, {
    code: "factory_failed",
    hint: "Check the image reference, and that its registry can be reached from here.",
    isOutage: isOutageStatus(status) || isTemporary,
    cause,
  });
}
