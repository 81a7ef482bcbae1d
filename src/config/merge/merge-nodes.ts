import { canonicalSpelling, zeroSpelling } from "../fields/canonical-spelling.ts";
import { mergeUrls } from "../fields/merge-url.ts";
import { anyScheme, findReferences } from "../secrets/find-references.ts";
import { type ConfigNode, isNull, type MapNode, type ScalarNode } from "../tree/config-node.ts";
import { isKeyed, mergeLists } from "./merge-lists.ts";
import type { MergePlace } from "./merge-place.ts";

/** Talos' strategic merge. Each value keeps the origin of the layer that wrote it. Throws `patch_failed`. */
export function mergeNodes(left: ConfigNode, right: ConfigNode, place: MergePlace): ConfigNode {
  if (isNull(left)) return right;
  if (isNull(right)) return mergeNull(left, right, place);
  if (place.rule === "refused") {
    const hint = "Write the value in one layer only, or replace it with a JSON patch.";
    throw place.fail(right, "is already set, and Talos cannot merge a second value into it", hint);
  }
  refuseOtherType(left, right, place);
  if (left.kind === "map" && right.kind === "map") return mergeMaps(left, right, place);
  if (left.kind === "list" && right.kind === "list") return mergeLists(left, right, place, mergeNodes);
  if (left.kind === "scalar" && right.kind === "scalar") return mergeScalars(left, right, place);
  return right;
}

function mergeMaps(left: MapNode, right: MapNode, place: MergePlace): MapNode {
  if (place.rule === "replace") return right.entries.size === 0 ? left : right;
  if (place.rule === "pair") return mergePair(left, right, place);
  const entries = new Map(left.entries);
  const replacesValues = place.rule === "values";
  for (const [key, value] of right.entries) {
    entries.set(key, replacesValues ? value : mergeEntry(entries.get(key), value, place.below(key)));
  }
  clearOmitted(entries, right, place);
  return { ...left, entries };
}

/** Go merges a new keyed list into an empty one, which combines items with the same key. */
function mergeEntry(old: ConfigNode | undefined, value: ConfigNode, place: MergePlace): ConfigNode {
  if (old !== undefined) return mergeNodes(old, value, place);
  if (value.kind !== "list" || !isKeyed(place)) return value;
  return mergeLists({ ...value, items: [] }, value, place, mergeNodes);
}

/** Talos clears some fields if a patch changes their struct and omits them. */
function clearOmitted(entries: Map<string, ConfigNode>, right: MapNode, place: MergePlace): void {
  for (const [key, old] of entries) {
    const given = right.entries.get(key);
    if (isNull(old) || (given !== undefined && !isNull(given))) continue;
    const below = place.below(key);
    if (below.rule === "cleared") {
      entries.delete(key);
      const reason = "is removed, because this patch changes the same document without repeating it";
      below.warn("patch_clears_sibling", right, reason, "Repeat the value in this patch to keep it.");
    } else if (below.rule === "struct" && old.kind === "map") {
      entries.set(key, mergeMaps(old, { ...right, entries: new Map() }, below));
    }
  }
}

function mergePair(left: MapNode, right: MapNode, place: MergePlace): MapNode {
  const entries = new Map(right.entries);
  for (const [field, old] of left.entries) {
    const given = right.entries.get(field);
    if (given !== undefined && !isNull(given)) continue;
    if (old.kind === "scalar" && isZero(old, place.below(field))) continue;
    entries.set(field, { kind: "scalar", value: "", text: "", quoted: true, origin: right.origin });
    const hint = "Write certificate and key together in one patch.";
    place
      .below(field)
      .warn("certificate_pair_incomplete", right, "is blanked, because this patch holds only the other half", hint);
  }
  return { ...right, entries };
}

function mergeScalars(left: ScalarNode, right: ScalarNode, place: MergePlace): ScalarNode {
  if (place.rule === "cleared" || place.rule === "zero-wins") return right;
  if (isZero(right, place)) return left;
  if (place.rule === "url") return mergeUrlNodes(left, right, place);
  if (place.rule === "size" && isPercentage(right) && left.text !== "" && !isPercentage(left)) {
    const hint = "Set it once, or delete it with $patch: delete in an earlier patch.";
    place.warn("patch_ignored", right, "stays as it is: Talos does not replace a size in bytes by a percentage", hint);
    return left;
  }
  return right;
}

/** Whether Go decodes the value to zero, which a merge takes for "not given". */
function isZero({ value, text }: ScalarNode, { field }: MergePlace): boolean {
  if (value === null || value === "") return true;
  if (field === undefined || field.kind === "any") return value === 0;
  return canonicalSpelling(text, field) === zeroSpelling(field);
}

function isPercentage(node: ScalarNode): boolean {
  return node.text.includes("%");
}

function mergeUrlNodes(left: ScalarNode, right: ScalarNode, place: MergePlace): ScalarNode {
  // The parts of a secret reference aren't those of its URL. `resolveSecrets` checks that no part is lost.
  if (left.replacedUrl || [left, right].some((node) => findReferences(node, anyScheme).length > 0))
    return { ...right, replacedUrl: left };
  const url = mergeUrls(left.text, right.text);
  if (url === undefined) throw place.fail(right, "cannot be merged: both URLs hold user information");
  return url === right.text ? right : { ...right, value: url, text: url };
}

/** Talos ignores `null`, except in free YAML. */
function mergeNull(left: ConfigNode, right: ConfigNode, place: MergePlace): ConfigNode {
  if (!place.isFreeYaml) return left;
  throw place.fail(right, "is null, which Talos cannot merge into free YAML", "Write $patch: delete.");
}

function refuseOtherType(left: ConfigNode, right: ConfigNode, place: MergePlace): void {
  const [old, given] = place.isFreeYaml ? [goType(left), goType(right)] : [left.kind, right.kind];
  if (old === given) return;
  throw place.fail(right, `is a ${given} in the patch and a ${old} in the config`);
}

/** The type that Go infers in free YAML. Integers follow YAML 1.1: `0644`, `1_000`. */
function goType(node: ConfigNode): string {
  if (node.kind !== "scalar") return node.kind;
  if (node.value === null) return "null";
  if (typeof node.value === "boolean") return "bool";
  if (node.quoted) return "string";
  if (/^[-+]?(0b[01_]+|0o[0-7_]+|0x[0-9a-fA-F_]+|[0-9][0-9_]*)$/.test(node.text)) return "int";
  if (/^[-+]?(\.[0-9]+|[0-9][0-9_]*(\.[0-9_]*)?)([eE][-+]?[0-9]+)?$/.test(node.text)) return "float";
  return typeof node.value === "number" ? "float" : "string";
}
