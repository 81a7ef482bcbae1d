import { etcdMembers } from "../../../health/etcd-members.ts";
import { asWarning, type GateFinding } from "../../../health/gate.ts";
import { rollsOutConfig } from "../../../health/intent.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import { canDrain, gateLastMembers, gateSpread, tolerateForRepair, tolerateForRevert } from "../../../health/repair.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";

/**
 * Adjusts a plan's findings for unhealthy nodes.
 *
 * Repairs and reverts may start despite unhealthy nodes. Any other work must still pass all gates when its turn comes.
 */
export function gateUnhealthyNodes(plan: ExecutablePlan, findings: readonly GateFinding[]): readonly GateFinding[] {
  const { intent, prepared } = plan;
  const { observation } = prepared;
  const { repairs = [] } = intent;
  const revertsWithoutRepair = Boolean(plan.nodesToRevert?.length) && repairs.length === 0;
  if (revertsWithoutRepair) return tolerateForRevert(protectQuorum(plan, findings), observation);
  if (!rollsOutConfig(intent) || prepared.nodes.every(({ unchanged }) => unchanged)) return findings;

  const withQuorum = protectQuorum(plan, findings);
  if (repairs.length === 0) return [...withQuorum, ...gateSpread(observation, intent)];
  return [describeRepair(plan, repairs), ...noteHealthyNodes(plan, repairs), ...gateRepair(plan, repairs, withQuorum)];
}

/** Turns the errors that the repair tolerates or will clear into warnings. */
function gateRepair(plan: ExecutablePlan, repairs: readonly string[], findings: readonly GateFinding[]) {
  const { observation } = plan.prepared;
  const planned = plan.intent.nodes.map(({ node }) => node.name);
  // A healthy worker goes down only after the repairs, and its own gate counts the workers again then.
  const isClearedByRepairs = (finding: GateFinding) =>
    finding.code === "workers_unavailable" || isQuorumAfterRepair(finding, observation, repairs);
  return tolerateForRepair(findings, observation, planned).map((finding) =>
    isClearedByRepairs(finding) ? asWarning(finding) : finding,
  );
}

/** Adds the gates for etcd members that stay up during their change. They replace the warnings about the same members. */
function protectQuorum({ intent, prepared }: ExecutablePlan, findings: readonly GateFinding[]) {
  const { observation, nodes } = prepared;
  const staysUp = (name: string) =>
    !intent.nodes.some(({ node, disrupts, restartsEtcd }) => node.name === name && (disrupts || restartsEtcd));
  const quorumFindings = nodes
    .filter(({ node, unchanged }) => !unchanged && staysUp(node.name))
    .flatMap(({ node }) => gateLastMembers(observation, node, intent));

  const isReplaced = ({ code, node, severity }: GateFinding) =>
    severity === "warning" && quorumFindings.some((added) => added.code === code && added.node === node);
  return [...findings.filter((finding) => !isReplaced(finding)), ...quorumFindings];
}

/**
 * Checks whether the repairs will clear this quorum finding.
 *
 * A healthy member goes down only after the repairs, and its own gate counts the votes again then.
 */
function isQuorumAfterRepair({ code, node }: GateFinding, { nodes }: ClusterObservation, repairs: readonly string[]) {
  if (code !== "etcd_quorum" || node === undefined) return false;

  const failed = etcdMembers(nodes).flatMap((member) => (member.problem ? [member.node?.name] : []));
  // A failed member that belongs to no known node can't be repaired.
  return !failed.includes(node) && failed.every((name) => name !== undefined && repairs.includes(name));
}

function describeRepair({ intent, prepared }: ExecutablePlan, repairs: readonly string[]): GateFinding {
  const skipsDrain = (name: string) => !canDrain(prepared.observation, name);
  const rebooting = intent.nodes.filter(({ node, disrupts }) => disrupts && repairs.includes(node.name));
  const undrained = rebooting.map(({ node }) => node.name).filter(skipsDrain);
  const drainNote =
    undrained.length === 0 ? "" : `. A drain can't run now, so ${undrained.join(", ")} may reboot without one`;

  return {
    code: "node_damaged",
    severity: "warning",
    message: `This is a repair: it starts with ${repairs.join(", ")}, even outside a maintenance window${drainNote}`,
    evidence: [],
  };
}

/** Says that the healthy nodes wait for the result of the repairs. A revert doesn't, as it can't spread the failure. */
function noteHealthyNodes({ intent, prepared, nodesToRevert = [] }: ExecutablePlan, repairs: readonly string[]) {
  const exempt = [...repairs, ...nodesToRevert];
  const nodes = prepared.nodes.flatMap(({ node, unchanged }) =>
    unchanged || exempt.includes(node.name) ? [] : node.name,
  );
  if (nodes.length === 0 || intent.consents.allow?.includes("unhealthy-nodes")) return [];

  const message = "Healthy nodes change only after all nodes are healthy again";
  const holds = { nodes, work: "any" } as const;
  return [{ code: "node_damaged", severity: "info", message, evidence: [], isAwaited: true, holds } as const];
}
