import { canonicalSpelling, zeroSpelling } from "../fields/canonical-spelling.ts";
import type { Field } from "../fields/field.ts";
import { mergeUrls } from "../fields/merge-url.ts";
import { anyScheme, findReferences } from "../references/find-references.ts";
import { type ConfigNode, isNull, type MapNode, type ScalarNode } from "../tree/config-node.ts";
import { isKeyed, mergeLists } from "./merge-lists.ts";
import type { MergePlace } from "./merge-place.ts";

/**
 * Merges a patch's value into the base value, like Talos' strategic merge. Each value keeps the origin of the layer
 * that wrote it. `MergeRule` in merge-rule.ts explains the values of `place.rule`. Throws `patch_failed`.
 * See Talos v1.13.9, pkg/machinery/config/merge/merge.go.
 */
export function mergeNodes(base: ConfigNode, patch: ConfigNode, place: MergePlace): ConfigNode {
  if (isNull(base)) return patch;
  if (isNull(patch)) return mergeNull(base, patch, place);
  if (place.rule === "refused") {
    const hint = "Write the value in one layer only, or replace it with a JSON patch.";
    throw place.fail(patch, "is already set, and Talos cannot merge a second value into it", hint);
  }
  refuseOtherType(base, patch, place);

  if (base.kind === "map" && patch.kind === "map") return mergeMaps(base, patch, place);
  if (base.kind === "list" && patch.kind === "list") return mergeLists(base, patch, place, mergeNodes);
  if (base.kind === "scalar" && patch.kind === "scalar") return mergeScalars(base, patch, place);
  // Not reached, because `refuseOtherType` throws if the kinds differ.
  return patch;
}

function mergeMaps(base: MapNode, patch: MapNode, place: MergePlace): MapNode {
  if (place.rule === "replace") return patch.entries.size === 0 ? base : patch;
  if (place.rule === "pair") return mergePair(base, patch, place);

  const entries = new Map(base.entries);
  const replacesValues = place.rule === "values";
  for (const [key, value] of patch.entries) {
    entries.set(key, replacesValues ? value : mergeEntry(entries.get(key), value, place.below(key)));
  }

  if (place.field?.kind === "object") clearOmitted(entries, patch, place);

  // Return an unchanged map as is, so that configs keep sharing it. See `SubtreeCache`.
  const isSame =
    entries.size === base.entries.size && [...entries].every(([key, value]) => value === base.entries.get(key));
  return isSame ? base : { ...base, entries };
}

/**
 * Merges one entry of a map.
 *
 * Go merges a new keyed list into an empty one, which combines items with the same key.
 */
function mergeEntry(old: ConfigNode | undefined, value: ConfigNode, place: MergePlace): ConfigNode {
  if (old !== undefined)
    return mergeNodes(expandShorthand(old, place.field), expandShorthand(value, place.field), place);
  if (value.kind !== "list" || !isKeyed(place)) return value;
  return mergeLists({ ...value, items: [] }, value, place, mergeNodes);
}

/** Expands a shorthand such as `seccompProfile: default` to `{ type: default }`. Other values are unchanged. */
function expandShorthand(node: ConfigNode, field: Field | undefined): ConfigNode {
  if (field?.shorthand === undefined || node.kind !== "scalar" || isNull(node)) return node;
  return { kind: "map", entries: new Map([[field.shorthand, node]]), origin: node.origin };
}

/** Removes from `entries` the fields that Talos clears if a patch changes their struct and omits them. */
function clearOmitted(entries: Map<string, ConfigNode>, patch: MapNode, place: MergePlace): void {
  for (const [key, old] of entries) {
    const patchValue = patch.entries.get(key);
    if (isNull(old) || (patchValue !== undefined && !isNull(patchValue))) continue;

    const below = place.below(key);
    if (below.rule === "cleared" && !(old.kind === "scalar" && isZero(old, below))) {
      entries.delete(key);
      const reason = "is removed, because this patch changes the same document without repeating it";
      below.warn("patch_clears_sibling", patch, reason, "Repeat the value in this patch to keep it.");
    } else if (below.rule === "struct" && old.kind === "map") {
      // Merging an empty patch clears such fields in the nested struct too.
      entries.set(key, mergeMaps(old, { ...patch, entries: new Map() }, below));
    }
  }
}

/** Replaces a certificate and key pair. If the patch omits either half, clears that half and warns. */
function mergePair(base: MapNode, patch: MapNode, place: MergePlace): MapNode {
  const entries = new Map(patch.entries);
  for (const [field, old] of base.entries) {
    const patchValue = patch.entries.get(field);
    if (patchValue !== undefined && !isNull(patchValue)) continue;
    if (old.kind === "scalar" && isZero(old, place.below(field))) continue;

    entries.set(field, { kind: "scalar", value: "", text: "", quoted: true, origin: patch.origin });
    const hint = "Write certificate and key together in one patch.";
    const reason = "is cleared, because this patch sets only the other half of the key pair";
    place.below(field).warn("certificate_pair_incomplete", patch, reason, hint);
  }
  return { ...patch, entries };
}

