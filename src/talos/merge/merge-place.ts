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

/** Tracks a place in the document being patched: it gives the field and merge rule, and reports problems there. */
export class MergePlace {
  readonly field: Field | undefined;
  private readonly context: MergeContext;
  private readonly path: ConfigPath;

  constructor(context: MergeContext, path: ConfigPath = []) {
    this.context = context;
    this.path = path;
    this.field = findField(context.document.kind, path);
  }

  get rule(): MergeRule | undefined {
    const { document, talosVersion } = this.context;
    if (document.kind === "RoutingRuleConfig" && !hasFeature(talosVersion, "patch-merges-routing-rules"))
      return "refused";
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

  fail(node: Written | undefined, reason: string, hint?: string) {
    return patchError({ ...this.context, path: this.path, origin: node?.origin }, reason, hint);
  }

  warn(code: string, node: Written | undefined, reason: string, hint: string): void {
    const place = { ...this.context, path: this.path, origin: node?.origin };
    const message = `${formatPlace(place)}${reason}`;
    this.context.notes.push({ code, severity: "warning", message, hint, location: locationOf(place) });
  }
}

/** How Talos merges a field. Without a rule, maps merge by key, lists append and a value wins unless it is zero. */
export type MergeRule =
  | FieldMerge
  /** Each key's value is replaced as a whole, also by null. */
  | "values"
  /** Talos decodes certificate and key as one value. A half that the patch omits is blanked. */
  | "pair"
  /** Merged by URL parts. */
  | "url"
  /** Taken from the patch, even if the patch omits it. */
  | "cleared"
  /** A percentage doesn't replace a size in bytes. */
  | "size"
  /** Talos fails if both sides have a value. */
  | "refused"
  | "zero-wins"
  /** A struct that always exists. A patch of its parent reaches its `cleared` fields. */
  | "struct";

/** Chooses the merge rule of a field. Most rules follow from its Go type. */
function mergeRule(field: Field, talosVersion: string): MergeRule | undefined {
  if (field.merge !== undefined) return field.merge;
  if (field.replacedSince !== undefined && atLeast(talosVersion, field.replacedSince)) return "replace";

  switch (field.kind) {
    case "object":
      if (field.fields.get("key")?.kind === "base64-key") return "pair";
      return field.pointer ? undefined : "struct";
    case "map":
      return field.item.kind === "string-or-list" && hasFeature(talosVersion, "argument-lists") ? "values" : undefined;
    case "url":
      return "url";
    case "cel":
    case "byte-size":
    case "byte-size-or-percent":
      return sizeOrSelectorRule(field, talosVersion);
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

function sizeOrSelectorRule({ kind }: Field, talosVersion: string): MergeRule | undefined {
  if (hasFeature(talosVersion, kind === "cel" ? "patch-keeps-selectors" : "patch-keeps-sizes")) return undefined;
  return kind === "byte-size-or-percent" && hasFeature(talosVersion, "percent-sizes") ? "size" : "cleared";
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
