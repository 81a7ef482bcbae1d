/**
 * The checkpoint says which version of the journal is current, and when `abort` last ran. A signature can't show that.
 * It is a ConfigMap, because many controllers may write every Lease of a cluster.
 */
import type { V1ConfigMap } from "@kubernetes/client-node";
import { ignoreNotFound } from "../connection/api-failure.ts";
import type { CallApi, CallOptions } from "../connection/call-api.ts";
import { fieldManager, mergePatch, readJson, requestJson } from "../connection/rest.ts";
import type { ApiRequest } from "../connection/send-request.ts";
import { createInNamespace } from "./create-in-namespace.ts";
import { leaseName } from "./lease.ts";

export interface Checkpoint {
  /** A random id. */
  readonly version?: string;
  /** ISO 8601. */
  readonly abortedAt?: string;
  readonly abortedBy?: string;
}

export interface CheckpointStore {
  read(options: CallOptions): Promise<Checkpoint>;
  /** Changes only the given fields. */
  update(fields: Checkpoint, options: CallOptions): Promise<void>;
}

/** Creates the store for the checkpoint: a ConfigMap with the journal's current version and the last abort. */
export function createCheckpointStore(call: CallApi, namespace: string): CheckpointStore {
  const collection = `/api/v1/namespaces/${encodeURIComponent(namespace)}/configmaps`;
  const path = `${collection}/${leaseName}`;

  const create = async (options: CallOptions) => {
    const body = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: leaseName } };
    const request: ApiRequest = { method: "POST", path: collection, query: { fieldManager }, body };
    const response = await createInNamespace(call, namespace, request, options);
    if (response.status !== 409) readJson(response, request);
  };

  return {
    async read(options) {
      const found = await requestJson<V1ConfigMap>(call, { path }, options).catch(ignoreNotFound);
      return found?.data ?? {};
    },
    async update(data, options) {
      const patch = () => requestJson<V1ConfigMap>(call, mergePatch(path, { data }), options);
      if (await patch().catch(ignoreNotFound)) return;

      await create(options);
      await patch();
    },
  };
}
