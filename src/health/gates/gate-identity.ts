import type { Node } from "../../desired/cluster/cluster.ts";
import type { GateFinding } from "../gate.ts";
import type { OperationIntent } from "../intent.ts";
import { findKubernetesNode, hasAddress } from "../kubernetes-objects.ts";
import { hasRebooted } from "../node-state.ts";
import type { ClusterObservation, KubernetesNode, NodeFacts, ObservedNode } from "../observation.ts";

/**
 * Checks that a node's address leads to the right machine.
 * Any hostname is accepted except another node's name, but the check is stricter if the operation removes the node.
 */
export function gateIdentity(
  { nodes, kubernetes }: ClusterObservation,
  observed: ObservedNode,
  { traits }: OperationIntent,
): readonly GateFinding[] {
  const { node, reading } = observed;
  if (reading.kind !== "read") return [];

  const { facts } = reading;
  let problem = describeOtherMachine(node, facts, nodes);
  if (problem === undefined && traits.removesNode) {
    problem = describeMismatch(node, facts, findKubernetesNode(observed, kubernetes));
  }
  if (problem === undefined) return [];

  const message = `${node.name}: the machine at ${node.address} ${problem}`;
  const evidence = [`${node.address} has the hostname ${facts.hostname}`];
  const hint = "Correct the node's address in the settings or in its config.";
  return [{ code: "node_identity", severity: "error", message, evidence, hint, node: node.name }];
}

/** Explains why the node's address appears to lead to a different node. Returns undefined if it doesn't. */
function describeOtherMachine(node: Node, facts: NodeFacts, nodes: readonly ObservedNode[]): string | undefined {
  const others = nodes.filter((other) => other.node.name !== node.name);
  if (!matchesName(facts.hostname, node.name)) {
    const named = others.find((other) => matchesName(facts.hostname, other.node.name));
    if (named) return `is ${named.node.name}`;
  }

  const twin = others.find(({ reading }) => reading.kind === "read" && isSameMachine(reading.facts, facts));
  if (twin) return `is the same machine as at ${twin.node.address}, the address of ${twin.node.name}`;

  const isVirtual = nodes.some(
    ({ reading }) => reading.kind === "read" && reading.facts.virtualAddresses.includes(node.address),
  );
  return isVirtual ? "is the current holder of the cluster's virtual IP" : undefined;
}

/**
 * Describes how the machine differs from the settings.
 *
 * A reset can't be undone, so the name must match. An IP address must match too, if Kubernetes lists any for the Node.
 */
function describeMismatch(
  node: Node,
  facts: NodeFacts,
  kubernetesNode: KubernetesNode | undefined,
): string | undefined {
  const names = [facts.hostname, facts.kubernetesName, kubernetesNode?.name];
  if (!names.map(firstLabel).includes(firstLabel(node.name))) return `is named ${facts.hostname}`;

  const isIpAddress = /^[\d.]+$|:/.test(node.address);
  if (!isIpAddress || !kubernetesNode?.addresses.length || hasAddress(kubernetesNode, node.address)) return undefined;
  return `has the address ${kubernetesNode.addresses.join(" and ")} in Kubernetes`;
}

/** Returns the first label of a hostname in lower case: `m01` of `M01.lan`. */
export const firstLabel = (name: string | undefined): string | undefined => name?.split(".")[0]?.toLowerCase();

/** Compares a hostname with a node's name, ignoring case. A short name matches its fully qualified form. */
export function matchesName(hostname: string, name: string): boolean {
  const actual = hostname.toLowerCase();
  const expected = name.toLowerCase();
  return actual === expected || actual.startsWith(`${expected}.`) || expected.startsWith(`${actual}.`);
}

function isSameMachine(a: NodeFacts, b: NodeFacts): boolean {
  if (a.etcd !== undefined && b.etcd !== undefined) return a.etcd.memberId === b.etcd.memberId;
  const hasSameBootTime = !hasRebooted(a.bootTime, b.bootTime);
  return a.hostname === b.hostname && hasSameBootTime;
}

/** Checks that the live node has the role from the repository, which permission rules and the etcd gates rely on. */
export function gateNodeRole({ node, reading }: ObservedNode): readonly GateFinding[] {
  if (reading.kind !== "read" || reading.facts.role === node.role) return [];

  const { role } = reading.facts;
  const message = `${node.name} has the role ${node.role} in the repository, but the live node reports ${role ?? "no role"}`;
  const hint =
    role === undefined
      ? "Wait until the node has booted."
      : "Correct the node's role or address in the repository. To change its role, reset the node first.";
  return [{ code: "node_role", severity: "error", message, evidence: [], hint, node: node.name }];
}
