/** Finds the images of Kubernetes components in a config. */

import { nodeAt, type ScalarNode, scalarAt } from "../tree/config-node.ts";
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

/** Finds a component's settings: its typed document if there is one, else its section of the root document. */
export function findSection(config: MachineConfig, component: Component) {
  const { kind, section } = componentPlaces[component];
  const document = config.documents.find(({ id }) => id.kind === kind);
  if (document !== undefined) return { kind, path: [], node: document.root };
  return { kind: undefined, path: section.split("."), node: nodeAt(rootDocument(config)?.root, section) };
}

/** Finds where a component's image is set. */
export function imagePlace(config: MachineConfig, component: Component): ImagePlace {
  const { kind, path, node } = findSection(config, component);
  const title = kind === undefined ? `${path.join(".")}.image` : `${kind} image`;
  return { kind, path: [...path, "image"], title, node: scalarAt(node, "image") };
}

const disabledFields: Partial<Record<Component, string>> = {
  "kube-controller-manager": "machine.controlPlane.controllerManager.disabled",
  "kube-proxy": "cluster.proxy.disabled",
  "kube-scheduler": "machine.controlPlane.scheduler.disabled",
};

/** Checks whether the config disables a component. */
export function isDisabled(config: MachineConfig, component: Component): boolean {
  const { kind, node } = findSection(config, component);
  if (kind !== undefined) return scalarAt(node, "enabled")?.value === false;
  const path = disabledFields[component];
  return path !== undefined && scalarAt(rootDocument(config)?.root, path)?.value === true;
}

/** Checks whether the config disables kube-proxy. */
export const isProxyDisabled = (config: MachineConfig): boolean => isDisabled(config, "kube-proxy");

/**
 * Builds the reference of a component's image for another version.
 *
 * Keeps the registry mirror and the kubelet's `-fat` or `-slim` suffix. Drops the old version's digest.
 */
export function imageOf(component: Component, version: string, current?: string): string {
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
