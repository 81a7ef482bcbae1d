/**
 * Reads and writes the inventory: the ConfigMap in which Talos 1.13 and later list their bootstrap objects.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/manifest_apply.go.
 *
 * As in kubernetes-sigs/cli-utils, each key is `namespace_name_group_kind`, with `__` for a colon in the name.
 */

import type { ClusterObservation } from "../../health/observation.ts";
import type { ManifestObject, ObjectName } from "../../health/probes.ts";
import { fieldsOf } from "../../shared/untrusted-json.ts";
import { hasFeature } from "../../talos/releases.ts";

export const inventoryName = {
  group: "",
  version: "v1",
  kind: "ConfigMap",
  namespace: "kube-system",
  name: "talos-bootstrap-manifests-inventory",
} as const satisfies ObjectName;

/** Holds the name of the inventory that owns an object. */
export const ownerAnnotation = "config.k8s.io/owning-inventory";

/** Checks that all readable nodes run a Talos version that keeps an inventory. */
export function usesInventory({ nodes }: ClusterObservation): boolean {
  return nodes.every(
    ({ reading }) => reading.kind !== "read" || hasFeature(reading.facts.version, "manifest-inventory"),
  );
}

/** Returns a copy of the object that is annotated as part of Talos' inventory. */
export function withOwner(object: ManifestObject): ManifestObject {
  const annotations = { ...object.metadata.annotations, [ownerAnnotation]: inventoryName.name };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/** Lists the keys in the inventory's ConfigMap, or nothing if the ConfigMap is missing. */
export function readInventory(object: ManifestObject | undefined): readonly string[] {
  return Object.keys(fieldsOf(object?.["data"]));
}

/** Returns the group, version, kind, name and namespace that identify an object. */
export function objectName({ apiVersion, kind, metadata: { name, namespace } }: ManifestObject): ObjectName {
  const slash = apiVersion.indexOf("/");
  const group = slash === -1 ? "" : apiVersion.slice(0, slash);
  const identity = { group, version: apiVersion.slice(slash + 1), kind, name };
  return namespace === undefined ? identity : { ...identity, namespace };
}

/** Formats the object's key in the inventory. */
export function objectKey(object: ManifestObject): string {
  const { namespace = "", name, group, kind } = objectName(object);
  return [namespace, name.replaceAll(":", "__"), group, kind].join("_");
}

/** Parses a key of the inventory. Returns undefined for an invalid one, which stays in the inventory. */
export function parseObjectKey(key: string): ObjectName | undefined {
  const match = /^([^_]*)_(.+)_([^_]*)_([^_]+)$/.exec(key);
  if (match === null) return undefined;

  const [, namespace = "", name = "", group = "", kind = ""] = match;
  const identity = { group, kind, name: name.replaceAll("__", ":") };
  return namespace === "" ? identity : { ...identity, namespace };
}

/**
 * Checks whether an inventory entry refers to the object.
 *
 * An entry without a namespace matches any namespace, because a manifest can set one on a cluster-scoped object.
 */
export function sameObject({ group, kind, name, namespace }: ObjectName, object: ManifestObject): boolean {
  const actual = objectName(object);
  const isSameNamespace = namespace === undefined || namespace === (actual.namespace ?? "default");
  return group === actual.group && kind === actual.kind && name === actual.name && isSameNamespace;
}
