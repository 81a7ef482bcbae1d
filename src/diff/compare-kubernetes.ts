/** Finds the Kubernetes components whose version differs between a node's desired and live config. */
import type { DesiredNode } from "../config/desired-node.ts";
import {
  type Component,
  components,
  imagePlace,
  isProxyDisabled,
  versionOf,
} from "../config/images/kubernetes-images.ts";
import { atLeast, parseTalosVersion } from "../config/images/talos-version.ts";
import type { Origin, ScalarNode } from "../config/tree/config-node.ts";
import type { MachineConfig } from "../config/tree/machine-config.ts";
import { Secret } from "../config/tree/secret.ts";
import type { Note } from "../shared/errors.ts";

/** A version is undefined if the config names no image. Talos then uses its default. */
export interface KubernetesChange {
  readonly component: Component;
  readonly live: string | undefined;
  readonly desired: string | undefined;
  readonly origin: Origin | undefined;
}

/** Lists the node's Kubernetes components whose version differs between the desired and the live config. */
export function compareKubernetes(
  { node, config }: DesiredNode,
  liveConfig: MachineConfig,
): readonly KubernetesChange[] {
  return componentsOf({ node, config })
    .filter((component) => component !== "kube-proxy" || !isProxyDisabled(liveConfig))
    .map((component) => {
      const image = imagePlace(config, component).node;
      const live = readVersion(imagePlace(liveConfig, component).node);
      return { component, live, desired: readVersion(image), origin: image?.origin };
    })
    .filter(({ live, desired }) => live !== desired);
}

/** Lists the components whose version the node's config decides. */
export function componentsOf({ node, config }: Pick<DesiredNode, "node" | "config">): readonly Component[] {
  if (node.role === "worker") return ["kubelet"];
  return components.filter((component) => component !== "kube-proxy" || !isProxyDisabled(config));
}

/**
 * Reads the version in an image's tag, or `unknown` if it has none that can be shown.
 *
 * The image may hold a secret, such as a private registry. Only a version number leaves this function.
 */
export function readVersion(image: ScalarNode | undefined): string | undefined {
  if (image === undefined) return undefined;

  const tag = versionOf(image.value instanceof Secret ? image.value.reveal() : image.text) ?? "";
  const version = /^v?\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?(?![.\d])/.exec(tag)?.[0];
  return version === undefined || isTagSplit(image) ? "unknown" : version;
}

/**
 * Checks whether the tag is made of several pieces.
 *
 * `:v1.34.` before a reference would print the first digits of that secret.
 */
function isTagSplit({ value }: ScalarNode): boolean {
  if (!(value instanceof Secret)) return false;

  const pieces = value.revealPieces().flatMap(({ text }) => text || []);
  const tag = pieces.join("\0").replace(/@.*/s, "").split(":").at(-1) ?? "";
  return tag.replace(/^\0?v?\0?/, "").includes("\0");
}

/** Returns one warning for each pair of versions. */
export function describeKubernetesChanges(changes: readonly KubernetesChange[]): readonly Note[] {
  return changes
    .filter((change) => change === changes.find((other) => changeText(other) === changeText(change)))
    .map((change) => ({
      code: "kubernetes_change",
      severity: "warning",
      message: changeText(change),
      hint: nextStep(change),
      location: change.origin,
    }));
}

/** Formats a change as `Kubernetes 1.34.3 → 1.31.0`. */
export function changeText({ live, desired }: KubernetesChange): string {
  return `Kubernetes ${[live, desired].map((version) => version?.replace(/^v/, "") ?? "Talos default").join(" → ")}`;
}

function nextStep({ live, desired = "" }: KubernetesChange): string {
  const isUpgrade = parseTalosVersion(desired) !== undefined && (live === undefined || atLeast(desired, live));
  if (isUpgrade) return `Run \`sync\`, or \`upgrade-k8s ${desired}\` before you apply.`;
  return "Set the images in the repository to the live version. To change the version, use `upgrade-k8s`.";
}
