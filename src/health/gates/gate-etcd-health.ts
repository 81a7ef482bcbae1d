import {
  countVotes,
  describeMember,
  type EtcdMemberView,
  type EtcdSource,
  etcdMembers,
  etcdSources,
  etcdStateOf,
  newestRaftIndex,
} from "../etcd-members.ts";
import { findEtcdOutage } from "../etcd-outage.ts";
import { damagedMemberHint } from "../etcd-repair.ts";
import { defragmentHint } from "../etcd-space.ts";
import { etcdLogId } from "../etcd-state.ts";
import type { GateFinding } from "../gate.ts";
import type { ObservedNode } from "../observation.ts";

/** The maximum number of unapplied entries. It can be low, because both indexes come from the same response. */
const maxApplyLag = 1_000n;
/**
 * The maximum lag between members, in entries. Members are read at different moments, and etcd keeps 5,000 entries for
 * slow members (https://etcd.io/docs/v3.6/op-guide/configuration/, snapshot-catchup-entries).
 */
const maxMemberLag = 5_000n;

/** Checks etcd's current health, whatever is planned. */
export function gateEtcdHealth(nodes: readonly ObservedNode[]): readonly GateFinding[] {
  const outage = findEtcdOutage(nodes);
  if (outage !== undefined) return [outage];

  const sources = etcdSources(nodes);
  const members = etcdMembers(nodes);
  const sourcesWithMemberList = sources.filter(({ facts }) => facts.members !== undefined);
  const nonMembers = nodes.filter(
    ({ node }) => node.role === "controlplane" && !members.some((member) => member.node?.name === node.name),
  );
  const foreign = nonMembers.filter((observed) => runsAnotherEtcd(observed, sourcesWithMemberList));
  const sourcesInCluster = etcdSources(nodes.filter((observed) => !foreign.includes(observed)));
  const missing = nonMembers.filter((observed) => !foreign.includes(observed));

  return [
    ...foreign.map(foreignMember),
    ...gateLearners(members),
    ...gateAgreement(sourcesInCluster),
    ...gateMembers(members, missing),
    ...gateQuorum(members),
    ...gateAlarms(nodes, members),
    ...gateLag(sourcesInCluster),
  ];
}

/**
 * Reports that etcd has its quorum, but an unhealthy voting member.
 *
 * For reports only. As a gate, it would block the reboot that repairs the unhealthy member.
 */
export function gateRedundancy(nodes: readonly ObservedNode[]): readonly GateFinding[] {
  const members = etcdMembers(nodes);
  const { voters, healthy, quorum } = countVotes(members);
  if (healthy === voters || healthy < quorum || findEtcdOutage(nodes) !== undefined) return [];

  const margin = healthy === quorum ? "can't survive another failure" : `can lose only ${healthy - quorum} more`;
  const message = `etcd has ${healthy} of ${voters} voting members and ${margin}`;
  const evidence = members.filter(({ problem }) => problem !== undefined).map(describeMember);
  const hint =
    damagedMemberHint(nodes) ?? "Repair or replace each unhealthy member before you change another control plane node.";
  return [{ code: "etcd_degraded", severity: "error", message, evidence, hint }];
}

/**
 * Checks whether an unlisted node runs an etcd that doesn't follow this cluster's leader.
 *
 * Talos adds a joining node to the member list before it starts etcd. An unlisted etcd runs on other data.
 * See Talos v1.13.9, internal/app/machined/pkg/system/services/etcd.go.
 */
function runsAnotherEtcd(observed: ObservedNode, sourcesWithMemberList: readonly EtcdSource[]): boolean {
  const [source] = etcdSources([observed]);
  const isRunning = etcdStateOf(observed)?.kind === "running";
  return isRunning && sourcesWithMemberList.every(({ facts }) => facts.leaderId !== source?.facts.leaderId);
}

function foreignMember({ node: { name, address } }: ObservedNode): GateFinding {
  return {
    code: "etcd_foreign_member",
    severity: "error",
    message: `${name} is a member of another etcd cluster, or was removed from this one`,
    evidence: [`${name}: etcd runs, but the other members don't list it`],
    hint: `Check the node's address. If it is right, save the node's local volumes, and its etcd with \`talosctl -n ${address} etcd snapshot ${name}.db\`. If the other members have the data that you want, wipe EPHEMERAL (or the ETCD partition) on ${name}, so that it joins them.`,
    node: name,
  };
}

