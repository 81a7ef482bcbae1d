/** Finds the foreign objects, of any kind, that deleting a namespace would destroy. */
import type { KubernetesObject, V1APIGroupList, V1APIResourceList } from "@kubernetes/client-node";
import type { Abortable } from "../../../health/probes.ts";
import { managedBy } from "../../../shared/managed-by.ts";
import { ApiRefusal, expectPresent } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { listAll, requestJson } from "../connection/rest.ts";

const labels = Object.entries(managedBy);

export const ourSelector = labels.map(([key, value]) => `${key}=${value}`).join();

/** The objects that Kubernetes creates in every namespace. */
const builtIn = ["ServiceAccount default", "ConfigMap kube-root-ca.crt"];

/** Tells whether talos-chatops has created the object. */
export function hasOurLabel({ metadata }: KubernetesObject): boolean {
  return labels.every(([key, value]) => metadata?.labels?.[key] === value);
}

/** Lists a namespace's objects that are neither ours nor built in, as `Kind name`. Also lists each API that failed. */
export async function listOthers(call: CallApi, namespace: string, abortable: Abortable): Promise<readonly string[]> {
  const { groups } = await requestJson<V1APIGroupList>(call, { path: "/apis" }, abortable);
  // Read every version, because a group's preferred version can lack some kinds, as in Flux.
  const versions = expectPresent(groups).flatMap((group) =>
    expectPresent(group.versions).map((one) => one.groupVersion),
  );

  const objects: KubernetesObject[] = [];
  const failedApis: string[] = [];
  for (const version of ["v1", ...versions]) {
    try {
      objects.push(...(await listVersion(call, { version, namespace }, abortable)));
    } catch (error) {
      if (!(error instanceof ApiRefusal)) throw error;
      failedApis.push(`unknown objects of ${version} (Kubernetes returned ${error.status})`);
    }
  }

  const others = objects
    .filter((object) => !isOurs(object, objects))
    .map(({ kind, metadata }) => `${kind} ${metadata?.name}`);
  return [...[...new Set(others)].filter((title) => !builtIn.includes(title)), ...failedApis];
}

async function listVersion(
  call: CallApi,
  { version, namespace }: { readonly version: string; readonly namespace: string },
  { signal }: Abortable,
): Promise<readonly KubernetesObject[]> {
  const root = version === "v1" ? "/api/v1" : `/apis/${version}`;
  // Don't retry. An extension such as metrics-server returns 503 for as long as it is down.
  const options = { signal, isFinal: () => true };
  const { resources } = await requestJson<V1APIResourceList>(call, { path: root }, options);

  // Skip Events, which expire automatically, and kinds without `delete`, such as metrics, which aren't stored.
  const stored = expectPresent(resources).filter(
    ({ namespaced, kind, verbs }) =>
      namespaced && kind !== "Event" && verbs.includes("list") && verbs.includes("delete"),
  );
  const lists = stored.map(({ name, kind }) => {
    const path = `${root}/namespaces/${encodeURIComponent(namespace)}/${name}`;
    return listAll(call, { path }, ({ metadata }: KubernetesObject) => ({ kind, metadata }), options);
  });
  return (await Promise.all(lists)).flat();
}

/** Checks whether the object or any of its transitive owners has our label, as with the pod of our Job. */
function isOurs(object: KubernetesObject, all: readonly KubernetesObject[]): boolean {
  if (hasOurLabel(object)) return true;

  // Leave out the object itself, so that a cycle of owner references ends.
  const rest = all.filter((other) => other !== object);
  const ownerIds = object.metadata?.ownerReferences?.map(({ uid }) => uid) ?? [];
  return rest.some((owner) => ownerIds.includes(owner.metadata?.uid ?? "") && isOurs(owner, rest));
}
