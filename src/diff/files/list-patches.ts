/** A file's documents come in. The patches in them go out, in the form that the rules for configs read. */

import { parseEncrypted } from "../../desired/sops/sops-file.ts";
import {
  type ConfigNode,
  childrenOf,
  type MapNode,
  mapScalars,
  type ScalarNode,
  withText,
} from "../../talos/tree/config-node.ts";
import { documentId, type MachineConfig } from "../../talos/tree/machine-config.ts";
import type { WrittenFile } from "./read-talos-file.ts";

/** Stands for any encrypted value. */
export const encrypted = "<encrypted>";

/** Lists a file's patches as the documents of one config. Several of them can have the same kind. */
export function listPatches({ documents = [] }: WrittenFile): MachineConfig {
  const roots = documents.flatMap(({ root }) => findPatches(mapScalars(root, withoutCiphertext)));
  return { documents: roots.map((root) => ({ id: documentId(root), root })) };
}

/** A value gets a new ciphertext whenever its file is encrypted again. */
function withoutCiphertext(node: ScalarNode): ScalarNode {
  return parseEncrypted(node) ? withText(node, encrypted) : node;
}

/** Finds the patches and schematics in a file, also those inside one such as talconfig.yaml. */
function findPatches(node: ConfigNode): readonly MapNode[] {
  if (node.kind === "map" && ["machine", "cluster", "kind", "customization"].some((key) => node.entries.has(key))) {
    return [node];
  }

  return [...childrenOf(node)].flatMap(([key, child]) => {
    // `readTalosFile` gives the operations of a JSON patch such keys.
    const pointer = /^(?:add|replace) \/(\S+)/.exec(String(key))?.[1];
    return findPatches(pointer === undefined ? child : pointer.split("/").reduceRight(wrap, child));
  });
}

function wrap(child: ConfigNode, step: string): ConfigNode {
  if (/^(-|\d+)$/.test(step)) return { kind: "list", items: [child] };
  return { kind: "map", entries: new Map([[step.replaceAll("~1", "/"), child]]) };
}
