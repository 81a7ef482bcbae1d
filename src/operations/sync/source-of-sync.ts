import { parseLiveConfig } from "../../diff/compare-node.ts";
import { imageOf, versionOf } from "../../talos/images/kubernetes-images.ts";
import { hasFeature } from "../../talos/releases.ts";
import { manifestSource } from "../upgrade-kubernetes/forecast-manifests.ts";
import type { ManifestSource } from "../upgrade-kubernetes/list-objects.ts";
import type { Forecast } from "./forecast-tasks.ts";
import { imageIn } from "./node-goal.ts";

/**
 * Describes where the bootstrap manifests of a sync come from.
 *
 * Each Kubernetes round applies the manifests as the rounds before it have left them.
 * @returns undefined if no control plane node has a Kubernetes round
 */
export function sourceOfSync(forecasts: readonly Forecast[]): ManifestSource | undefined {
  // One step for each node and Kubernetes round, with the node's predicted state at the start of that round.
  const steps = forecasts.flatMap(({ round, drift }) =>
    round.kind === "kubernetes" ? [{ ...drift, kubernetesVersion: round.version }] : [],
  );
  const source = manifestSource(steps, ({ desired }) => desired.node);
  if (source === undefined) return undefined;

  const { desired, live } = source;
  const liveConfig = parseLiveConfig(desired.node, live).config;
  const configs = desired.config && { live: liveConfig, desired: desired.config };
  // Derive the image from the live config, because the dry run reaches admission webhooks before any approval.
  const image = imageIn(liveConfig, "kube-proxy");
  const sourceSteps = steps.filter((step) => step.desired === desired);
  const allHaveInventoryAt = (version: string) =>
    steps.every((step) => step.kubernetesVersion !== version || hasFeature(step.facts.version, "manifest-inventory"));
  const manifestSyncs = sourceSteps.map(({ kubernetesVersion, facts: predictedTalos, documents }) => ({
    proxyImage: versionOf(image) === kubernetesVersion ? image : imageOf("kube-proxy", kubernetesVersion, image),
    upgradesTalos: predictedTalos.version !== live.version,
    // An empty diff means that the node has the desired config by this round.
    configs: documents.length === 0 ? configs : undefined,
    usesServerSideApply: allHaveInventoryAt(kubernetesVersion),
  }));
  const lastStep = sourceSteps.at(-1) ?? source;
  return { node: desired.node, config: live.config, version: lastStep.kubernetesVersion, manifestSyncs };
}
