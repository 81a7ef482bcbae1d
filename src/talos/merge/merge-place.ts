import { type Note, type SourceLocation, UserError } from "../../shared/errors.ts";
import type { Field, FieldMerge } from "../fields/field.ts";
import { findField } from "../fields/find-field.ts";
import { atLeast } from "../images/talos-version.ts";
import { type Feature, hasFeature } from "../releases.ts";
import { type ConfigPath, formatPath, type Origin } from "../tree/config-node.ts";
import { type DocumentId, formatDocumentId } from "../tree/machine-config.ts";

interface Written {
  readonly origin?: Origin;
}

export interface MergeContext {
  readonly file: string;
  readonly document: DocumentId;
  readonly talosVersion: string;
  readonly notes: Note[];
}

/** A position in the document being patched. Provides the field's merge rule, and reports problems at its path. */
export class MergePlace {
  readonly field: Field | undefined;
  private readonly context: MergeContext;
  private readonly path: ConfigPath;

  constructor(context: MergeContext, path: ConfigPath = []) {
    this.context = context;
    this.path = path;
    this.field = findField(context.document.kind, path);
  }

  /** How Talos merges this field, or undefined for the default that `MergeRule` describes. */
  get rule(): MergeRule | undefined {
    const { document, talosVersion } = this.context;
    if (document.kind === "RoutingRuleConfig" && !this.has("patch-merges-routing-rules")) return "refused";
    return this.field && mergeRule(this.field, talosVersion);
  }

  has(feature: Feature): boolean {
    return hasFeature(this.context.talosVersion, feature);
  }

  get isFreeYaml(): boolean {
    return this.field?.kind === "any";
  }

  below(step: string | number): MergePlace {
    return new MergePlace(this.context, [...this.path, step]);
  }

  /** Builds an error at this path, for the caller to throw. */
  fail(node: Written | undefined, reason: string, hint?: string) {
    return patchError({ ...this.context, path: this.path, origin: node?.origin }, reason, hint);
  }

  warn(code: string, node: Written | undefined, reason: string, hint: string): void {
    const place = { ...this.context, path: this.path, origin: node?.origin };
    const message = `${formatPlace(place)}${reason}`;
    this.context.notes.push({ code, severity: "warning", message, hint, location: locationOf(place) });
  }
}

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
function mergeRule(field: Field, talosVersion: string): MergeRule | undefined {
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
      return hasFeature(talosVersion, "patch-keeps-selectors") ? undefined : "cleared";
    case "byte-size":
      return hasFeature(talosVersion, "patch-keeps-sizes") ? undefined : "cleared";
    case "byte-size-or-percent":
      if (hasFeature(talosVersion, "patch-keeps-sizes")) return undefined;
      return hasFeature(talosVersion, "percent-sizes") ? "size" : "cleared";
    case "size-condition":
      return "refused";
    case "bool":
    case "base64":
    case "mac":
      return "zero-wins";
    default:
      return field.pointer && hasFeature(talosVersion, "patch-sets-zero") ? "zero-wins" : undefined;
  }
}

export interface PatchPlace {
  readonly file: string;
  readonly document?: DocumentId;
  readonly path?: ConfigPath;
  readonly origin?: Origin;
}

/** Builds a `patch_failed` error. `reason` follows the name of the document and field. */
export function patchError(place: PatchPlace, reason: string, hint?: string): UserError {
  return new UserError(`Cannot apply the patch ${place.file}: ${formatPlace(place)}${reason}`, {
    code: "patch_failed",
    location: locationOf(place),
    hint,
  });
}

function locationOf(place: PatchPlace): SourceLocation {
  return place.origin ?? { file: place.file };
}

/** Formats a place like `VolumeConfig EPHEMERAL provisioning.minSize `, with a trailing space unless empty. */
function formatPlace(place: PatchPlace): string {
  let text = "";
  if (place.document?.kind !== undefined) text += `${formatDocumentId(place.document)} `;
  if (place.path !== undefined && place.path.length > 0) text += `${formatPath(place.path)} `;
  return text;
}
