/** Combines what the control plane nodes report about etcd into one list of members. */
import type { Node } from "../desired/cluster/cluster.ts";
import { type EtcdState, explainStopped, isStopped } from "./etcd-state.ts";
import type { EtcdFacts, EtcdMember, ObservedNode } from "./observation.ts";

export interface EtcdMemberView {
  /** The member ID in hexadecimal. */
  readonly id: string;
  /** Empty until the member has started. */
  readonly hostname: string;
  readonly isLearner: boolean;
  /** Undefined if no control plane node of this cluster runs the member. */
  readonly node?: Node;
  /** The member's own status. Undefined if the member doesn't respond. */
  readonly facts?: EtcdFacts;
  /** Undefined if the member's node couldn't be read. */
  readonly state?: EtcdState;
  /** Why the member doesn't count for the quorum. */
  readonly problem?: string;
}

export interface EtcdSource {
  readonly node: Node;
  readonly facts: EtcdFacts;
}

/** Lists the control plane nodes whose etcd responded. */
export function etcdSources(nodes: readonly ObservedNode[]): readonly EtcdSource[] {
  return nodes.flatMap(({ node, reading }) => {
    if (node.role !== "controlplane" || reading.kind !== "read" || reading.facts.etcd === undefined) return [];
    return [{ node, facts: reading.facts.etcd }];
  });
}

/**
 * Returns the leader's Raft index, or undefined unless exactly one leader answers.
 *
 * It never decreases within one etcd cluster. A restore starts a new log.
 */
export function leaderRaftIndex(nodes: readonly ObservedNode[]): number | undefined {
  const leaders = etcdSources(nodes).filter(({ facts }) => facts.leaderId === facts.memberId);
  return leaders.length === 1 ? Number(leaders[0]?.facts.raftIndex) : undefined;
}

/** Lists etcd's members with their health, in the order of the nodes. Members without a node come last. */
export function etcdMembers(nodes: readonly ObservedNode[]): readonly EtcdMemberView[] {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const listed = new Map(listMembers(etcdSources(nodes)).map((member) => [member.id, member]));
  const views = [...listed.values()].map((member): EtcdMemberView => {
    const owner = controlPlanes.find((observed) => isMemberOf(observed, member));
    const facts = owner && etcdOf(owner);
    const problem = problemOf(member, owner);
    return {
      id: member.id,
      hostname: member.hostname,
      isLearner: member.isLearner || facts?.isLearner === true,
      node: owner?.node,
      facts,
      state: owner && etcdStateOf(owner),
      problem,
    };
  });

  const sortPosition = ({ node }: EtcdMemberView) => {
    const index = controlPlanes.findIndex((observed) => observed.node.name === node?.name);
    return index === -1 ? controlPlanes.length : index;
  };
  return views.sort((a, b) => sortPosition(a) - sortPosition(b));
}

/** Joins the member lists of all sources. Without a member list, only the members that gave their status are known. */
function listMembers(sources: readonly EtcdSource[]): readonly EtcdMember[] {
  const listed = sources.flatMap(({ facts }) => facts.members ?? []);
  if (listed.length > 0) return listed;

  return sources.map(({ node, facts: { memberId, isLearner } }) => ({
    id: memberId,
    hostname: node.name,
    peerUrls: [],
    isLearner,
  }));
}

/** Returns the state of the node's etcd, or undefined if the node couldn't be read. */
export function etcdStateOf({ reading }: ObservedNode): EtcdState | undefined {
  return reading.kind === "read" ? reading.facts.etcdState : undefined;
}

/** Returns the status of the node's etcd member, or undefined if there is no responding member. */
export function etcdOf({ reading }: ObservedNode): EtcdFacts | undefined {
  return reading.kind === "read" ? reading.facts.etcd : undefined;
}

/**
 * Checks whether the node runs this member.
 *
 * Trusts the id that a node reports. Names and addresses are compared only if its etcd doesn't answer.
 */
function isMemberOf(observed: ObservedNode, member: EtcdMember): boolean {
  const facts = etcdOf(observed);
  if (facts !== undefined) return facts.memberId === member.id;

  const { node, reading } = observed;
  const names = [node.name, ...(reading.kind === "read" ? [reading.facts.hostname] : [])];
  return names.includes(member.hostname) || hasPeerAddress(member, node);
}

/** Checks whether one of the member's peer URLs has the node's address. */
export function hasPeerAddress({ peerUrls }: EtcdMember, { address }: Node): boolean {
  return peerUrls.some((url) => URL.parse(url)?.hostname.replace(/^\[|\]$/g, "") === address);
}

function problemOf(member: EtcdMember, owner: ObservedNode | undefined): string | undefined {
  if (owner === undefined) return "not a control plane node of this cluster";
  return whyUnhealthy(owner) ?? (member.isLearner ? "joining" : undefined);
}

/** Explains what is wrong with the node's etcd member. Returns undefined if it is healthy. */
export function whyUnhealthy(observed: ObservedNode): string | undefined {
  const { reading } = observed;
  if (reading.kind === "maintenance") return "node in maintenance mode";
  if (reading.kind !== "read") return "node unreachable";

  const { etcd: facts, etcdState: state } = reading.facts;
  if (state.kind === "none") return "etcd doesn't run on a worker";
  if (isStopped(state)) return state.reason;
  if (facts === undefined) return "etcd isn't responding";

  if (!hasLeader(facts)) return "no leader";
  if (facts.isLearner) return "joining";
  if (!state.isHealthy) return "etcd service is unhealthy";
  if (facts.errors.length > 0) return "etcd reports errors";
  if (facts.members === undefined) return "member list unreadable";
  return facts.alarms === undefined ? "alarms unreadable" : undefined;
}

/** Like `whyUnhealthy`, but with the details that Talos gives, which may differ from one reading to the next. */
export function explainUnhealthy(observed: ObservedNode): string | undefined {
  return explainStopped(etcdStateOf(observed)) ?? whyUnhealthy(observed);
}

/** Checks whether the member knows a leader. Without one, etcd reports the id 0. */
export function hasLeader({ leaderId }: EtcdFacts): boolean {
  return !/^0*$/.test(leaderId);
}

/** Checks that the node's member responds and knows a leader. Any other member contributes to no quorum. */
export function seesLeader(observed: ObservedNode): boolean {
  const facts = etcdOf(observed);
  return facts !== undefined && hasLeader(facts);
}

/** Checks whether the node's member reports itself as the leader. */
export function isLeader(observed: ObservedNode): boolean {
  const facts = etcdOf(observed);
  return facts !== undefined && facts.memberId === facts.leaderId;
}

/** Formats a member as `name (id): problem`. */
export function describeMember({ id, hostname, node, problem, state }: EtcdMemberView): string {
  return `${node?.name ?? (hostname || "not started")} (${id}): ${explainStopped(state) ?? problem ?? "healthy"}`;
}

/** Counts the voting members, the healthy ones among them, and the quorum. Learners don't vote. */
export function countVotes(members: readonly EtcdMemberView[]) {
  const voters = members.filter(({ isLearner }) => !isLearner);
  const healthy = voters.filter(({ problem }) => problem === undefined).length;
  return { voters: voters.length, healthy, quorum: quorumOf(voters.length) };
}

/** Returns the highest Raft index that a member reports, or 0 if none answers. */
export function newestRaftIndex(sources: readonly EtcdSource[]): bigint {
  return sources.reduce((most, { facts }) => (facts.raftIndex > most ? facts.raftIndex : most), 0n);
}

/** Returns the smallest majority of this many voting members. */
export function quorumOf(members: number): number {
  return Math.floor(members / 2) + 1;
}
