/** The gates for one node. They run for the plan, before the node is processed, and right before it goes down. */

import type { Node } from "../../desired/cluster/cluster.ts";
import { presentIn } from "../absent-workers.ts";
import { isApiDown } from "../api-outage.ts";
import { etcdMembers, seesLeader } from "../etcd-members.ts";
import { withoutSpaceAlarm } from "../etcd-space.ts";
import { asWarning, type GateFinding } from "../gate.ts";
import type { NodeIntent, OperationIntent } from "../intent.ts";
import type { ClusterObservation, MachineStage, ObservedNode } from "../observation.ts";
import { factsIn } from "../observe-cluster.ts";
import { gateBootEntries } from "./gate-boot-entries.ts";
import { gateDrain } from "./gate-drain.ts";
import { gateDrainTarget } from "./gate-drain-target.ts";
import { gateEtcdHealth } from "./gate-etcd-health.ts";
import { gateEtcdLoss } from "./gate-etcd-loss.ts";
import { gateIdentity, gateNodeRole } from "./gate-identity.ts";
import { gateImageChange } from "./gate-images.ts";
import { gateApiRestart, gateKubernetesApi } from "./gate-kubernetes.ts";
import { gateNodeHealth, gateUnlistedNodes } from "./gate-node-health.ts";
import { gateUpgraderWork } from "./gate-upgraders.ts";
import { gateTalosVersion } from "./gate-versions.ts";
import { gateWorkerLimit } from "./gate-worker-limit.ts";

/**
 * Runs all gates for the work on one node.
 *
 * Needs an observation of all nodes. A node that isn't in the intent is treated like a drained reboot.
 */
export function gateNode(
  rawObservation: ClusterObservation,
  node: Node,
  intent: OperationIntent,
): readonly GateFinding[] {
  const reboot = { node, disrupts: true, drains: true, leavesEtcd: false };
  const planned: NodeIntent = intent.nodes.find((candidate) => candidate.node.name === node.name) ?? reboot;
  // A defragmentation is the repair for the NOSPACE alarm.
  const observation = planned.pausesEtcd
    ? { ...rawObservation, nodes: withoutSpaceAlarm(rawObservation.nodes) }
    : rawObservation;
  const observed = observation.nodes.find((candidate) => candidate.node.name === node.name);
  if (observed === undefined) return [unobserved(node)];

  const facts = factsIn(observation, node.name);
  const findings = [
    ...gateIdentity(observation, observed, intent),
    ...gateNodeRole(observed),
    ...gatePlannedNode(observation, observed, planned, intent),
    ...gateApiRestart(observation, planned),
  ];
  const changesCluster = intent.traits.lock !== "none";
  if (changesCluster) findings.push(...gateUpgraderWork(observation, intent.consents));
  if (facts) {
    if (planned.target) findings.push(...gateTalosVersion(observation, observed, facts, planned.target, intent));
    findings.push(...gateBootEntries(facts, planned, intent), ...gateImageChange(facts, planned, intent.consents));
  }

  if (planned.disrupts) return [...findings, ...gateDisruption(observation, observed, planned, intent)];
  // A member without a leader has no quorum to lose during an outage, and new settings may be its repair.
  const isMemberLost = !seesLeader(observed) && isApiDown(observation);
  const stopsMember = planned.pausesEtcd || (planned.restartsEtcd && !isMemberLost);
  if (stopsMember) return [...findings, ...gateEtcdLoss(observation.nodes, planned, intent)];
  return [...findings, ...gateLiveApply(observation, planned, intent)];
}

/** Checks that the rest of the cluster can tolerate the node going down. */
function gateDisruption(
  observation: ClusterObservation,
  observed: ObservedNode,
  planned: NodeIntent,
  intent: OperationIntent,
): readonly GateFinding[] {
  const others = observation.nodes.filter((other) => other.node.name !== planned.node.name);
  // A worker has no etcd member, but its pods can't be scheduled elsewhere without a healthy etcd.
  const etcd =
    planned.node.role === "controlplane"
      ? gateEtcdLoss(observation.nodes, planned, intent)
      : gateEtcdHealth(observation.nodes);
  const healthOfOthers = gateNodeHealth(presentIn(others, intent.absent), observation);

  return [
    ...etcd,
    ...gateWorkerLimit(healthOfOthers, observation, planned, intent),
    ...gateUnlistedNodes(observation),
    ...gateKubernetesApi(observation, intent.consents.withoutLock ? "warning" : "error"),
    ...(planned.drains ? gateDrainTarget(observation, observed, intent) : []),
    ...(planned.drains ? gateDrain(observation, observed, planned, intent.consents.drain) : []),
  ];
}

/**
 * Warns if etcd couldn't tolerate losing a node whose config is applied without a reboot.
 *
 * A config can disconnect a node from the network. This is only a warning, because the config could also be a repair.
 */
function gateLiveApply({ nodes }: ClusterObservation, planned: NodeIntent, intent: OperationIntent) {
  if (!intent.traits.appliesConfig) return [];

  const isAboutLoss = ({ code }: GateFinding) =>
    ["etcd_no_leader", "etcd_quorum", "etcd_quorum_lost", "etcd_split", "etcd_two_members"].includes(code);
  return gateEtcdLoss(nodes, planned, intent).filter(isAboutLoss).map(asWarning);
}

function unobserved(node: Node): GateFinding {
  const message = `${node.name} was not observed`;
  return { code: "node_unreachable", severity: "error", message, evidence: [], node: node.name };
}

/**
 * The stages in which a node is busy with a sequence, such as an upgrade. Talos runs one sequence at a time.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_priority_lock.go.
 */
const busyStages: ReadonlySet<MachineStage> = new Set([
  "installing",
  "rebooting",
  "resetting",
  "shutting down",
  "upgrading",
]);

/** Checks that the node to change is reachable and idle. It may be unhealthy, because the operation may repair it. */
function gatePlannedNode(
  observation: ClusterObservation,
  observed: ObservedNode,
  planned: NodeIntent,
  { traits }: OperationIntent,
): readonly GateFinding[] {
  const isBusy = observed.reading.kind === "read" && busyStages.has(observed.reading.facts.stage);
  const isFatal = ({ code }: GateFinding) => code === "node_unreachable" || (code === "node_not_ready" && isBusy);

  const findings = gateNodeHealth([observed], observation).map((finding): GateFinding => {
    if (isFatal(finding)) return { ...finding, severity: "error" };
    return asWarning(finding);
  });
  if (traits.needsHealthyMember?.(planned)) findings.push(...gateEtcdMember(observation, observed));
  if (planned.disrupts && !traits.appliesConfig) findings.push(...gateStaged(observed));
  return findings;
}

function gateEtcdMember({ nodes }: ClusterObservation, { node }: ObservedNode): readonly GateFinding[] {
  const problem = etcdMembers(nodes).find((member) => member.node?.name === node.name)?.problem;
  if (problem === undefined) return [];

  const message = `etcd on ${node.name} is unhealthy`;
  const hint = "Fix etcd first.";
  const evidence = [`${node.name}: ${problem}`];
  return [{ code: "services_unhealthy", severity: "error", message, evidence, hint, node: node.name }];
}

function gateStaged({ node, reading }: ObservedNode): readonly GateFinding[] {
  if (reading.kind !== "read" || !reading.facts.stagedConfig) return [];

  const message = `${node.name} has a different config on disk, which becomes active when it reboots`;
  const evidence = [`${node.name}: the config on disk isn't the active one`];
  const hint = "Run `diff` first to compare them.";
  return [{ code: "staged_config", severity: "warning", message, evidence, hint, node: node.name }];
}
