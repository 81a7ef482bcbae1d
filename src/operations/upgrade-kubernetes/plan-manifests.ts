/** Compares the bootstrap manifests with the cluster, and decides what happens to each object. Read-only. */
import pMap from "p-map";
import type { PlanDigest } from "../../diff/plan.ts";
import type { Consents } from "../../health/intent.ts";
import type { Abortable, ManifestObject, ObjectName, ObjectProbe } from "../../health/probes.ts";
import { shortList } from "../../shared/plain-text.ts";
import { isApproved, isWritten, type ObjectChange } from "../state/object-change.ts";
import { changedFields, hasOtherInventory, otherManagers } from "./compare-objects.ts";
import { type ExpectedManifest, isGenerated } from "./forecast-manifests.ts";
import { inventoryName, objectName, parseObjectKey, readInventory, sameObject, withOwner } from "./inventory.ts";

export interface ManifestOptions extends Abortable {
  /**
   * Use server-side apply and prune by the inventory (Talos 1.13 and later). Otherwise only create or replace.
   * See Talos v1.13.9, pkg/cluster/kubernetes/talos_managed.go.
   */
  readonly applies: boolean;
  readonly allow: Consents["allow"];
  /** The approved digest parts of a running operation. Objects that aren't listed there are left unchanged. */
  readonly approved?: PlanDigest["parts"];
}

export interface PlannedObject {
  readonly change: ObjectChange;
  /** The object in the manifest. Undefined if the object was removed from all manifests. */
  readonly desired?: ManifestObject;
  /** The `--allow` values that the write requires. Only set if the object is kept because some are missing. */
  readonly needs?: Consents["allow"];
}

export interface ManifestPlan {
  /** The objects that differ, or may come to differ, from their manifests. */
  readonly objects: readonly PlannedObject[];
  /** Undefined if the inventory isn't written. */
  readonly inventory: ObjectChange | undefined;
}

type Planning = ManifestOptions & { readonly probe: ObjectProbe };

const concurrency = 8;
const maxComparisons = 3;

/**
 * Decides which objects are created, changed, deleted or kept, and whether the inventory is written.
 * @throws UserError `kubernetes_failed`, `kubernetes_unreachable`
 */
export async function planManifests(
  manifests: readonly ExpectedManifest[],
  probe: ObjectProbe,
  options: ManifestOptions,
): Promise<ManifestPlan> {
  const planning = { ...options, probe };
  const inventory = options.applies ? await probe.readObject(inventoryName, options) : undefined;
  const desired = manifests.flatMap(({ objects }) => objects);
  const removed = readInventory(inventory)
    .flatMap((key) => parseObjectKey(key) ?? [])
    .filter((name) => !desired.some((object) => sameObject(name, object)));

  const planned = [
    ...(await pMap(manifests, (manifest) => planManifest(manifest, planning), { concurrency: 2 })),
    ...(await pMap(removed, (name) => planRemoval(name, planning), { concurrency })),
  ];
  const objects = planned.flat().map((object) => keepUnlessApproved(object, options));
  if (!options.applies || !objects.some(({ change }) => isWritten(change))) return { objects, inventory: undefined };

  const update = changeOf(inventoryName, inventory ? "may-change" : "create", "Talos' list of these objects");
  const { change } = keepUnlessApproved({ change: update }, options);
  return { objects, inventory: isWritten(change) ? change : undefined };
}

async function planManifest(manifest: ExpectedManifest, planning: Planning): Promise<readonly PlannedObject[]> {
  const planOne = (object: ManifestObject) => planObject(object, manifest, planning);
  const planned = (await pMap(manifest.objects, planOne, { concurrency })).flat();

  const needs = planned.find((object) => object.needs)?.needs;
  if (needs === undefined || isGenerated(manifest)) return planned;

  // Only an overwrite needs consent here, so another tool has adopted this app. That tool may have deleted some of the
  // app's objects. Don't recreate them in their old version.
  return planned.map((object) =>
    object.change.action === "create"
      ? keep({ ...object, needs }, "missing, but another tool now manages the objects of its manifest")
      : object,
  );
}

