/** Finds the changes of one file that grant access, as far as the file alone tells. */

import { parseEncrypted } from "../../desired/sops/sops-file.ts";
import type { Note } from "../../shared/errors.ts";
import {
  type ConfigNode,
  childrenOf,
  type MapNode,
  mapScalars,
  nodeAt,
  type ScalarNode,
  scalarsOf,
  withText,
} from "../../talos/tree/config-node.ts";
import { documentId, type MachineConfig } from "../../talos/tree/machine-config.ts";
import { explainGrant, findGrants } from "../dangers/find-grants.ts";
import type { WrittenFile } from "./read-talos-file.ts";

/** Notes what the head's documents grant that the base's don't. A value that a template fills in is unknown. */
export function noteGrants(head: WrittenFile, base: WrittenFile): readonly Note[] {
  const [desired, live] = [toConfig(head), toConfig(base)];
  // A new file with a whole config has the keys and hosts of its cluster, and nothing tells which those are.
  if (live.documents.length === 0 && desired.documents.some(({ root }) => nodeAt(root, "machine.ca"))) return [];

  const scalars = head.isTemplate ? desired.documents.flatMap(({ root }) => scalarsOf(root)) : [];
  const unknown = new Set(
    scalars.flatMap(({ text, origin }) => (/^([$#]\{|\{\{)/.test(text) ? (origin?.line ?? []) : [])),
  );
  const notes = findGrants({ live, desired, hostname: "" }).map(explainGrant);
  return notes.filter(({ location }) => !unknown.has(location?.line ?? 0));
}

function toConfig({ documents = [] }: WrittenFile): MachineConfig {
  const roots = documents.flatMap(({ root }) => findPatches(mapScalars(root, withoutCiphertext)));
  return { documents: roots.map((root) => ({ id: documentId(root), root })) };
}

/** A value gets a new ciphertext whenever its file is encrypted again. */
function withoutCiphertext(node: ScalarNode): ScalarNode {
  return parseEncrypted(node) ? withText(node, "<encrypted>") : node;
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
