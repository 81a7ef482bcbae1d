import * as z from "zod/mini";
import type { ManifestObject } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import { type ConfigNode, itemsAt, nodeAt, type ScalarNode, scalarAt } from "../../../talos/tree/config-node.ts";
import { toPlain } from "../../../talos/tree/to-plain.ts";

const name = z.string().check(z.minLength(1));
const texts = z.nullish(z.record(z.string(), z.string()));

export const objectSchema = z.looseObject({
  apiVersion: name,
  kind: name,
  metadata: z.looseObject({ name, namespace: z.optional(name), labels: texts, annotations: texts }),
  stringData: texts,
});

/** Turns a YAML document into a Kubernetes object, with its secrets revealed. */
export function toObject(document: ConfigNode): ManifestObject {
  const result = objectSchema.safeParse(toPlain(document));
  if (result.success) return result.data;

  const field = result.error.issues[0]?.path.join(".") || "kind";
  throw new UserError(`Cannot read a Kubernetes object: ${field} is missing or has the wrong type`, {
    code: "config_invalid",
    location: (nodeAt(document, field) ?? document).origin,
    hint: "Set apiVersion, kind and metadata.name. Put quotes around text that looks like a number or a boolean.",
  });
}

/** Returns the scalars in the list at a path. */
export const scalarsAt = (node: ConfigNode | undefined, path: string): readonly ScalarNode[] =>
  itemsAt(node, path).filter((item) => item.kind === "scalar");

/** Returns the text of the scalar at a path. */
export const textAt = (node: ConfigNode | undefined, path: string) => scalarAt(node, path)?.text;

/** Returns the items of a `kind: List`, or else the document itself. */
export const unwrapList = (document: ConfigNode): readonly ConfigNode[] =>
  textAt(document, "kind") === "List" ? itemsAt(document, "items") : [document];
