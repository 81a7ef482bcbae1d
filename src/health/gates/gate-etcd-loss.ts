import type { Node } from "../../desired/cluster/cluster.ts";
import { describeMember, etcdMembers, quorumOf } from "../etcd-members.ts";
import { findEtcdOutage } from "../etcd-outage.ts";
import { damagedMemberHint } from "../etcd-repair.ts";
import type { GateFinding } from "../gate.ts";
import type { NodeIntent, OperationIntent } from "../intent.ts";
import type { ObservedNode } from "../observation.ts";
import { gateEtcdHealth } from "./gate-etcd-health.ts";

/**
 * Checks that etcd keeps its quorum without a node. Talos doesn't check this for reboots, or for upgrades since 1.13.
 * See Talos v1.13.9, internal/app/lifecycle/lifecycle.go.
 */
export function gateEtcdLoss(
  nodes: readonly ObservedNode[],
  planned: NodeIntent,
  intent: OperationIntent,
): readonly GateFinding[] {
  if (planned.node.role !== "controlplane") return [];

  const healthFindings = gateEtcdHealth(nodes);
  const members = etcdMembers(nodes);
  const { name } = planned.node;
  // If we have already removed the node's member, only the remaining members have to be healthy.
  const wasRemoved = intent.removedMembers?.includes(name) && !members.some(({ node }) => node?.name === name);
  if (wasRemoved) return gateEtcdHealth(nodes.filter(({ node }) => node.name !== name));

  // In both of these cases, the health findings already contain an error, and there is no vote to lose.
  const isLearner = members.some((member) => member.isLearner && member.node?.name === name);
  if (isLearner || findEtcdOutage(nodes) !== undefined) return healthFindings;

  return [...healthFindings, ...gateRemainingQuorum(nodes, planned, intent)];
}

function gateRemainingQuorum(
  nodes: readonly ObservedNode[],
  planned: NodeIntent,
  intent: OperationIntent,
): readonly GateFinding[] {
  const { node, leavesEtcd } = planned;
  const voters = etcdMembers(nodes).filter((member) => !member.isLearner);
  if (voters.length <= 1) return leavesEtcd ? [lastMemberError(node)] : gateDowntime(planned, intent);

  const evidence = voters.map(describeMember);
  if (voters.length === 2) {
    const message = `etcd has two voting members: without ${node.name} it has no quorum`;
    const hint = "Add a third control plane node first.";
    return [{ code: "etcd_two_members", severity: "error", message, evidence, hint, node: node.name }];
  }

  const remaining = voters.filter((member) => member.node?.name !== node.name && member.problem === undefined).length;
  const needed = quorumOf(voters.length);
  if (remaining < needed) {
    const message = `Without ${node.name}, etcd would have ${remaining} of ${voters.length} members, but quorum requires ${needed}`;
    const hint = damagedMemberHint(nodes) ?? "Bring the other members back first.";
    return [{ code: "etcd_quorum", severity: "error", message, evidence, hint, node: node.name }];
  }

  const losesRedundancy = leavesEtcd && remaining <= quorumOf(voters.length - 1);
  return losesRedundancy ? [noRedundancyWarning(node, remaining, evidence)] : [];
}

function gateDowntime(planned: NodeIntent, { traits, consents }: OperationIntent): readonly GateFinding[] {
  const { node } = planned;
  const message = `${node.name} is the only control plane node: etcd and the Kubernetes API ${describeDowntime(planned)}`;
  const evidence = [`${node.name}: 1 of 1 members`];
  if (consents.acceptDowntime)
    return [{ code: "downtime_not_accepted", severity: "info", message, evidence, node: node.name }];

  const setting = traits.hasDowntimeSetting
    ? " To allow this for every sync, set `acceptDowntime: true` in the settings."
    : "";
  const hint = `To proceed, run \`<command> --accept-downtime\`.${setting}`;
  return [{ code: "downtime_not_accepted", severity: "error", message, evidence, hint, node: node.name }];
}

function describeDowntime({ disrupts, pausesEtcd, restartsEtcd }: NodeIntent): string {
  if (pausesEtcd) return "pause during the defragmentation";
  return restartsEtcd && !disrupts ? "are down while etcd restarts" : "go down with it";
}

function lastMemberError({ name }: Node): GateFinding {
  const message = `${name} is etcd's only member: without it the cluster's data is lost`;
  return { code: "etcd_quorum", severity: "error", message, evidence: [`${name}: 1 of 1 members`], node: name };
}

function noRedundancyWarning(node: Node, remaining: number, evidence: readonly string[]): GateFinding {
  const message = `After ${node.name} leaves etcd, the remaining ${remaining} members can't survive a failure`;
  return { code: "etcd_quorum", severity: "warning", message, evidence, node: node.name };
}
