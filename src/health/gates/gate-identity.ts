import type { Node } from "../../cluster/cluster.ts";
import type { GateFinding } from "../gate.ts";
import type { OperationIntent } from "../intent.ts";
import { findKubernetesNode, hasAddress } from "../kubernetes-objects.ts";
import { hasRebooted } from "../node-state.ts";
import type { ClusterObservation, KubernetesNode, NodeFacts, ObservedNode } from "../observation.ts";

/** Catches a wrong address in the settings. A node can have any hostname, except the name of another node. */
export function gateIdentity(
  { nodes, kubernetes }: ClusterObservation,
  observed: ObservedNode,
  { traits }: OperationIntent,
): readonly GateFinding[] {
  const { node, reading } = observed;
  if (reading.kind !== "read") return [];
  const others = nodes.filter((one) => one.node.name !== node.name);
  const { facts } = reading;
  const found = matchesName(facts.hostname, node.name)
    ? undefined
    : others.find((other) => matchesName(facts.hostname, other.node.name));
  const twin = others.find(({ reading: other }) => other.kind === "read" && isSame(other.facts, facts));
  const holder = nodes.find(
    ({ reading: one }) => one.kind === "read" && one.facts.virtualAddresses.includes(node.address),
  );
  const what =
    (found && `is ${found.node.name}`) ??
    (twin && `is the same machine as at ${twin.node.address}, the address of ${twin.node.name}`) ??
    (holder && "is the current holder of the cluster's virtual IP") ??
    (traits.removesNode ? describeMismatch(node, facts, findKubernetesNode(observed, kubernetes)) : undefined);
  if (what === undefined) return [];
  const message = `${node.name}: the machine at ${node.address} ${what}`;
  const evidence = [`${node.address} has the hostname ${facts.hostname}`];
  const hint = "Correct the node's address in the settings or in its config.";
  return [{ code: "node_identity", severity: "error", message, evidence, hint, node: node.name }];
}

/** A reset can't be undone, so both the name and the address must match. */
function describeMismatch(node: Node, facts: NodeFacts, known: KubernetesNode | undefined): string | undefined {
  const names = [facts.hostname, facts.kubernetesName, known?.name];
  if (!names.map(firstLabel).includes(firstLabel(node.name))) return `is named ${facts.hostname}`;

  const isIpAddress = /^[\d.]+$|:/.test(node.address);
  if (!isIpAddress || !known?.addresses.length || hasAddress(known, node.address)) return undefined;
  return `has the address ${known.addresses.join(" and ")} in Kubernetes`;
}

/** `m01` of `M01.lan`. */
export const firstLabel = (name: string | undefined): string | undefined => name?.split(".")[0]?.toLowerCase();

/** A short name matches its fully qualified form. */
export function matchesName(hostname: string, name: string): boolean {
  const [called, named] = [hostname.toLowerCase(), name.toLowerCase()];
  return called === named || called.startsWith(`${named}.`) || named.startsWith(`${called}.`);
}

function isSame(a: NodeFacts, b: NodeFacts): boolean {
  if (a.etcd !== undefined && b.etcd !== undefined) return a.etcd.memberId === b.etcd.memberId;
  return a.hostname === b.hostname && !hasRebooted(a.bootTime, b.bootTime);
}

/** Permission rules and the etcd gates use the role from the repository, so the live node has to confirm it. */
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
