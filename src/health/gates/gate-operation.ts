/** The gates for a whole operation. They run before the approval, and again under the lock. */
import { etcdMembers } from "../etcd-members.ts";
import { errorsFirst, type GateFinding } from "../gate.ts";
import type { NodeIntent, OperationIntent } from "../intent.ts";
import type { ClusterObservation, ObservedNode } from "../observation.ts";
import { gateNode } from "./gate-node.ts";

/** Checks each node in order, against the cluster as the nodes before it will leave it. */
export function gateOperation(observation: ClusterObservation, intent: OperationIntent): readonly GateFinding[] {
  let predicted = observation;
  const findings: GateFinding[] = [...(intent.traits.gate?.(observation, intent) ?? [])];
  for (const planned of intent.nodes) {
    findings.push(...gateNode(predicted, planned.node, intent));
    predicted = predictAfter(predicted, planned);
  }

  const unique = new Map(
    findings.map((finding) => [`${finding.severity} ${finding.code} ${finding.message}`, finding]),
  );
  return errorsFirst([...unique.values()]);
}

/** Predicts the cluster after a node's work. A node that leaves etcd is removed. One that stays down is unreachable. */
function predictAfter(observation: ClusterObservation, planned: NodeIntent): ClusterObservation {
  const { node, leavesEtcd, staysAway = false } = planned;
  const member = leavesEtcd ? etcdMembers(observation.nodes).find((view) => view.node?.name === node.name) : undefined;
  if (!staysAway && member === undefined) return observation;

  const nodes = observation.nodes.flatMap((observed) => {
    if (observed.node.name !== node.name) return [withoutMember(observed, member?.id)];
    return leavesEtcd ? [] : [asUnreachable(observed)];
  });
  return { ...observation, nodes };
}

function asUnreachable({ node }: ObservedNode): ObservedNode {
  return { node, reading: { kind: "problem", problem: { kind: "unreachable", message: "will be down by then" } } };
}

function withoutMember(observed: ObservedNode, id: string | undefined): ObservedNode {
  const { node, reading } = observed;
  if (id === undefined || reading.kind !== "read" || reading.facts.etcd?.members === undefined) return observed;

  const { etcd } = reading.facts;
  const members = reading.facts.etcd.members.filter((member) => member.id !== id);
  return { node, reading: { kind: "read", facts: { ...reading.facts, etcd: { ...etcd, members } } } };
}
