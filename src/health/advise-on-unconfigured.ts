/** Chooses the next step for a node in maintenance mode, from what the cluster still knows about that node. */
import type { Node } from "../desired/cluster/cluster.ts";
import { findEtcdOutage } from "./etcd-outage.ts";
import type { GateFinding } from "./gate.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import { memberOf } from "./member-of.ts";
import type { ClusterObservation } from "./observation.ts";

export interface UnconfiguredAdvice {
  /** The command that installs the node. Undefined if the cluster has to be repaired or read first. */
  readonly command?: "join" | "replace";
  /** What is known about the node, then what to do. It has no text from the cluster. */
  readonly hint: string;
}

/**
 * Recommends `replace` if etcd or Kubernetes still lists the node's old machine, and `join` if neither does.
 *
 * Both commands need etcd and Kubernetes, so neither is recommended unless both can be read. The advice to replace is
 * conditional, because a machine with an intact disk is in maintenance mode too if it boots from the network.
 *
 * @param observation has to include all control plane nodes
 */
export function adviseOnUnconfigured(node: Node, observation: ClusterObservation): UnconfiguredAdvice {
  const { nodes, kubernetes } = observation;
  const { name } = node;

  const outage = findEtcdOutage(nodes);
  if (outage !== undefined) return { hint: adviseOnOutage(outage, observation) };

  const isMember = node.role === "controlplane" && memberOf(observation, node) !== undefined;
  if (kubernetes.kind === "problem") {
    const state = isMember ? "It is still an etcd member, but can't be replaced" : "Its Node can't be looked up";
    return { hint: `${state} while the Kubernetes API is unreadable. Restore access to the API, then run \`health\`.` };
  }

  const hasNodeObject = findKubernetesNode({ node, reading: { kind: "maintenance" } }, kubernetes) !== undefined;
  if (!isMember && !hasNodeObject) {
    return { command: "join", hint: `It isn't part of the cluster. To add it, run \`join ${name}\`.` };
  }

  const state = isMember ? "It is still an etcd member" : "Kubernetes still has its Node";
  return {
    command: "replace",
    hint: `${state}. If you have replaced or wiped its system disk, run \`replace ${name} --confirm ${name}\`. Otherwise, check its address and boot order.`,
  };
}

function adviseOnOutage({ code, message, hint }: GateFinding, { nodes }: ClusterObservation): string {
  // A call through an endpoint in maintenance mode makes the node behind it look unconfigured too.
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  if (controlPlanes.every(({ reading }) => reading.kind === "maintenance")) {
    return "No control plane node with a config was found. If one is running, add it to the talosconfig's endpoints. Otherwise, run `restore <snapshot>` to recover the cluster, or `bootstrap` to build a new one.";
  }

  if (code === "etcd_unreadable")
    return `Whether it was in the cluster is unknown, because etcd can't be read. ${hint}`;
  return `${message}, so the node can't be added yet. ${hint}`;
}