function mergeScalars(base: ScalarNode, patch: ScalarNode, place: MergePlace): ScalarNode {
  if (place.rule === "cleared" || place.rule === "zero-wins") return patch;
  if (isZero(patch, place)) return base;
  if (place.rule === "url") return mergeUrlNodes(base, patch, place);

  const replacesBytesByPercentage =
    place.rule === "size" && isPercentage(patch) && base.text !== "" && !isPercentage(base);
  if (replacesBytesByPercentage) {
    const hint = "Set it once, or delete it with $patch: delete in an earlier patch.";
    place.warn("patch_ignored", patch, "is unchanged: Talos does not replace a size in bytes with a percentage", hint);
    return base;
  }
  return patch;
}

/** The types for which Go rejects an empty string. The merge keeps such a string, so that validation reports it. */
const refusesEmptyText: readonly Field["kind"][] = ["bool", "int", "file-mode", "duration"];

/** Checks whether Go decodes the value to its zero value, which a merge treats as unset. */
function isZero({ value, text }: ScalarNode, { field }: MergePlace): boolean {
  if (value === null) return true;
  if (value === "") return field === undefined || !refusesEmptyText.includes(field.kind);
  // In free-form YAML, `false` still overrides the base, so only the number counts as zero.
  if (field === undefined || field.kind === "any") return value === 0;
  return canonicalSpelling(text, field) === zeroSpelling(field);
}

function isPercentage(node: ScalarNode): boolean {
  return node.text.includes("%");
}

function mergeUrlNodes(base: ScalarNode, patch: ScalarNode, place: MergePlace): ScalarNode {
  const hasReference = [base, patch].some((node) => findReferences(node, anyScheme).length > 0);
  if (hasReference) return replaceSecretUrl(base, patch, place);

  const url = mergeUrls(base.text, patch.text);
  if (url === undefined) throw place.fail(patch, "cannot be merged: both URLs hold user information");
  return url === patch.text ? patch : { ...patch, value: url, text: url };
}

/**
 * Replaces a URL that involves a secret. Throws `patch_failed` if Talos would keep a part of the base URL.
 *
 * Merging would split the secret into parts that redaction doesn't recognize. Only the text in Git is checked, because
 * inspecting the secret would let a pull request learn about its characters.
 */
function replaceSecretUrl(base: ScalarNode, patch: ScalarNode, place: MergePlace): ScalarNode {
  const patchUrl = writtenUrl(patch);
  const normalizedPatchUrl = mergeUrls("", patchUrl);
  const replacesAllParts = mergeUrls(writtenUrl(base), patchUrl) === normalizedPatchUrl;
  if (replacesAllParts) return patch;
  throw place.fail(
    patch,
    "has a secret, so it can't be merged part by part with the earlier URL",
    "Set the URL only once, or remove the earlier one with $patch: delete in a patch of its own.",
  );
}

/** Returns the URL with each secret reference replaced by `secret`, or by `https://secret` at the start. */
function writtenUrl(node: ScalarNode): string {
  return findReferences(node, anyScheme).reduceRight(
    (text, { index, end }) => `${text.slice(0, index) || "https://"}secret${text.slice(end)}`,
    node.text,
  );
}

/** Keeps the base value, because Talos ignores `null` in a patch. Throws in free-form YAML, where Talos fails. */
function mergeNull(base: ConfigNode, patch: ConfigNode, place: MergePlace): ConfigNode {
  if (!place.isFreeYaml) return base;
  throw place.fail(patch, "is null, which Talos cannot merge into free-form YAML", "Write $patch: delete.");
}

function refuseOtherType(base: ConfigNode, patch: ConfigNode, place: MergePlace): void {
  const [baseType, patchType] = place.isFreeYaml ? [goType(base), goType(patch)] : [base.kind, patch.kind];
  if (baseType === patchType) return;
  throw place.fail(patch, `is a ${patchType} in the patch and a ${baseType} in the config`);
}

/** Names the type that Go infers in free YAML. Integers follow YAML 1.1: `0644`, `1_000`. */
function goType(node: ConfigNode): string {
  if (node.kind !== "scalar") return node.kind;
  if (node.value === null) return "null";
  if (typeof node.value === "boolean") return "bool";
  if (node.quoted) return "string";

  if (/^[-+]?(0b[01_]+|0o[0-7_]+|0x[0-9a-fA-F_]+|[0-9][0-9_]*)$/.test(node.text)) return "int";
  if (/^[-+]?(\.[0-9]+|[0-9][0-9_]*(\.[0-9_]*)?)([eE][-+]?[0-9]+)?$/.test(node.text)) return "float";
  return typeof node.value === "number" ? "float" : "string";
}
