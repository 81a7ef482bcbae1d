/**
 * Stores the operation history in a ConfigMap, with one key for each entry.
 * Many controllers can write to any ConfigMap, so the history is only a log and its content is untrusted.
 */
import type { V1ConfigMap } from "@kubernetes/client-node";
import type { AuditTrail } from "../../../operations/ports/audit-trail.ts";
import { managedBy } from "../../../shared/managed-by.ts";
import { attempt, ignoreNotFound, refused } from "../connection/api-failure.ts";
import type { CallApi, CallOptions } from "../connection/call-api.ts";
import { fieldManager, mergePatch, readJson, requestJson } from "../connection/rest.ts";
import type { ApiRequest } from "../connection/send-request.ts";
import { hasOurLabel } from "../leftovers/list-others.ts";
import { createInNamespace } from "../lock/create-in-namespace.ts";
import { formatEntry, isNewerEntry, keyOf, parseEntry } from "./history-entry.ts";

type HistoryStore = Pick<AuditTrail, "readHistory" | "saveEntry" | "removeEntry">;

const name = "talos-chatops-history";
const maxEntries = 200;
/** The size limit for all entries together. Kubernetes allows 1 MiB for a ConfigMap. */
const maxBytes = 512 * 1024;

/** Creates the store for the history in the lock's namespace. */
export function createHistoryStore(call: CallApi, namespace: string): HistoryStore {
  const collection = `/api/v1/namespaces/${encodeURIComponent(namespace)}/configmaps`;
  const path = `${collection}/${name}`;
  const find = (options: CallOptions) => requestJson<V1ConfigMap>(call, { path }, options).catch(ignoreNotFound);

  const findOurs = async (options: CallOptions) => {
    const found = await find(options);
    if (found === undefined || hasOurLabel(found)) return found;

    const message = `the ConfigMap ${namespace}/${name} doesn't have the talos-chatops label, so it wasn't modified`;
    throw refused(message, "Rename that ConfigMap.");
  };

  const create = async (options: CallOptions) => {
    const metadata = { name, labels: managedBy };
    const body = { apiVersion: "v1", kind: "ConfigMap", metadata };
    const request: ApiRequest = { method: "POST", path: collection, query: { fieldManager }, body };
    const response = await createInNamespace(call, namespace, request, options);
    // `readJson` throws for an error status. 409 only means that another process has just created the ConfigMap.
    if (response.status !== 409) readJson(response, request);
    return findOurs(options);
  };

  return {
    readHistory: (options) =>
      attempt("read the history", async () => {
        const { data = {} } = (await find(options)) ?? {};
        return newestFirst(data).flatMap(([key, text]) => parseEntry(key, text) ?? []);
      }),
    saveEntry: (entry, options) =>
      attempt("save the history", async () => {
        const found = (await findOurs(options)) ?? (await create(options));
        const added = { [keyOf(entry)]: formatEntry(entry) };
        const removed = findSurplus({ ...found?.data, ...added }).map((key) => [key, null]);
        // Clear `binaryData`, which also counts toward the ConfigMap's size limit.
        const patch = { data: { ...Object.fromEntries(removed), ...added }, binaryData: null };
        await requestJson(call, mergePatch(path, patch), options);
      }),
    removeEntry: (entry, options) =>
      attempt("save the history", async () => {
        if (await findOurs(options))
          await requestJson(call, mergePatch(path, { data: { [keyOf(entry)]: null } }), options);
      }),
  };
}

function newestFirst(data: Readonly<Record<string, string>>): readonly (readonly [string, string])[] {
  return Object.entries(data).toSorted(([a], [b]) => (a < b ? 1 : -1));
}

/** Lists the keys to delete: invalid entries, and the oldest entries that exceed the limits. */
function findSurplus(data: Readonly<Record<string, string>>): readonly string[] {
  let count = 0;
  let bytes = 0;
  return newestFirst(data).flatMap(([key, text]) => {
    if (parseEntry(key, text) === undefined && !isNewerEntry(text)) return [key];

    count += 1;
    bytes += Buffer.byteLength(text);
    return count > maxEntries || bytes > maxBytes ? [key] : [];
  });
}
