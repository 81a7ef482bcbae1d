/** Combines what the control plane nodes report about etcd into one list of members. */
import type { Node } from "../cluster/cluster.ts";
import type { EtcdFacts, EtcdMember, ObservedNode, ServiceFacts } from "./observation.ts";

export interface EtcdMemberView {
  /** Hexadecimal. */
  readonly id: string;
  /** Empty until the member has started. */
  readonly hostname: string;
  readonly isLearner: boolean;
  /** Undefined if no control plane node of this cluster runs the member. */
  readonly node?: Node;
  /** Undefined if the member doesn't answer. */
  readonly facts?: EtcdFacts;
  /** Why the member doesn't count for the quorum. */
  readonly problem?: string;
}

export interface EtcdSource {
  readonly node: Node;
  readonly facts: EtcdFacts;
}

/** The control plane nodes whose etcd answered. */
export function etcdSources(nodes: readonly ObservedNode[]): readonly EtcdSource[] {
  return nodes.flatMap(({ node, reading }) => {
    if (node.role !== "controlplane" || reading.kind !== "read" || reading.facts.etcd === undefined) return [];
    return [{ node, facts: reading.facts.etcd }];
  });
}

/** Never decreases within one etcd cluster. A restore starts a new log. Undefined unless the leader answers. */
export function leaderIndex(nodes: readonly ObservedNode[]): number | undefined {
  const leaders = etcdSources(nodes).filter(({ facts }) => facts.leaderId === facts.memberId);
  return leaders.length === 1 ? Number(leaders[0]?.facts.raftIndex) : undefined;
}

/** In the order of the nodes. Members without a node come last. */
export function etcdMembers(nodes: readonly ObservedNode[]): readonly EtcdMemberView[] {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const listed = new Map(listMembers(etcdSources(nodes)).map((member) => [member.id, member]));
  const views = [...listed.values()].map((member): EtcdMemberView => {
    const owner = controlPlanes.find((one) => isMemberOf(one, member));
    const facts = owner && etcdOf(owner);
    const problem = problemOf(member, owner);
    return {
      id: member.id,
      hostname: member.hostname,
      isLearner: member.isLearner || facts?.isLearner === true,
      ...(owner && { node: owner.node }),
      ...(facts && { facts }),
      ...(problem !== undefined && { problem }),
    };
  });
  const place = ({ node }: EtcdMemberView) => {
    const index = controlPlanes.findIndex((one) => one.node.name === node?.name);
    return index === -1 ? controlPlanes.length : index;
  };
  return views.sort((a, b) => place(a) - place(b));
}

/** Without a member list, only the members that gave their status are known. */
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

export function etcdOf({ reading }: ObservedNode): EtcdFacts | undefined {
  return reading.kind === "read" ? reading.facts.etcd : undefined;
}

/** Trusts the id that a node reports. Names and addresses are compared only if its etcd doesn't answer. */
function isMemberOf(observed: ObservedNode, member: EtcdMember): boolean {
  const facts = etcdOf(observed);
  if (facts !== undefined) return facts.memberId === member.id;
  const { node, reading } = observed;
  const names = [node.name, ...(reading.kind === "read" ? [reading.facts.hostname] : [])];
  return names.includes(member.hostname) || hasPeerAddress(member, node);
}

export function hasPeerAddress({ peerUrls }: EtcdMember, { address }: Node): boolean {
  return peerUrls.some((url) => URL.parse(url)?.hostname.replace(/^\[|\]$/g, "") === address);
}

function problemOf(member: EtcdMember, owner: ObservedNode | undefined): string | undefined {
  if (owner === undefined) return "not a control plane node of this cluster";
  return whyUnhealthy(owner) ?? (member.isLearner ? "joining" : undefined);
}

export function whyUnhealthy(observed: ObservedNode): string | undefined {
  const { reading } = observed;
  if (reading.kind !== "read") return reading.kind === "maintenance" ? "node in maintenance mode" : "node unreachable";
  const [facts, service] = [reading.facts.etcd, etcdService(observed)];
  if (facts === undefined) {
    return service?.state === "Running" ? "etcd doesn't answer" : `etcd service is ${service?.state ?? "not started"}`;
  }
  if (!hasLeader(facts)) return "no leader";
  if (facts.isLearner) return "joining";
  if (service?.healthy === false) return "etcd service is unhealthy";
  if (facts.errors.length > 0) return "etcd reports errors";
  if (facts.members === undefined) return "member list unreadable";
  return facts.alarms === undefined ? "alarms unreadable" : undefined;
}

export function etcdService({ reading }: ObservedNode): ServiceFacts | undefined {
  return reading.kind === "read" ? reading.facts.services.find(({ id }) => id === "etcd") : undefined;
}

export function hasLeader({ leaderId }: EtcdFacts): boolean {
  return !/^0*$/.test(leaderId);
}

export function describeMember({ id, hostname, node, problem }: EtcdMemberView): string {
  return `${node?.name ?? (hostname || "not started")} (${id}): ${problem ?? "healthy"}`;
}

/** Learners don't vote, so they don't count for the quorum. */
export function countVotes(members: readonly EtcdMemberView[]) {
  const voters = members.filter(({ isLearner }) => !isLearner);
  const healthy = voters.filter(({ problem }) => problem === undefined).length;
  return { voters: voters.length, healthy, quorum: quorumOf(voters.length) };
}

export function newestRaftIndex(sources: readonly EtcdSource[]): bigint {
  return sources.reduce((most, { facts }) => (facts.raftIndex > most ? facts.raftIndex : most), 0n);
}

export function quorumOf(members: number): number {
  return Math.floor(members / 2) + 1;
}
