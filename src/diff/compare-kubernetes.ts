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

/** The version at the start of a tag, such as `v1.34.3` in `v1.34.3-fat`, or `1.35.0-rc.1`. */
const leadingVersion = /^v?\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?(?![.\d])/;

/**
 * Reads the version in an image's tag, or `unknown` if it has none that can be shown.
 *
 * The image may hold a secret, such as a private registry. Only a version number leaves this function.
 */
export function readVersion(image: ScalarNode | undefined): string | undefined {
  if (image === undefined) return undefined;

  const tag = image.value instanceof Secret ? tagOfSecretImage(image.value) : versionOf(image.text);
  return leadingVersion.exec(tag ?? "")?.[0] ?? "unknown";
}

/**
 * Reads the tag of an image that contains secrets, if the tag is all written in Git, or all from one secret.
 *
 * With `<A>` for a reference, it reads `<A>/kubelet:v1.34.3`, `kubelet:<A>`, `kubelet:v<A>`, and an image that is only
 * `<A>`. It doesn't read `kubelet:v1.34.<A>`, because a pull request could print the first digits of any secret that
 * way. Nor does it parse the resolved image, because success or failure would tell which characters the secret has.
 */
function tagOfSecretImage(image: Secret): string | undefined {
  const pieces = image.revealPieces();
  // In the masked text, `\0` stands for each secret.
  const masked = pieces.map(({ text, reference }) => (reference ? "\0" : text)).join("");
  const withoutDigest = masked.replace(/@.*/s, "");
  const secretCount = withoutDigest.split("\0").length - 1;
  const lastSecret = pieces.filter(({ reference }) => reference)[secretCount - 1]?.text;

  // `<A>`: the secret has both the name and the tag.
  if (withoutDigest.endsWith("\0") && !withoutDigest.includes(":")) {
    const nameAndTag = lastSecret?.split("/").at(-1) ?? "";
    return /:([^:@]+)(@|$)/.exec(nameAndTag)?.[1];
  }

  // `kubelet:<A>` or `kubelet:v<A>`: the secret is the version.
  const [, prefix] = /:(v?)\0$/.exec(withoutDigest) ?? [];
  if (prefix !== undefined) return prefix + lastSecret;

  // `<A>/kubelet:v1.34.3`: the tag has no secret.
  return /:([^:\0]+)$/.exec(withoutDigest)?.[1];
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
