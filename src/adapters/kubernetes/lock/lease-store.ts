/** Reads the Lease, and writes it only if it hasn't changed since. */

import { managedBy } from "../../../shared/managed-by.ts";
import { maxJournalBytes } from "../../../shared/pack-journal.ts";
import { refused } from "../connection/api-failure.ts";
import type { CallApi, CallOptions } from "../connection/call-api.ts";
import { fieldManager, mergePatch, readJson } from "../connection/rest.ts";
import type { ApiRequest } from "../connection/send-request.ts";
import { createInNamespace } from "./create-in-namespace.ts";
import { type Lease, leaseName, readLease, readTime } from "./lease.ts";
import type { LeaseChange } from "./lease-change.ts";

export interface LeaseStore {
  /** Reads the Lease, if it exists, and the API server's current time. */
  read(options: CallOptions): Promise<{ readonly lease: Lease | undefined; readonly date: Date | undefined }>;
  /** Patches the Lease, or creates it if `lease` is undefined. A conflict can come from our own retried request. */
  change(lease: Lease | undefined, change: LeaseChange, options: CallOptions): Promise<Lease | "conflict">;
}

/**
 * Creates the store that reads and writes the Lease. A write succeeds only if the Lease hasn't changed since the read.
 */
export function createLeaseStore(call: CallApi, namespace: string): LeaseStore {
  const collection = `/apis/coordination.k8s.io/v1/namespaces/${encodeURIComponent(namespace)}/leases`;
  const path = `${collection}/${leaseName}`;

  const toRequest = (lease: Lease | undefined, { annotations, spec }: LeaseChange): ApiRequest => {
    if (lease === undefined) {
      return { method: "POST", path: collection, query: { fieldManager }, body: newLease({ annotations, spec }) };
    }
    return mergePatch(path, { metadata: { resourceVersion: lease.resourceVersion, annotations }, spec });
  };

  return {
    async read(options) {
      const response = await call({ path }, options);
      const lease = response.status === 404 ? undefined : readLease(readJson(response, { path }));
      return { lease, date: readTime(response.headers["date"]) };
    },
    async change(lease, change, options) {
      refuseTooLong(change);
      const request = toRequest(lease, change);
      const response = await (lease ? call(request, options) : createInNamespace(call, namespace, request, options));

      const wasDeleted = response.status === 404 && lease !== undefined;
      if (wasDeleted || response.status === 409) return "conflict";
      return readLease(readJson(response, request));
    },
  };
}

const newLease = ({ annotations, spec }: LeaseChange): object => ({
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  metadata: { name: leaseName, labels: managedBy, annotations: withoutNull(annotations) },
  spec: withoutNull(spec),
});

const withoutNull = (fields: object): object =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== null));

function refuseTooLong({ annotations }: LeaseChange): void {
  const bytes = Object.values(annotations).reduce((sum, value) => sum + Buffer.byteLength(value ?? ""), 0);
  if (bytes <= maxJournalBytes) return;
  throw refused(
    `the operation's progress has ${bytes} bytes, but the limit is ${maxJournalBytes}`,
    "Select fewer nodes.",
  );
}