async function planObject(
  desired: ManifestObject,
  manifest: ExpectedManifest,
  planning: Planning,
  tries = 1,
): Promise<readonly PlannedObject[]> {
  const { edited, unknownUntil } = manifest;
  const { probe, applies: usesServerSideApply } = planning;
  const name = objectName(desired);
  const planAction = (action: ObjectChange["action"], detail: string) => ({
    desired,
    change: changeOf(name, action, detail),
  });
  const planUpdate = (detail: string, managers: readonly string[]) => {
    if (managers.length === 0) return planAction("change", detail);
    return keepUnlessAllowed(planAction("overwrite", withManagers(detail, managers)), ["manifest-overwrite"], planning);
  };

  const live = await probe.readObject(name, planning);
  if (live === undefined) return [planAction("create", "")];

  // Content that isn't approved yet is never sent to the cluster, not even in a dry run.
  if (edited?.includes(desired)) return [planUpdate("edited in the config", otherManagers(live, { desired }))];

  const preview = await probe.previewObject(usesServerSideApply ? withOwner(desired) : desired, planning);
  if (preview === "rejected") return [planAction("keep", "Kubernetes rejects the update")];

  const fields = changedFields(live, preview);
  // Compare again if a controller wrote between the read and the dry run, which would look like our change.
  const isOutdated = fields.length > 0 && preview.metadata["resourceVersion"] !== live.metadata["resourceVersion"];
  if (isOutdated && tries < maxComparisons) return planObject(desired, manifest, planning, tries + 1);

  if (fields.length > 0) return [planUpdate(shortList(fields, 1), otherManagers(live, { desired, preview }))];
  return unknownUntil === undefined ? [] : [planAction("may-change", `known after ${unknownUntil}`)];
}

async function planRemoval(name: ObjectName, planning: Planning): Promise<readonly PlannedObject[]> {
  const live = await planning.probe.readObject(name, planning);
  if (live === undefined || hasOtherInventory(live)) return [];

  const managers = otherManagers(live);
  const holdsObjects = name.kind === "Namespace" || name.kind === "CustomResourceDefinition";
  const detail = `no longer in a manifest${holdsObjects ? "; deleting it deletes all its objects" : ""}`;
  const change = changeOf(name, "delete", withManagers(detail, managers));
  if (managers.length === 0) return [keepUnlessAllowed({ change }, ["manifest-delete"], planning)];
  return [keepUnlessAllowed({ change }, ["manifest-delete", "manifest-overwrite"], planning)];
}

/** Turns the write into `keep` unless the command has all of these `--allow` values. */
function keepUnlessAllowed(
  object: PlannedObject,
  needs: NonNullable<Consents["allow"]>,
  { allow = [] }: ManifestOptions,
): PlannedObject {
  return needs.every((name) => allow.includes(name)) ? object : keep({ ...object, needs });
}

/** Turns the write into `keep` if a running operation's approved plan doesn't list it. */
function keepUnlessApproved(object: PlannedObject, { approved }: ManifestOptions): PlannedObject {
  const isCovered = approved === undefined || !isWritten(object.change) || isApproved(object.change, approved);
  return isCovered ? object : keep(object, "not in the approved plan");
}

function keep(object: PlannedObject, detail = object.change.detail): PlannedObject {
  return { ...object, change: { ...object.change, action: "keep", detail } };
}

function changeOf({ version: _, ...name }: ObjectName, action: ObjectChange["action"], detail: string): ObjectChange {
  return { action, ...name, detail };
}

function withManagers(detail: string, managers: readonly string[]): string {
  return managers.length === 0 ? detail : `${detail}; managed by ${managers.join(", ")}`;
}
