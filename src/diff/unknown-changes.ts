/** Finds changes to documents, fields and enum values that our tables don't know, and that need manual review. */

import type { Note } from "../shared/errors.ts";
import type { Field } from "../talos/fields/field.ts";
import { isEnumChoice } from "../talos/fields/field.ts";
import { childField, findField } from "../talos/fields/find-field.ts";
import { without } from "../talos/forms/values.ts";
import { type ConfigNode, childrenOf } from "../talos/tree/config-node.ts";
import { Secret } from "../talos/tree/secret.ts";
import type { Change, DocumentDiff } from "./node-diff.ts";

/** Gives one warning for each document in which something unknown is added, changed or removed. */
export function noteUnknownChanges(documents: readonly DocumentDiff[]): readonly Note[] {
  return documents.flatMap(({ id: { kind }, changes }): readonly Note[] => {
    const change = changes.find((one) => isUnknown(kind, one));
    if (change === undefined) return [];

    const what =
      findField(kind) === undefined ? `the kind ${kind}` : `a changed field or value of ${kind ?? "v1alpha1"}`;
    const message = `talos-chatops doesn't know ${what}, so it can't tell whether the change is dangerous or needs a reboot`;
    const hint = "Read the diff. Automatic sync won't apply this change.";
    return [{ code: "change_unknown", severity: "warning", message, hint, location: change.origin }];
  });
}

function isUnknown(kind: string | undefined, { path, desired, live }: Change): boolean {
  const field = findField(kind, path);
  return [desired, live]
    .map((node) => (path.length === 0 && node?.kind === "map" ? without(node, "apiVersion", "kind") : node))
    .some((node) => node !== undefined && hasUnknown(node, field));
}

function hasUnknown(node: ConfigNode, field: Field | undefined): boolean {
  if (field === undefined) return true;
  if (field.kind === "enum") return !isKnownEnumValue(node, field.values);
  return [...childrenOf(node)].some(([step, child]) => hasUnknown(child, childField(field, step)));
}

/** Checks whether a value is empty or one of the enum's choices. A secret always passes, so that it isn't read. */
function isKnownEnumValue(node: ConfigNode, choices: readonly string[]): boolean {
  if (node.kind !== "scalar" || node.value instanceof Secret) return true;
  return node.text === "" || isEnumChoice(node.text, choices);
}
