/**
 * Talos reads many settings from the root document or from documents of their own, and the two forms have different
 * defaults. So a diff doesn't tell what a move does. This compares what the node makes of both configs.
 */

import { childField, findField } from "../talos/fields/find-field.ts";
import { effectiveConfig, formPairs, pairsFor } from "../talos/forms/effective-config.ts";
import type { FormPair } from "../talos/forms/form.ts";
import { byDefault, textOf } from "../talos/forms/values.ts";
import { type ConfigNode, type ConfigPath, type Origin, scalarsOf } from "../talos/tree/config-node.ts";
import { type DocumentId, documentKey, type MachineConfig } from "../talos/tree/machine-config.ts";
import { compareConfigs } from "./compare-configs.ts";
import { sideOf, touchedBy } from "./delayed-changes.ts";
import type { Change, DocumentDiff } from "./node-diff.ts";

/** A setting that the node gets, loses or reads differently. */
export interface Difference {
  readonly kind: "lost" | "turned-off" | "turned-on" | "new" | "different" | "version";
  /** In the form of documents. Of a lost setting, the name and the keys are the node's. */
  readonly id: DocumentId;
  /** Empty for a whole document. */
  readonly path: ConfigPath;
  /** Its new state is a default of Talos or of a generator, or its old state was one. Nobody has written it. */
  readonly isImplicit: boolean;
  /** The old config has a value for it, and the new one hasn't. */
  readonly isForgotten?: boolean;
  /** The new value. It may be a secret. */
  readonly value?: ConfigNode;
  readonly origin?: Origin;
}

export interface FormChange {
  /** How many fields of the root document go to documents, and how many come back. */
  readonly moved: { readonly out: number; readonly back: number };
  /** With a move, all of them. Otherwise only the defaults that change because a document comes or goes. */
  readonly differences: readonly Difference[];
}

/**
 * Says what a change of form does.
 * @param documents the diff of the two configs
 */
export function compareForms(
  desired: MachineConfig,
  live: MachineConfig,
  documents: readonly DocumentDiff[],
): FormChange {
  const moved = countMoved(documents);
  if (moved.out + moved.back > 0) return { moved, differences: compareSettings(desired, live) };

  const switched = formPairs.filter((pair) =>
    documents.some(
      ({ id, kind }) => kind !== "changed" && [...pair.kinds, ...(pair.needs ?? [])].includes(id.kind ?? ""),
    ),
  );
  if (switched.length === 0) return { moved, differences: [] };

  const isSurprise = ({ id, isImplicit }: Difference) => isImplicit && switched.some((pair) => owns(pair, id));
  return { moved, differences: compareSettings(desired, live).filter(isSurprise) };
}

/** Lists all that Talos does differently with two configs. */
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
  const removed = back === 0 ? [] : documents.filter(({ kind }) => kind === "removed");
  const changed = formPairs.filter((pair) =>
    [...differences, ...(pair.needsBootToMoveBack ? removed : [])].some(({ id }) => owns(pair, id)),
  );
  const sharesField = (pair: FormPair) => changed.some(({ fields }) => fields.some((one) => pair.fields.includes(one)));
  const pure = pairsFor(desired, live).filter((pair) => !changed.includes(pair) && !sharesField(pair));
  return compareConfigs(effectiveConfig(desired, pure), effectiveConfig(live, pure));
}

/** Returns the lines of the documents that Talos reads as it did before, in whichever form. */
export function listKeptLines(desired: MachineConfig, live: MachineConfig): ReadonlySet<Origin | undefined> {
  const differences = compareSettings(desired, live);
  const keys = new Set(differences.filter(({ kind }) => kind !== "version").map(({ id }) => documentKey(id)));
  const { documents } = effectiveConfig(desired, pairsFor(desired, live));
  const kept = documents.filter(({ id }) => !keys.has(documentKey(id))).flatMap(({ root }) => scalarsOf(root));

  // The tag of a new image may hold a secret.
  const changedLines = new Set(differences.map(({ origin }) => origin));
  return new Set(kept.flatMap(({ origin }) => (origin === undefined || changedLines.has(origin) ? [] : origin)));
}

const owns = ({ kinds }: FormPair, { kind }: DocumentId) => kinds.includes(kind ?? "");

