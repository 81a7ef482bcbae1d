import {
  type ConfigNode,
  comparisonKey,
  equalNodes,
  type ListNode,
  type MapNode,
  mapChildren,
  nodeAt,
  scalarAt,
} from "../tree/config-node.ts";
import type { MergePlace } from "./merge-place.ts";

type MergeNodes = (base: ConfigNode, patch: ConfigNode, place: MergePlace) => ConfigNode;

/** Merges a patch's list into the base list. Items are appended, unless the merge rule replaces or matches them. */
export function mergeLists(base: ListNode, patch: ListNode, place: MergePlace, mergeNodes: MergeNodes): ListNode {
  if (place.rule === "replace") return patch;
  if (place.rule === "images") return replaceByImage(base, patch);

  const matches = elementMatcher(place);
  if (matches === undefined) return append(base, patch, place);

  const items = [...base.items];
  for (const item of patch.items) {
    const index = items.findIndex((old) => matches(old, item));
    const old = items[index];
    if (old === undefined) {
      checkSecretKeys(base, item, place);
      items.push(item);
    } else {
      items[index] = mergeNodes(old, item, place.below(index));
    }
  }
  return { ...base, items };
}

/** Warns if an unmatched item or its list has a secret key. Two different references may stand for the same key. */
function checkSecretKeys({ items }: ListNode, item: ConfigNode, place: MergePlace): void {
  const keys = typeof place.rule === "object" ? [place.rule.key] : ["interface", "deviceSelector"];
  const isSecret = (node: ConfigNode) => keys.some((key) => comparisonKey(nodeAt(node, key)).includes("ref+"));
  if (items.length === 0 || ![item, ...items].some(isSecret)) return;

  const hint = `To change an existing entry, write ${keys.join(" or ")} as plain text.`;
  place.warn("merge_key_secret", item, "has a new entry appended, because entries can't be matched by a secret", hint);
}

/** Checks whether the items of this list are matched by a key and then merged. */
export function isKeyed(place: MergePlace): boolean {
  return elementMatcher(place) !== undefined;
}

function append(base: ListNode, patch: ListNode, place: MergePlace): ListNode {
  if (base.items.length === 0) return patch;

  const baseItems = new Set(base.items.map(comparisonKey));
  const repeated = place.isFreeYaml ? undefined : patch.items.find((item) => baseItems.has(comparisonKey(item)));
  if (repeated !== undefined) {
    const hint = "Talos appends this list: keep the entry in one layer only.";
    place.warn("duplicate_list_entry", repeated, "contains the same entry twice after this patch", hint);
  }
  return { ...base, items: [...base.items, ...patch.items] };
}

type Matches = (old: ConfigNode, item: ConfigNode) => boolean;

/** Returns how items are matched under the rules `"interfaces"` and `{ key }`, or undefined for any other rule. */
function elementMatcher(place: MergePlace): Matches | undefined {
  if (place.rule === "interfaces") return sameInterface;
  if (typeof place.rule !== "object") return undefined;
  const { key } = place.rule;
  return (old, item) => keyText(old, key) === keyText(item, key);
}

function sameInterface(old: ConfigNode, item: ConfigNode): boolean {
  const name = keyText(item, "interface");
  if (name !== "") return keyText(old, "interface") === name;

  const [a, b] = [selectorOf(old), selectorOf(item)];
  if (a === undefined || b === undefined) return false;
  // Talos compares the structs with `==`. `physical` is a pointer, so selectors that set it never match.
  // See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_types.go (`mergeDevice`).
  return !a.entries.has("physical") && !b.entries.has("physical") && equalNodes(a, b);
}

/** Returns an interface's `deviceSelector` without its null and empty fields, which Go treats as unset. */
function selectorOf(node: ConfigNode): MapNode | undefined {
  const selector = nodeAt(node, "deviceSelector");
  return selector?.kind === "map" ? mapChildren(selector, (_, key) => scalarAt(selector, String(key))) : undefined;
}

/** Returns an item's key as text. A missing, null or 0 key gives "", because Go decodes all to the same zero value. */
function keyText(node: ConfigNode, key: string): string {
  const value = node.kind === "map" ? node.entries.get(key) : undefined;
  if (value?.kind !== "scalar" || value.value === null || value.value === 0) return "";
  return typeof value.value === "number" ? String(value.value) : value.text;
}

/**
 * Replaces each image verification rule that has the same `image`, and appends the others.
 *
 * Talos matches only the existing rules, so duplicates within the patch are kept.
 * See Talos v1.13.9, pkg/machinery/config/types/security/image_verification.go.
 */
function replaceByImage(base: ListNode, patch: ListNode): ListNode {
  const items = [...base.items];
  const indexByImage = new Map(base.items.map((item, index) => [keyText(item, "image"), index]));
  for (const item of patch.items) {
    const index = indexByImage.get(keyText(item, "image"));
    if (index === undefined) items.push(item);
    else items[index] = item;
  }
  return { ...base, items };
}
