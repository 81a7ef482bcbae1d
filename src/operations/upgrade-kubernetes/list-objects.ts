/** Lists the Kubernetes objects that an upgrade writes, for the approver and for the digest. */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../health/gate.ts";
import { runningComponents } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { Abortable } from "../../health/probes.ts";
import { type Problem, UserError } from "../../shared/errors.ts";
import type { OperationSpec, ReadAccess } from "../engine/planning/operation-spec.ts";
import { isWritten, type ObjectChange, objectTitle, partName } from "../state/object-change.ts";
import { type ChangesBefore, forecastManifests, isProxy, manifestSource } from "./forecast-manifests.ts";
import { objectName, usesInventory } from "./inventory.ts";
import type { KubernetesPlan } from "./plan-kubernetes.ts";
import { type PlannedObject, planManifests } from "./plan-manifests.ts";

export interface ManifestSource {
  readonly node: Node;
  /** The node's live config. */
  readonly config: Uint8Array;
  /** One entry for each time that the manifests are written. */
  readonly manifestSyncs: readonly (ChangesBefore & { readonly usesServerSideApply: boolean })[];
  /** The Kubernetes version after the operation. */
  readonly version: string;
}

export interface ObjectList {
  readonly objects: readonly ObjectChange[];
  readonly findings: readonly GateFinding[];
  /** The names and contents that are hashed into the plan's digest. The contents include secrets. */
  readonly parts: readonly (readonly [string, string])[];
}

type Options = Abortable & { readonly access: ReadAccess; readonly observation: ClusterObservation };

/** Describes where the manifests of `upgrade-k8s` come from. Returns undefined without a control plane node. */
export function sourceOfUpgrade(
  { nodes, to }: KubernetesPlan,
  observation: ClusterObservation,
): ManifestSource | undefined {
  const source = manifestSource(nodes, ({ intent }) => intent.node);
  if (source === undefined) return undefined;

  const proxyImage = source.targets.find(({ component }) => component === "kube-proxy")?.image;
  const manifestSyncs = [{ proxyImage, usesServerSideApply: usesInventory(observation) }];
  return { node: source.intent.node, config: source.config, version: to, manifestSyncs };
}

/** Lists the object names that come from Git. They stay visible, because redaction would confirm a guessed secret. */
export function editedNames(source: ManifestSource | undefined): readonly string[] {
  const manifests = source?.manifestSyncs.flatMap((manifestSync) => forecastManifests([], manifestSync)) ?? [];
  const objects = manifests.flatMap(({ edited = [] }) => edited);
  return objects.flatMap((object) => [object.apiVersion, objectTitle(objectName(object))]);
}

/**
 * Lists what happens to the objects of the bootstrap manifests, with findings and digest parts.
 *
 * A failed read is a finding.
 * @param source undefined if no manifests are applied
 */
export async function listObjects(
  source: ManifestSource | undefined,
  spec: OperationSpec,
  options: Options,
): Promise<ObjectList> {
  // The upgrade's gates already report an unreachable API.
  const isReadable = options.observation.kubernetes.kind === "read";
  if (source === undefined || !isReadable) return { objects: [], findings: [], parts: [] };

  try {
    const planned = await planManifestSyncs(source, spec, options);
    return {
      objects: planned.map(({ change }) => change),
      findings: [...gateProxy(planned, source, options.observation), ...gateKept(planned)],
      parts: digestPartsOf(planned, source, spec.files.revision),
    };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { objects: [], findings: [unreadableError(error)], parts: [] };
  }
}

/** The display order of actions. The most dangerous come first, because a long list can be truncated. */
const order: readonly ObjectChange["action"][] = ["delete", "overwrite", "create", "change", "may-change", "keep"];

async function planManifestSyncs(
  { node, manifestSyncs }: ManifestSource,
  { command, previous }: OperationSpec,
  { access, signal }: Options,
): Promise<readonly PlannedObject[]> {
  const current = await access.nodes.manifests(node, { signal });
  const planned: PlannedObject[] = [];
  for (const manifestSync of manifestSyncs) {
    const applies = manifestSync.usesServerSideApply;
    const options = { applies, allow: command.allow, approved: previous?.digestParts, signal };
    const { objects, inventory } = await planManifests(
      forecastManifests(current, manifestSync),
      access.kubernetes,
      options,
    );
    planned.push(...objects);
    if (inventory) planned.push({ change: inventory });
  }

  // An object can occur in several syncs. Sort first, so that its most dangerous write is the one that is listed.
  // An object that one sync writes and another keeps is listed twice.
  planned.sort((a, b) => order.indexOf(a.change.action) - order.indexOf(b.change.action));
  const byWrite = Map.groupBy(planned, ({ change }) => `${isWritten(change)} ${partName(change)}`);
  return [...byWrite.values()].flatMap((same) => same.slice(0, 1));
}

