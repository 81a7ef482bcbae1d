import { findField } from "../talos/fields/find-field.ts";
import { type ConfigNode, formatPath } from "../talos/tree/config-node.ts";
import type { ConfigDocument } from "../talos/tree/machine-config.ts";
import { normalizeDocument } from "./compare-configs.ts";

/** One field of a document: a scalar, a whole list or an empty map. */
export interface Leaf {
  readonly name: string;
  readonly document: ConfigDocument;
  readonly path: readonly string[];
  readonly value: ConfigNode;
}

/** Lists the normalized fields of the documents, keyed by `keyOf(document)` followed by the field's path. */
export function leavesOf(documents: readonly ConfigDocument[], keyOf: (document: ConfigDocument) => string) {
  const leaves = new Map<string, Leaf>();
  for (const document of documents) {
    const key = keyOf(document);
    for (const [path, value] of walk(normalizeDocument(document), [])) {
      const name = [document.id.kind, formatPath(withoutHiddenKeys(document, path))].filter(Boolean).join(" ");
      leaves.set(`${key}${JSON.stringify(path)}`, { name, document, path, value });
    }
  }
  return leaves;
}

/** Ends a path at a map whose keys are confidential: `files["a.key"].contents` becomes `files`. */
function withoutHiddenKeys({ id }: ConfigDocument, path: readonly string[]): readonly string[] {
  const end = path.findIndex((_, index) => findField(id.kind, path.slice(0, index))?.hidesKeys);
  return end === -1 ? path : path.slice(0, end);
}

function* walk(node: ConfigNode, path: readonly string[]): Generator<readonly [readonly string[], ConfigNode]> {
  if (node.kind !== "map" || node.entries.size === 0) yield [path, node];
  else for (const [key, value] of node.entries) yield* walk(value, [...path, key]);
}