/** A field moves if the root document loses something in it, and its documents gain something. */
function countMoved(documents: readonly DocumentDiff[]): FormChange["moved"] {
  const root = documents.find(({ id }) => id.kind === undefined);
  if (root === undefined || documents.length === 1) return { out: 0, back: 0 };

  const count = (inRoot: Change["kind"], inDocument: Change["kind"]) => {
    const others = documents.filter(({ changes }) => changes.some(({ kind }) => kind === inDocument));
    const fields = formPairs.filter((pair) => others.some(({ id }) => owns(pair, id))).flatMap((pair) => pair.fields);
    if (fields.length === 0) return 0;

    const tests = root.changes.filter(({ kind }) => kind === inRoot).map((change) => touchedBy(root, change));
    return new Set(fields.filter((field) => tests.some((touches) => touches(field)))).size;
  };
  return { out: count("removed", "added"), back: count("added", "removed") };
}

function listDifferences({ id, changes }: DocumentDiff): readonly Difference[] {
  // A component that is turned on or off gets or loses all its settings.
  const turned = changes.filter(({ path }) => path.join() === "enabled");
  const differences = (turned.length > 0 ? turned : changes)
    .flatMap((change) => splitByKey(id, change))
    .map((change) => describe(id, change));
  // The items of a list are one setting.
  return [...new Map(differences.map((one) => [JSON.stringify(one.path), one])).values()];
}

/** Splits a map that comes or goes into its entries. */
function splitByKey(id: DocumentId, change: Change): readonly Change[] {
  const { kind, path, desired, live } = change;
  const map = desired ?? live;
  if (
    kind === "changed" ||
    path.length === 0 ||
    map?.kind !== "map" ||
    settingOf(id, [...path, ""]).length <= path.length
  ) {
    return [change];
  }
  return [...map.entries].flatMap(([key, child]) =>
    splitByKey(id, { kind, path: [...path, key], [kind === "added" ? "desired" : "live"]: child }),
  );
}

/** Ends a path at a list, and at a value whose keys aren't shown. */
function settingOf({ kind }: DocumentId, path: ConfigPath): ConfigPath {
  let field = findField(kind);
  for (const [depth, step] of path.entries()) {
    if (typeof step === "number" || field?.shown === "opaque" || field?.shown === "secret") return path.slice(0, depth);
    field = childField(field, step);
  }
  return path;
}

function describe(id: DocumentId, change: Change): Difference {
  const { desired, live } = change;
  const path = settingOf(id, change.path);
  const isImplicit = isDefault(desired ?? live) || desired?.origin?.basis === "default";
  // A set is sorted by its values, so the line of an item would tell how it compares with a secret.
  if (path.length < change.path.length) return { kind: "different", id, path, isImplicit };

  const origin = desired?.origin === byDefault ? undefined : desired?.origin;
  const isForgotten = live !== undefined && !isDefault(live) && (desired === undefined || isDefault(desired));
  return { kind: classify(id, change), id, path, value: desired, origin, isImplicit, isForgotten };
}

function isDefault(node: ConfigNode | undefined): boolean {
  return node !== undefined && scalarsOf(node).every(({ origin }) => origin === byDefault);
}

function classify(id: DocumentId, { kind, path, desired, live }: Change): Difference["kind"] {
  if (isNewVersion(id, path, textOf(desired), textOf(live))) return "version";
  if (kind === "added") return path.length === 0 && isDefault(desired) ? "turned-on" : "new";
  if (kind === "removed") return path.length === 0 && isDefault(live) ? "turned-off" : "lost";

  const switches: Readonly<Record<string, Difference["kind"]>> = {
    "false true": "turned-on",
    "true false": "turned-off",
  };
  return switches[`${textOf(live)} ${textOf(desired)}`] ?? "different";
}

/** A plan says on its own which versions of Talos and Kubernetes change, also if a config names no image. */
function isNewVersion({ kind = "" }: DocumentId, path: ConfigPath, desired: string, live: string): boolean {
  if (!/^(Kube(let|APIServer|ControllerManager|Scheduler|Proxy)|UnattendedInstall)Config$/.test(kind)) return false;

  if (!/^(installer\.)?image$/.test(path.join("."))) return false;

  const [after, before] = [splitImage(desired), splitImage(live)];
  if (desired === "" || live === "") return defaultImage.test(after.rest + before.rest);
  return after.version !== before.version && after.rest === before.rest;
}

const defaultImage = /^(ghcr\.io\/siderolabs\/kubelet|registry\.k8s\.io\/kube-[a-z-]+)$/;

/** A digest goes with its version. A suffix such as `-fat` stays with the name. */
function splitImage(image: string): { readonly version?: string; readonly rest: string } {
  const [tagged = ""] = image.split("@");
  const [version] = /:v?\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?/.exec(tagged) ?? [];
  return { version, rest: version === undefined ? image : tagged.replace(version, "") };
}
