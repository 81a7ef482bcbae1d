import { shortList } from "../../shared/plain-text.ts";
import { isNewWorker } from "../absent-workers.ts";
import { adviseOnUnconfigured } from "../advise-on-unconfigured.ts";
import { adviseOnPod } from "../daemon-pods.ts";
import type { GateFinding } from "../gate.ts";
import { findKubernetesNode } from "../kubernetes-objects.ts";
import { type Condition, type ConditionType, faultsIn, findSymptoms, nodeConditions } from "../node-conditions.ts";
import type { ClusterObservation, KubernetesNode, ObservedNode } from "../observation.ts";
import { describeOtherAddress } from "../other-address.ts";
import { findUnlistedNodes } from "../pod-hosts.ts";
import { servingCertificateHint, unknownPods } from "../static-pods.ts";

/** Reports the nodes that are down or cordoned. Unhealthy etcd members are left to the etcd gates, which count votes. */
export function gateNodeHealth(nodes: readonly ObservedNode[], cluster: ClusterObservation): readonly GateFinding[] {
  return nodes.flatMap((observed) => findProblems(observed, cluster));
}

/** Warns of Kubernetes nodes that are neither Ready nor in the settings. */
export function gateUnlistedNodes(observation: ClusterObservation): readonly GateFinding[] {
  const notReady = findUnlistedNodes(observation).filter(({ ready }) => !ready);
  if (notReady.length === 0) return [];

  const message = `Kubernetes has nodes that are not Ready and not in the settings: ${notReady.map(({ name }) => name).join(", ")}`;
  const evidence = notReady.map(({ name }) => `${name}: not Ready`);
  return [{ code: "node_not_ready", severity: "warning", message, evidence }];
}

const findingsByCondition: Partial<Record<ConditionType, Pick<GateFinding, "code" | "severity"> & { lead: string }>> = {
  PodNetworkReady: { code: "pod_network_down", severity: "error", lead: "New pods can't work on" },
  ResourcesAvailable: { code: "node_pressure", severity: "warning", lead: "The kubelet may evict pods on" },
  DaemonSetsReady: { code: "node_degraded", severity: "warning", lead: "A DaemonSet is failing on" },
  OtherServicesHealthy: { code: "services_unhealthy", severity: "warning", lead: "A service is failing on" },
};

/** Reports faults that don't take a node down. They often affect many nodes, so each type gets a single finding. */
export function gateDegraded(
  nodes: readonly ObservedNode[],
  { kubernetes }: ClusterObservation,
): readonly GateFinding[] {
  const all = nodes.flatMap((observed) =>
    nodeConditions(observed, kubernetes).map((fault) => ({ ...fault, node: observed.node.name })),
  );

  return Object.entries(findingsByCondition).flatMap(([type, { code, severity, lead }]) => {
    const faults = all.filter((fault) => fault.type === type);
    const [first] = faults;
    if (first === undefined) return [];

    const names = [...new Set(faults.map(({ node }) => node))];
    const message = `${lead} ${shortList(names, 4)}`;
    const evidence = faults.flatMap((fault) => toEvidence(fault.node, [fault]));
    const hint = first.pod && adviseOnPod(first.pod);
    return [{ code, severity, message, evidence, hint, node: names.length === 1 ? first.node : undefined }];
  });
}

function toEvidence(name: string, faults: readonly Condition[]): readonly string[] {
  return faults.flatMap(({ text, evidence }) => evidence ?? text).map((line) => `${name}: ${line}`);
}

function findProblems(observed: ObservedNode, cluster: ClusterObservation): readonly GateFinding[] {
  const { kubernetes } = cluster;
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  const { node, reading } = observed;
  if (reading.kind === "problem") {
    const moved = describeOtherAddress(observed, kubernetesNode);
    const evidence = [reading.problem.message, ...(moved ? [moved.message] : [])];
    const problem = { message: `${node.name} cannot be read`, evidence, node: node.name };
    const { hint } = moved ?? reading.problem;
    return [
      { code: "node_unreachable", severity: "error", ...problem, hint },
      ...gateCordon(node.name, kubernetesNode),
    ];
  }
  if (reading.kind === "maintenance") return [gateMaintenance(observed, cluster)];

  const faults = faultsIn(findSymptoms(observed, kubernetes));
  return [
    ...gateReadiness(node.name, faults),
    ...gateServices(node.name, faults),
    ...gatePodStatus(observed, kubernetesNode),
    ...gateCordon(node.name, kubernetesNode),
  ];
}

