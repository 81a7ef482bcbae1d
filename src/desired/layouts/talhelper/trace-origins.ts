import {
  type ConfigNode,
  childrenOf,
  mapChildren,
  type Origin,
  type ScalarNode,
  scalarAt,
} from "../../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../../talos/tree/machine-config.ts";
import type { Talconfig } from "./talconfig.ts";

/**
 * Sets the origin of each part of a config to the line that a user would edit to change it.
 *
 * A value that comes from a variable points to the env file. A generated map or list points to its first child that has
 * a line.
 */
export function traceOrigins({ documents }: MachineConfig, talconfig: Talconfig): MachineConfig {
  const traced = documents.map((document) => {
    const root = trace(document.root, talconfig);
    return root.kind === "map" ? { ...document, root, origin: root.origin } : document;
  });
  return { documents: traced };
}

function trace(node: ConfigNode, talconfig: Talconfig): ConfigNode {
  if (node.kind === "scalar") return { ...node, origin: definitionOf(node, talconfig) ?? node.origin };

  const traced = mapChildren(node, (child) => trace(child, talconfig));
  if (traced.origin?.line !== undefined) return traced;

  const origins = [...childrenOf(traced)].map(([, child]) => child.origin);
  return { ...traced, origin: origins.find((origin) => origin?.line !== undefined) ?? traced.origin };
}

/** Returns where the variable behind a value is defined, or undefined if the value should keep its origin. */
function definitionOf({ text, origin }: ScalarNode, { variables, written }: Talconfig): Origin | undefined {
  const isOnLine = (other: Origin | undefined) => other?.file === origin?.file && other?.line === origin?.line;
  const variable = variables.uses.findLast((use) => isOnLine(use.origin))?.variable;
  if (variable === undefined) return undefined;

  // Comparing the text doesn't work for a version, which becomes part of an image, or for a secret's reference.
  const isVersion = ["talosVersion", "kubernetesVersion"].some((key) => isOnLine(scalarAt(written, key)?.origin));
  if (isVersion || variable.kind === "secret") return variable.origin;

  const isWholeValue = text === variable.text;
  return isWholeValue ? variable.origin : undefined;
}
