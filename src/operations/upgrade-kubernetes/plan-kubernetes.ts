/** Plans which images change on each node. */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { OperationIntent } from "../../health/intent.ts";
import { componentOf, runningComponents } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation, KubernetesFacts, KubernetesNode } from "../../health/observation.ts";
import type { ComponentFacts } from "../../health/probes.ts";
import {
  type Component,
  components,
  imageOf,
  imagePlace,
  isProxyDisabled,
  versionOf,
} from "../../talos/images/kubernetes-images.ts";
import { compareTalosVersions, parseTalosVersion } from "../../talos/images/talos-version.ts";
import { type MachineConfig, parseMachineConfig } from "../../talos/tree/machine-config.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import { patchImage } from "../steps/patch-image.ts";

export interface LiveKubernetesNode {
  readonly node: Node;
  readonly kubernetesNode: KubernetesNode;
  readonly facts: ComponentFacts;
  /** The live config, including secrets. */
  readonly config: Uint8Array;
}

export type DesiredImage = (node: Node, component: Component) => string | undefined;

export interface KubernetesTarget {
  readonly version: string;
  /** Returns the repository's image, with its registry and digest. Only used if the image has `version`. */
  readonly desiredImage?: DesiredImage;
}

export interface ComponentTarget {
  readonly component: Component;
  /** The configured image, or undefined if the config doesn't set one. */
  readonly current: string | undefined;
  readonly image: string;
}

export interface KubernetesNodePlan extends PlannedTask {
  readonly kubernetesName: string;
  readonly targets: readonly ComponentTarget[];
  /** The live config at planning time. Any outside change stops the upgrade. */
  readonly config: Uint8Array;
}

export interface KubernetesPlan {
  /** The lowest version of a component in the cluster, such as `v1.33.2`. */
  readonly from: string;
  /** The target version, such as `v1.34.1`. */
  readonly to: string;
  /** In execution order: control plane nodes first. */
  readonly nodes: readonly KubernetesNodePlan[];
}

/** Finds the lowest version of a static pod or kube-proxy, if one is known. */
export function lowestVersion({ pods }: Pick<KubernetesFacts, "pods">): string | undefined {
  const found = runningComponents({ nodes: [], pods }).flatMap(({ version: text }) => {
    const version = parseTalosVersion(text);
    return version === undefined ? [] : [{ text, version }];
  });
  return found.toSorted((a, b) => compareTalosVersions(a.version, b.version))[0]?.text;
}

/**
 * Plans the image of each Kubernetes component on one node.
 * @throws UserError `config_invalid` if the config can't be parsed or patched
 */
export function planNode(
  live: LiveKubernetesNode,
  to: KubernetesTarget,
  pods: KubernetesFacts["pods"],
): KubernetesNodePlan {
  const { node, kubernetesNode, config } = live;
  const targets = targetsOf(live, to);
  const changed = targets.filter(({ current, image }) => current !== image);

  // The result isn't used: a config that can't be patched has to fail while planning.
  let text = Buffer.from(config).toString();
  for (const { component, image } of changed) text = patchImage(text, component, image, node.name);

  const notRunning = targets.filter(({ component, image }) => !isRunning(component, image, kubernetesNode, pods));
  const isControlPlane = node.role === "controlplane";
  const unchanged = changed.length === 0 && notRunning.length === 0;
  // A scheduler change also restarts the API server, because their config files share one version.
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/render_config_static_pods.go.
  const restartsApiServer = changed.some(({ component }) => ["kube-apiserver", "kube-scheduler"].includes(component));
  return {
    // No node reboots, but the gates must treat a restarting control plane as a disruption.
    intent: { node, disrupts: isControlPlane && !unchanged, drains: false, leavesEtcd: false, restartsApiServer },
    unchanged,
    revertible: true,
    restartsKubernetes: true,
    summary: summarize(changed, notRunning, to.version),
    changes: changed.map(({ image }) => image),
    restarts: changed.map(({ component }) => component),
    kubernetesName: kubernetesNode.name,
    targets,
    config,
  };
}

/** Parses the node's live config. @throws UserError `config_invalid` */
export function parseConfigOf({ node, config }: Pick<LiveKubernetesNode, "node" | "config">): MachineConfig {
  return parseMachineConfig(Buffer.from(config).toString(), { file: `the config of ${node.name}` });
}

function targetsOf(live: LiveKubernetesNode, to: KubernetesTarget): readonly ComponentTarget[] {
  const { node, facts } = live;
  const imageFor = (component: Component, current: string | undefined) => {
    const desired = to.desiredImage?.(node, component);
    if (desired !== undefined && versionOf(desired) === to.version) return desired;
    return imageOf(component, to.version, current);
  };

  const parsed = parseConfigOf(live);
  return components.flatMap((component): readonly ComponentTarget[] => {
    if (component === "kube-proxy") {
      if (node.role !== "controlplane" || isProxyDisabled(parsed)) return [];
      const current = imagePlace(parsed, component).node?.text;
      return [{ component, current, image: imageFor(component, current) }];
    }
    const current = facts.images[component];
    return current === undefined ? [] : [{ component, current, image: imageFor(component, current) }];
  });
}

/** Checks whether the component runs the image. Always true for kube-proxy, which the manifests update later. */
function isRunning(
  component: Component,
  image: string,
  { name, kubeletVersion }: KubernetesNode,
  pods: KubernetesFacts["pods"],
): boolean {
  if (component === "kube-proxy") return true;
  if (component === "kubelet") return kubeletVersion === versionOf(image);
  return pods.some((pod) => pod.node === name && componentOf(pod) === component && pod.images[component] === image);
}

function summarize(changed: readonly ComponentTarget[], notRunning: readonly ComponentTarget[], to: string): string {
  if (changed.length === 0 && notRunning.length === 0) return `already runs ${to}`;
  if (changed.length === 0)
    return `${notRunning.map(({ component }) => component).join(", ")}: configured, not running yet`;

  const byVersion = Map.groupBy(changed, ({ current }) => versionOf(current) ?? "not set");
  const changes = [...byVersion].map(
    ([from, targets]) => `${targets.map(({ component }) => component).join(", ")}: ${from} → ${to}`,
  );
  return changes.join("; ");
}

export interface KubernetesRound {
  readonly plan: KubernetesPlan;
  readonly intent: OperationIntent;
  readonly observation: ClusterObservation;
}
