/** The etcd methods of MachineService. Only control plane nodes have them. */
import type { ServiceImpl } from "@connectrpc/connect";
import { EtcdMemberAlarm_AlarmType as AlarmType } from "../../../src/adapters/talos/proto/machine/etcd_pb.ts";
import type { MachineService } from "../../../src/adapters/talos/proto/machine/machine_pb.ts";
import type { Etcd, EtcdAlarm, EtcdMember } from "../state/etcd.ts";
import type { Machine } from "../state/machine.ts";
import { isAtLeast } from "../version-profile.ts";
import { anyEtcd, localEtcd, quorateEtcd, requireLeader, votingEtcd } from "./etcd-client.ts";

type EtcdMethods = Pick<ServiceImpl<typeof MachineService>, "etcdMemberList" | "etcdStatus" | "etcdAlarmList">;

export function createEtcdMethods(machine: Machine): EtcdMethods {
  return {
    etcdMemberList: async ({ queryLocal }, call) => {
      const etcd = await (queryLocal ? votingEtcd : anyEtcd)(machine, "member list", call);
      await requireLeader(machine, etcd, call);
      const members = etcd.members.map((member) => describeMember(member, machine.cluster.machines));
      return { messages: [{ legacyMembers: members.map(({ hostname }) => hostname), members }] };
    },
    etcdStatus: async (_, call) => {
      const etcd = await localEtcd(machine, "etcd status", call);
      const real = await machine.cluster.members?.status(machine.name);
      return { messages: [{ memberStatus: { ...describeStatus(machine, etcd), ...real } }] };
    },
    etcdAlarmList: async (_, call) => {
      const etcd = await quorateEtcd(machine, "etcd alarm list", call);
      const alarms = (await machine.cluster.members?.alarms(machine.name)) ?? etcd.alarms;
      return { messages: [{ memberAlarms: alarms.map(describeAlarm) }] };
    },
  };
}

/** A member that has never started has no name and no client URL. */
function describeMember({ id, name, address, learner }: EtcdMember, machines: readonly Machine[]) {
  const host = address.includes(":") ? `[${address}]` : address;
  return {
    id,
    hostname: machines.find((machine) => machine.name === name)?.hostname ?? name,
    peerUrls: [`https://${host}:2380`],
    clientUrls: name === "" ? [] : [`https://${host}:2379`],
    isLearner: learner,
  };
}

function describeStatus(machine: Machine, etcd: Etcd) {
  const member = etcd.member(machine.name);
  const { index } = etcd;
  return {
    protocolVersion: isAtLeast(machine.profile, "1.11") ? "3.6.5" : "3.5.21",
    storageVersion: "3.6.0",
    dbSize: etcd.dbSize + (etcd.unusedBytes.get(machine.name) ?? 0n),
    dbSizeInUse: etcd.dbSize,
    leader: etcd.leader,
    raftIndex: index,
    raftTerm: etcd.term,
    raftAppliedIndex: index - (etcd.lag.get(machine.name) ?? 0n),
    errors: statusErrors(etcd),
    isLearner: member?.learner ?? false,
    memberId: member?.id ?? 0n,
  };
}

function statusErrors({ leader, alarms }: Etcd): string[] {
  const raised = alarms.map(({ memberId, alarm }) => `memberID:${memberId} alarm:${alarm.toUpperCase()} `);
  return [...(leader === 0n ? ["etcdserver: no leader"] : []), ...raised];
}

export function describeAlarm({ memberId, alarm }: EtcdAlarm) {
  return { memberId, alarm: alarm === "nospace" ? AlarmType.NOSPACE : AlarmType.CORRUPT };
}
