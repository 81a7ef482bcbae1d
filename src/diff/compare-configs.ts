import { canonicalSpelling, zeroSpelling } from "../talos/fields/canonical-spelling.ts";
import type { Field } from "../talos/fields/field.ts";
import { childField, findField } from "../talos/fields/find-field.ts";
import { parseNumber } from "../talos/fields/parse-scalar.ts";
import { without } from "../talos/forms/values.ts";
import { imagePlace, isProxyDisabled } from "../talos/images/kubernetes-images.ts";
import {
  type ConfigNode,
  type ConfigPath,
  formatPath,
  isEmpty,
  isNull,
  type ListNode,
  type MapNode,
  mapChildren,
  revealScalar,
  type ScalarNode,
} from "../talos/tree/config-node.ts";
import { isPlainSecret } from "../talos/tree/encode-yaml.ts";
import { type ConfigDocument, type DocumentId, type MachineConfig, resolvedKey } from "../talos/tree/machine-config.ts";
import { Secret } from "../talos/tree/secret.ts";
import { SubtreeCache } from "../talos/tree/subtree-cache.ts";
import { compareTrees, needsQuotes } from "./compare-trees.ts";
import { hasProposal, matchItems } from "./limit-guesses.ts";
import type { DocumentDiff } from "./node-diff.ts";

/** Returns the changed documents in the desired order, then the removed ones. Reordering isn't a change. */
export function compareConfigs(desired: MachineConfig, live: MachineConfig): readonly DocumentDiff[] {
  const pairs = pairDocuments(desired, live);
  const addedOrChanged = desired.documents.flatMap((document) => {
    const liveDocument = pairs.get(document);
    return compareDocument(document.id, normalizeDocument(document), liveDocument && normalizeDocument(liveDocument));
  });

  const paired = new Set(pairs.values());
  const removed = live.documents.filter((document) => !paired.has(document));
  return [...addedOrChanged, ...removed.map((document) => removedDocument(document.id, normalizeDocument(document)))];
}

/** Maps desired documents to the live ones of the same kind and name. `matchItems` limits guesses at secret names. */
export function pairDocuments(
  desired: MachineConfig,
  live: MachineConfig,
): ReadonlyMap<ConfigDocument, ConfigDocument> {
  return matchItems(desired.documents, live.documents, {
    groupOf: ({ id }) => id.kind,
    keyOf: resolvedKey,
    isProposed: ({ root }) => hasProposal(root.entries.get("name")),
    isExclusive: true,
  });
}

/** Returns the diff of a document that is added or changed, or nothing if the trees are equal as they are given. */
export function compareDocument(id: DocumentId, desired: MapNode, live: MapNode | undefined): readonly DocumentDiff[] {
  if (live === undefined) {
    return [{ id, kind: "added", desired, changes: [{ kind: "added", path: [], desired, origin: desired.origin }] }];
  }

  const changes = compareTrees(desired, live);
  return changes.length === 0 ? [] : [{ id, kind: "changed", desired, live: orderLike(live, desired), changes }];
}

/** Returns the diff of a document that only the live side has. */
export function removedDocument(id: DocumentId, live: MapNode): DocumentDiff {
  return { id, kind: "removed", live, changes: [{ kind: "removed", path: [], live }] };
}

/** Orders the keys as in `model`, so that redaction numbers secret keys in the same way on both sides. */
function orderLike(map: MapNode, model: MapNode): MapNode {
  const entries = new Map<string, ConfigNode>();
  for (const key of new Set([...model.entries.keys(), ...map.entries.keys()])) {
    const value = map.entries.get(key);
    if (value !== undefined) entries.set(key, orderNode(value, model.entries.get(key)));
  }
  return { ...map, entries };
}

function orderNode(node: ConfigNode, model: ConfigNode | undefined): ConfigNode {
  if (node.kind === "map" && model?.kind === "map") return orderLike(node, model);
  if (node.kind !== "list" || model?.kind !== "list") return node;
  // An item with other keys is probably another item, which would put these keys in an arbitrary order.
  const modelAt = (index: number) =>
    haveSameKeys(node.items[index], model.items[index]) ? model.items[index] : undefined;
  return { ...node, items: node.items.map((item, index) => orderNode(item, modelAt(index))) };
}

function haveSameKeys(a: ConfigNode | undefined, b: ConfigNode | undefined): boolean {
  if (a?.kind !== "map" || b?.kind !== "map") return true;
  return a.entries.size === b.entries.size && [...a.entries.keys()].every((key) => b.entries.has(key));
}

/**
 * Normalizes a document, so that documents with the same meaning to Talos have the same text.
 *
 * Each value gets one spelling, and fields that are equivalent to being unset are dropped. A field that is missing from
 * the field table is treated as free-form YAML, so that none of its changes are hidden.
 */
