/** Extracts the config patches from a file, so that the config rules can run on them. */

import { parseEncrypted } from "../../desired/sops/sops-file.ts";
import {
  type ConfigNode,
  childrenOf,
  type MapNode,
  mapScalars,
  type ScalarNode,
  withText,
} from "../../talos/tree/config-node.ts";
import { type MachineConfig, toDocument } from "../../talos/tree/machine-config.ts";
import type { WrittenFile } from "./read-talos-file.ts";

/** The placeholder for every encrypted value. */
export const encrypted = "<encrypted>";

/** Lists a file's patches as the documents of one config. Several of them can have the same kind. */
export function listPatches({ documents = [] }: WrittenFile): MachineConfig {
  const roots = documents.flatMap(({ root }) => findPatches(mapScalars(root, withoutCiphertext)));
  return { documents: roots.map(toDocument) };
}

/** Replaces ciphertext with `encrypted`, because the ciphertext changes whenever a file is re-encrypted. */
function withoutCiphertext(node: ScalarNode): ScalarNode {
  return parseEncrypted(node) ? withText(node, encrypted) : node;
}

/** Finds the patches and schematics in a tree, including nested ones as in talconfig.yaml. */
function findPatches(node: ConfigNode): readonly MapNode[] {
  if (node.kind === "map" && ["machine", "cluster", "kind", "customization"].some((key) => node.entries.has(key))) {
    return [node];
  }

  return [...childrenOf(node)].flatMap(([key, child]) => {
    // `readTalosFile` turns JSON patch operations into keys such as `add /machine/type`.
    const pointer = /^(?:add|replace) \/(\S+)/.exec(String(key))?.[1];
    return findPatches(pointer === undefined ? child : pointer.split("/").reduceRight(wrap, child));
  });
}

/** Nests a value under one step of a JSON pointer (RFC 6901): `-` or a number is a list item, and `~1` is a slash. */
function wrap(child: ConfigNode, step: string): ConfigNode {
  if (/^(-|\d+)$/.test(step)) return { kind: "list", items: [child] };
  return { kind: "map", entries: new Map([[step.replaceAll("~1", "/"), child]]) };
}
