import {
  type ConfigNode,
  equalNodes,
  type ListNode,
  type MapNode,
  mapChildren,
  meaning,
  nodeAt,
  scalarAt,
} from "../tree/config-node.ts";
import type { MergePlace } from "./merge-place.ts";

type MergeNodes = (left: ConfigNode, right: ConfigNode, place: MergePlace) => ConfigNode;

/** Lists append, except those that are replaced or whose elements have a key. */
export function mergeLists(left: ListNode, right: ListNode, place: MergePlace, mergeNodes: MergeNodes): ListNode {
  if (place.rule === "replace") return right;
  if (place.rule === "images") return replaceByImage(left, right);
  const matches = elementMatcher(place);
  if (matches === undefined) return append(left, right, place);
  const items = [...left.items];
  for (const item of right.items) {
    const index = items.findIndex((old) => matches(old, item));
    const old = items[index];
    if (old === undefined) checkSecretKeys(left, item, place);
    if (old === undefined) items.push(item);
    else items[index] = mergeNodes(old, item, place.below(index));
  }
  return { ...left, items };
}

/** Two different references may stand for the same key. */
function checkSecretKeys({ items }: ListNode, item: ConfigNode, place: MergePlace): void {
  const keys = typeof place.rule === "object" ? [place.rule.key] : ["interface", "deviceSelector"];
  const isSecret = (node: ConfigNode) => keys.some((key) => meaning(nodeAt(node, key)).includes("ref+"));
  if (items.length === 0 || ![item, ...items].some(isSecret)) return;
  const hint = `To change an existing entry, write ${keys.join(" or ")} as plain text.`;
  place.warn("merge_key_secret", item, "gets a new entry, because entries can't be matched by a secret", hint);
}

export function isKeyed(place: MergePlace): boolean {
  return elementMatcher(place) !== undefined;
}

function append(left: ListNode, right: ListNode, place: MergePlace): ListNode {
  if (left.items.length === 0) return right;
  const known = new Set(left.items.map(meaning));
  const repeated = place.isFreeYaml ? undefined : right.items.find((item) => known.has(meaning(item)));
  if (repeated !== undefined) {
    const hint = "Talos appends this list: keep the entry in one layer only.";
    place.warn("duplicate_list_entry", repeated, "holds the same entry twice after this patch", hint);
  }
  return { ...left, items: [...left.items, ...right.items] };
}

type Matches = (old: ConfigNode, item: ConfigNode) => boolean;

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
  // Go compares the structs, and two pointers to equal booleans differ.
  return !a.entries.has("physical") && !b.entries.has("physical") && equalNodes(a, b);
}

function selectorOf(node: ConfigNode): MapNode | undefined {
  const selector = nodeAt(node, "deviceSelector");
  return selector?.kind === "map" ? mapChildren(selector, (_, key) => scalarAt(selector, String(key))) : undefined;
}

/** Empty for an absent key: Go's zero value equals itself. */
function keyText(node: ConfigNode, key: string): string {
  const value = node.kind === "map" ? node.entries.get(key) : undefined;
  if (value?.kind !== "scalar" || value.value === null || value.value === 0) return "";
  return typeof value.value === "number" ? String(value.value) : value.text;
}

/** Talos matches only the existing rules, so duplicates within the patch are kept. */
function replaceByImage(left: ListNode, right: ListNode): ListNode {
  const items = [...left.items];
  const known = new Map(left.items.map((item, index) => [keyText(item, "image"), index]));
  for (const item of right.items) {
    const index = known.get(keyText(item, "image"));
    if (index === undefined) items.push(item);
    else items[index] = item;
  }
  return { ...left, items };
}
