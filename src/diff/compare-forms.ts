/**
 * Compares the effective settings of two configs, in whichever form they are written.
 *
 * Many settings have two *forms*: a field of the root (v1alpha1) document, or a separate document. The forms have
 * different defaults, so a plain diff doesn't show the effect of moving a setting from one form to the other.
 * A *pair* lists the root fields and the document kinds that hold the same settings.
 */

import { childField, findField } from "../talos/fields/find-field.ts";
import { effectiveConfig, formPairs, pairsFor } from "../talos/forms/effective-config.ts";
import type { FormPair } from "../talos/forms/form.ts";
import { byDefault, revealText } from "../talos/forms/values.ts";
import { type ConfigNode, type ConfigPath, type Origin, scalarsOf } from "../talos/tree/config-node.ts";
import { type DocumentId, documentKey, type MachineConfig } from "../talos/tree/machine-config.ts";
import { compareConfigs } from "./compare-configs.ts";
import { sideOf, touchedBy } from "./delayed-changes.ts";
import type { Change, DocumentDiff } from "./node-diff.ts";

/** An effective setting that is added, removed or changed. */
export interface Difference {
  readonly kind: "lost" | "turned-off" | "turned-on" | "new" | "different" | "version";
  /** The setting's document in the multi-document form. For a lost setting, the name and keys come from the node. */
  readonly id: DocumentId;
  /** The path within the document. Empty for a whole document. */
  readonly path: ConfigPath;
  /** The new value (or the old value of a removed setting) is a default of Talos or of a generator. */
  readonly isImplicit: boolean;
  /** The old config sets the value explicitly, and the new config doesn't. */
  readonly isForgotten?: boolean;
  /** The new value. It may be a secret. */
  readonly value?: ConfigNode;
  readonly origin?: Origin;
}

export interface FormChange {
  /** The number of fields that move out of the root document into separate documents, and back. */
  readonly moved: { readonly out: number; readonly back: number };
  /** All differences if any field moves. Otherwise, only the defaults changed by adding or removing a document. */
  readonly differences: readonly Difference[];
}

/**
 * Counts the fields that move between forms, and lists the effective settings that change.
 * @param documents the diff of the two configs
 */
export function compareForms(
  desired: MachineConfig,
  live: MachineConfig,
  documents: readonly DocumentDiff[],
): FormChange {
  const moved = countMoved(documents);
  if (moved.out + moved.back > 0) return { moved, differences: compareSettings(desired, live) };

  const addedOrRemovedKinds = documents.filter(({ kind }) => kind !== "changed").map(({ id }) => id.kind ?? "");
  const affectedPairs = formPairs.filter(({ kinds, affectedByKinds = [] }) =>
    [...kinds, ...affectedByKinds].some((kind) => addedOrRemovedKinds.includes(kind)),
  );
  if (affectedPairs.length === 0) return { moved, differences: [] };

  const isChangedDefault = ({ id, isImplicit }: Difference) =>
    isImplicit && affectedPairs.some((pair) => includesKind(pair, id));
  return { moved, differences: compareSettings(desired, live).filter(isChangedDefault) };
}

/** Lists all differences between the effective settings of two configs. */
export function compareSettings(desired: MachineConfig, live: MachineConfig): readonly Difference[] {
  const pairs = pairsFor(desired, live);
  return compareConfigs(effectiveConfig(desired, pairs), effectiveConfig(live, pairs)).flatMap(listDifferences);
}

/**
 * Rewrites a diff as if the settings that only change their form had stayed where they are.
 *
 * A move is *pure* if Talos reads the same settings before and after it. For example, a commit moves `machine.sysctls`
 * to a SysctlConfig with the same values. The diff has a removed field and a new document, but the result has neither,
 * so they cause no warning. If one of the values changes too, the whole move stays in the result.
 */
export function withoutPureMoves(documents: readonly DocumentDiff[]): readonly DocumentDiff[] {
  const { out, back } = countMoved(documents);
  if (out + back === 0) return documents;

  const [desired, live] = [sideOf(documents, "desired"), sideOf(documents, "live")];
  const differences = compareSettings(desired, live).filter(({ kind }) => kind !== "version");
  const changesSettings = (pair: FormPair) => differences.some(({ id }) => includesKind(pair, id));
  const movesBack = (pair: FormPair) =>
    back > 0 && documents.some(({ id, kind }) => kind === "removed" && includesKind(pair, id));
  // A move that needs a boot isn't pure: Talos undoes the document at once, but only reads the root fields at boot.
  const changedPairs = formPairs.filter(
    (pair) => changesSettings(pair) || (pair.needsBootToMoveBack && movesBack(pair)),
  );
  const overlapsChanged = (pair: FormPair) =>
    changedPairs.some(({ fields }) => fields.some((one) => pair.fields.includes(one)));
  const purePairs = pairsFor(desired, live).filter((pair) => !changedPairs.includes(pair) && !overlapsChanged(pair));
  return compareConfigs(effectiveConfig(desired, purePairs), effectiveConfig(live, purePairs));
}

/** Returns the source lines of the desired documents whose effective settings are unchanged. */
export function listKeptLines(desired: MachineConfig, live: MachineConfig): ReadonlySet<Origin | undefined> {
  const differences = compareSettings(desired, live);
  const changedKeys = new Set(differences.filter(({ kind }) => kind !== "version").map(({ id }) => documentKey(id)));
  const { documents } = effectiveConfig(desired, pairsFor(desired, live));
  const kept = documents.filter(({ id }) => !changedKeys.has(documentKey(id))).flatMap(({ root }) => scalarsOf(root));

  // A document with only a new version is kept, but not the line of its image, because the new tag may hold a secret.
  const changedLines = new Set(differences.map(({ origin }) => origin));
  return new Set(kept.flatMap(({ origin }) => (origin === undefined || changedLines.has(origin) ? [] : origin)));
}