function gateLearners(members: readonly EtcdMemberView[]): readonly GateFinding[] {
  return members
    .filter(({ isLearner }) => isLearner)
    .map((member) => ({
      code: "etcd_learner",
      severity: "error",
      message: `${member.node?.name ?? "A node"} is joining etcd as a learner and doesn't vote yet`,
      evidence: [describeMember(member)],
      hint: "Wait until Talos promotes it. That usually takes less than a minute.",
    }));
}

function gateAgreement(sources: readonly EtcdSource[]): readonly GateFinding[] {
  const idsOf = ({ facts }: EtcdSource) =>
    facts.members
      ?.map(({ id }) => id)
      .sort()
      .join(", ");
  const lists = new Set(sources.flatMap((source) => idsOf(source) ?? []));
  const leaders = new Set(sources.map(({ facts }) => facts.leaderId));
  if (lists.size <= 1 && leaders.size <= 1) return [];

  const evidence = sources.map(
    (source) => `${source.node.name}: ${idsOf(source) ?? "members unknown"}; leader ${source.facts.leaderId}`,
  );
  const message = "The control plane nodes disagree about etcd's members or leader";
  const hint = "Try again in a few seconds. The leader or the members may have just changed.";
  return [{ code: "etcd_members_differ", severity: "error", message, evidence, hint }];
}

function gateMembers(members: readonly EtcdMemberView[], missing: readonly ObservedNode[]): readonly GateFinding[] {
  const evidence = members.filter(({ node }) => node === undefined).map(describeMember);
  for (const observed of missing) {
    const state = etcdStateOf(observed)?.kind === "waiting" ? "waiting to join" : "not a member";
    evidence.push(`${observed.node.name}: ${state}`);
  }
  if (evidence.length === 0) return [];

  const message = "etcd's members don't match the control plane nodes";
  const hint = "Wait until new nodes have joined. If a node was wiped or is gone, see docs/guides/recovery.md.";
  return [{ code: "etcd_members_unexpected", severity: "error", message, evidence, hint }];
}

/** Refuses if fewer voting members are healthy than the quorum needs. */
export function gateQuorum(members: readonly EtcdMemberView[]): readonly GateFinding[] {
  const { voters, healthy, quorum } = countVotes(members);
  if (healthy >= quorum) return [];

  const message = `Only ${healthy} of ${voters} voting etcd members are healthy, and the quorum is ${quorum}`;
  const log = etcdLogId(members.find(({ problem }) => problem !== undefined)?.state);
  const hint = `Wait 20 seconds if a member has just started or joined. Otherwise read its log: \`talosctl logs ${log}\`.`;
  return [{ code: "etcd_quorum", severity: "error", message, evidence: members.map(describeMember), hint }];
}

function gateAlarms(nodes: readonly ObservedNode[], members: readonly EtcdMemberView[]): readonly GateFinding[] {
  const alarms = etcdSources(nodes).flatMap(({ facts }) => facts.alarms ?? []);
  if (alarms.length === 0) return [];

  const nameOf = (id: string) => members.find((member) => member.id === id)?.node?.name ?? id;
  const evidence = [...new Set(alarms.map(({ memberId, kind }) => `${nameOf(memberId)}: ${kind}`))];
  const isCorrupt = alarms.some(({ kind }) => kind === "CORRUPT");
  const hint = isCorrupt ? "Replace the corrupt member." : defragmentHint(nodes);
  return [{ code: "etcd_alarm", severity: "error", message: "etcd has raised an alarm", evidence, hint }];
}

function gateLag(sources: readonly EtcdSource[]): readonly GateFinding[] {
  const newest = newestRaftIndex(sources);
  const lagging: string[] = [];
  for (const { node, facts } of sources) {
    const unapplied = facts.raftIndex - facts.raftAppliedIndex;
    const behind = newest - facts.raftIndex;
    if (unapplied > maxApplyLag) lagging.push(`${node.name}: ${unapplied} entries not applied`);
    if (behind > maxMemberLag) lagging.push(`${node.name}: ${behind} entries behind`);
  }
  if (lagging.length === 0) return [];

  const message = "An etcd member is lagging behind the others";
  const hint = "Wait until this etcd member has caught up. If it keeps lagging, check its disk.";
  return [{ code: "etcd_lag", severity: "error", message, evidence: lagging, hint }];
}
