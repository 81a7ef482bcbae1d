/** A node and the evidence to look at come in. What its config asks for, but doesn't run, goes out. */
import type { EvidenceName } from "../../diff/evidence.ts";
import { findControllerGaps } from "./controller-gaps.ts";
import type { Gap, GapSource } from "./gap.ts";
import { findManifestGaps, findNodeGaps } from "./kubernetes-gaps.ts";
import { findNetworkGaps } from "./network-gaps.ts";
import { findControlPlaneGaps, findStaticPodGaps } from "./pod-gaps.ts";
import { findExtensionGaps, findKubeletGaps } from "./service-gaps.ts";
import { findParameterGaps, findVolumeGaps } from "./system-gaps.ts";

/** The other evidence is the controllers' success and the node's health, which are always checked. */
const finders: Partial<Record<EvidenceName, (source: GapSource) => Promise<readonly Gap[]>>> = {
  kubelet: findKubeletGaps,
  "control-plane": findControlPlaneGaps,
  "static-pods": findStaticPodGaps,
  node: findNodeGaps,
  manifests: findManifestGaps,
  network: findNetworkGaps,
  volumes: findVolumeGaps,
  "extension-services": findExtensionGaps,
  "kernel-parameters": findParameterGaps,
};

/**
 * Finds the gaps of a node. Failing controllers come first, because they are the cause of other gaps.
 *
 * @throws UserError if the node or Kubernetes doesn't answer
 */
export async function findGaps(source: GapSource, evidence: readonly EvidenceName[]): Promise<readonly Gap[]> {
  const chosen = [findControllerGaps, ...evidence.flatMap((name) => finders[name] ?? [])];
  return (await Promise.all(chosen.map((find) => find(source)))).flat();
}
