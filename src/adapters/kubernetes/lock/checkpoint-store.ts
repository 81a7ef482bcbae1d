/**
 * The checkpoint says which version of the journal is current, and when `abort` last ran. A signature can't show that.
 * It is in annotations of the Namespace itself, because many controllers may write every Lease and ConfigMap of a cluster.
 */
import type { V1Namespace } from "@kubernetes/client-node";
import { ignoreNotFound } from "../connection/api-failure.ts";
import type { CallApi, CallOptions } from "../connection/call-api.ts";
import { mergePatch, readJson, requestJson } from "../connection/rest.ts";
import { createInNamespace } from "./create-in-namespace.ts";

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

/** If a bootstrap manifest has this Namespace, its update removes the annotations of our usual manager. */
const fieldManager = "talos-chatops-lock";

const keys = {
  version: "talos-chatops/journal-version",
  abortedAt: "talos-chatops/aborted-at",
  abortedBy: "talos-chatops/aborted-by",
} as const;

/** Creates the store for the checkpoint: the journal's current version and the last abort. */
export function createCheckpointStore(call: CallApi, namespace: string): CheckpointStore {
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}`;

  return {
    async read(options) {
      const found = await requestJson<V1Namespace>(call, { path }, options).catch(ignoreNotFound);
      const notes = found?.metadata?.annotations ?? {};
      return { version: notes[keys.version], abortedAt: notes[keys.abortedAt], abortedBy: notes[keys.abortedBy] };
    },
    async update({ version, abortedAt, abortedBy }, options) {
      const annotations = { [keys.version]: version, [keys.abortedAt]: abortedAt, [keys.abortedBy]: abortedBy };
      const request = { ...mergePatch(path, { metadata: { annotations } }), query: { fieldManager } };
      readJson(await createInNamespace(call, namespace, request, options), request);
    },
  };
}
