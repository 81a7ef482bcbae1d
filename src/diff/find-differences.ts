/** Lists where a node differs from a desired state, so that its differences from two commits can be compared. */

import type { DesiredState } from "../desired/config/desired-node.ts";
import { documentKey, type MachineConfig } from "../talos/tree/machine-config.ts";
import { compareConfigs } from "./compare-configs.ts";
import { compareImages } from "./compare-images.ts";
import { compareKubernetes } from "./compare-kubernetes.ts";
import { parseLiveConfig } from "./compare-node.ts";
import { isInstallOf, pendingInstall } from "./install-record.ts";
import type { LiveNode } from "./live-nodes.ts";

/** The keys that lead to a value, such as `active`, a document, `machine`, `sysctls`. A list is one value. */
export type Difference = readonly string[];

/** Compares the active and the saved config, and the running and the installed image. */
export function findDifferences(desired: DesiredState, live: LiveNode): readonly Difference[] {
  const { config, persistent = config } = parseLiveConfig(desired.node, live);
  const differences = [...compare("active", desired, config), ...compare("saved", desired, persistent)];

  const { upgrade } = compareImages(desired, live);
  const installed = pendingInstall(live);
  if (upgrade !== "none" && upgrade !== "discard") differences.push(["running image"]);
  if (installed && !isInstallOf(installed, desired)) differences.push(["installed image"]);
  return differences;
}

function compare(name: string, desired: DesiredState, live: MachineConfig): readonly Difference[] {
  if (desired.config === undefined) return compareKubernetes(desired, live).map(({ component }) => [name, component]);

  return compareConfigs(desired.config, live).flatMap(({ id, changes }) =>
    changes.map(({ path }) => {
      const list = path.findIndex((step) => typeof step === "number");
      const keys = list === -1 ? path : path.slice(0, list);
      return [name, documentKey(id), ...keys.map(String)];
    }),
  );
}

/** Checks whether both are the same value, or one contains the other. */
export function overlap(one: Difference, other: Difference): boolean {
  return one.slice(0, other.length).every((key, index) => key === other[index]);
}
