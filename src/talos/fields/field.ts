/**
 * The types and builders for the field table in `*-fields.ts`. That table is our schema of the Talos machine config,
 * and drives validation, patch merging, normalization and redaction.
 */

export type Field = Marks &
  (
    | { readonly kind: "object"; readonly fields: ReadonlyMap<string, Field> }
    | { readonly kind: "list" | "map"; readonly item: Field }
    | { readonly kind: "int"; readonly min: number; readonly max: number }
    | { readonly kind: "enum"; readonly values: readonly string[] }
    | { readonly kind: SimpleKind }
  );

/** The field types without parameters. `any` is free-form YAML, and `string` accepts every scalar as written. */
type SimpleKind = "any" | "bool" | "file-mode" | "string" | "string-or-list" | "cel" | TextFormat;

export type TextFormat =
  | ("base64" | "base64-32" | "base64-certificate" | "base64-key" | "pem-certificate" | "pem-key")
  | ("byte-size" | "byte-size-or-percent" | "size-condition" | "duration")
  | ("cidr" | "ip" | "ip-or-cidr" | "subnet-filter" | "mac" | "routing-table")
  | ("host-port" | "ip-port" | "port-range" | "url");

/** The optional attributes of a field. Each has a builder function below. */
interface Marks {
  /** The first Talos version with this field. Defaults to the parent's version. */
  readonly since?: string;
  /** Talos rejects the parent if this field is missing or empty. */
  readonly required?: true;
  /** A Go pointer, or a list that is checked for nil: `false`, `0`, `{}` and `[]` differ from an absent field. */
  readonly pointer?: true;
  /** No `omitempty` in Go: Talos writes this field even when it is zero. */
  readonly kept?: true;
  /** How this field and everything below it is redacted. */
  readonly shown?: Visibility;
  /** The keys of this map may be confidential, so a key is only shown if it is written in Git. */
  readonly hidesKeys?: true;
  /** The text that Go decodes to the zero value, which is equivalent to omitting the field. */
  readonly zero?: string;
  /** The field is a pointer, but `false` or `{}` has no effect. Talos' config generator writes some such values. */
  readonly offByDefault?: true;
  /**
   * Talos removes leading newlines and tabs.
   * See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_types.go.
   */
  readonly trimmed?: true;
  /** Overrides the merge rule that the field's type implies. */
  readonly merge?: FieldMerge;
  /** From this Talos version on, a patch replaces the list instead of adding to it. */
  readonly replacedSince?: string;
  /** The key that receives a scalar written in place of this struct. With `type`, `x` means `{ type: x }`. */
  readonly shorthand?: string;
  /**
   * Changing this field or its children needs no reboot. Up to Talos 1.13, other root document changes need one.
   * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_runtime.go.
   */
  readonly immediate?: true;
}

export type FieldMerge =
  /** The patch's value replaces the old one as a whole. */
  | "replace"
  /** Items are matched by `interface`, else by an equal `deviceSelector`. */
  | "interfaces"
  /** Items are matched by `image` and replaced as a whole. */
  | "images"
  /** Items are matched by this key. */
  | { readonly key: string };

/**
 * How a field's value is redacted in reports.
 *
 * - `secret`: redacted here and wherever else the value occurs
 * - `certificate`: public, but redacted to keep diffs short
 * - `text`: arbitrary text. A live value shows only the lines that are also in Git
 * - `opaque`: unknown content. A live value that isn't in Git shows only names and kinds
 * - `url`: a live value is shown without credentials, query values and fragment
 * - `arguments`: a live value is shown unless its name suggests a secret
 * - `public`: may look random but isn't secret, like a disk's serial number
 */
export type Visibility = "secret" | "certificate" | "text" | "opaque" | "url" | "arguments" | "public";

type FieldSpec = Field | SimpleKind | "int";

function toField(spec: FieldSpec): Field {
  if (typeof spec !== "string") return spec;
  return spec === "int" ? int(Number.NEGATIVE_INFINITY) : { kind: spec };
}

const mark = (spec: FieldSpec, marks: Marks): Field => ({ ...toField(spec), ...marks });

/** Declares a struct with fixed keys, in the order in which Talos writes them. */
export const object = (fields: Readonly<Record<string, FieldSpec>>): Field => ({
  kind: "object",
  fields: new Map(Object.entries(fields).map(([name, spec]) => [name, toField(spec)])),
});
/** Declares a map whose keys the user chooses. */
export const map = (item: FieldSpec): Field => ({ kind: "map", item: toField(item) });
/** Declares a list of items of one type. */
export const list = (item: FieldSpec): Field => ({ kind: "list", item: toField(item) });
/** Declares an enum. */
export const oneOf = (...values: string[]): Field => ({ kind: "enum", values });
/** Declares an integer from `min` to `max`, both included. */
export const int = (min: number, max = Number.POSITIVE_INFINITY): Field => ({ kind: "int", min, max });

export const uint = int(0);
export const uint8 = int(0, 2 ** 8 - 1);
export const uint16 = int(0, 2 ** 16 - 1);
export const uint32 = int(0, 2 ** 32 - 1);

/** Sets the first Talos version that has a field. */
export const since = (version: string, spec: FieldSpec) => mark(spec, { since: version });
/** Marks a field that must not be absent or empty. */
export const required = (spec: FieldSpec) => mark(spec, { required: true });
/** Marks a field whose zero value differs from an absent one. */
export const pointer = (spec: FieldSpec) => mark(spec, { pointer: true });
/** Marks a field that Talos writes even when it is zero. */
export const kept = (spec: FieldSpec) => mark(spec, { kept: true });
/** Sets how a field and everything below it is redacted. */
export const shown = (visibility: Visibility, spec: FieldSpec) => mark(spec, { shown: visibility });
/** Marks a map whose keys are redacted unless Git has them. */
export const hidesKeys = (spec: FieldSpec) => mark(spec, { hidesKeys: true });
/** Sets the text that Go reads as the field's zero value. */
export const zero = (text: string, spec: FieldSpec) => mark(spec, { zero: text });
/** Marks a pointer that has no effect while it is `false` or `{}`. */
export const offByDefault = (spec: FieldSpec) => mark(spec, { offByDefault: true });
/** Marks a text whose leading newlines and tabs Talos drops. */
export const trimmed = (spec: FieldSpec) => mark(spec, { trimmed: true });
/** Sets how a patch is merged into a field. */
export const merged = (merge: FieldMerge, spec: FieldSpec) => mark(spec, { merge });
/** Sets the first Talos version in which a patch replaces a list. */
export const replacedSince = (version: string, spec: FieldSpec) => mark(spec, { replacedSince: version });
/** Sets the key that a single value stands for, if it is written in place of a struct. */
export const shorthand = (key: string, spec: FieldSpec) => mark(spec, { shorthand: key });
/** Marks a field that can change without a reboot, even before Talos 1.14. */
export const immediate = (spec: FieldSpec) => mark(spec, { immediate: true });

export const requiredString = required(kept("string"));

/** Checks whether a text is one of an enum's choices, ignoring case. */
export function isEnumChoice(text: string, choices: readonly string[]): boolean {
  return choices.some((choice) => choice.toLowerCase() === text.toLowerCase());
}