/**
 * Returns a digest part for each written object.
 *
 * Digests are public, so the parts are salted. The keys in the live config prevent guessing a secret offline, and the
 * revision prevents comparing the digest with that of another push that contains a guess.
 */
function digestPartsOf(
  planned: readonly PlannedObject[],
  { config }: ManifestSource,
  revision: string,
): ObjectList["parts"] {
  const salt = `${revision}\n${Buffer.from(config)}`;
  return planned
    .filter(({ change }) => isWritten(change))
    .map(({ change, desired }) => [partName(change), `${JSON.stringify([change, desired])}${salt}`]);
}

/**
 * Refuses a plan that keeps an outdated kube-proxy.
 *
 * The upgrade is done only when kube-proxy has the new version too.
 */
function gateProxy(
  planned: readonly PlannedObject[],
  { version }: ManifestSource,
  { kubernetes }: ClusterObservation,
): readonly GateFinding[] {
  const kept = planned.find(({ change }) => isProxy(change) && !isWritten(change));
  const running = kubernetes.kind === "read" ? runningComponents(kubernetes.facts) : [];
  const isOutdated = running.some((component) => component.name === "kube-proxy" && component.version !== version);
  if (kept === undefined || !isOutdated) return [];

  const { change, needs } = kept;
  const message = "kube-proxy would keep its old version";
  const evidence = [`${objectTitle(change)}: ${change.detail}`];
  const hint = `Update or delete its DaemonSet manually${needs ? `, or run \`<command> --allow ${needs.join()}\`` : ""}.`;
  return [{ code: "manifest_kept", severity: "error", message, evidence, hint }];
}

/** Warns about the objects that the operation leaves unchanged, grouped by the missing `--allow` values. */
function gateKept(planned: readonly PlannedObject[]): readonly GateFinding[] {
  const kept = planned.filter(({ change }) => !isWritten(change));

  // `--allow manifest-delete` deletes all of these objects, so don't suggest it if any of them holds data.
  const mayLoseData = kept.filter(isDeletion).some(({ change }) => kindsWithData.includes(change.kind));
  return [...Map.groupBy(kept, ({ needs }) => needs?.join())].map(([consents, objects]) => ({
    code: "manifest_kept",
    severity: "warning",
    ...explainKept(consents),
    ...(mayLoseData && objects.some(isDeletion) && { hint: dataHint }),
    evidence: objects.map(({ change }) => objectTitle(change)),
  }));
}

const isDeletion = ({ needs }: PlannedObject) => needs?.includes("manifest-delete");

const kindsWithData = [
  "Namespace",
  "CustomResourceDefinition",
  "PersistentVolume",
  "PersistentVolumeClaim",
  "StatefulSet",
];
const dataHint =
  "Check what they contain before you delete them manually, because deleting some of them also deletes data.";

/** @param consents the required `--allow` values, joined by commas. Undefined if no consent would help. */
function explainKept(consents: string | undefined): Problem {
  const command = `\`<command> --allow ${consents}\``;
  switch (consents) {
    case undefined:
      return {
        message: "Objects that this operation can't update are kept",
        hint: "Compare them with `talosctl get manifests -o yaml`. Then run `upgrade-k8s`.",
      };
    case "manifest-overwrite":
      return {
        message: "Objects that another manager owns are kept",
        hint: `Remove their manifest from the config if another tool manages them. To overwrite them, run ${command}.`,
      };
    case "manifest-delete":
      return {
        message: "Objects that are no longer in any manifest are kept",
        hint: `To delete them, run ${command}.`,
      };
    default:
      // Both consents are required.
      return {
        message: "Objects that are no longer in a manifest, and that another tool now manages, are kept",
        hint: `Leave them if they are in use. To delete them, run ${command}.`,
      };
  }
}

function unreadableError({ message: cause, hint = "Run `health` to check the cluster." }: UserError): GateFinding {
  const message = "Cannot list the objects of the bootstrap manifests";
  return { code: "kubernetes_unreadable", severity: "error", message, evidence: [cause], hint };
}
