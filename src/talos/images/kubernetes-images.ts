/** Finds the images of Kubernetes components in a config. */

import { type ScalarNode, scalarAt } from "../tree/config-node.ts";
import { type MachineConfig, rootDocument } from "../tree/machine-config.ts";

/** The static pods of a control plane node, in upgrade order. */
export const staticPods = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;
export type StaticPod = (typeof staticPods)[number];

export type Component = StaticPod | "kube-proxy" | "kubelet";

/** All Kubernetes components, in upgrade order. */
export const components: readonly Component[] = [...staticPods, "kube-proxy", "kubelet"];

/** Where each component is configured: a `section` of the root document or, from Talos 1.14, a document `kind`. */
export const componentPlaces: Readonly<Record<Component, { kind: string; section: string }>> = {
  kubelet: { kind: "KubeletConfig", section: "machine.kubelet" },
  "kube-apiserver": { kind: "KubeAPIServerConfig", section: "cluster.apiServer" },
  "kube-controller-manager": { kind: "KubeControllerManagerConfig", section: "cluster.controllerManager" },
  "kube-proxy": { kind: "KubeProxyConfig", section: "cluster.proxy" },
  "kube-scheduler": { kind: "KubeSchedulerConfig", section: "cluster.scheduler" },
};

/** The images that an upgrade changes. */
export type ImageField = Component | "installer";

export interface ImagePlace {
  /** Kind of the document, undefined for the root document. */
  readonly kind?: string;
  readonly path: readonly string[];
  /** The field's name for messages, such as `cluster.apiServer.image`. */
  readonly title: string;
  readonly node?: ScalarNode;
}

/** Finds where a component's image is set: in its typed document if there is one, else in the root document. */
export function imagePlace(config: MachineConfig, component: Component): ImagePlace {
  const { kind, section } = componentPlaces[component];
  const document = config.documents.find(({ id }) => id.kind === kind);
  if (document !== undefined) {
    const node = scalarAt(document.root, "image");
    return { kind, path: ["image"], title: `${kind} image`, node };
  }

  const title = `${section}.image`;
  const node = scalarAt(rootDocument(config)?.root, title);
  return { path: title.split("."), title, node };
}

/** Checks whether the config disables kube-proxy. */
export function isProxyDisabled(config: MachineConfig): boolean {
  const document = config.documents.find(({ id }) => id.kind === componentPlaces["kube-proxy"].kind);
  if (document !== undefined) return scalarAt(document.root, "enabled")?.value === false;
  return scalarAt(rootDocument(config)?.root, "cluster.proxy.disabled")?.value === true;
}

/**
 * Builds the reference of a component's image for another version.
 *
 * Keeps the registry mirror and the kubelet's `-fat` or `-slim` suffix. Drops the old version's digest.
 */
export function imageOf(component: Component, version: string, current: string | undefined): string {
  const parsed = current ? splitTag(current) : undefined;
  const registry = component === "kubelet" ? "ghcr.io/siderolabs" : "registry.k8s.io";
  const repository = parsed?.repository ?? `${registry}/${component}`;
  if (component !== "kubelet") return `${repository}:${version}`;

  const flavour = /-(?:fat|slim)$/.exec(parsed?.tag ?? "")?.[0] ?? "";
  return `${repository}:${version}${flavour}`;
}

/** Returns the image's tag without the kubelet's `-fat` or `-slim` suffix. */
export function versionOf(image: string | undefined): string | undefined {
  return image === undefined ? undefined : splitTag(image).tag?.replace(/-(?:fat|slim)$/, "");
}

/**
 * Splits an image into its repository and tag, without the digest.
 *
 * The repository isn't validated. It may be a secret, and an error would reveal something about its characters.
 */
function splitTag(image: string): { readonly repository: string; readonly tag?: string } {
  const name = image.replace(/@sha\d+:[\da-f]+$/, "");
  const [, repository = name, tag] = /^(.*):(\w[\w.-]*)$/s.exec(name) ?? [];
  return { repository, tag };
}
