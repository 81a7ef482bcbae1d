import type { GateFinding } from "../gate.ts";
import { findKubernetesNode } from "../kubernetes-objects.ts";
import { essentialServices, unhealthyServices } from "../node-state.ts";
import { apiServerClosed, staticPodSymptoms } from "../node-symptoms.ts";
import type { ClusterObservation, KubernetesNode, NodeFacts, ObservedNode } from "../observation.ts";

export function gateNodeHealth(nodes: readonly ObservedNode[], cluster: ClusterObservation): readonly GateFinding[] {
  return nodes.flatMap((observed) => findProblems(observed, cluster.kubernetes));
}

/** Kubernetes nodes that aren't in the settings. */
export function findUnlistedNodes({ nodes, kubernetes }: ClusterObservation): readonly KubernetesNode[] {
  const listed = new Set(nodes.map((observed) => findKubernetesNode(observed, kubernetes)?.name));
  return kubernetes.kind === "read" ? kubernetes.facts.nodes.filter(({ name }) => !listed.has(name)) : [];
}

export function gateUnlistedNodes(observation: ClusterObservation): readonly GateFinding[] {
  const notReady = findUnlistedNodes(observation).filter(({ ready }) => !ready);
  if (notReady.length === 0) return [];
  const message = `Kubernetes has nodes that are not Ready and not in the settings: ${notReady.map(({ name }) => name).join(", ")}`;
  const evidence = notReady.map(({ name }) => `${name}: not Ready`);
  return [{ code: "node_not_ready", severity: "warning", message, evidence }];
}

function findProblems(observed: ObservedNode, kubernetes: ClusterObservation["kubernetes"]): readonly GateFinding[] {
  const known = findKubernetesNode(observed, kubernetes);
  const { node, reading } = observed;
  if (reading.kind === "problem") {
    const { message, hint } = reading.problem;
    const problem = { message: `${node.name} cannot be read`, evidence: [message], node: node.name };
    return [
      { code: "node_unreachable", severity: "error", ...problem, ...(hint && { hint }) },
      ...gateCordon(node.name, known),
    ];
  }
  if (reading.kind === "maintenance") return [gateMaintenance(observed, known)];
  return [
    ...gateReadiness(node.name, reading.facts, known, kubernetes.kind === "read"),
    ...gateServices(node.name, reading.facts),
    ...gateCordon(node.name, known),
  ];
}

/** A new worker that waits for its first config is harmless. A node that lost its config isn't. */
function gateMaintenance({ node }: ObservedNode, known: KubernetesNode | undefined): GateFinding {
  const isNew = known === undefined && node.role === "worker";
  const message = `${node.name} is in maintenance mode${isNew ? ", and Kubernetes does not know it yet" : ""}`;
  const evidence = [`${node.name}: reachable, but has no config`];
  return { code: "node_unreachable", severity: isNew ? "warning" : "error", message, evidence, node: node.name };
}

function gateReadiness(
  name: string,
  facts: NodeFacts,
  known: KubernetesNode | undefined,
  kubernetesRead: boolean,
): readonly GateFinding[] {
  const unmet = facts.unmetConditions.map((condition) => `${name}: ${condition.name}: ${condition.reason}`);
  const reasons = [
    ...(facts.stage === "running" ? [] : [`${name}: stage ${facts.stage}`]),
    ...(facts.stage === "running" && !facts.ready ? [`${name}: Talos is not ready`, ...unmet] : []),
    ...(facts.ready ? staticPodSymptoms(facts).map(({ text }) => `${name}: ${text}`) : []),
    ...(!kubernetesRead && facts.reachesApi === false ? [`${name}: ${apiServerClosed.text}`] : []),
    ...(known?.ready === false ? [`${name}: Kubernetes node ${known.name} is not Ready`] : []),
    ...(kubernetesRead && known === undefined && facts.kubernetesName !== undefined
      ? [`${name}: Kubernetes has no node ${facts.kubernetesName}`]
      : []),
  ];
  if (reasons.length === 0) return [];
  const message = `${name} is not ready`;
  return [{ code: "node_not_ready", severity: "error", message, evidence: reasons, node: name }];
}

function gateServices(name: string, facts: NodeFacts): readonly GateFinding[] {
  const unhealthy = unhealthyServices(facts);
  if (unhealthy.length === 0) return [];
  const severity = unhealthy.some(({ id }) => essentialServices.has(id)) ? "error" : "warning";
  const message = `${name} has unhealthy services: ${unhealthy.map(({ id }) => id).join(", ")}`;
  const evidence = unhealthy.map(({ id, state }) => `${name}: ${id} is ${state}`);
  return [{ code: "services_unhealthy", severity, message, evidence, node: name }];
}

function gateCordon(name: string, known: KubernetesNode | undefined): readonly GateFinding[] {
  if (known?.unschedulable !== true) return [];
  const evidence = [`${known.name}: unschedulable`];
  if (known.cordon === undefined) {
    const message = `${name} was cordoned outside talos-chatops and stays cordoned`;
    return [{ code: "cordoned_by_other", severity: "warning", message, evidence, node: name }];
  }
  const { operation, at } = known.cordon;
  const message = `${name} has been cordoned by operation ${operation} since ${at}`;
  const hint = "Run `continue` if that operation was interrupted.";
  return [{ code: "cordoned_by_other", severity: "warning", message, evidence, hint, node: name }];
}
