/** Parses a request's method, path and query like an API server. */
import type { KindRegistry } from "../objects/kind-registry.ts";
import type { ResourceKind } from "../objects/resource-kind.ts";

export type Verb = "get" | "list" | "create" | "update" | "patch" | "delete";

export interface ResourceRequest {
  readonly kind: ResourceKind;
  readonly verb: Verb;
  /** Empty for cluster-scoped objects and for all namespaces. */
  readonly namespace: string;
  /** Empty for a collection. */
  readonly name: string;
  /** `status`, `eviction`, `proxy/pods`; empty for the object itself. */
  readonly subresource: string;
}

export type ParsedRequest =
  | { readonly kind: "resource"; readonly request: ResourceRequest }
  /** The resource exists, but doesn't support the method. */
  | { readonly kind: "method" }
  /** `/apis/nobody/v1/things` */
  | { readonly kind: "unknown-resource" }
  /** Anything else: `/version`, `/apis`. */
  | { readonly kind: "path" };

const resourcePath = /^\/(?:api\/(?<core>v1)|apis\/(?<group>[^/]+)\/(?<version>[^/]+))\/(?<rest>.+)$/;

export function parseRequest(kinds: KindRegistry, method: string, url: URL): ParsedRequest {
  const groups = resourcePath.exec(url.pathname)?.groups;
  if (groups === undefined) return { kind: "path" };
  const [group, version] = [groups["group"] ?? "", groups["core"] ?? groups["version"] ?? ""];
  const place = readPlace((groups["rest"] ?? "").replace(/\/$/, "").split("/").map(decodeURIComponent));
  const kind = kinds.find(group, version, place.plural);
  if (kind === undefined || !isServed(kind, place)) return { kind: "unknown-resource" };
  const verb = verbOf(method, place, url.searchParams);
  if (verb === undefined) return { kind: "method" };
  const { namespace, name, subresource } = place;
  return { kind: "resource", request: { kind, verb, namespace, name, subresource } };
}

interface ResourcePath {
  readonly plural: string;
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
}

/** Parses `namespaces/x/pods/y/status` or `nodes/x`. `namespaces/x` itself is cluster-scoped. */
function readPlace(parts: readonly string[]): ResourcePath {
  const inNamespace = parts[0] === "namespaces" && parts.length > 2 && parts[2] !== "status" && parts[2] !== "finalize";
  const [plural = "", name = "", ...sub] = inNamespace ? parts.slice(2) : parts;
  return { plural, namespace: inNamespace ? (parts[1] ?? "") : "", name, subresource: sub.join("/") };
}

function isServed(kind: ResourceKind, { namespace, name, subresource }: ResourcePath): boolean {
  if (namespace !== "" && !kind.namespaced) return false;
  if (namespace === "" && kind.namespaced && name !== "") return false;
  if (isPodProxy(kind, subresource)) return true;
  if (isKubeletProxy(subresource)) return kind.plural === "nodes" && kind.group === "";
  return subresource === "" || subresources(kind).includes(subresource);
}

/** Whether the API server passes this subresource of a Node on to the kubelet. */
export const isKubeletProxy = (subresource: string): boolean => ["proxy/healthz", "proxy/pods"].includes(subresource);

/** Whether the API server passes the request on to a pod. */
export const isPodProxy = ({ plural }: Pick<ResourceKind, "plural">, subresource: string): boolean =>
  plural === "pods" && /^proxy(\/|$)/.test(subresource);

export function subresources(kind: ResourceKind): readonly string[] {
  return [
    ...(kind.hasStatus ? ["status"] : []),
    ...(kind.plural === "pods" && kind.group === "" ? ["eviction", "log"] : []),
  ];
}

const proxyVerbs: Readonly<Record<string, Verb>> = { GET: "get", POST: "create", DELETE: "delete" };

function verbOf(method: string, { plural, name, subresource }: ResourcePath, query: URLSearchParams): Verb | undefined {
  if (isPodProxy({ plural }, subresource)) return proxyVerbs[method];
  if (subresource === "eviction") return method === "POST" ? "create" : undefined;
  if (isKubeletProxy(subresource) || subresource === "log") return method === "GET" ? "get" : undefined;
  if (name === "") return collectionVerb(method, query);
  switch (method) {
    case "GET":
      return "get";
    case "PUT":
      return "update";
    case "PATCH":
      return "patch";
    case "DELETE":
      return subresource === "" ? "delete" : undefined;
    default:
      return undefined;
  }
}

/** talos-chatops neither watches nor deletes a collection, so the simulator refuses both. */
function collectionVerb(method: string, query: URLSearchParams): Verb | undefined {
  if (method === "GET" && !query.has("watch")) return "list";
  return method === "POST" ? "create" : undefined;
}
