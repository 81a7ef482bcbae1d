/** Keeps what an offline diff doesn't know from passing for a change. */

import { hasPlaceholder, isStandIn } from "../config/placeholder.ts";
import {
  type ConfigNode,
  type ConfigPath,
  mapScalars,
  type ScalarNode,
  scalarsOf,
} from "../config/tree/config-node.ts";
import type { MachineConfig } from "../config/tree/machine-config.ts";
import { pairDocuments } from "./compare-configs.ts";

/** Gives the base the head's secrets where one side lacks the bundle, or where a SOPS file has only moved. */
export function alignSecrets(base: MachineConfig, head: MachineConfig): MachineConfig {
  // The version in a reference is a hash of the ciphertext.
  const withoutFile = (text: string) => text.replace(/ref\+sops:\/\/[^?\s]*\?(?=version=)/g, "ref+sops://");
  return align(base, head, (old, now) => isStandIn(old) || isStandIn(now) || withoutFile(old) === withoutFile(now));
}

/** Gives the base the head's value wherever one of them is unknown. Returns `base` itself if that changes nothing. */
export function alignUnknown(base: MachineConfig, head: MachineConfig): MachineConfig {
  return align(base, head, (old, now) => hasPlaceholder(old) || hasPlaceholder(now));
}

/** Finds a value that stands in for the secrets bundle. */
export function findStandIn({ documents }: MachineConfig): ScalarNode | undefined {
  return documents.flatMap(({ root }) => scalarsOf(root)).find(({ text }) => isStandIn(text));
}

function align(base: MachineConfig, head: MachineConfig, matches: (old: string, now: string) => boolean) {
  const pairs = pairDocuments(base, head);
  let isChanged = false;

  const documents = base.documents.map((document) => {
    const root = mapScalars(document.root, (old, path) => {
      const now = nodeBelow(pairs.get(document)?.root, path);
      // An empty text is a known value: a worker has one in place of a key.
      if (now?.kind !== "scalar" || [old.text, ""].includes(now.text) || old.text === "") return old;
      if (!matches(old.text, now.text)) return old;

      isChanged = true;
      return now;
    });
    return root.kind === "map" ? { ...document, root } : document;
  });
  return isChanged ? { documents } : base;
}

function nodeBelow(node: ConfigNode | undefined, [step, ...rest]: ConfigPath): ConfigNode | undefined {
  if (step === undefined) return node;
  if (node?.kind === "list") return nodeBelow(node.items[Number(step)], rest);
  return node?.kind === "map" ? nodeBelow(node.entries.get(String(step)), rest) : undefined;
}
