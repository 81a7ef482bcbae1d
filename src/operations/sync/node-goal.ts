/** Compares a node with the repository. */

import type { RebootMode } from "../../desired/cluster/cluster.ts";
import { type DesiredNode, type DesiredState, hasConfig } from "../../desired/config/desired-node.ts";
import type { ChangedValues } from "../../diff/changed-values.ts";
import { changesOnlyInstaller } from "../../diff/changes-only-installer.ts";
import { compareConfigs } from "../../diff/compare-configs.ts";
import { compareKubernetes, readVersion } from "../../diff/compare-kubernetes.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { expectEffects } from "../../diff/effects.ts";
import { restartsEtcd } from "../../diff/forecast-etcd-restart.ts";
import { forecastReboot } from "../../diff/forecast-reboot.ts";
import { forecastRestarts } from "../../diff/forecast-restarts.ts";
import type { LiveNode } from "../../diff/live-nodes.ts";
import { changesNetwork } from "../../diff/network-changes.ts";
import type { DocumentDiff } from "../../diff/node-diff.ts";
import { lacksApiServer } from "../../health/api-outage.ts";
import { findKubernetesNode, runningComponents } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation, NodeFacts } from "../../health/observation.ts";
import { withMirrorPods } from "../../health/static-pods.ts";
import { UserError } from "../../shared/errors.ts";
import { type Component, imageOf, imagePlace } from "../../talos/images/kubernetes-images.ts";
import { minorsBetween } from "../../talos/images/talos-version.ts";
import { withoutOptions } from "../../talos/kubernetes/without-options.ts";
import { revealScalar } from "../../talos/tree/config-node.ts";
import { encodeMachineConfig, type MachineConfig } from "../../talos/tree/machine-config.ts";
import { listOlderTrustds } from "../engine/gates/gate-trustd.ts";
import { factsOf, viewOf } from "../execution/node-task.ts";
import { withImage } from "../steps/patch-image.ts";
import { type ConfigChange, listChanges } from "../steps/verify-config.ts";
import type { UpgradeTarget } from "../upgrade/upgrade-node.ts";
import { findPostponed, type PostponedOption, stillPostponed } from "./postpone-options.ts";

/** A node's desired state, and the options for reaching it. */
export interface NodeGoal {
  readonly desired: DesiredState;
  /** The desired Talos image. Undefined if the config has no install image. */
  readonly target: UpgradeTarget | undefined;
  readonly rebootMode: RebootMode;
  readonly skipsDrain?: boolean;
  /** The node was unhealthy when the sync was planned. */
  readonly needsRepair: boolean;
  /** The values that a failed operation changed, if this sync may revert them. */
  readonly failedValues?: ChangedValues;
}

/** How a node differs from its goal, apart from the Kubernetes version. */
export interface NodeDrift extends NodeGoal {
  readonly facts: NodeFacts;
  readonly live: LiveNode;
  /** The node's current config. In a forecast, the config that the earlier rounds leave. */
  readonly current: MachineConfig;
  /** The desired config, usually with the live Kubernetes versions (see `chooseConfig`). */
  readonly complete: MachineConfig;
  /** The flags and feature gates in `complete` that the live Kubernetes versions don't support yet. */
  readonly postponed: readonly PostponedOption[];
  /** The config that can be applied now: `complete` without `postponed`. */
  readonly config: MachineConfig;
  /** The diff from `current` to `config`. Empty if there is nothing to apply. */
  readonly documents: readonly DocumentDiff[];
  /** `config` is only safe to apply after the control plane has been upgraded. */
  readonly awaitsControlPlane: boolean;
}

/**
 * Compares a node with its goal, ignoring the Kubernetes version.
 * @throws UserError `config_invalid`, or the errors of `factsOf`
 */
export function findDrift(goal: NodeGoal, live: LiveNode, observation: ClusterObservation): NodeDrift {
  const { node } = goal.desired;
  const facts = factsOf(node, viewOf(node.name, observation, undefined).reading);
  const current = parseLiveConfig(node, live).config;

  const complete = chooseConfig(goal, current, observation);
  const postponed = findPostponed(goal.desired, complete, current);
  const config = withoutOptions(complete, postponed);
  const documents = compareConfigs(config, current);
  // trustd on the control plane signs a worker's certificate, so its version limits the worker's config.
  const awaitsControlPlane = listOlderTrustds(goal.desired, live, observation).length > 0;
  return { ...goal, facts, live, current, complete, postponed, config, documents, awaitsControlPlane };
}

/** Predicts the drift after a Kubernetes upgrade, when the options postponed until `version` become due. */
export function afterKubernetes(drift: NodeDrift, version: string): NodeDrift {
  const postponed = stillPostponed(drift.postponed, version);
  if (postponed.length === drift.postponed.length) return drift;

  const config = withoutOptions(drift.complete, postponed);
  return { ...drift, postponed, config, documents: compareConfigs(config, drift.current) };
}

