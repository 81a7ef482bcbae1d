/**
 * Keeps the history in a ConfigMap, with one key for each entry.
 * Many controllers may write every ConfigMap of a cluster, so each entry is signed.
 */
import type { V1ConfigMap } from "@kubernetes/client-node";
import * as z from "zod/mini";
import type { AuditTrail } from "../../../operations/ports/audit-trail.ts";
import type { ClusterSigner, Statement } from "../../../operations/ports/cluster-signer.ts";
import type { HistoryEntry } from "../../../operations/state/history.ts";
import { managedBy } from "../../../shared/managed-by.ts";
import { attempt, ignoreNotFound, refused } from "../connection/api-failure.ts";
import type { CallApi, CallOptions } from "../connection/call-api.ts";
import { fieldManager, mergePatch, readJson, requestJson } from "../connection/rest.ts";
import type { ApiRequest } from "../connection/send-request.ts";
import { hasOurLabel } from "../leftovers/list-others.ts";
import { createInNamespace } from "../lock/create-in-namespace.ts";
import { readAnnotation } from "../lock/lease.ts";

type HistoryStore = Pick<AuditTrail, "readHistory" | "saveEntry" | "removeEntry">;

const name = "talos-chatops-history";
const maxEntries = 200;
/** Kubernetes allows 1 MiB. */
const maxBytes = 512 * 1024;

const signedSchema = z.object({ at: z.number(), entry: z.unknown(), signature: z.string() });

/** Creates the store for the history in the lock's namespace. */
export function createHistoryStore(call: CallApi, namespace: string, signer: ClusterSigner): HistoryStore {
  const collection = `/api/v1/namespaces/${encodeURIComponent(namespace)}/configmaps`;
  const path = `${collection}/${name}`;
  const find = (options: CallOptions) => requestJson<V1ConfigMap>(call, { path }, options).catch(ignoreNotFound);

  const findOurs = async (options: CallOptions) => {
    const found = await find(options);
    if (found === undefined || hasOurLabel(found)) return found;

    const message = `the ConfigMap ${namespace}/${name} lacks the label of talos-chatops, so it stays as it is`;
    throw refused(message, "Give that ConfigMap another name.");
  };

  const create = async (options: CallOptions) => {
    const metadata = { name, labels: managedBy };
    const body = { apiVersion: "v1", kind: "ConfigMap", metadata };
    const request: ApiRequest = { method: "POST", path: collection, query: { fieldManager }, body };
    const response = await createInNamespace(call, namespace, request, options);
    // 409: another process was faster.
    if (response.status !== 409) readJson(response, request);
    return findOurs(options);
  };

  return {
    readHistory: (options) =>
      attempt("read the history", async () => {
        const { data = {} } = (await find(options)) ?? {};
        const entries = newestFirst(data).flatMap(([key, text]) => verify(key, text, signer) ?? []);
        return { entries, unverified: Object.keys(data).length - entries.length };
      }),
    saveEntry: (entry, options) =>
      attempt("save the history", async () => {
        const found = (await findOurs(options)) ?? (await create(options));
        const added = { [keyOf(entry)]: sign(entry, signer) };
        const removed = findSurplus({ ...found?.data, ...added }).map((key) => [key, null]);
        await requestJson(call, mergePatch(path, { data: { ...Object.fromEntries(removed), ...added } }), options);
      }),
    removeEntry: (entry, options) =>
      attempt("save the history", async () => {
        if (await findOurs(options))
          await requestJson(call, mergePatch(path, { data: { [keyOf(entry)]: null } }), options);
      }),
  };
}

/** Keys sort by time: `20261123T084026.120Z-1f3c`. */
function keyOf({ startedAt, id }: HistoryEntry): string {
  return `${new Date(startedAt).toISOString().replace(/[-:]/g, "")}-${id.slice(-4)}`;
}

function newestFirst(data: Readonly<Record<string, string>>): readonly (readonly [string, string])[] {
  return Object.entries(data).toSorted(([a], [b]) => (a < b ? 1 : -1));
}

/** Lists the keys of the oldest entries that no longer fit. */
function findSurplus(data: Readonly<Record<string, string>>): readonly string[] {
  let bytes = 0;
  return newestFirst(data).flatMap(([key, text], index) => {
    bytes += Buffer.byteLength(text);
    return index >= maxEntries || bytes > maxBytes ? [key] : [];
  });
}

function sign(entry: HistoryEntry, signer: ClusterSigner): string {
  const at = entry.startedAt;
  return JSON.stringify({ at, entry, signature: signer.sign(statementOf(keyOf(entry), entry, at)) });
}

function verify(key: string, text: string, signer: ClusterSigner): HistoryEntry | undefined {
  const signed = readAnnotation(text, signedSchema);
  if (!signed || !signer.verify(statementOf(key, signed.entry, signed.at), signed.signature)) return undefined;
  return signed.entry as HistoryEntry; // the signature shows that `sign` has written it
}

/** The key is signed too, so that nobody can copy an entry. */
function statementOf(key: string, entry: unknown, at: number): Statement {
  return { purpose: "history", at, fields: [key, JSON.stringify(entry) ?? ""] };
}
