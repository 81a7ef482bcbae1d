/** Completes the parts of a desired state that depend on the live node. */

import type { DesiredState } from "../desired/config/desired-node.ts";
import { without } from "../talos/forms/values.ts";
import { nodeAt } from "../talos/tree/config-node.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import { parseLiveConfig } from "./compare-node.ts";
import { withImageForNode } from "./image-for-node.ts";
import type { LiveNode } from "./live-nodes.ts";

/** Returns the desired state as it is compared with this node, and applied to it. */
export function fitToNode(desired: DesiredState, live: LiveNode, factory: string): DesiredState {
  return withImageForNode(withFlannelDefaultOf(live, desired), live, factory);
}

/**
 * Drops the generated `healthzPort` of Flannel for a node that has none.
 *
 * Talos 1.15 has two defaults: `talosctl gen config` writes the port, unless it gets `--talos-version`, and topf 0.7.0
 * never does. See `FlannelHealthzEnabledByDefault` in Talos v1.15.0, pkg/machinery/config/contract.go.
 */
function withFlannelDefaultOf(live: LiveNode, desired: DesiredState): DesiredState {
  const { node, config } = desired;
  if (config === undefined || healthPortOf(config)?.origin?.basis === undefined) return desired;
  if (healthPortOf(parseLiveConfig(node, live).config) !== undefined) return desired;

  const flannel = flannelOf(config);
  const documents = config.documents.map((document) =>
    document === flannel ? { ...document, root: without(document.root, "healthzPort") } : document,
  );
  return { ...desired, config: { ...config, documents } };
}

const flannelOf = ({ documents }: MachineConfig) => documents.find(({ id }) => id.kind === "KubeFlannelCNIConfig");
const healthPortOf = (config: MachineConfig) => nodeAt(flannelOf(config)?.root, "healthzPort");
