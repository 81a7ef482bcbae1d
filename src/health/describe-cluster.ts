import { runsSchematic } from "../talos/schematic/compare-schematics.ts";
import type { ClusterReport, EtcdReport, KubernetesReport, LockReport, NodeReport } from "./cluster-report.ts";
import { breaksBoot } from "./effects/blocking-mismatches.ts";
import type { MismatchReport } from "./effects/describe-mismatches.ts";
import {
  countVotes,
  type EtcdMemberView,
  etcdMembers,
  etcdSources,
  newestRaftIndex,
  quorumOf,
} from "./etcd-members.ts";
import { findEtcdOutage } from "./etcd-outage.ts";
import type { GateFinding } from "./gate.ts";
import type { NodeTarget } from "./intent.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import { type Condition, type ConditionType, faultsIn, nodeConditions } from "./node-conditions.ts";
import { nodeState } from "./node-state.ts";
import type { ClusterObservation, NodeFacts, ObservedNode } from "./observation.ts";

export interface DescribeOptions {
  readonly cluster: string;
  /** Names of the nodes to report (default: all). etcd and the findings always cover the whole cluster. */
  readonly chosen?: ReadonlySet<string>;
  /** Desired versions, by node name. */
  readonly targets?: ReadonlyMap<string, NodeTarget>;
  readonly findings: readonly GateFinding[];
  /** The nodes whose config isn't in effect. */
  readonly mismatches?: readonly MismatchReport[];
  readonly checks: number;
  readonly storage?: readonly string[];
  readonly lock?: LockReport;
  /** Nodes whose role or address is unknown. */
  readonly invalid?: readonly { readonly name: string; readonly reason: string }[];
}

/** Turns an observation and its findings into the report for `status`, `health` and `etcd status`. */
export function describeCluster(observation: ClusterObservation, options: DescribeOptions): ClusterReport {
  const { cluster, chosen, checks, lock, mismatches = [], invalid = [] } = options;
  const findings = [...options.findings, ...mismatches.map(({ finding }) => finding)];
  const isChosen = (name: string) => chosen === undefined || chosen.has(name);
  const { endpoints, roles, daysLeft } = observation.access;

  const members = etcdMembers(observation.nodes);
  const nodes = [
    ...observation.nodes
      .filter(({ node }) => isChosen(node.name))
      .map((observed) => describeNode(observed, observation, members, options)),
    ...invalid.filter(({ name }) => isChosen(name)).map(describeInvalid),
  ];

  return {
    cluster,
    healthy: nodes.every(({ healthy }) => healthy) && findings.every(({ severity }) => severity !== "error"),
    nodes,
    etcd: describeEtcd(observation, members),
    kubernetes: describeKubernetes(observation),
    credential: { endpoints, roles, daysLeft },
    lock,
    checks,
    storage: options.storage?.length ? options.storage : undefined,
    findings,
  };
}

function describeInvalid({ name, reason }: { readonly name: string; readonly reason: string }): NodeReport {
  return { name, state: "invalid", states: ["invalid"], healthy: false, notes: [reason] };
}

function describeNode(
  observed: ObservedNode,
  { kubernetes, nodes }: ClusterObservation,
  members: readonly EtcdMemberView[],
  { targets, findings, mismatches = [] }: DescribeOptions,
): NodeReport {
  const { node, reading } = observed;
  const facts = reading.kind === "read" ? reading.facts : undefined;
  const target = targets?.get(node.name);
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  const mismatch = mismatches.find(({ finding }) => finding.node === node.name);

  const conditions = nodeConditions(observed, kubernetes, [...findings, ...errorIfBreaksBoot(mismatch)]);
  const faults = faultsIn(conditions);
  const states = nodeState(observed, faults, { kubernetesNode, target });
  // If the node's schematic counts as the desired one, report the same ID twice, so that no drift is shown.
  const runsDesiredSchematic = target?.schematicId && facts && runsSchematic(facts, target);

  return {
    name: node.name,
    state: states[0],
    states,
    healthy: faults.length === 0,
    conditions: conditions.map(({ type, isUnknown, text }) => ({
      type,
      status: isUnknown ? "Unknown" : "False",
      message: text,
    })),
    role: node.role,
    address: node.address,
    desiredVersion: target?.version,
    desiredSchematicId: runsDesiredSchematic ? facts.schematicId : target?.schematicId,
    kubernetesVersion: kubernetesNode?.kubeletVersion,
    etcd: node.role === "controlplane" ? etcdRole(node.name, members, nodes) : undefined,
    version: facts?.version,
    stage: facts?.stage,
    schematicId: facts?.schematicId,
    notes: [...notesOnFaults(faults), ...(facts ? notesOn(facts, mismatch) : [])],
  };
}

