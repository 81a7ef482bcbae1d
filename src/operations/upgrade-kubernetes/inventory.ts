/**
 * Since 1.13, Talos lists its bootstrap manifests in a ConfigMap, in the format of kubernetes-sigs/cli-utils.
 * Each key is `namespace_name_group_kind`. Two underscores stand for a colon in the name.
 */
import { atLeast } from "../../config/images/talos-version.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { ManifestObject, ObjectName } from "../../health/probes.ts";

export const inventoryName = {
  group: "",
  version: "v1",
  kind: "ConfigMap",
  namespace: "kube-system",
  name: "talos-bootstrap-manifests-inventory",
} as const satisfies ObjectName;

/** Holds the name of the inventory that owns an object. */
export const ownerAnnotation = "config.k8s.io/owning-inventory";

export const inventorySince = "1.13";

export function usesInventory({ nodes }: ClusterObservation): boolean {
  return nodes.every(({ reading }) => reading.kind !== "read" || atLeast(reading.facts.version, inventorySince));
}

export function withOwner(object: ManifestObject): ManifestObject {
  const annotations = { ...object.metadata.annotations, [ownerAnnotation]: inventoryName.name };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

export function readInventory(object: ManifestObject | undefined): readonly string[] {
  const data = object?.["data"];
  return typeof data === "object" && data !== null ? Object.keys(data) : [];
}

export function objectName({ apiVersion, kind, metadata: { name, namespace } }: ManifestObject): ObjectName {
  const slash = apiVersion.indexOf("/");
  const group = slash === -1 ? "" : apiVersion.slice(0, slash);
  return { group, version: apiVersion.slice(slash + 1), kind, name, ...(namespace !== undefined && { namespace }) };
}

export function objectKey(object: ManifestObject): string {
  const { namespace = "", name, group, kind } = objectName(object);
  return [namespace, name.replaceAll(":", "__"), group, kind].join("_");
}

/** Undefined for an invalid key. Such entries stay in the inventory. */
export function parseObjectKey(key: string): ObjectName | undefined {
  const match = /^([^_]*)_(.+)_([^_]*)_([^_]+)$/.exec(key);
  if (match === null) return undefined;
  const [, namespace = "", name = "", group = "", kind = ""] = match;
  return { group, kind, name: name.replaceAll("__", ":"), ...(namespace !== "" && { namespace }) };
}

/** A manifest can set a namespace on a cluster-scoped object. The inventory has none for it. */
export function sameObject({ group, kind, name, namespace }: ObjectName, object: ManifestObject): boolean {
  const own = objectName(object);
  const isSameNamespace = namespace === undefined || namespace === (own.namespace ?? "default");
  return group === own.group && kind === own.kind && name === own.name && isSameNamespace;
}
