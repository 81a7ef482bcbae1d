/** A node and the effects to look at come in. What its config asks for, but doesn't run, goes out. */

import type { EffectName } from "../../talos/changes/effect-table.ts";
import { findControllerMismatches } from "./controller-mismatches.ts";
import { findManifestMismatches, findNodeMismatches } from "./kubernetes-mismatches.ts";
import type { Mismatch, MismatchSource } from "./mismatch.ts";
import { findNetworkMismatches } from "./network-mismatches.ts";
import { findControlPlaneMismatches, findStaticPodMismatches } from "./pod-mismatches.ts";
import { findExtensionMismatches, findKubeletMismatches } from "./service-mismatches.ts";
import { findParameterMismatches, findVolumeMismatches } from "./system-mismatches.ts";
import { withoutConfigData } from "./without-config-data.ts";

/** The other effects show in the controllers' success and the node's health, which are always checked. */
const finders: Partial<Record<EffectName, (source: MismatchSource) => Promise<readonly Mismatch[]>>> = {
  kubelet: findKubeletMismatches,
  "control-plane": findControlPlaneMismatches,
  "static-pods": findStaticPodMismatches,
  node: findNodeMismatches,
  manifests: findManifestMismatches,
  network: findNetworkMismatches,
  volumes: findVolumeMismatches,
  "extension-services": findExtensionMismatches,
  "kernel-parameters": findParameterMismatches,
};

/**
 * Finds the mismatches of a node. Failing controllers come first, because they are the cause of other mismatches.
 *
 * @throws UserError if the node or Kubernetes doesn't answer
 */
export async function findMismatches(
  source: MismatchSource,
  effects: readonly EffectName[],
): Promise<readonly Mismatch[]> {
  const chosen = [findControllerMismatches, ...effects.flatMap((name) => finders[name] ?? [])];
  return (await Promise.all(chosen.map((find) => find(source)))).flat().map(withoutConfigData);
}
