/** An in-memory Lease API with resource versions, merge patches and connection faults. Other kinds always answer. */
import { ApiFailure } from "../../../src/adapters/kubernetes/connection/api-failure.ts";
import type { CallApi } from "../../../src/adapters/kubernetes/connection/call-api.ts";
import type { ApiResponse } from "../../../src/adapters/kubernetes/connection/send-request.ts";

/** What happens to one request. */
export type Fate = "answer" | "lost on the way" | "lost on the way back" | "sent twice";

export interface LeaseApi {
  readonly call: CallApi;
  /** The current Lease, if any. */
  lease(): LeaseObject | undefined;
  /** Like `kubectl patch`. */
  patch(change: object): void;
  remove(): void;
}

export interface LeaseObject {
  readonly metadata: { readonly resourceVersion: string; readonly annotations?: Readonly<Record<string, string>> };
  readonly spec?: Readonly<Record<string, string | number>>;
}

export interface LeaseApiOptions {
  /** The server's clock. */
  readonly now: () => Date;
  readonly fate?: (method: string) => Fate;
}

export function leaseApi({ now, fate = () => "answer" }: LeaseApiOptions): LeaseApi {
  let lease: LeaseObject | undefined;
  let version = 0;
  const configMaps = new Map<string, object>();
  let namespace: object = {};
  let uid = 0;
  const say = (status: number, body: object): ApiResponse => ({
    status,
    headers: { "content-type": "application/json", date: now().toISOString() },
    text: JSON.stringify(body),
  });
  const store = (changed: unknown): ApiResponse => {
    const object = changed as LeaseObject; // a lease with changes is one
    lease = { ...object, metadata: { ...object.metadata, resourceVersion: String(++version) } };
    return say(200, lease);
  };
  const no = (status: number): ApiResponse => say(status, { kind: "Status" });
  const answer = (method: string, body: unknown): ApiResponse => {
    if (method === "POST") return lease === undefined ? store(body) : no(409);
    if (lease === undefined) return no(404);
    if (method === "GET") return say(200, lease);
    const asked = (body as LeaseObject).metadata.resourceVersion; // the only other method is PATCH
    return asked === lease.metadata.resourceVersion ? store(merge(lease, body)) : no(409);
  };
  const answerConfigMap = (method: string, path: string, body: unknown): ApiResponse => {
    const { metadata, preconditions } = Object(body);
    const name = method === "POST" ? metadata.name : path.split("/").at(-1);
    const current = configMaps.get(name);
    if (method === "POST") {
      if (current) return no(409);
      configMaps.set(name, Object(merge(body, { metadata: { uid: `uid-${++uid}` } })));
    } else if (current === undefined) return no(404);

    if (preconditions?.uid && preconditions.uid !== Object(current).metadata.uid) return no(409);
    if (method === "DELETE") configMaps.delete(name);
    if (method === "PATCH") configMaps.set(name, Object(merge(current, body)));
    return say(200, configMaps.get(name) ?? {});
  };
  const answerNamespace = (patch: unknown): ApiResponse => {
    if (patch) namespace = Object(merge(namespace, JSON.parse(JSON.stringify(patch))));
    return say(200, namespace);
  };
  return {
    lease: () => lease,
    patch: (change) => store(merge(lease, change)),
    remove: () => {
      lease = undefined;
    },
    async call(request, { signal }) {
      signal.throwIfAborted();
      const { method = "GET", body } = request;
      if (request.path.includes("/configmaps")) return answerConfigMap(method, request.path, body);
      if (!request.path.includes("/leases")) return answerNamespace(body);
      const outcome = fate(method);
      if (outcome === "lost on the way") throw unreachable();
      const first = answer(method, body);
      if (outcome === "lost on the way back") throw unreachable();
      return outcome === "sent twice" ? answer(method, body) : first;
    },
  };
}

const unreachable = () => new ApiFailure({ kind: "unreachable", message: "Kubernetes does not answer" });

/** RFC 7386. */
function merge(target: unknown, patch: unknown): unknown {
  if (typeof patch !== "object" || patch === null || Array.isArray(patch)) return patch;
  const merged = new Map<string, unknown>(typeof target === "object" && target !== null ? Object.entries(target) : []);
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) merged.delete(key);
    else merged.set(key, merge(merged.get(key), value));
  }
  return Object.fromEntries(merged);
}
