import { expect } from "vitest";
import { operateScene, type Scene, type SceneOptions } from "../../support/world/operate-scene.ts";

export const line = "upgrade-k8s v1.34.2";

/** The config of every node. Workers ignore the control plane images. */
export const configOf = (version: string) => `machine:
  # stays
  kubelet:
    image: ghcr.io/siderolabs/kubelet:${version}
cluster:
  apiServer:
    image: registry.k8s.io/kube-apiserver:${version} # stays, too
  controllerManager:
    image: registry.k8s.io/kube-controller-manager:${version}
  scheduler:
    image: registry.k8s.io/kube-scheduler:${version}
  proxy:
    image: registry.k8s.io/kube-proxy:${version}
`;

export const clusterToUpgrade = (options: SceneOptions = {}) =>
  operateScene({
    config: configOf("v1.34.1"),
    settings: "    snapshots: { beforeControlPlanes: false }\n",
    ...options,
  });

export function expectDone({ world }: Scene): void {
  expect(world.violations).toEqual([]);
  for (const { node, config, components } of world.nodes) {
    const text = Buffer.from(config).toString();
    const isControlPlane = node.role === "controlplane";
    expect(text.replaceAll(/v1\.34\.\d/g, ""), "nothing but versions was changed").toBe(configOf(""));
    expect([...components.values()].every(({ image, ready }) => ready && image.endsWith(":v1.34.2"))).toBe(true);
    expect(text.split("v1.34.2").length - 1).toBe(isControlPlane ? 5 : 1);
  }
  expect(world.proxy.image).toBe("registry.k8s.io/kube-proxy:v1.34.2");
  expect(world).toMatchObject({ record: undefined, lease: undefined });
}