export function normalizeDocument(document: ConfigDocument): MapNode {
  return normalizeMap(withoutUnusedImage(document), findField(document.id.kind) ?? freeYaml);
}

const officialProxy = /^registry\.k8s\.io\/kube-proxy:v1\.\d\d\.\d\d?$/;

/**
 * Drops the image of a disabled kube-proxy, which every Kubernetes update changes although the image is unused.
 * Only the official image is dropped, because any other value could carry a secret to the node unnoticed.
 */
function withoutUnusedImage(document: ConfigDocument): MapNode {
  const config = { documents: [document] };
  if (!isProxyDisabled(config)) return document.root;

  const { node, path } = imagePlace(config, "kube-proxy");
  return node && officialProxy.test(revealScalar(node)) ? without(document.root, path.join(".")) : document.root;
}

const freeYaml: Field = { kind: "any" };

const normalizedSubtrees = new SubtreeCache<ConfigNode>();

function normalizeMap(map: MapNode, field: Field): MapNode {
  return mapChildren(map, (value, key) => {
    const child = childField(field, key) ?? freeYaml;
    const normal = normalize(value, child);
    // Only the fields of a struct can be unset. In a map such as `nodeLabels`, an empty value is still an entry.
    const isUnset = field.kind === "object" && (isNull(value) || equalsAbsent(normal, child));
    return isUnset ? undefined : normal;
  });
}

function normalize(node: ConfigNode, field: Field): ConfigNode {
  if (node.kind === "scalar") return field.kind === "any" ? normalizeFreeForm(node) : normalizeTyped(node, field);
  return normalizedSubtrees.get(node, field, () =>
    node.kind === "map" ? toShorthand(normalizeMap(node, field), field) : normalizeList(node, field),
  );
}

/** Shortens a struct that only has the key of its shorthand: `seccompProfile: { type: default }` becomes `default`. */
function toShorthand(map: MapNode, { shorthand }: Field): ConfigNode {
  return shorthand !== undefined && map.entries.size === 1 ? (map.entries.get(shorthand) ?? map) : map;
}

function normalizeList(list: ListNode, field: Field): ListNode {
  return mapChildren(list, (item) =>
    field.kind === "list" && isNull(item) ? undefined : normalize(item, childField(field, 0) ?? freeYaml),
  );
}

/** Normalizes a free-form YAML scalar. Go follows YAML 1.1 here: `0644` is 420, and a date is a timestamp. */
function normalizeFreeForm(node: ScalarNode): ScalarNode {
  if (node.value instanceof Secret) return { ...node, quoted: !isPlainSecret(node.value.reveal(), node) };
  if (node.quoted) return { ...node, quoted: needsQuotes(node.text) };
  if (typeof node.value === "bigint") return node;

  const number = parseNumber(node.text);
  if (number !== undefined) return { ...node, value: number, text: String(number) };

  const timestamp = `${node.text}T00:00:00Z`;
  return /^\d{4}-\d\d-\d\d$/.test(node.text) ? { ...node, value: timestamp, text: timestamp } : node;
}

function normalizeTyped(node: ScalarNode, field: Field): ScalarNode {
  const { value } = node;
  const text = value === null ? zeroSpelling(field) : canonicalSpelling(revealScalar(node), field);
  const isAlreadyNormal = text === node.text && !node.quoted && value === typedValue(text, field);
  if (isAlreadyNormal) return node;
  if (!(value instanceof Secret)) return { ...node, value: typedValue(text, field), text, quoted: false };
  return { ...node, value: new Secret(text, value.references, value.revealPieces()), quoted: false };
}

/** Converts the text to its field's type, so that booleans and numbers are shown without quotes. */
function typedValue(text: string, { kind }: Field): ScalarNode["value"] {
  if (kind === "bool" && /^(true|false)$/.test(text)) return text === "true";
  const isNumeric = ["int", "file-mode", "port-range", "routing-table"].includes(kind);
  return isNumeric && text !== "" && Number.isSafeInteger(Number(text)) ? Number(text) : text;
}

/**
 * Checks whether Talos treats a value like an omitted field.
 * For a Go pointer, even `false` or `{}` counts as set, unless the field table marks it as `offByDefault`.
 */
function equalsAbsent(node: ConfigNode, field: Field): boolean {
  if (field.kind === "any" || (field.pointer && !field.offByDefault)) return false;
  if (node.kind === "scalar") return revealScalar(node) === zeroSpelling(field) || revealScalar(node) === "";
  return isEmpty(node);
}

/** Formats a change's path with its document's kind, as in `VolumeConfig.encryption` or `machine.files[0]`. */
export function formatChangePath({ kind }: DocumentDiff["id"], path: ConfigPath): string {
  return formatPath(kind === undefined ? path : [kind, ...path]);
}
