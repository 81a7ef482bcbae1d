/** The extra gates of `upgrade-k8s`: the upgrade path, unknown nodes, and features that the new version has removed. */

import type { Node } from "../../desired/cluster/cluster.ts";
import { readVersion } from "../../diff/compare-kubernetes.ts";
import type { GateFinding } from "../../health/gate.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { findUnlistedNodes } from "../../health/pod-hosts.ts";
import type { Abortable, KubernetesProbe } from "../../health/probes.ts";
import { imagePlace } from "../../talos/images/kubernetes-images.ts";
import { minorsBetween } from "../../talos/images/talos-version.ts";
import { findKubernetesRelease, findRefusal } from "../../talos/kubernetes/judge-option.ts";
import { type ComponentOption, describeOption, readOptions } from "../../talos/kubernetes/read-options.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { KubernetesPlan } from "./plan-kubernetes.ts";

/** Checks the version step, and that Kubernetes and the settings have the same nodes. */
export function gateUpgrade(observation: ClusterObservation, { from, to }: KubernetesPlan): readonly GateFinding[] {
  return [...gatePath(from, to, observation), ...gateUnlistedNodes(observation), ...gateMissing(observation)];
}

/**
 * Allows an upgrade only to the same or the next minor version.
 *
 * `from` is the version of the oldest component, which can be kube-proxy.
 */
function gatePath(from: string, to: string, { kubernetes }: ClusterObservation): readonly GateFinding[] {
  if (kubernetes.kind === "problem" || isSameOrNextMinor(from, to)) return [];
  // If the step is invalid for the API server too, `gateKubernetesVersion` already reports it.
  if (!isSameOrNextMinor(kubernetes.facts.version, to)) return [];

  const message = `Cannot upgrade Kubernetes from ${from} to ${to}: it must be the same or the next minor version`;
  const evidence = [`lowest version of a component: ${from}`];
  const hint = "Upgrade one minor version at a time.";
  return [{ code: "kubernetes_version", severity: "error", message, evidence, hint }];
}

function isSameOrNextMinor(from: string, to: string): boolean {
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

/** A node with the config that it has when the upgrade starts. */
export interface ConfiguredNode {
  readonly node: Node;
  readonly config: MachineConfig;
}

/** Reports the flags, feature gates, admission plugins and APIs in use that version `to` no longer accepts. */
export async function checkRemoved(
  from: string,
  to: string,
  nodes: readonly ConfiguredNode[],
  probe: Pick<KubernetesProbe, "resources">,
  abortable: Abortable,
): Promise<readonly GateFinding[]> {
  const options = nodes.flatMap((configured) =>
    findRefused(configured, to).map((one) => `${configured.node.name}: ${one.component}: ${describeOption(one)}`),
  );
  const message = `Kubernetes ${to} has removed or locked settings that are in use`;
  const findings = refuseIfAny([...new Set(options)], message, "Remove them from the config, then run `sync`.");

  return minorsBetween(from, to) === 1 ? [...findings, ...(await checkKinds(to, probe, abortable))] : findings;
}

/** Lists the options that a node's components accept now, but reject in version `to`. */
export function findRefused({ node, config }: ConfiguredNode, to: string): readonly ComponentOption[] {
  return readOptions(config, node.role).filter((option) => {
    const current = readVersion(imagePlace(config, option.component).node);
    return findRefusal(option, to) !== undefined && findRefusal(option, current) === undefined;
  });
}

/** Reports the objects whose kind a minor version removes. It warns if we have no data for that version. */
async function checkKinds(
  to: string,
  probe: Pick<KubernetesProbe, "resources">,
  abortable: Abortable,
): Promise<readonly GateFinding[]> {
  const release = findKubernetesRelease(to);
  if (release === undefined) {
    const message = `Cannot check which flags, feature gates and APIs Kubernetes ${to} has removed`;
    const hint = "Read its release notes, or update talos-chatops.";
    return [{ code: "version_unchecked", severity: "warning", message, evidence: [], hint }];
  }

  const objects = await Promise.all(
    (release.removedKinds ?? []).map(async (api) => {
      const { length } = await probe.resources(api, abortable);
      return length === 0 ? [] : [`${length} of ${api.kind} (${api.apiVersion})`];
    }),
  );
  const message = `Kubernetes ${to} has removed APIs that are in use`;
  return refuseIfAny(objects.flat(), message, "Migrate or delete the objects first.");
}

function refuseIfAny(evidence: readonly string[], message: string, hint: string): readonly GateFinding[] {
  if (evidence.length === 0) return [];
  return [{ code: "kubernetes_removed_feature", severity: "error", message, evidence, hint }];
}
