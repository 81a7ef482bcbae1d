import type { ClusterReport, EtcdReport, KubernetesReport, LockReport, NodeReport } from "./cluster-report.ts";
import type { MismatchReport } from "./effects/describe-mismatches.ts";
import { breaksBoot } from "./effects/judge-mismatches.ts";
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
import { errorsOf } from "./gate.ts";
import type { NodeTarget } from "./intent.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import { type LiveState, nodeState, unhealthyServices } from "./node-state.ts";
import type { ClusterObservation, NodeFacts, ObservedNode } from "./observation.ts";
import { withMirrorPods } from "./static-pods.ts";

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
      .map((observed) => describeNode(observed, observation, members, options.targets?.get(observed.node.name)))
      .map((node) => withMismatches(withSkew(node, findings), mismatches))
      .map((node) => withFailedProbe(withBadChange(node, findings), findings)),
    ...invalid.filter(({ name }) => isChosen(name)).map(describeInvalid),
  ];

  return {
    cluster,
    healthy: nodes.every(({ healthy }) => healthy) && findings.every(({ severity }) => severity === "warning"),
    nodes,
    etcd: describeEtcd(observation, members),
    kubernetes: describeKubernetes(observation),
    credential: { endpoints, roles, daysLeft },
    lock,
    checks,
    findings,
  };
}

function withSkew(node: NodeReport, findings: readonly GateFinding[]): NodeReport {
  const skew = findings.find((finding) => finding.code === "kubernetes_skew" && finding.node === node.name);
  if (skew === undefined) return node;

  return withState({ ...node, notes: [...node.notes, ...skew.evidence] }, "version-skew");
}

function withBadChange(node: NodeReport, findings: readonly GateFinding[]): NodeReport {
  const kept = findings.find((finding) => finding.code === "node_keeps_bad_change" && finding.node === node.name);
  if (kept === undefined) return node;

  return withState({ ...node, notes: [...node.notes, `${kept.message}. ${kept.hint}`] }, "keeps-bad-change");
}

function withFailedProbe(node: NodeReport, findings: readonly GateFinding[]): NodeReport {
  const fails = errorsOf(findings).some((finding) => finding.code === "probe_failed" && finding.node === node.name);
  return fails ? withState(node, "fails-probe") : node;
}

/** Only a node that can't boot with its config is unhealthy. A missing link or label leaves it working. */
function withMismatches(node: NodeReport, reports: readonly MismatchReport[]): NodeReport {
  const mismatches = reports.find(({ finding }) => finding.node === node.name)?.mismatches ?? [];
  const [first] = mismatches;
  if (first === undefined) return node;

  const noted = { ...node, notes: [...node.notes, `its config isn't in effect: ${first.text}. \`health\` says more`] };
  return breaksBoot(mismatches) ? withState(noted, "config-refused") : noted;
}

/** Makes a healthy node unhealthy. One that is unhealthy already keeps its state. */
function withState(node: NodeReport, state: NodeReport["state"]): NodeReport {
  return node.healthy ? { ...node, healthy: false, state, states: [state, ...node.states] } : node;
}

function describeInvalid({ name, reason }: { readonly name: string; readonly reason: string }): NodeReport {
  return { name, state: "invalid", states: ["invalid"], healthy: false, notes: [reason] };
}

const healthyStates: ReadonlySet<LiveState> = new Set([
  "ready",
  "running-old",
  "running-target",
  "running-target-wrong-schematic",
]);

function describeNode(
  observed: ObservedNode,
  { kubernetes, nodes }: ClusterObservation,
  members: readonly EtcdMemberView[],
  target: NodeTarget | undefined,
): NodeReport {
  const { node, reading } = observed;
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  const { primary, all } = nodeState(withMirrorPods(observed, kubernetes), kubernetesNode, target);
  const etcd = node.role === "controlplane" ? etcdRole(node.name, members, nodes) : undefined;
  const isEtcdHealthy = etcd === undefined || etcd === "leader" || etcd === "member";

  const base = {
    name: node.name,
    state: primary,
    states: all,
    healthy: all.every((state) => healthyStates.has(state)) && isEtcdHealthy,
    role: node.role,
    address: node.address,
    desiredVersion: target?.version,
    desiredSchematicId: target?.schematicId,
    kubernetesVersion: kubernetesNode?.kubeletVersion,
    etcd,
  };
  if (reading.kind === "maintenance") return { ...base, notes: ["has no config"] };
  if (reading.kind === "problem") return { ...base, notes: [reading.problem.message] };

  const { facts } = reading;
  return {
    ...base,
    version: facts.version,
    stage: facts.stage,
    schematicId: facts.schematicId,
    notes: notesOn(facts),
  };
}

function notesOn(facts: NodeFacts): readonly string[] {
  const notes: string[] = [];
  if (facts.stage !== "running") notes.push(`stage ${facts.stage}`);
  for (const { name, reason } of facts.unmetConditions) notes.push(`${name}: ${reason}`);
  for (const { id, state } of unhealthyServices(facts)) notes.push(`${id} is ${state}`);
  if (facts.stagedConfig) notes.push("another config is staged");
  if (facts.virtualAddresses.length > 0) notes.push(`holds the virtual IP ${facts.virtualAddresses.join(", ")}`);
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
  const isListed = sources.some(({ facts }) => facts.members !== undefined);
  const voters = isListed ? votes.voters : nodes.filter(({ node }) => node.role === "controlplane").length;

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
