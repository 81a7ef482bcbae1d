import { type ConfigNode, isEmpty, mapChildren, withText } from "../tree/config-node.ts";
import type { MachineConfig } from "../tree/machine-config.ts";
import { type ComponentOption, splitList } from "./read-options.ts";

/** Removes options from the config that they were read from, along with any flags and maps that become empty. */
export function withoutOptions(config: MachineConfig, options: readonly ComponentOption[]): MachineConfig {
  return options.reduce(withoutOption, config);
}

function withoutOption(config: MachineConfig, { document: kind, path, entry }: ComponentOption): MachineConfig {
  const documents = config.documents.map((document) => {
    const root = document.id.kind === kind ? without(document.root, path, entry) : undefined;
    return root?.kind === "map" ? { ...document, root } : document;
  });
  return { documents };
}

/** Removes the value at `path`, or only its comma-separated `entry`. Returns undefined if nothing is left. */
function without(node: ConfigNode, path: readonly string[], entry: string | undefined): ConfigNode | undefined {
  const [key, ...rest] = path;
  const isAtTarget = key === undefined;
  if (isAtTarget && entry === undefined) return undefined;

  if (node.kind === "scalar") {
    const entries = splitList(node);
    const kept = entries.filter((other) => other !== entry);
    if (kept.length === entries.length) return node;
    return kept.length === 0 ? undefined : withText(node, kept.join(","));
  }

  // A list at the end of the path is a repeated flag, so visit every item.
  const isOnPath = (step: string | number) => isAtTarget || step === key;
  const changed = mapChildren(node, (child, step) => (isOnPath(step) ? without(child, rest, entry) : child));
  return isEmpty(changed) ? undefined : changed;
}
