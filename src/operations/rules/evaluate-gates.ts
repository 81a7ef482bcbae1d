/** Runs a node's gates, and decides whether its work proceeds, waits or is refused. */

import type { Node, OperationSettings } from "../../desired/cluster/cluster.ts";
import { isApiDown } from "../../health/api-outage.ts";
import { errorsFirst, errorsOf, type GateFinding } from "../../health/gate.ts";
import { gateNode } from "../../health/gates/gate-node.ts";
import { type OperationIntent, rollsOutConfig } from "../../health/intent.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import {
  gateLastMembers,
  gateSpread,
  isAutomaticRevertOf,
  isRepair,
  tolerateForRepair,
  tolerateForRevert,
} from "../../health/repair.ts";
import { hasLeftEtcd } from "../state/node-attempt.ts";
import type { Reason } from "../state/operation.ts";
import type { NodeRecord } from "../state/operation-record.ts";
import { obstacleOf } from "./obstacles.ts";
import type { Wait } from "./rollout.ts";

export type GateResult =
  | { readonly kind: "go" }
  | { readonly kind: "wait"; readonly waits: readonly Wait[] }
  | { readonly kind: "refuse"; readonly reason: Reason };

export interface GateInputs {
  readonly cluster: ClusterObservation;
  readonly intent: OperationIntent;
  readonly settings: OperationSettings;
  /** The names of the nodes that are changing. Their own steps monitor their health. */
  readonly underWay: readonly string[];
  readonly formerPodHosts: OperationIntent["formerPodHosts"];
  /** The work applies a commit that reverts an earlier operation's failed change. Compare `isAutomaticRevertOf`. */
  readonly isGitRevert?: boolean;
  /** The node's journal entries, which show whether the node has already left etcd. */
  readonly entries: readonly (NodeRecord | undefined)[];
}

/** Evaluates a node's gates, before its work starts and again right before the node goes down. */
export function evaluateGates(
  node: Node,
  { cluster, intent, settings, underWay, formerPodHosts, entries, isGitRevert }: GateInputs,
): GateResult {
  const removedMembers = entries.some(hasLeftEtcd) ? [node.name] : intent.removedMembers;
  const workerLimit = { maxUnavailable: settings.maxUnavailable, topologyKey: settings.topologyKey };
  const current = { ...intent, workerLimit, underWay, removedMembers, formerPodHosts };
  if (isRepair(cluster, node.name, intent)) return toGateResult(errorsOf(runRepairGates(cluster, node, current)));
  if (isGitRevert) return toGateResult(errorsOf(runGitRevertGates(cluster, node, current)));
  return toGateResult(errorsOf(runNormalGates(cluster, node, current)));
}

/** Converts gate errors to a result: `wait` if every error is an obstacle, which may clear, and otherwise `refuse`. */
export function toGateResult(errors: readonly GateFinding[]): GateResult {
  if (errors.length === 0) return { kind: "go" };

  const waits: Wait[] = [];
  for (const { code, message, hint, evidence } of errors) {
    const obstacle = obstacleOf({ code });
    if (obstacle === undefined) return { kind: "refuse", reason: refusalOf(errorsFirst(errors)) };

    const onlyFact = evidence.length === 1 ? evidence[0] : undefined;
    waits.push({ obstacle, message, hint, evidence: onlyFact });
  }
  return { kind: "wait", waits };
}

function refusalOf(errors: readonly GateFinding[]): Reason {
  return { code: "gate_refused", message: errors.map(({ message }) => message).join("; and "), hint: errors[0]?.hint };
}

/**
 * Runs the gates for a planned repair or an automatic revert, whose change may fix the unhealthy nodes.
 *
 * For example, a bad config has broken the kubelets of m01 and m02, and a sync brings the fix. m01 is a repair, so the
 * errors about both broken nodes become warnings.
 */
function runRepairGates(observation: ClusterObservation, node: Node, intent: OperationIntent): readonly GateFinding[] {
  const findings = gateNode(observation, node, intent);
  // An unreachable API stays an error unless it is down for everyone, because another process could acquire the lock.
  const unconfirmedOutage = findings.filter(({ code }) => code === "kubernetes_unreadable" && !isApiDown(observation));
  const tolerable = findings.filter((finding) => !unconfirmedOutage.includes(finding));
  // Any config but that of an automatic revert may be what broke a missing etcd member.
  const quorum = isAutomaticRevertOf(node.name, intent) ? [] : gateLastMembers(observation, node, intent);
  return [...tolerateForRepair(tolerable, observation, [node.name]), ...unconfirmedOutage, ...quorum];
}

/** Runs the gates for a Git revert. Unhealthy nodes are tolerated, as a previous value can't spread the failure. */
function runGitRevertGates(
  observation: ClusterObservation,
  node: Node,
  intent: OperationIntent,
): readonly GateFinding[] {
  const findings = tolerateForRevert(gateNode(observation, node, intent), observation);
  return errorsOf(findings).length > 0 ? findings : gateLastMembers(observation, node, intent);
}

/** Runs the gates for any other work. A new config also waits for unhealthy nodes, because it may have broken them. */
function runNormalGates(observation: ClusterObservation, node: Node, intent: OperationIntent): readonly GateFinding[] {
  const findings = gateNode(observation, node, intent);
  if (!rollsOutConfig(intent) || errorsOf(findings).length > 0) return findings;

  // Until its work starts, the node's own health counts too, because a node with a hung kubelet can't be drained.
  const idle = observation.nodes.filter(({ node: { name } }) => !intent.underWay?.includes(name));
  return [...gateSpread({ ...observation, nodes: idle }, intent), ...gateLastMembers(observation, node, intent)];
}
