/**
 * A permit allows one unfinished operation to continue. The permit is the uid of an empty ConfigMap, and is covered by
 * the journal's signature. The API server never reuses a uid, so nobody can restore a revoked permit.
 */
import type { V1ConfigMap } from "@kubernetes/client-node";
import { managedBy } from "../../../shared/managed-by.ts";
import { ignoreNotFound, onRefusal, refused } from "../connection/api-failure.ts";
import type { CallApi, CallOptions } from "../connection/call-api.ts";
import { fieldManager, readJson, requestJson } from "../connection/rest.ts";
import type { ApiRequest } from "../connection/send-request.ts";
import { createInNamespace } from "./create-in-namespace.ts";

export const permitName = "talos-chatops-permit";
const maxTries = 5;

export interface PermitStore {
  read(options: CallOptions): Promise<string | undefined>;
  /** Returns the current permit, or a new one if there is none. */
  obtain(options: CallOptions): Promise<string>;
  /** Revokes the given permit. Does nothing if that permit is no longer current. */
  revoke(permit: string, options: CallOptions): Promise<void>;
  revokeAny(options: CallOptions): Promise<void>;
}

/** Creates the store that issues and revokes permits. */
export function createPermitStore(call: CallApi, namespace: string): PermitStore {
  const collection = `/api/v1/namespaces/${encodeURIComponent(namespace)}/configmaps`;
  const path = `${collection}/${permitName}`;

  const find = (options: CallOptions) => requestJson<V1ConfigMap>(call, { path }, options).catch(ignoreNotFound);

  /** Creates the ConfigMap, or reads the existing one. Returns undefined if it was deleted before the read. */
  const create = async (options: CallOptions) => {
    const body = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: permitName, labels: managedBy } };
    const request: ApiRequest = { method: "POST", path: collection, query: { fieldManager }, body };
    const response = await createInNamespace(call, namespace, request, options);
    return response.status === 409 ? find(options) : readJson<V1ConfigMap>(response, request);
  };

  const remove = async (preconditions: { readonly uid?: string }, options: CallOptions) => {
    const body = { apiVersion: "v1", kind: "DeleteOptions", preconditions };
    await requestJson(call, { method: "DELETE", path, body }, options).catch(onRefusal([404, 409], () => undefined));
  };

  return {
    read: async (options) => permitOf(await find(options)),
    async obtain(options) {
      let found: V1ConfigMap | undefined;
      for (let tries = 0; tries < maxTries && found === undefined; tries++) found = await create(options);

      const permit = permitOf(found);
      if (permit !== undefined) return permit;
      throw refused(
        `the ConfigMap ${namespace}/${permitName} is being deleted`,
        "If it is stuck, remove its finalizers.",
      );
    },
    revoke: (uid, options) => remove({ uid }, options),
    revokeAny: (options) => remove({}, options),
  };
}

/**
 * Returns the ConfigMap's uid, or undefined if it is missing or deleted.
 *
 * A finalizer can keep a deleted object, but nobody can remove its `deletionTimestamp`.
 */
function permitOf(found: V1ConfigMap | undefined): string | undefined {
  return found?.metadata?.deletionTimestamp ? undefined : found?.metadata?.uid;
}