function chooseConfig({ desired, needsRepair }: NodeGoal, live: MachineConfig, observation: ClusterObservation) {
  if (!hasConfig(desired)) return live;
  if (needsRepair && canRestoreImages(desired, live, observation)) return desired.config;
  return keepKubernetes(desired, live, observation);
}

/** Checks whether the sync replaces a staged config. If Git has no configs, another tool owns the staged config. */
export function replacesStaged({ desired, facts }: NodeDrift): boolean {
  return facts.stagedConfig && hasConfig(desired);
}

/**
 * Checks whether Git's Kubernetes images can be applied directly to an unhealthy node, as part of its config. A regular
 * Kubernetes upgrade would require a healthy cluster.
 *
 * This is safe within a minor version. Across minor versions, only a failed API server may be rolled back. For example,
 * an upgrade to 1.35 starts with the API server on m01, which crashes, and Git is reverted to 1.34. All other
 * components on m01 still run 1.34, so the API server may return to the kubelet's version.
 */
function canRestoreImages(node: DesiredNode, config: MachineConfig, observation: ClusterObservation): boolean {
  const kubelet = readVersion(imagePlace(config, "kubelet").node);
  const serverFailed = observation.nodes.some(
    (observed) =>
      observed.node.name === node.node.name && lacksApiServer(withMirrorPods(observed, observation.kubernetes)),
  );

  return compareKubernetes(node, config).every(({ component, live = "", desired = "" }) => {
    if (minorsBetween(live, desired) === 0) return true;
    return component === "kube-apiserver" && serverFailed && desired === kubelet;
  });
}

/**
 * Returns the desired config with the Kubernetes versions that the node has now.
 *
 * Edits the parsed tree, because reparsing edited text would turn secrets into plain values that messages can quote.
 */
function keepKubernetes(desired: DesiredNode, live: MachineConfig, observation: ClusterObservation): MachineConfig {
  const { name } = desired.node;
  let { config } = desired;
  for (const { component, desired: desiredVersion } of compareKubernetes(desired, live)) {
    const desiredImage = imageIn(desired.config, component);
    if (desiredImage === undefined) throw unpinnedImageError(desired, component);

    // If the live config sets no image, pin the version that Kubernetes reports.
    const running = runningVersion(desired, component, observation);
    const runningImage =
      running === desiredVersion ? desiredImage : running && imageOf(component, running, desiredImage);
    const currentImage = imageIn(live, component) ?? runningImage;
    if (currentImage === undefined)
      throw new UserError(`Cannot read the version of ${component} on ${name}`, unknownVersionOptions);

    config = withImage(config, component, currentImage);
  }
  return config;
}

const unknownVersionOptions = {
  code: "unreachable",
  hint: "Run `health` to check Kubernetes. To set the version anyway, without the ordered rollout and its checks, run `apply all --allow kubernetes-version`.",
} as const;

function runningVersion({ node }: DesiredNode, component: Component, observation: ClusterObservation) {
  const { kubernetes } = observation;
  const kubernetesNode = findKubernetesNode(viewOf(node.name, observation, undefined), kubernetes);
  const running = kubernetes.kind === "read" ? runningComponents(kubernetes.facts) : [];
  return running.find((candidate) => candidate.node === kubernetesNode?.name && candidate.name === component)?.version;
}

function unpinnedImageError({ node, config }: DesiredNode, component: Component): UserError {
  return new UserError(`Cannot sync ${node.name}: ${component} would change to Talos' default version`, {
    code: "config_invalid",
    hint: `Set ${imagePlace(config, component).title} in the repository.`,
  });
}

/** Returns the image that the config sets for a component. It reveals an image that comes from a secret. */
export function imageIn(config: MachineConfig, component: Component): string | undefined {
  const image = imagePlace(config, component).node;
  return image && revealScalar(image);
}

/**
 * Turns a node's drift into a config change. The result contains secrets in plain text.
 * @param awaitsImage the desired Talos image is installed in a later round
 */
export function configChangeOf(drift: NodeDrift, awaitsImage: boolean): ConfigChange {
  const { desired, config, live, documents, facts, target } = drift;
  const awaitsSchematic = awaitsImage && target?.schematicId !== facts.schematicId;
  return {
    config: Buffer.from(encodeMachineConfig(config, { secrets: "reveal" })),
    live: live.config,
    unchanged: documents.length === 0,
    unsaved: documents.length === 0 && replacesStaged(drift),
    reboot: forecastReboot(documents, facts.version, live.etcdAddresses),
    changes: listChanges(documents),
    isInert: changesOnlyInstaller(documents),
    restarts: forecastRestarts(documents, desired.node.role),
    restartsEtcd: restartsEtcd(documents, {
      ...live,
      version: facts.version,
      role: desired.node.role,
      desired: config,
    }),
    effects: expectEffects(documents, { ...facts, role: desired.node.role, awaitsImage, awaitsSchematic }),
    changesNetwork: changesNetwork(documents),
    hasStagedConfig: facts.stagedConfig,
  };
}
