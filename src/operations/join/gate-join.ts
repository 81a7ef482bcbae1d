/** The gates before a machine joins a running cluster. */
import type { Node } from "../../desired/cluster/cluster.ts";
import { countVotes, describeMember, etcdMembers } from "../../health/etcd-members.ts";
import { findEtcdOutage } from "../../health/etcd-outage.ts";
import { damagedMemberHint } from "../../health/etcd-repair.ts";
import type { GateFinding } from "../../health/gate.ts";
import { gateQuorum } from "../../health/gates/gate-etcd-health.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { memberOf } from "../../health/member-of.ts";
import type { ClusterObservation, KubernetesNode } from "../../health/observation.ts";
import { factsIn } from "../../health/observe-cluster.ts";

/** Checks that etcd and Kubernetes can accept the node, and that its old machine no longer runs. */
export function gateJoin(observation: ClusterObservation, node: Node, replaces: boolean): readonly GateFinding[] {
  const { nodes, kubernetes } = observation;
  const outage = findEtcdOutage(nodes);
  if (outage !== undefined) return [outage];
  if (kubernetes.kind === "problem") {
    const message = `Cannot check whether ${node.name} still runs: the Kubernetes API is unreachable`;
    return [{ code: "kubernetes_unreadable", severity: "error", message, evidence: [kubernetes.problem.message] }];
  }

  return [
    ...gateOldMachine(observation, node),
    ...gateOldMember(observation, node, replaces),
    ...(node.role === "controlplane" ? gateOtherMembers(observation, node) : []),
  ];
}

/** Finds the Node object that the old machine registered. */
export function oldNodeObject({ kubernetes }: ClusterObservation, node: Node): KubernetesNode | undefined {
  // A reading without facts makes the lookup use the node's address and its name in the settings.
  return findKubernetesNode({ node, reading: { kind: "maintenance" } }, kubernetes);
}

/**
 * Refuses while the node's old machine still runs.
 *
 * Kubernetes must agree that the machine is down, because it may only be unreachable from the runner.
 */
export function gateOldMachine(observation: ClusterObservation, node: Node): readonly GateFinding[] {
  const { name, address } = node;
  const finding = { code: "node_still_running", severity: "error", evidence: [], node: name } as const;
  if (factsIn(observation, name) !== undefined) {
    const repair = damagedMemberHint(observation.nodes, name);
    const hint = repair
      ? `${repair} To replace the machine instead, power it off first.`
      : `Power the old machine off. If this is the new machine, run \`join ${name}\`.`;
    return [{ ...finding, message: `${name} is still reachable at ${address}`, hint }];
  }

  if (oldNodeObject(observation, node)?.ready !== true) return [];
  const hint = "Power the old machine off. Kubernetes notices that within a minute.";
  return [{ ...finding, message: `Kubernetes still reports ${name} as Ready`, hint }];
}

/**
 * Refuses if etcd still has a member for the node, unless `replace` removes the member.
 *
 * Talos automatically removes a member of the same name, so `join` would bypass the permission for `replace`.
 * See Talos v1.13.9, internal/app/machined/pkg/system/services/etcd.go.
 */
function gateOldMember(observation: ClusterObservation, node: Node, replaces: boolean): readonly GateFinding[] {
  const { name, role } = node;
  const member = memberOf(observation, node);
  if (member === undefined || (replaces && role === "controlplane")) return [];

  const hint =
    role === "worker" ? "Correct the node's role or address." : `Run \`replace ${name} --confirm ${name}\` instead.`;
  const evidence = [`${member.hostname} (${member.id})`];
  return [
    {
      code: "etcd_old_member",
      severity: "error",
      message: `etcd still has a member for ${name}`,
      evidence,
      hint,
      node: name,
    },
  ];
}

/**
 * Checks the quorum and the health of the other members.
 *
 * A second dead member is only a warning. As an error, it would block the replacement of both.
 */
function gateOtherMembers(observation: ClusterObservation, node: Node): readonly GateFinding[] {
  const members = etcdMembers(observation.nodes);
  const { healthy, quorum } = countVotes(members);
  if (healthy < quorum) return gateQuorum(members);

  const oldMemberId = memberOf(observation, node)?.id;
  const evidence = members.filter(({ id, problem }) => id !== oldMemberId && problem !== undefined).map(describeMember);
  if (evidence.length === 0) return [];

  const message = `etcd may not accept ${node.name} while another member is unhealthy`;
  const hint = "Repair or replace that member next. Then both nodes can join.";
  return [{ code: "etcd_degraded", severity: "warning", message, evidence, hint }];
}
