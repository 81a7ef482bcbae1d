/** Compares two versions of a Kubernetes object: which fields differ, and who else manages them. */
import { isDeepStrictEqual } from "node:util";
import * as z from "zod/mini";
import type { ManifestObject } from "../../health/probes.ts";
import { inventoryName, ownerAnnotation } from "./inventory.ts";

/** Lists the paths of the fields that differ. It never returns a value, because manifests can hold secrets. */
export function changedFields(before: ManifestObject, after: ManifestObject): readonly string[] {
  return changedPaths(contentOf(before), contentOf(after), []);
}

/** An annotation that the API server increments whenever a DaemonSet's pod template changes. */
const generation = "deprecated.daemonset.template.generation";

function contentOf({ status: _status, metadata, ...content }: ManifestObject) {
  const { [ownerAnnotation]: _owner, [generation]: _generation, ...annotations } = metadata.annotations ?? {};
  return { ...content, metadata: { annotations, labels: metadata["labels"] ?? {} } };
}

function changedPaths(before: unknown, after: unknown, path: readonly string[]): readonly string[] {
  if (isDeepStrictEqual(before, after)) return [];
  if (!isCollection(before) || !isCollection(after)) return [path.join(".")];

  const keys = Object.keys({ ...before, ...after });
  return keys.flatMap((key) => changedPaths(before[key], after[key], [...path, key]));
}

function isCollection(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}

interface Write {
  readonly desired?: ManifestObject;
  /** The result of a dry run. Without it, any field may be overwritten. */
  readonly preview?: ManifestObject;
}

/** Lists the tools that have adopted the object, and the field managers whose fields the write would take over. */
export function otherManagers(live: ManifestObject, { desired, preview }: Write = {}): readonly string[] {
  const afterWrite = managedFields(preview);
  const overwritten = managedFields(live)
    .filter(({ manager, subresource }) => !ownManagers.has(manager) && subresource !== "status")
    .filter((entry) => !afterWrite.some((other) => isDeepStrictEqual(entry, other)));

  // Ignore marks that the desired object has too, as in a manifest that was rendered from a chart.
  const adopters = [...adoptionMarks].filter(([mark]) => hasMark(live, mark) && !hasMark(desired, mark));

  const names = [...adopters.map(([, tool]) => tool), ...overwritten.map(({ manager }) => manager)];
  if (hasOtherInventory(live)) names.push("another inventory");
  return [...new Set(names)].sort();
}

/** Checks whether an inventory other than Talos' owns the object. */
export function hasOtherInventory({ metadata }: ManifestObject): boolean {
  return (metadata.annotations?.[ownerAnnotation] ?? inventoryName.name) !== inventoryName.name;
}

/** The field managers that aren't a conflict: they apply bootstrap manifests, or only do bookkeeping. */
const ownManagers = new Set([
  ...["talos", "machined", "talosctl", "omni", "talos-chatops"],
  ...["before-first-apply", "clusterrole-aggregation-controller", "kube-controller-manager", "kubectl-rollout"],
]);

/** Maps a label or annotation to the tool that sets it on the objects that it manages. */
const adoptionMarks = new Map([
  ["meta.helm.sh/release-name", "Helm"],
  ["kustomize.toolkit.fluxcd.io/name", "Flux"],
  ["helm.toolkit.fluxcd.io/name", "Flux"],
  ["argocd.argoproj.io/tracking-id", "Argo CD"],
  ["argocd.argoproj.io/instance", "Argo CD"],
]);

function hasMark(object: ManifestObject | undefined, mark: string): boolean {
  return [object?.metadata.annotations, object?.metadata["labels"]].some((map) => isCollection(map) && mark in map);
}

const managedFieldsSchema = z.array(
  z.object({
    manager: z._default(z.string(), "unknown"),
    subresource: z.optional(z.string()),
    fieldsV1: z.optional(z.unknown()),
  }),
);

function managedFields(object: ManifestObject | undefined) {
  return managedFieldsSchema.parse(object?.metadata["managedFields"] ?? []);
}
