/** Lets the simulated kubelets of a cluster report to a real API server. */
import type { SimulatedKubernetes } from "../../../simulators/kubernetes/simulated-kubernetes.ts";
import type { Scene } from "../../adapters/kubernetes/contract/open-scene.ts";
import { nodeObject } from "../../adapters/kubernetes/contract/play-kubelets.ts";

/**
 * Registers the simulated Nodes.
 *
 * @returns a function that posts the status of each Node that has changed since its last call
 */
export async function relayKubelets(simulated: SimulatedKubernetes, { succeed, patch }: Scene) {
  for (const { metadata, spec } of simulated.list("nodes")) {
    await succeed("POST", "/api/v1/nodes", { metadata: { name: metadata.name, labels: metadata.labels }, spec });
  }

  const posted = new Map<string, string>();
  return async () => {
    for (const { metadata, status } of simulated.list("nodes")) {
      if (posted.get(metadata.name) === JSON.stringify(status)) continue;
      await patch(nodeObject(metadata.name), { status }, "/status");
      posted.set(metadata.name, JSON.stringify(status));
    }
  };
}
