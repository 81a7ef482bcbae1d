import { mapScalars, nodeBelow, type ScalarNode } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { hasPlaceholder, isStandIn } from "../../talos/tree/placeholder.ts";
import { pairDocuments } from "../compare-configs.ts";

/** Gives the base the head's value wherever one of them is unknown or guessed. Returns `base` itself if that changes nothing. */
export function alignUnknown(base: MachineConfig, head: MachineConfig): MachineConfig {
  const pairs = pairDocuments(base, head);
  let isChanged = false;

  const documents = base.documents.map((document) => {
    const root = mapScalars(document.root, (old, path) => {
      const now = nodeBelow(pairs.get(document)?.root, path);
      if (now?.kind !== "scalar" || now.text === old.text || ![old, now].some(isUnknown)) return old;

      isChanged = true;
      return now;
    });
    return root.kind === "map" ? { ...document, root } : document;
  });
  return isChanged ? { documents } : base;
}

/** A missing secrets bundle is left to `compareSecrets`. */
function isUnknown({ text, origin }: ScalarNode): boolean {
  return origin?.basis === "guess" || (hasPlaceholder(text) && !isStandIn(text));
}
