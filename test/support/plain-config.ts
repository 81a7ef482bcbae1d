import type { ConfigNode } from "../../src/talos/tree/config-node.ts";
import type { MachineConfig } from "../../src/talos/tree/machine-config.ts";
import { Secret } from "../../src/talos/tree/secret.ts";

/** Strips origins and quotes for comparisons. Maps become entry lists, so that order matters. */
export function plainNode(node: ConfigNode): unknown {
  switch (node.kind) {
    case "scalar":
      return node.value instanceof Secret ? { secret: node.value.references } : node.value;
    case "list":
      return node.items.map(plainNode);
    case "map":
      return { map: [...node.entries].map(([key, value]) => [key, plainNode(value)]) };
    default:
      return node satisfies never;
  }
}

export function plainConfig(config: MachineConfig): unknown {
  return config.documents.map((document) => ({ ...document.id, root: plainNode(document.root) }));
}
