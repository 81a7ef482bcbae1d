import type { GateFinding } from "../gate.ts";
import { findKubernetesNode } from "../kubernetes-objects.ts";
import { essentialServices, unhealthyServices } from "../node-state.ts";
import { apiServerClosed, staticPodSymptoms } from "../node-symptoms.ts";
import type { ClusterObservation, KubernetesNode, NodeFacts, ObservedNode } from "../observation.ts";
import { describeOtherAddress } from "../other-address.ts";
import { unknownPods, withMirrorPods } from "../static-pods.ts";

/** Reports which of these nodes are unreachable, not ready or cordoned, or have unhealthy services. */
export function gateNodeHealth(nodes: readonly ObservedNode[], cluster: ClusterObservation): readonly GateFinding[] {
  return nodes.flatMap((observed) => findProblems(observed, cluster.kubernetes));
}

/** Lists the Kubernetes nodes that aren't in the settings. */
export function findUnlistedNodes({ nodes, kubernetes }: ClusterObservation): readonly KubernetesNode[] {
  const listed = new Set(nodes.map((observed) => findKubernetesNode(observed, kubernetes)?.name));
  return kubernetes.kind === "read" ? kubernetes.facts.nodes.filter(({ name }) => !listed.has(name)) : [];
}

/** Warns of Kubernetes nodes that are neither Ready nor in the settings. */
export function gateUnlistedNodes(observation: ClusterObservation): readonly GateFinding[] {
  const notReady = findUnlistedNodes(observation).filter(({ ready }) => !ready);
  if (notReady.length === 0) return [];

  const message = `Kubernetes has nodes that are not Ready and not in the settings: ${notReady.map(({ name }) => name).join(", ")}`;
  const evidence = notReady.map(({ name }) => `${name}: not Ready`);
  return [{ code: "node_not_ready", severity: "warning", message, evidence }];
}

/** Warns of nodes that are short of something. They stay Ready, but evict pods and accept no new ones. */
export function gatePressure({ nodes, kubernetes }: ClusterObservation): readonly GateFinding[] {
  return nodes.flatMap((observed): readonly GateFinding[] => {
    const { name } = observed.node;
    const pressure = findKubernetesNode(observed, kubernetes)?.pressure;
    if (pressure === undefined) return [];

    const message = `${name} reports ${pressure.join(" and ")}, so it may evict pods`;
    const hint = "See what it lacks with `kubectl describe node`.";
    return [{ code: "node_pressure", severity: "warning", message, evidence: [], hint, node: name }];
  });
}

function findProblems(observed: ObservedNode, kubernetes: ClusterObservation["kubernetes"]): readonly GateFinding[] {
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  const { node, reading } = withMirrorPods(observed, kubernetes);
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
  if (reading.kind === "maintenance") return [gateMaintenance(observed, kubernetesNode)];

  return [
    ...gateReadiness(node.name, reading.facts, kubernetesNode, kubernetes.kind === "read"),
    ...gateServices(node.name, reading.facts),
    ...gatePodStatus(observed, kubernetesNode),
    ...gateCordon(node.name, kubernetesNode),
  ];
}

/**
 * Reports a node in maintenance mode.
 *
 * A new worker that waits for its first config is harmless. A node that lost its config isn't.
 */
function gateMaintenance({ node }: ObservedNode, kubernetesNode: KubernetesNode | undefined): GateFinding {
  const isNew = kubernetesNode === undefined && node.role === "worker";
  const message = `${node.name} is in maintenance mode${isNew ? ", and Kubernetes does not know it yet" : ""}`;
  const evidence = [`${node.name}: reachable, but has no config`];
  return { code: "node_unreachable", severity: isNew ? "warning" : "error", message, evidence, node: node.name };
}

function gateReadiness(
  name: string,
  facts: NodeFacts,
  kubernetesNode: KubernetesNode | undefined,
  kubernetesRead: boolean,
): readonly GateFinding[] {
  const reasons: string[] = [];
  if (facts.stage !== "running") {
    reasons.push(`stage ${facts.stage}`);
  } else if (!facts.ready) {
    const unmet = facts.unmetConditions.map((condition) => `${condition.name}: ${condition.reason}`);
    reasons.push("Talos is not ready", ...unmet);
  }
  if (facts.ready) reasons.push(...staticPodSymptoms(facts).map(({ text }) => text));

  if (!kubernetesRead && facts.reachesApi === false) reasons.push(apiServerClosed.text);
  if (kubernetesNode?.ready === false) reasons.push(`Kubernetes node ${kubernetesNode.name} is not Ready`);
  const isUnregistered = kubernetesRead && kubernetesNode === undefined && facts.kubernetesName !== undefined;
  if (isUnregistered) reasons.push(`Kubernetes has no node ${facts.kubernetesName}`);
  if (reasons.length === 0) return [];

  const message = `${name} is not ready`;
  const evidence = reasons.map((reason) => `${name}: ${reason}`);
  return [{ code: "node_not_ready", severity: "error", message, evidence, node: name }];
}

function gateServices(name: string, facts: NodeFacts): readonly GateFinding[] {
  const unhealthy = unhealthyServices(facts);
  if (unhealthy.length === 0) return [];

  const severity = unhealthy.some(({ id }) => essentialServices.has(id)) ? "error" : "warning";
  const message = `${name} has unhealthy services: ${unhealthy.map(({ id }) => id).join(", ")}`;
  const evidence = unhealthy.map(({ id, state }) => `${name}: ${id} is ${state}`);
  return [{ code: "services_unhealthy", severity, message, evidence, node: name }];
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
    kubernetesNode === undefined ? "Kubernetes can't tell either" : "the mirror pods in Kubernetes count instead";
  const hint =
    "Run `kubectl get csr`. With `rotate-server-certificates`, the kubelet's serving certificate has to be approved.";
  return [
    { code: "pod_status_unreadable", severity: "warning", message, evidence: [`${name}: ${source}`], hint, node: name },
  ];
}

function gateCordon(name: string, kubernetesNode: KubernetesNode | undefined): readonly GateFinding[] {
  if (kubernetesNode?.unschedulable !== true) return [];

  const evidence = [`${kubernetesNode.name}: unschedulable`];
  if (kubernetesNode.cordon === undefined) {
    const message = `${name} was cordoned outside talos-chatops and stays cordoned`;
    return [{ code: "cordoned_by_other", severity: "warning", message, evidence, node: name }];
  }

  const { operation, at } = kubernetesNode.cordon;
  const message = `${name} has been cordoned by operation ${operation} since ${at}`;
  const hint = "Run `continue` if that operation was interrupted, or `sync` if it was given up.";
  return [{ code: "cordoned_by_other", severity: "warning", message, evidence, hint, node: name }];
}
