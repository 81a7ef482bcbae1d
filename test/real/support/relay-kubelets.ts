/** Lets the simulated kubelets of a cluster report to a real API server. */
import type { SimulatedKubernetes } from "../../../simulators/kubernetes/simulated-kubernetes.ts";
import { mergePatch, type TestNamespace } from "../../adapters/kubernetes/contract/open-namespace.ts";
import { nodeObject } from "../../adapters/kubernetes/contract/play-kubelets.ts";

/**
 * Registers the simulated Nodes, and the mirrors of their static pods.
 *
 * @returns a function that posts the status of each Node that has changed since its last call
 */
export async function relayKubelets(simulated: SimulatedKubernetes, scene: TestNamespace) {
  const { succeed, patch } = scene;
  for (const { metadata, spec, status } of simulated.list("nodes")) {
    await succeed("POST", "/api/v1/nodes", {
      metadata: { name: metadata.name, labels: metadata.labels },
      spec,
      status,
    });
  }
  await mirrorStaticPods(simulated, scene);

  const posted = new Map<string, string>();
  return async () => {
    for (const { metadata, status } of simulated.list("nodes")) {
      if (posted.get(metadata.name) === JSON.stringify(status)) continue;
      await patch(nodeObject(metadata.name), { status }, "/status");
      posted.set(metadata.name, JSON.stringify(status));
    }
  };
}

async function mirrorStaticPods(simulated: SimulatedKubernetes, { succeed }: TestNamespace): Promise<void> {
  const path = "/api/v1/namespaces/kube-system/pods";
  for (const { metadata, spec, status } of simulated.list("pods", "kube-system")) {
    const { name, labels, annotations } = metadata;
    if (annotations?.["kubernetes.io/config.mirror"] === undefined) continue;

    const { nodeName, containers, tolerations } = Object(spec);
    await succeed("POST", path, {
      metadata: { name, labels, annotations },
      spec: { nodeName, containers, tolerations },
    });
    await succeed("PATCH", `${path}/${name}/status`, { status }, mergePatch);
  }
}
