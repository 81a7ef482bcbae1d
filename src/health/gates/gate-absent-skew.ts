import { minorsBetween } from "../../talos/images/talos-version.ts";
import { findAbsentNodes } from "../absent-workers.ts";
import type { GateFinding } from "../gate.ts";
import { findKubernetesNode, runningComponents } from "../kubernetes-objects.ts";
import type { ClusterObservation, ObservedNode } from "../observation.ts";
import { maxKubeletLag } from "./gate-kubernetes.ts";
import { supports } from "./gate-versions.ts";

/** Checks that each absent worker's last reported versions are compatible with the target Kubernetes version. */
export function gateAbsentSkew(
  observation: ClusterObservation,
  absent: readonly string[] | undefined,
  target: string,
): readonly GateFinding[] {
  const { nodes, kubernetes } = observation;
  if (kubernetes.kind === "problem") return [];

  const workers = nodes.filter(({ node }) => absent?.includes(node.name));
  return [
    ...workers.flatMap((observed) => gateWorker(observed, observation, target)),
    ...gateRollouts(observation, absent),
  ];
}

/** Warns that DaemonSet rollouts can stall, because Kubernetes counts the pod on a dead Node as unavailable. */
function gateRollouts(observation: ClusterObservation, absent: readonly string[] | undefined): GateFinding[] {
  const down = findAbsentNodes(observation, absent).filter(({ ready }) => !ready);
  if (down.length === 0) return [];

  const message = "DaemonSets such as kube-proxy may keep their old pods on all nodes while a worker is down";
  const hint = "Kubernetes updates the pods when the worker is back, or when you delete the worker's Node.";
  const evidence = down.map(({ name }) => `${name}: not Ready`);
  return [{ code: "change_not_active", severity: "warning", message, evidence, hint }];
}

/** Checks that the Talos versions support the running kube-proxy, if an absent worker blocks kube-proxy's rollout. */
export function gateHeldProxy(
  observation: ClusterObservation,
  absent: readonly string[] | undefined,
  talosVersions: readonly string[],
): readonly GateFinding[] {
  const { kubernetes } = observation;
  const down = findAbsentNodes(observation, absent).filter(({ ready }) => !ready);
  if (down.length === 0 || kubernetes.kind === "problem") return [];

  const proxies = runningComponents(kubernetes.facts).filter(({ name }) => name === "kube-proxy");
  const versions = [...new Set(proxies.map(({ version }) => version))];
  const talos = talosVersions.find((candidate) => versions.some((version) => !supports(candidate, version)));
  if (talos === undefined) return [];

  const message = `Talos ${talos} needs a newer kube-proxy, which Kubernetes doesn't roll out while a worker is down`;
  const hint = "Bring the worker back, or delete its Node.";
  const evidence = down.map(({ name }) => `${name}: not Ready`);
  return [{ code: "kubernetes_skew", severity: "error", message, evidence, hint }];
}

function gateWorker(observed: ObservedNode, { kubernetes }: ClusterObservation, target: string): GateFinding[] {
  const { node, reading } = observed;
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  // A new worker has no versions to check until it joins.
  if (reading.kind === "maintenance") return [];

  const minorsBehind = minorsBetween(kubernetesNode?.kubeletVersion ?? "", target);
  const talos = reading.kind === "read" ? reading.facts.version : kubernetesNode?.talosVersion;
  const refuse = (why: string): GateFinding[] => {
    const message = `Kubernetes ${target} would be incompatible with ${node.name}: ${why}`;
    const hint = `Sync ${node.name} first. If it is permanently gone, remove it from the repository and delete its Node.`;
    return [{ code: "kubernetes_skew", severity: "error", message, evidence: [], hint, node: node.name }];
  };

  if (minorsBehind !== undefined && minorsBehind > maxKubeletLag) {
    return refuse(`its kubelet ${kubernetesNode?.kubeletVersion} would be ${minorsBehind} minor versions older`);
  }
  if (minorsBehind !== undefined && minorsBehind < 0)
    return refuse(`its kubelet ${kubernetesNode?.kubeletVersion} would be newer`);
  if (talos !== undefined && !supports(talos, target)) return refuse(`its Talos ${talos} doesn't support that version`);
  if (minorsBehind !== undefined && talos !== undefined) return [];

  const message = `Cannot check that ${node.name} is compatible with Kubernetes ${target}: its versions are unknown`;
  return [{ code: "version_unchecked", severity: "warning", message, evidence: [], node: node.name }];
}
