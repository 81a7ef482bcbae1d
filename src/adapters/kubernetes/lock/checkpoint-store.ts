/**
 * Stores the checkpoint, which records the current version of the journal, the last `abort`, what was last applied, and
 * which nodes still have a faulty change.
 * The checkpoint is kept in annotations of the Namespace, because many controllers can write to any Lease or ConfigMap.
 */
import type { V1Namespace } from "@kubernetes/client-node";
import { ignoreNotFound } from "../connection/api-failure.ts";
import type { CallApi, CallOptions } from "../connection/call-api.ts";
import { mergePatch, readJson, requestJson } from "../connection/rest.ts";
import { createInNamespace } from "./create-in-namespace.ts";

export const checkpointKeys = {
  /** The random ID of the journal's latest write. */
  writeId: "talos-chatops/journal-write-id",
  /** The ID of the operation whose journal reports a failure, so that deleting the journal can't hide the failure. */
  failed: "talos-chatops/failed-operation",
  /** When `abort` last ran, in ISO 8601. */
  abortedAt: "talos-chatops/aborted-at",
  abortedBy: "talos-chatops/aborted-by",
  /** This field and the following ones hold signed records. See signed-state.ts. */
  handled: "talos-chatops/handled-merges",
  applied: "talos-chatops/last-applied",
  soak: "talos-chatops/soak",
  inactive: "talos-chatops/inactive-changes",
  installs: "talos-chatops/install-results",
  badChanges: "talos-chatops/bad-changes",
} as const;

type Field = keyof typeof checkpointKeys;

export type Checkpoint = Readonly<Partial<Record<Field, string>>>;

export interface CheckpointStore {
  read(options: CallOptions): Promise<Checkpoint>;
  /** Changes only the given fields, and creates the Namespace if it is missing. `null` removes a field. */
  update(fields: Partial<Record<Field, string | null>>, options: CallOptions): Promise<void>;
  /** Removes all fields. It never creates the Namespace. */
  clear(options: CallOptions): Promise<void>;
}

/** A separate field manager. Updating the Namespace from a bootstrap manifest drops our usual manager's annotations. */
const fieldManager = "talos-chatops-lock";

/** Creates the store for the checkpoint. */
export function createCheckpointStore(call: CallApi, namespace: string): CheckpointStore {
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}`;

  return {
    async read(options) {
      const found = await requestJson<V1Namespace>(call, { path }, options).catch(ignoreNotFound);
      const annotations = found?.metadata?.annotations ?? {};
      return Object.fromEntries(Object.entries(checkpointKeys).map(([field, key]) => [field, annotations[key]]));
    },
    async update(fields, options) {
      // A field that wasn't passed becomes undefined, so JSON leaves it out of the patch.
      const values = new Map(Object.entries(fields));
      const annotations = Object.fromEntries(
        Object.entries(checkpointKeys).map(([field, key]) => [key, values.get(field)]),
      );
      const request = { ...mergePatch(path, { metadata: { annotations } }), query: { fieldManager } };
      readJson(await createInNamespace(call, namespace, request, options), request); // throws for an error status
    },
    async clear(options) {
      const annotations = Object.fromEntries(Object.values(checkpointKeys).map((key) => [key, null]));
      const request = { ...mergePatch(path, { metadata: { annotations } }), query: { fieldManager } };
      await requestJson(call, request, options).catch(ignoreNotFound);
    },
  };
}
