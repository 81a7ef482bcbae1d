import { mapScalars, nodeBelow, type ScalarNode } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { hasPlaceholder, isStandIn } from "../../talos/tree/placeholder.ts";
import { pairDocuments } from "../compare-configs.ts";

/**
 * Copies the head's value into the base wherever either value is unknown or guessed, so that no change is reported.
 * Returns `base` itself if nothing was copied.
 */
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
    return { ...document, root };
  });
  return isChanged ? { documents } : base;
}

/** Checks for a guessed value or a placeholder. Stand-ins for a missing secrets bundle are left to `compareSecrets`. */
function isUnknown({ text, origin }: ScalarNode): boolean {
  return origin?.basis === "guess" || (hasPlaceholder(text) && !isStandIn(text));
}
