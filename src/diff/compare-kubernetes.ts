/** Finds the Kubernetes components whose version differs between a node's desired and live config. */
import type { DesiredNode, DesiredState } from "../desired/config/desired-node.ts";
import type { Note } from "../shared/errors.ts";
import {
  type Component,
  components,
  imagePlace,
  isProxyDisabled,
  versionOf,
} from "../talos/images/kubernetes-images.ts";
import { atLeast, parseTalosVersion } from "../talos/images/talos-version.ts";
import type { Origin, ScalarNode } from "../talos/tree/config-node.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import { Secret } from "../talos/tree/secret.ts";

/** A component's version change. A version is undefined if the config sets no image, so Talos' default applies. */
export interface KubernetesChange {
  readonly component: Component;
  readonly live: string | undefined;
  readonly desired: string | undefined;
  readonly origin: Origin | undefined;
}

/** Lists the node's Kubernetes components whose version differs between the desired state and the live config. */
export function compareKubernetes(desired: DesiredState, liveConfig: MachineConfig): readonly KubernetesChange[] {
  const { node, config, versions } = desired;
  if (config === undefined && versions?.kubernetes === undefined) return [];

  return componentsOf({ node, config: config ?? liveConfig })
    .filter((component) => component !== "kube-proxy" || !isProxyDisabled(liveConfig))
    .map((component) => ({
      component,
      live: readVersion(imagePlace(liveConfig, component).node),
      ...desiredVersionOf(desired, component),
    }))
    .filter(({ live, desired }) => live !== desired);
}

/** Reads the version that Git gives a component, and where that is written. */
export function desiredVersionOf(
  { config, versions }: DesiredState,
  component: Component,
): Pick<KubernetesChange, "desired" | "origin"> {
  if (config === undefined) return { desired: versions?.kubernetes?.version, origin: versions?.kubernetes?.location };

  const image = imagePlace(config, component).node;
  return { desired: readVersion(image), origin: image?.origin };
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

  const tag = image.value instanceof Secret ? tagAround(image.value) : versionOf(image.text);
  return /^v?\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?(?![.\d])/.exec(tag ?? "")?.[0] ?? "unknown";
}

/**
 * Reads the tag of an image that contains secrets, if the tag is all written in Git, or all from one secret.
 *
 * With `<A>` for a reference, it reads `<A>/kubelet:v1.34.3`, `kubelet:<A>`, `kubelet:v<A>`, and an image that is only
 * `<A>`. It doesn't read `kubelet:v1.34.<A>`, because a pull request could print the first digits of any secret that
 * way. Nor does it parse the resolved image, because success or failure would tell which characters the secret has.
 */
function tagAround(image: Secret): string | undefined {
  const pieces = image.revealPieces();
  const written = pieces.map(({ text, reference }) => (reference ? "\0" : text)).join("");
  const name = written.replace(/@.*/s, "");
  const secrets = pieces.filter(({ reference }) => reference).slice(0, name.split("\0").length - 1);
  const last = secrets.at(-1)?.text;

  if (name.endsWith("\0") && !name.includes(":")) return /:([^:@]+)(@|$)/.exec(last?.split("/").at(-1) ?? "")?.[1];
  const [, prefix] = /:(v?)\0$/.exec(name) ?? [];
  return prefix === undefined ? /:([^:\0]+)$/.exec(name)?.[1] : prefix + last;
}

/** Returns one note for each distinct version change. Any change other than an upgrade is a warning. */
export function describeKubernetesChanges(
  changes: readonly KubernetesChange[],
  { hasConfig = true } = {},
): readonly Note[] {
  return changes
    .filter((change) => change === changes.find((other) => changeText(other) === changeText(change)))
    .map((change) => ({
      code: "kubernetes_change",
      severity: isUpgrade(change) ? "info" : "warning",
      message: changeText(change),
      subject: { kind: "version", product: "Kubernetes", to: change.desired },
      hint: nextStep(change, hasConfig),
      location: change.origin,
    }));
}

/** Formats a change as `Kubernetes 1.34.3 → 1.31.0`. */
export function changeText({ live, desired }: KubernetesChange): string {
  return `Kubernetes ${[live, desired].map((version) => version?.replace(/^v/, "") ?? "Talos default").join(" → ")}`;
}

function isUpgrade({ live, desired = "" }: KubernetesChange): boolean {
  return parseTalosVersion(desired) !== undefined && (live === undefined || atLeast(desired, live));
}

function nextStep(change: KubernetesChange, hasConfig: boolean): string {
  if (isUpgrade(change))
    return `Run \`sync\`, or \`upgrade-k8s ${change.desired}\`${hasConfig ? " before you apply" : ""}.`;
  if (!hasConfig) return "Check that the repository isn't behind the cluster.";
  return "Set the images in the repository to the live version. To change the version, use `upgrade-k8s`.";
}
