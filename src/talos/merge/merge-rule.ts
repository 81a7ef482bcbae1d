import type { Field, FieldMerge } from "../fields/field.ts";
import { atLeast } from "../images/talos-version.ts";
import { hasFeature } from "../releases.ts";

/**
 * How Talos merges a field. By default, maps merge by key, lists append, and a scalar overrides the base unless it is
 * Go's zero value.
 * See Talos v1.13.9, pkg/machinery/config/merge/merge.go.
 */
export type MergeRule =
  | FieldMerge
  /** Each map value is replaced as a whole, even by null. */
  | "values"
  /**
   * Talos decodes certificate and key as one value. A half that the patch omits is blanked.
   * See siderolabs/crypto v0.6.5, x509/certificate_key.go.
   */
  | "pair"
  /** Merged by URL parts. */
  | "url"
  /** The patch's value always wins, so a patch that omits the field clears it. */
  | "cleared"
  /** A percentage doesn't replace a size in bytes. */
  | "size"
  /** Talos fails if both sides have a value. */
  | "refused"
  /** A zero value such as `false` overrides the base too. */
  | "zero-wins"
  /** A non-pointer struct. Patching its parent clears its `cleared` fields, even if the patch omits the struct. */
  | "struct";

/** Chooses the merge rule of a field. Most rules follow from its Go type. */
export function mergeRule(field: Field, talosVersion: string): MergeRule | undefined {
  if (field.merge !== undefined) return field.merge;
  if (field.replacedSince !== undefined && atLeast(talosVersion, field.replacedSince)) return "replace";
  return mergeRuleOfType(field, talosVersion);
}

function mergeRuleOfType(field: Field, talosVersion: string): MergeRule | undefined {
  switch (field.kind) {
    case "object":
      if (field.fields.get("key")?.kind === "base64-key") return "pair";
      return field.pointer ? undefined : "struct";
    case "map":
      return field.item.kind === "string-or-list" && hasFeature(talosVersion, "argument-lists") ? "values" : undefined;
    case "url":
      return "url";
    // The `Merge` methods of these types copy the patch's value even if it is unset.
    // See Talos v1.13.9, pkg/machinery/cel/cel.go and pkg/machinery/config/types/block/byte_size.go.
    case "cel":
    case "byte-size":
      return hasFeature(talosVersion, "patch-keeps-omitted") ? undefined : "cleared";
    case "byte-size-or-percent":
      if (hasFeature(talosVersion, "patch-replaces-sizes")) return undefined;
      return hasFeature(talosVersion, "percent-sizes") ? "size" : "cleared";
    case "size-condition":
      return "refused";
    // Talos can't tell an omitted flag from `false`, unless the flag is a pointer.
    case "bool":
      return field.pointer ? "zero-wins" : "cleared";
    case "base64":
    case "mac":
      return "zero-wins";
    default:
      return field.pointer && hasFeature(talosVersion, "patch-sets-zero") ? "zero-wins" : undefined;
  }
}