const includesKind = ({ kinds }: FormPair, { kind }: DocumentId) => kinds.includes(kind ?? "");

/** Counts the fields that are removed from the root document while their own documents grow, and the reverse. */
function countMoved(documents: readonly DocumentDiff[]): FormChange["moved"] {
  const root = documents.find(({ id }) => id.kind === undefined);
  if (root === undefined || documents.length === 1) return { out: 0, back: 0 };

  const count = ({ inRoot, inDocument }: Record<"inRoot" | "inDocument", Change["kind"]>) => {
    const counterparts = documents.filter(({ changes }) => changes.some(({ kind }) => kind === inDocument));
    const fields = formPairs
      .filter((pair) => counterparts.some(({ id }) => includesKind(pair, id)))
      .flatMap((pair) => pair.fields);
    if (fields.length === 0) return 0;

    const tests = root.changes.filter(({ kind }) => kind === inRoot).map((change) => touchedBy(root, change));
    return new Set(fields.filter((field) => tests.some((touches) => touches(field)))).size;
  };
  return {
    out: count({ inRoot: "removed", inDocument: "added" }),
    back: count({ inRoot: "added", inDocument: "removed" }),
  };
}

function listDifferences({ id, changes }: DocumentDiff): readonly Difference[] {
  // Enabling or disabling a component adds or removes all of its settings, so report only `enabled`.
  const toggles = changes.filter(({ path }) => path.join() === "enabled");
  const differences = (toggles.length > 0 ? toggles : changes)
    .flatMap((change) => splitByKey(id, change))
    .map((change) => toDifference(id, change));
  // The items of a list are one setting.
  return [...new Map(differences.map((one) => [JSON.stringify(one.path), one])).values()];
}

/** Splits an added or removed map into one change for each entry. */
function splitByKey(id: DocumentId, change: Change): readonly Change[] {
  const { kind, path, desired, live } = change;
  const map = desired ?? live;
  if (kind === "changed" || path.length === 0 || map?.kind !== "map") return [change];

  const pathOfAnyEntry = [...path, ""];
  const isSingleSetting = settingPath(id, pathOfAnyEntry).length <= path.length;
  if (isSingleSetting) return [change];

  return [...map.entries].flatMap(([key, child]) =>
    splitByKey(id, { kind, path: [...path, key], [kind === "added" ? "desired" : "live"]: child }),
  );
}

/** Truncates a path at the first list, or at the first value whose keys must not be shown. */
function settingPath({ kind }: DocumentId, path: ConfigPath): ConfigPath {
  let field = findField(kind);
  for (const [depth, step] of path.entries()) {
    if (typeof step === "number" || field?.shown === "opaque" || field?.shown === "secret") return path.slice(0, depth);
    field = childField(field, step);
  }
  return path;
}

function toDifference(id: DocumentId, change: Change): Difference {
  const { desired, live } = change;
  const path = settingPath(id, change.path);
  const isImplicit = isDefault(desired ?? live) || desired?.origin?.basis === "default";
  const isInsideSetting = path.length < change.path.length;
  // Omit the origin: sets are sorted by value, so an item's line would reveal how the item compares with a secret.
  if (isInsideSetting) return { kind: "different", id, path, isImplicit };

  const origin = desired?.origin === byDefault ? undefined : desired?.origin;
  const isForgotten = live !== undefined && !isDefault(live) && (desired === undefined || isDefault(desired));
  return { kind: classify(id, change), id, path, value: desired, origin, isImplicit, isForgotten };
}

function isDefault(node: ConfigNode | undefined): boolean {
  return node !== undefined && scalarsOf(node).every(({ origin }) => origin === byDefault);
}

function classify(id: DocumentId, { kind, path, desired, live }: Change): Difference["kind"] {
  if (isNewVersion(id, path, revealText(desired), revealText(live))) return "version";
  if (kind === "added") return path.length === 0 && isDefault(desired) ? "turned-on" : "new";
  if (kind === "removed") return path.length === 0 && isDefault(live) ? "turned-off" : "lost";

  const [before, after] = [revealText(live), revealText(desired)];
  if (before === "false" && after === "true") return "turned-on";
  return before === "true" && after === "false" ? "turned-off" : "different";
}

/**
 * Checks whether an image changes only its Talos or Kubernetes version, which a plan reports separately.
 * This includes switching between an unset image and the default repository.
 */
function isNewVersion({ kind = "" }: DocumentId, path: ConfigPath, desired: string, live: string): boolean {
  if (!kindWithVersion.test(kind) || !["image", "installer.image"].includes(path.join("."))) return false;

  const [after, before] = [splitImage(desired), splitImage(live)];
  if (desired === "") return defaultImage.test(before.rest);
  if (live === "") return defaultImage.test(after.rest);
  return after.version !== before.version && after.rest === before.rest;
}

const kindWithVersion = /^(Kube(let|APIServer|ControllerManager|Scheduler|Proxy)|UnattendedInstall)Config$/;
const defaultImage = /^(ghcr\.io\/siderolabs\/kubelet|registry\.k8s\.io\/kube-[a-z-]+)$/;

/** Splits an image into its version and the rest. A digest after a version is dropped, and `-fat` stays in `rest`. */
function splitImage(image: string): { readonly version?: string; readonly rest: string } {
  const [tagged = ""] = image.split("@");
  const [version] = /:v?\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?/.exec(tagged) ?? [];
  return { version, rest: version === undefined ? image : tagged.replace(version, "") };
}
