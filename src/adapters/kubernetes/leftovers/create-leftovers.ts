/** Finds our own objects by their label, and removes the lock and its namespace. */
import type { KubernetesObject, V1Lease } from "@kubernetes/client-node";
import type { Abortable, ObjectName } from "../../../health/probes.ts";
import type { FoundLeftovers, Leftovers } from "../../../operations/ports/leftovers.ts";
import { attempt, expectPresent, ignoreNotFound, refused } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { listAll, requestJson } from "../connection/rest.ts";
import { createCheckpointStore } from "../lock/checkpoint-store.ts";
import { leaseName } from "../lock/lease.ts";
import { createPermitStore, permitName } from "../lock/permit-store.ts";
import { hasOurLabel, listOthers, ourSelector } from "./list-others.ts";

/** The kinds to clean up. Jobs are left out: ours expire automatically, and a user's copy would have our label too. */
const kinds = [
  { group: "", kind: "ConfigMap", path: "/api/v1/configmaps" },
  { group: "coordination.k8s.io", kind: "Lease", path: "/apis/coordination.k8s.io/v1/leases" },
  { group: "", kind: "Namespace", path: "/api/v1/namespaces" },
];

/** Creates the calls for `uninstall`, for a cluster whose lock is in this namespace. */
export function createLeftovers(call: CallApi, lockNamespace: string): Leftovers {
  return {
    find: (abortable) => attempt("list the objects of talos-chatops", () => find(call, lockNamespace, abortable)),
    removeLock: (abortable) => attempt("delete the cluster lock", () => removeLock(call, lockNamespace, abortable)),
    removeNamespace: (name, abortable) =>
      attempt(`delete the namespace ${name}`, () => removeNamespace(call, name, abortable)),
  };
}

async function find(call: CallApi, lockNamespace: string, abortable: Abortable): Promise<FoundLeftovers> {
  const labelled = await listLabelled(call, abortable);
  const present = labelled.filter(({ isTerminating }) => !isTerminating).map(({ object }) => object);
  const belongsToLock = ({ kind, namespace, name }: ObjectName) =>
    namespace === lockNamespace && [`Lease ${leaseName}`, `ConfigMap ${permitName}`].includes(`${kind} ${name}`);

  const namespaces = [];
  for (const { name } of present.filter(({ kind }) => kind === "Namespace")) {
    namespaces.push({ name, others: await listOthers(call, name, abortable) });
  }

  // The checkpoint is stored in annotations of the lock's Namespace, and so disappears with it.
  const namespace = await read(call, namespacePath(lockNamespace), abortable);
  const checkpoint = await createCheckpointStore(call, lockNamespace).read(abortable);
  const hasCheckpoint = Object.values(checkpoint).some(Boolean) && !namespace?.metadata?.deletionTimestamp;
  return {
    objects: present.filter((object) => object.kind !== "Namespace" && !belongsToLock(object)),
    hasLock: hasCheckpoint || present.some(belongsToLock),
    hasLockNamespace: namespace !== undefined,
    namespaces,
    terminating: labelled.filter(({ isTerminating }) => isTerminating).map(({ object }) => object),
  };
}

async function listLabelled(call: CallApi, abortable: Abortable) {
  const lists = kinds.map(({ group, kind, path }) => {
    const toFound = ({ metadata = {} }: KubernetesObject) => ({
      object: { group, kind, namespace: metadata.namespace, name: expectPresent(metadata.name) },
      isTerminating: metadata.deletionTimestamp !== undefined,
    });
    return listAll(call, { path, query: { labelSelector: ourSelector } }, toFound, abortable);
  });
  return (await Promise.all(lists)).flat();
}

async function removeLock(call: CallApi, namespace: string, abortable: Abortable): Promise<void> {
  const path = `/apis/coordination.k8s.io/v1/namespaces/${encodeURIComponent(namespace)}/leases/${leaseName}`;
  const lease = await read<V1Lease>(call, path, abortable);
  if (lease?.spec?.holderIdentity) throw refused("another process has acquired it", "Run uninstall again.");

  // The resource version makes this fail if a process has acquired the lock since the read.
  if (lease) await remove(call, path, { resourceVersion: lease.metadata?.resourceVersion }, abortable);
  await createPermitStore(call, namespace).revokeAny(abortable);
  await createCheckpointStore(call, namespace).clear(abortable);
}

/**
 * Deletes our namespace unless it has foreign objects.
 * Checks again, because the user may have confirmed much later.
 */
async function removeNamespace(call: CallApi, name: string, abortable: Abortable): Promise<void> {
  const namespace = await read(call, namespacePath(name), abortable);
  if (namespace === undefined) return;
  if (!hasOurLabel(namespace)) throw refused("talos-chatops didn't create it", "Run uninstall again.");

  const others = await listOthers(call, name, abortable);
  if (others.length > 0) throw refused(`it now contains ${others.join(", ")}`, "Run uninstall again.");
  await remove(call, namespacePath(name), { uid: namespace.metadata?.uid }, abortable);
}

const namespacePath = (name: string) => `/api/v1/namespaces/${encodeURIComponent(name)}`;

function read<Found = KubernetesObject>(call: CallApi, path: string, abortable: Abortable) {
  return requestJson<Found>(call, { path }, abortable).catch(ignoreNotFound);
}

async function remove(call: CallApi, path: string, preconditions: object, abortable: Abortable): Promise<void> {
  await requestJson(call, { method: "DELETE", path, body: { preconditions } }, abortable).catch(ignoreNotFound);
}
