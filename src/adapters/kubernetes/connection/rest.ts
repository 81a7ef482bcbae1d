/** The REST conventions of Kubernetes: JSON objects, paged lists and discovery. */
import type { V1APIResourceList } from "@kubernetes/client-node";
import { ApiRefusal, expectPresent, ignoreNotFound, onRefusal, refused, unexpectedResponse } from "./api-failure.ts";
import type { CallApi, CallOptions } from "./call-api.ts";
import type { ApiRequest, ApiResponse } from "./send-request.ts";

/** Our name in `managedFields`. */
export const fieldManager = "talos-chatops";

const pageSize = "500";
const maxPages = 200;

/**
 * Builds a JSON merge patch request.
 * RFC 7386: null removes a field. If the body has a resource version that is out of date, the server responds 409.
 */
export function mergePatch(path: string, body: object): ApiRequest {
  return { method: "PATCH", path, query: { fieldManager }, contentType: "application/merge-patch+json", body };
}

/**
 * Sends a request and parses the response. The body isn't validated against `Body`.
 *
 * @throws ApiRefusal for an error status, ApiFailure if there is no usable response
 */
export async function requestJson<Body>(call: CallApi, request: ApiRequest, options: CallOptions): Promise<Body> {
  return readJson(await call(request, options), request);
}

/** Parses a successful response. @throws ApiRefusal for an error status, ApiFailure if the body isn't JSON */
export function readJson<Body>(response: ApiResponse, { path }: ApiRequest): Body {
  if (response.status < 200 || response.status >= 300) throw new ApiRefusal(response, path.includes("/secrets"));
  return decode(() => expectPresent(JSON.parse(response.text) ?? undefined));
}

interface Page<Item> {
  readonly metadata?: { readonly continue?: string };
  /** Some servers write an empty list as null. */
  readonly items?: readonly Item[] | null;
}

/** Fetches all pages of a list, and converts each item with `read`. */
export async function listAll<Item, Value>(
  call: CallApi,
  { path, query }: ApiRequest,
  read: (item: Item) => Value,
  options: CallOptions,
): Promise<readonly Value[]> {
  let values: Value[] = [];
  let token: string | undefined;

  for (let pages = 0; pages < maxPages; pages++) {
    const pageQuery: Record<string, string> = { ...query, limit: pageSize };
    if (token) pageQuery["continue"] = token;
    const ignoreExpired = onRefusal(token ? [410] : [], () => undefined);
    const page = await requestJson<Page<Item>>(call, { path, query: pageQuery }, options).catch(ignoreExpired);

    if (page === undefined) {
      // The continue token has expired (410 Gone). Start the list again.
      values = [];
      token = undefined;
      continue;
    }

    const items = decode(() => expectPresent(page.items)?.map(read) ?? []);
    values = [...values, ...items];
    token = page.metadata?.continue;
    if (!token) return values;
  }

  throw refused(`Kubernetes returned more than ${maxPages} pages`, "Find out what creates so many objects.");
}

interface Collection {
  readonly apiVersion: string;
  readonly kind: string;
  /** Ignored for cluster-scoped kinds (default: all namespaces). */
  readonly namespace?: string;
}

/** Returns a path such as `/apis/apps/v1/namespaces/media/deployments`, or undefined for an unknown kind. */
export async function findCollection(
  call: CallApi,
  { apiVersion, kind, namespace }: Collection,
  options: CallOptions,
): Promise<string | undefined> {
  const root = apiVersion.includes("/") ? "/apis" : "/api";
  const path = [root, ...apiVersion.split("/").map(encodeURIComponent)].join("/");
  const list = await requestJson<V1APIResourceList>(call, { path }, options).catch(ignoreNotFound);
  // Subresources, such as `pods/eviction`, have a kind too.
  const found = decode(() =>
    list?.resources.find((resource) => resource.kind === kind && !resource.name.includes("/")),
  );

  const scope = found?.namespaced && namespace !== undefined ? `/namespaces/${encodeURIComponent(namespace)}` : "";
  return found && `${path}${scope}/${found.name}`;
}

function decode<Value>(read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw unexpectedResponse(error);
  }
}
