/** The extra gates of `upgrade-k8s`: the upgrade path, unknown nodes, and features that the new version has removed. */

import type { GateFinding } from "../../health/gate.ts";
import { findUnlistedNodes } from "../../health/gates/gate-node-health.ts";
import { minorsBetween } from "../../health/gates/gate-versions.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { Abortable, ComponentFacts, KubernetesProbe } from "../../health/probes.ts";
import { type StaticPod, staticPods } from "../../talos/images/kubernetes-images.ts";
import { parseTalosVersion } from "../../talos/images/talos-version.ts";
import type { KubernetesPlan } from "./plan-kubernetes.ts";
import { type RemovedFeatures, removedFeatures } from "./removed-features.ts";

/** Checks the version step, and that Kubernetes and the settings have the same nodes. */
export function gateUpgrade(observation: ClusterObservation, { from, to }: KubernetesPlan): readonly GateFinding[] {
  return [...gatePath(from, to, observation), ...gateUnlistedNodes(observation), ...gateMissing(observation)];
}

/**
 * Allows only the same or the next minor version.
 *
 * Starts at the oldest component, which can be kube-proxy. The API server has its own gate.
 */
function gatePath(from: string, to: string, { kubernetes }: ClusterObservation): readonly GateFinding[] {
  if (kubernetes.kind === "problem" || isStep(from, to) || !isStep(kubernetes.facts.version, to)) return [];

  const message = `Cannot upgrade Kubernetes from ${from} to ${to}: it must be the same or the next minor version`;
  const evidence = [`lowest version of a component: ${from}`];
  const hint = "Upgrade to each minor version in turn.";
  return [{ code: "kubernetes_version", severity: "error", message, evidence, hint }];
}

function isStep(from: string, to: string): boolean {
  const distance = minorsBetween(from, to);
  return distance === 0 || distance === 1;
}

/**
 * Reports Kubernetes nodes that aren't in the settings.
 *
 * A skipped control plane node would keep serving the old API. A worker's kubelet is allowed to be older.
 */
function gateUnlistedNodes(observation: ClusterObservation): readonly GateFinding[] {
  return [true, false].flatMap((controlPlane): readonly GateFinding[] => {
    const found = findUnlistedNodes(observation).filter((node) => node.controlPlane === controlPlane);
    if (found.length === 0) return [];

    const names = found.map(({ name }) => name).join(", ");
    const message = `Kubernetes has ${controlPlane ? "control plane nodes" : "workers"} that aren't in the settings: ${names}`;
    const evidence = found.map(({ name, kubeletVersion }) => `${name}: ${kubeletVersion}`);
    const hint = controlPlane
      ? "Add them to the settings, or remove them from the cluster."
      : "Upgrade their kubelets separately.";
    return [{ code: "kubernetes_nodes_differ", severity: controlPlane ? "error" : "warning", message, evidence, hint }];
  });
}

function gateMissing({ nodes, kubernetes }: ClusterObservation): readonly GateFinding[] {
  if (kubernetes.kind === "problem") return [];
  return nodes.flatMap((observed): readonly GateFinding[] => {
    const { node } = observed;
    if (findKubernetesNode(observed, kubernetes) !== undefined) return [];

    const severity = node.role === "controlplane" ? "error" : "warning";
    const message = `Kubernetes has no node for ${node.name}, so nothing is upgraded on it`;
    return [{ code: "kubernetes_nodes_differ", severity, message, evidence: [], node: node.name }];
  });
}

export interface KnownComponents {
  readonly node: string;
  readonly facts: ComponentFacts;
  /** The config that the node gets before the upgrade. A setting that it lacks is gone by then. */
  readonly nextConfig?: string;
}

/**
 * Reports flags, feature gates, admission plugins and APIs that are in use, but removed in `to`.
 *
 * It checks only a step to the next minor version, and warns if it has no data for that version.
 */
export async function checkRemoved(
  from: string,
  to: string,
  nodes: readonly KnownComponents[],
  probe: Pick<KubernetesProbe, "resources">,
  abortable: Abortable,
): Promise<readonly GateFinding[]> {
  const old = parseTalosVersion(from);
  const desired = parseTalosVersion(to);
  if (old === undefined || desired?.minor !== old.minor + 1) return [];

  const removed = removedFeatures[desired.minor];
  if (removed === undefined) {
    const message = `Cannot check which flags, feature gates and APIs Kubernetes ${to} has removed`;
    const hint = "Read its release notes, or update talos-chatops.";
    return [{ code: "version_unchecked", severity: "warning", message, evidence: [], hint }];
  }

  const settings = nodes.flatMap((node) => removedSettings(node, removed));
  const objects = await Promise.all(
    (removed.apis ?? []).map(async (api) => {
      const { length } = await probe.resources(api, abortable);
      return length === 0 ? [] : [`${length} of ${api.kind} (${api.apiVersion})`];
    }),
  );

  return [
    ...describe(
      settings,
      `Kubernetes ${to} has removed settings that are in use`,
      "Remove them from the config first.",
    ),
    ...describe(
      objects.flat(),
      `Kubernetes ${to} has removed APIs that are in use`,
      "Migrate or delete the objects first.",
    ),
  ];
}

function describe(evidence: readonly string[], message: string, hint: string): readonly GateFinding[] {
  if (evidence.length === 0) return [];
  return [{ code: "kubernetes_removed_feature", severity: "error", message, evidence, hint }];
}

function removedSettings(
  { node, facts: { commands }, nextConfig }: KnownComponents,
  removed: RemovedFeatures,
): readonly string[] {
  const stays = (name: string) => nextConfig?.includes(name) ?? true;
  const names: readonly (StaticPod | "kubelet")[] = [...staticPods, "kubelet"];
  return names.flatMap((component) => {
    const command = commands[component] ?? [];
    const isPod = component !== "kubelet";
    const gates = isPod ? listed(command, "feature-gates", removed.featureGates ?? []) : [];
    const plugins =
      component === "kube-apiserver" ? listed(command, "enable-admission-plugins", removed.admissionPlugins ?? []) : [];
    const flags = (removed.flags?.[component] ?? []).filter((flag) => hasFlag(command, flag));

    const where = `${node}: ${component}`;
    return [
      ...gates.filter(stays).map((gate) => `${where}: feature gate ${gate}`),
      ...plugins.filter(stays).map((plugin) => `${where}: admission plugin ${plugin}`),
      ...flags.filter(stays).map((flag) => `${where}: flag --${flag}`),
    ];
  });
}

const hasFlag = (command: readonly string[], flag: string): boolean =>
  command.some((argument) => argument === `--${flag}` || argument.startsWith(`--${flag}=`));

/** Finds names in a list such as `A=true,B=false`. The flag can be repeated. */
function listed(command: readonly string[], flag: string, names: readonly string[]): readonly string[] {
  const prefix = `--${flag}=`;
  const given = new Set(
    command
      .filter((argument) => argument.startsWith(prefix))
      .flatMap((argument) => argument.slice(prefix.length).split(","))
      .map((entry) => entry.split("=")[0]?.trim()),
  );
  return names.filter((name) => given.has(name));
}