/** Returns an error if a mismatch would break the next boot. Others, like a missing label, leave the node healthy. */
function errorIfBreaksBoot(report: MismatchReport | undefined): readonly GateFinding[] {
  return report && breaksBoot(report.mismatches) ? [{ ...report.finding, severity: "error" }] : [];
}

/** The conditions that need no note, because a column or another note already shows them. */
const shownElsewhere: readonly ConditionType[] = [
  "ConfigAccepted",
  "EtcdMemberHealthy",
  "InstallBooted",
  "Schedulable",
];

function notesOnFaults(faults: readonly Condition[]): readonly string[] {
  return faults.filter(({ type }) => !shownElsewhere.includes(type)).flatMap(({ text, evidence }) => evidence ?? text);
}

function notesOn(facts: NodeFacts, report: MismatchReport | undefined): readonly string[] {
  const [mismatch] = report?.mismatches ?? [];
  const notes: string[] = [];
  if (facts.stagedConfig) notes.push("another config is staged");
  if (facts.virtualAddresses.length > 0) notes.push(`holds the virtual IP ${facts.virtualAddresses.join(", ")}`);
  if (mismatch) notes.push(`its config isn't in effect: ${mismatch.text}. See \`health\` for details`);
  return notes;
}

function etcdRole(
  name: string,
  members: readonly EtcdMemberView[],
  nodes: readonly ObservedNode[],
): NonNullable<NodeReport["etcd"]> {
  const member = members.find(({ node }) => node?.name === name);
  const outage = findEtcdOutage(nodes)?.code;

  if (outage === "etcd_split") return "split";
  if (member === undefined) return outage === undefined || outage === "etcd_not_bootstrapped" ? "none" : "unknown";
  if (member.isLearner) return "learner";
  if (member.problem !== undefined) return "unhealthy";
  return member.facts?.leaderId === member.id ? "leader" : "member";
}

function describeEtcd({ nodes }: ClusterObservation, members: readonly EtcdMemberView[]): EtcdReport {
  const sources = etcdSources(nodes);
  const newest = newestRaftIndex(sources);
  const alarms = sources.flatMap(({ facts }) => facts.alarms ?? []);
  const votes = countVotes(members);
  const hasMemberList = sources.some(({ facts }) => facts.members !== undefined);
  const voters = hasMemberList ? votes.voters : nodes.filter(({ node }) => node.role === "controlplane").length;

  return {
    members: members.map(({ id, hostname, node, facts, isLearner, problem }) => ({
      id,
      name: node?.name ?? hostname,
      leader: sources.some((source) => source.facts.leaderId === id),
      learner: isLearner,
      healthy: problem === undefined,
      problem,
      databaseBytes: facts?.databaseBytes,
      raftIndex: facts && String(facts.raftIndex),
      unapplied: facts && Number(facts.raftIndex - facts.raftAppliedIndex),
      behind: facts && Number(newest - facts.raftIndex),
      alarms: [...new Set(alarms.filter(({ memberId }) => memberId === id).map(({ kind }) => kind))],
    })),
    voters,
    healthy: votes.healthy,
    quorum: quorumOf(voters),
  };
}

function describeKubernetes({ kubernetes }: ClusterObservation): KubernetesReport {
  if (kubernetes.kind === "problem") {
    return { nodes: 0, ready: 0, pods: 0, budgets: 0, problem: kubernetes.problem.message };
  }

  const { version, nodes, pods, budgets } = kubernetes.facts;
  const ready = nodes.filter((node) => node.ready).length;
  return { version, nodes: nodes.length, ready, pods: pods.length, budgets: budgets.length };
}
