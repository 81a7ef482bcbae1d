/** Compares what a node's config specifies with what actually runs on the node. */

import type { EffectName } from "../../talos/changes/effect-table.ts";
import { findControllerMismatches } from "./controller-mismatches.ts";
import { findEtcdMismatches } from "./etcd-mismatches.ts";
import { findManifestMismatches, findNodeMismatches } from "./kubernetes-mismatches.ts";
import type { Mismatch, MismatchSource } from "./mismatch.ts";
import { findNetworkMismatches } from "./network-mismatches.ts";
import { findControlPlaneMismatches, findStaticPodMismatches } from "./pod-mismatches.ts";
import { findExtensionMismatches, findKubeletMismatches } from "./service-mismatches.ts";
import { findFileMismatches, findParameterMismatches, findVolumeMismatches } from "./system-mismatches.ts";
import { withoutConfigData } from "./without-config-data.ts";

/** The check for each effect. Unlisted effects are covered by the controller and health checks, which always run. */
const finders: Partial<Record<EffectName, (source: MismatchSource) => Promise<readonly Mismatch[]>>> = {
  kubelet: findKubeletMismatches,
  "control-plane": findControlPlaneMismatches,
  etcd: findEtcdMismatches,
  "static-pods": findStaticPodMismatches,
  node: findNodeMismatches,
  manifests: findManifestMismatches,
  network: findNetworkMismatches,
  volumes: findVolumeMismatches,
  files: findFileMismatches,
  "extension-services": findExtensionMismatches,
  "kernel-parameters": findParameterMismatches,
};

/**
 * Finds the mismatches of a node. Failing controllers come first, because they cause other mismatches.
 *
 * @throws UserError if the node or Kubernetes is unreachable
 */
export async function findMismatches(
  source: MismatchSource,
  effects: readonly EffectName[],
): Promise<readonly Mismatch[]> {
  const chosen = [findControllerMismatches, ...effects.flatMap((name) => finders[name] ?? [])];
  return (await Promise.all(chosen.map((find) => find(source)))).flat().map(withoutConfigData);
}
