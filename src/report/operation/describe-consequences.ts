/** Tells the approver what a destructive operation deletes or takes down. */

import type { DestroyCommand, OperationCommand } from "../../chatops/command.ts";
import { nameToConfirm } from "../../chatops/command-table.ts";
import { podTitle, whyRemaining } from "../../health/drained-pods.ts";
import { etcdOf, quorumOf } from "../../health/etcd-members.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import { plural, shortList } from "../../shared/plain-text.ts";

/**
 * Lists what the cluster loses with a node that is reset or shut down.
 *
 * Empty for other operations. The caller must redact the result.
 */
export function describeConsequences(command: OperationCommand, observation: ClusterObservation): readonly string[] {
  if (command.name !== "reset" && command.name !== "shutdown") return [];

  // The node may be given as `<cluster>/<node>`.
  const name = command.node.slice(command.node.indexOf("/") + 1);
  const node = observation.nodes.find((observed) => observed.node.name === name);
  if (node === undefined) return [];

  const leavesEtcd = command.name === "reset";
  return [
    ...describeDestruction(command),
    ...etcdConsequences(node, observation, leavesEtcd),
    ...podConsequences(node, observation),
    ...addressConsequences(node),
  ];
}

/** Lists the consequences that follow from the command alone. */
export function describeDestruction(command: DestroyCommand): readonly string[] {
  const name = nameToConfirm(command, "the cluster");
  const overwrites = `Installing Talos overwrites a disk of the new ${name}.`;

  switch (command.name) {
    case "bootstrap":
      return ["Installing Talos overwrites a disk of each machine in maintenance mode."];
    case "reset-cluster":
      return ["Wipes all nodes: their configs, etcd and the pods' local data."];
    case "restore":
      return ["Replaces etcd with the snapshot, and wipes EPHEMERAL on control plane nodes without an ETCD partition."];
    case "join":
      return [overwrites];
    case "replace":
      return [`Removes the old ${name} from etcd and Kubernetes.`, overwrites];
    case "reset":
      return describeReset(command, name);
    case "shutdown":
      return [`${name} stays off until you power it on again.`];
    default:
      return command satisfies never;
  }
}

/**
 * Describes a reset. Without `reboot`, the node shuts down, and without a config, it boots into maintenance mode.
 * See Talos v1.13.9, internal/app/machined/pkg/{runtime/v1alpha1/v1alpha1_sequencer,controllers/config/acquire}.go.
 */
function describeReset(
  { partitions, reboot }: Extract<OperationCommand, { name: "reset" }>,
  name: string,
): readonly string[] {
  return [
    `Wipes ${partitions.length === 1 ? "partition" : "partitions"} ${partitions.join(", ")} on ${name}.`,
    ...(partitions.includes("EPHEMERAL")
      ? ["Wiping EPHEMERAL deletes the pods' local data: host paths, local volumes and container images."]
      : []),
    ...(partitions.includes("STATE")
      ? [`Wiping STATE deletes the machine config: ${name} comes back in maintenance mode, without a role.`]
      : []),
    ...(partitions.includes("STATE") && reboot
      ? [
          `${name} will then request an address from DHCP. If the address changes, add it to maintenanceAddresses in the settings.`,
        ]
      : []),
    ...(reboot ? [] : [`${name} halts afterwards.`]),
  ];
}

function etcdConsequences(
  { node }: ObservedNode,
  { nodes }: ClusterObservation,
  leavesEtcd: boolean,
): readonly string[] {
  if (node.role !== "controlplane") return [];

  const members = nodes.map((one) => etcdOf(one)?.members).find((list) => list !== undefined);
  const voters = members?.filter(({ isLearner }) => !isLearner).length;
  if (voters === undefined) return ["It is a control plane node, and the etcd members could not be read."];

  const remaining = voters - 1;
  const quorum = quorumOf(leavesEtcd ? remaining : voters);
  const spare = remaining - quorum;

  const tolerance = spare === 0 ? "it can't tolerate another failure" : `it tolerates ${plural(spare, "more failure")}`;
  const change = leavesEtcd
    ? `goes from ${plural(voters, "member")} to ${remaining}`
    : `runs on ${remaining} of ${voters} members`;
  return [`etcd ${change}: ${spare < 0 ? "it loses quorum and the Kubernetes API stops" : tolerance}.`];
}

function podConsequences(observed: ObservedNode, observation: ClusterObservation): readonly string[] {
  const { kubernetes } = observation;
  if (kubernetes.kind === "problem") return ["Its pods are unknown: the Kubernetes API could not be read."];

  const name = factsIn(observation, observed.node.name)?.kubernetesName ?? observed.node.name;
  const pods = kubernetes.facts.pods.filter((pod) => pod.node === name && whyRemaining(pod) === undefined);
  if (pods.length === 0) return [];

  const orphans = pods.filter(({ owner }) => owner === undefined).map(podTitle);
  return [
    `${plural(pods.length, "pod")} will be removed from ${observed.node.name}.`,
    ...(orphans.length === 0
      ? []
      : [`These pods have no controller and won't be recreated: ${shortList(orphans, 5)}.`]),
  ];
}

function addressConsequences({ reading }: ObservedNode): readonly string[] {
  const addresses = reading.kind === "read" ? reading.facts.virtualAddresses : [];
  return addresses.length === 0 ? [] : [`It holds ${addresses.join(", ")}, which moves to another control plane node.`];
}
