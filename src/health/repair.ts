/**
 * A *repair* is a change to a reachable but unhealthy node. Repairs run first, and aren't blocked by the node's faults.
 */

import type { Node } from "../desired/cluster/cluster.ts";
import { presentIn } from "./absent-workers.ts";
import { isApiDown } from "./api-outage.ts";
import { etcdSources, etcdStateOf } from "./etcd-members.ts";
import { isFailing } from "./etcd-state.ts";
import { asWarning, errorsOf, type GateCode, type GateFinding } from "./gate.ts";
import { gateEtcdLoss } from "./gates/gate-etcd-loss.ts";
import { gateNodeHealth } from "./gates/gate-node-health.ts";
import type { OperationIntent } from "./intent.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import type { ClusterObservation } from "./observation.ts";
import { requireConsent } from "./require-consent.ts";

/** Lists the unhealthy nodes that are booting or running. An unreachable node can't be repaired. */
export function findUnhealthyNodes(observation: ClusterObservation): readonly string[] {
  return [...new Set(findHealthErrors(observation).flatMap(({ node }) => node ?? []))];
}

function findHealthErrors(observation: ClusterObservation): readonly GateFinding[] {
  const idle = observation.nodes.filter(
    ({ reading }) => reading.kind === "read" && ["booting", "running"].includes(reading.facts.stage),
  );
  return errorsOf(gateNodeHealth(idle, observation));
}

/**
 * Checks whether the node's work is a repair. An automatic revert always is. A planned repair only counts
 * while the node is unhealthy, so a node that has recovered since the plan has to pass all gates.
 */
export function isRepair(observation: ClusterObservation, name: string, intent: OperationIntent): boolean {
  const isPlannedRepair = intent.repairs?.includes(name) === true;
  return isAutomaticRevertOf(name, intent) || (isPlannedRepair && findUnhealthyNodes(observation).includes(name));
}

/** Checks whether the operation is restoring the node's previous config, after its own change failed there. */
export function isAutomaticRevertOf(name: string, { nodes }: OperationIntent): boolean {
  return nodes.some(({ node, isAutomaticRevert }) => isAutomaticRevert && node.name === name);
}

/** Checks that evicted pods can terminate. That needs the Kubernetes API and the node's kubelet. */
export function canDrain({ nodes, kubernetes }: ClusterObservation, name: string): boolean {
  const observed = nodes.find(({ node }) => node.name === name);
  if (observed?.reading.kind !== "read") return false;

  const hasKubelet = observed.reading.facts.services.some(({ id, healthy }) => id === "kubelet" && healthy);
  return hasKubelet && findKubernetesNode(observed, kubernetes)?.ready === true;
}

const unhealthyCodes: ReadonlySet<GateCode> = new Set([
  "kubernetes_unreadable",
  "node_not_ready",
  "node_unreachable",
  "services_unhealthy",
]);

const etcdOutageCodes: ReadonlySet<GateCode> = new Set(["etcd_quorum_lost", "etcd_unreadable"]);

/**
 * Turns the errors that must not block a repair into warnings, which the operation doesn't wait for. The gates that
 * protect etcd's quorum stay errors, unless the only member is down already.
 *
 * @param changing the nodes about to be changed, which still have to be reachable and idle
 */
export function tolerateForRepair(
  findings: readonly GateFinding[],
  observation: ClusterObservation,
  changing: readonly string[],
): readonly GateFinding[] {
  const repairable = findUnhealthyNodes(observation);
  const isTolerated = ({ code, node = "" }: GateFinding) => {
    // An API that is down has no uptime to lose, and a budget doesn't matter on a node that can't be drained.
    if (code === "downtime_not_accepted") return isApiDown(observation);
    if (code === "budget_blocks_drain") return !canDrain(observation, node);
    if (code === "drain_without_target") return true;
    // The other tool may be waiting for the very node that needs the repair.
    if (code === "upgrader_at_work" || code === "upgrader_unreadable") return true;
    if (etcdOutageCodes.has(code)) return isSoleMemberDown(observation);
    if (!unhealthyCodes.has(code)) return false;
    // A node that has a health error but isn't repairable is unreachable or busy, so it can't be changed.
    return !changing.includes(node) || repairable.includes(node);
  };
  return findings.map((finding) => (isTolerated(finding) ? { ...asWarning(finding), isAwaited: undefined } : finding));
}

/**
 * Like `tolerateForRepair`, but for a revert on a healthy node.
 *
 * A healthy node has more to lose, so unreachable nodes, a Kubernetes API outage and other upgraders stay errors.
 */
export function tolerateForRevert(
  findings: readonly GateFinding[],
  observation: ClusterObservation,
): readonly GateFinding[] {
  const unhealthy = findUnhealthyNodes(observation);
  const isTolerated = ({ code, node = "" }: GateFinding) => {
    if (code === "drain_without_target") return true;
    if (code === "workers_unavailable") return unhealthy.length > 0;
    return unhealthyCodes.has(code) && unhealthy.includes(node);
  };
  return findings.map((finding) => (isTolerated(finding) ? asWarning(finding) : finding));
}

/**
 * Checks that etcd has failed on the only control plane node. There is no quorum to lose then, and no snapshot to take.
 */
export function isSoleMemberDown(observation: ClusterObservation): boolean {
  const [only, ...others] = observation.nodes.filter(({ node }) => node.role === "controlplane");
  if (only === undefined || others.length > 0 || etcdSources([only]).length > 0) return false;

  return isFailing(etcdStateOf(only)) && observation.kubernetes.kind === "problem";
}

/**
 * Requires consent to apply a config to a healthy etcd member that is needed for the quorum.
 *
 * For example, m01 has been unreachable since a new config was applied. The same config needs no reboot on m02, so the
 * usual gates would only warn. But if the config disconnects m02 as well, only one of three members is left.
 */
export function gateLastMembers(
  { nodes }: ClusterObservation,
  node: Node,
  intent: OperationIntent,
): readonly GateFinding[] {
  const message = `An etcd member is already down, so etcd loses its quorum if the new config breaks ${node.name}`;
  return gateEtcdLoss(nodes, { node, disrupts: false, drains: false, leavesEtcd: false }, intent)
    .filter((finding) => finding.code === "etcd_quorum" && finding.node === node.name)
    .map((finding) => requireConsent("unhealthy-nodes", { ...finding, message }, intent.consents));
}

/** The advice for a problem that a change may have caused. Reuse it, so that `withRevertHint` doesn't repeat it. */
export const revertHint = "If a commit caused this, revert it and run `sync`.";

/** Requires consent to apply a config to healthy nodes while another is unhealthy, as the config may be the cause. */
export function gateSpread(cluster: ClusterObservation, { consents, absent }: OperationIntent): readonly GateFinding[] {
  const observation = { ...cluster, nodes: presentIn(cluster.nodes, absent) };
  const unhealthy = findUnhealthyNodes(observation);
  if (unhealthy.length === 0) return [];

  const verb = consents.allow?.includes("unhealthy-nodes") ? "will" : "won't";
  const finding = {
    code: "node_damaged" as const,
    message: `Healthy nodes ${verb} be updated while ${unhealthy.join(", ")} ${unhealthy.length === 1 ? "is" : "are"} unhealthy`,
    evidence: findHealthErrors(observation).flatMap(({ evidence }) => evidence),
    hint: `${revertHint} If the config is the cause, applying it would break the healthy nodes too.`,
  };
  return [requireConsent("unhealthy-nodes", finding, consents)];
}
