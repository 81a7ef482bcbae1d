/** Looks up documents and fields in the table of everything that a Talos config can contain. */
import { atLeast } from "../images/talos-version.ts";
import type { ConfigPath } from "../tree/config-node.ts";
import type { Field } from "./field.ts";
import { kubernetesFields } from "./kubernetes-fields.ts";
import { networkFields } from "./network-fields.ts";
import { rootFields } from "./root-fields.ts";
import { storageFields } from "./storage-fields.ts";
import { systemFields } from "./system-fields.ts";
import { workloadFields } from "./workload-fields.ts";

/** Every document by kind, without its `apiVersion` and `kind` keys. The root document is `v1alpha1`. */
export const documentFields: ReadonlyMap<string, Field> = new Map(
  Object.entries({
    ...rootFields,
    ...kubernetesFields,
    ...networkFields,
    ...storageFields,
    ...systemFields,
    ...workloadFields,
  }),
);

/** Finds the definition of a field, regardless of Talos version. `kind` is undefined for the root document. */
export function findField(kind: string | undefined, path: ConfigPath = []): Field | undefined {
  return path.reduce(childField, documentFields.get(kind ?? "v1alpha1"));
}

/** Finds the field below a key or list position. Everything below `any` is `any`. */
export function childField(parent: Field | undefined, step: string | number): Field | undefined {
  if (parent?.kind === "object") return parent.fields.get(String(step));
  if (parent?.kind === "list" || parent?.kind === "map") return parent.item;
  if (parent?.kind === "string-or-list") return { kind: "string" };
  return parent?.kind === "any" ? parent : undefined;
}

/** Checks a field's own `since` against a Talos version. Returns true if the version is unknown. */
export function existsIn(field: Pick<Field, "since">, talosVersion: string | undefined): boolean {
  if (field.since === undefined || talosVersion === undefined) return true;
  // `1.13` stands for its last patch release.
  return atLeast(talosVersion.replace(/^v?\d+\.\d+$/, "$&.999"), field.since);
}