/**
 * Reports a node in maintenance mode, with the next step.
 *
 * A new worker that waits for its first config is harmless. A node that lost its config isn't.
 */
export function gateMaintenance(observed: ObservedNode, cluster: ClusterObservation): GateFinding {
  const { node } = observed;
  const isNew = isNewWorker(observed, cluster);
  const message = `${node.name} is in maintenance mode${isNew ? ", and hasn't joined Kubernetes yet" : ""}`;
  const evidence = [`${node.name}: reachable, but has no config`];
  const { hint } = adviseOnUnconfigured(node, cluster);
  return { code: "node_unreachable", severity: isNew ? "warning" : "error", message, evidence, hint, node: node.name };
}

function gateReadiness(name: string, faults: readonly Condition[]): readonly GateFinding[] {
  const reasons = faults.filter(({ type }) => type !== "ServicesHealthy" && type !== "EtcdMemberHealthy");
  if (reasons.length === 0) return [];

  const message = `${name} is not ready`;
  return [{ code: "node_not_ready", severity: "error", message, evidence: toEvidence(name, reasons), node: name }];
}

function gateServices(name: string, faults: readonly Condition[]): readonly GateFinding[] {
  const services = faults.filter(({ type }) => type === "ServicesHealthy");
  if (services.length === 0) return [];

  const message = `${name} has unhealthy services: ${services.map((service) => service.name).join(", ")}`;
  return [{ code: "services_unhealthy", severity: "error", message, evidence: toEvidence(name, services), node: name }];
}

/** Warns that Talos gets no pod status from a kubelet that runs. A kubelet that is down has its own finding. */
function gatePodStatus(
  { node, reading }: ObservedNode,
  kubernetesNode: KubernetesNode | undefined,
): readonly GateFinding[] {
  if (reading.kind !== "read" || !reading.facts.ready || unknownPods(reading.facts).length === 0) return [];

  const { name } = node;
  const message = `Talos cannot read the status of the static pods from the kubelet of ${name}`;
  const source =
    kubernetesNode === undefined
      ? "Kubernetes doesn't report their status either"
      : "the mirror pods in Kubernetes are used instead";
  const hint = servingCertificateHint;
  return [
    { code: "pod_status_unreadable", severity: "warning", message, evidence: [`${name}: ${source}`], hint, node: name },
  ];
}

const otherCordons = {
  node: "was cordoned by Talos, and will be uncordoned after it boots",
  client: "was cordoned by talosctl or a similar tool, and stays cordoned until you or that tool uncordon it",
  unmarked: "was cordoned outside talos-chatops and stays cordoned",
};

function gateCordon(name: string, kubernetesNode: KubernetesNode | undefined): readonly GateFinding[] {
  if (kubernetesNode?.unschedulable !== true) return [];

  const evidence = [`${kubernetesNode.name}: unschedulable`];
  const ourCordon = kubernetesNode.cordon;
  if (ourCordon === undefined) {
    const message = `${name} ${otherCordons[kubernetesNode.talosCordon ?? "unmarked"]}`;
    return [{ code: "cordoned_by_other", severity: "warning", message, evidence, node: name }];
  }

  // The code is the same, because here "other" also means another operation of talos-chatops.
  const { operation, at } = ourCordon;
  const message = `${name} has been cordoned by operation ${operation} since ${at}`;
  const hint = "Run `continue` if that operation was interrupted, or `sync` if it was aborted.";
  return [{ code: "cordoned_by_other", severity: "warning", message, evidence, hint, node: name }];
}
