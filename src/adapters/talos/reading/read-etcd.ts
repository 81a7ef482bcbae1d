/** Reads etcd's status, members and alarms from one control plane node. */
import { createClient } from "@connectrpc/connect";
import type { EtcdState } from "../../../health/etcd-state.ts";
import type { EtcdAlarm, EtcdFacts, EtcdMember } from "../../../health/observation.ts";
import { NodeCallError } from "../connection/call-node.ts";
import { EtcdMemberAlarm_AlarmType as AlarmType, type EtcdMemberStatus } from "../proto/machine/etcd_pb.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import type { ApiCall, CallTalosApi } from "./query-node.ts";

/** Fails fast for an unhealthy member. A member responds within milliseconds, or never if it started without quorum. */
const unhealthyLimits = { limitMs: 2000, once: true };

/**
 * Reads the status of the node's etcd member, and that member's lists of members and alarms.
 *
 * Returns undefined if etcd gives no status, and throws if the node itself is unreachable.
 * A Talos call hangs while etcd can't serve it, so the lists are skipped for a learner or a member without a leader.
 */
export async function readEtcd(callApi: CallTalosApi, state: EtcdState): Promise<EtcdFacts | undefined> {
  if (state.kind !== "running") return undefined;

  const limits = state.isHealthy ? {} : unhealthyLimits;
  const status = await ignoreEtcdFailure(callApi({ ...statusCall, ...limits }));
  if (status === undefined) return undefined;
  const hasLeader = status.leader !== 0n;
  if (!hasLeader || status.isLearner) return describeStatus(status);

  const [members, alarms] = await Promise.all([
    ignoreEtcdFailure(callApi(membersCall)),
    ignoreEtcdFailure(callApi(alarmsCall)),
  ]);
  return { ...describeStatus(status), members, alarms };
}

async function ignoreEtcdFailure<Value>(call: Promise<Value>): Promise<Value | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof NodeCallError && !isNodeFailure(error)) return undefined;
    throw error;
  }
}

/** Tells whether the failure concerns the whole node, not only etcd. */
export const isNodeFailure = ({ problem }: NodeCallError): boolean =>
  problem.kind === "unreachable" || problem.kind === "rebooting" || problem.kind === "maintenance";

const statusCall: ApiCall<EtcdMemberStatus> = {
  action: "read the etcd status",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).etcdStatus({}, options);
    const status = messages[0]?.memberStatus;
    if (status === undefined) throw new TypeError("a reply without the member's status");
    return status;
  },
};

/** Reads this member's local list, so that gates can compare the lists of all members. */
const membersCall: ApiCall<readonly EtcdMember[]> = {
  action: "list the etcd members",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).etcdMemberList({ queryLocal: true }, options);
    const members = messages[0]?.members ?? [];
    return members.map(({ id, hostname, peerUrls, isLearner }) => ({ id: hex(id), hostname, peerUrls, isLearner }));
  },
};

const alarmsCall: ApiCall<readonly EtcdAlarm[]> = {
  action: "list the etcd alarms",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).etcdAlarmList({}, options);
    const alarms = messages[0]?.memberAlarms ?? [];
    return alarms.flatMap(({ memberId, alarm }) => {
      const kind = alarmKinds[alarm];
      return kind === undefined ? [] : [{ memberId: hex(memberId), kind }];
    });
  },
};

const alarmKinds: Readonly<Partial<Record<AlarmType, EtcdAlarm["kind"]>>> = {
  [AlarmType.NOSPACE]: "NOSPACE",
  [AlarmType.CORRUPT]: "CORRUPT",
};

function describeStatus(status: EtcdMemberStatus): EtcdFacts {
  const { memberId, leader, isLearner, raftIndex, raftAppliedIndex, dbSize, dbSizeInUse, errors } = status;
  return {
    memberId: hex(memberId),
    leaderId: hex(leader),
    isLearner,
    raftIndex,
    raftAppliedIndex,
    databaseBytes: Number(dbSize),
    usedBytes: Number(dbSizeInUse),
    storageVersion: status.storageVersion,
    errors,
  };
}

/** Formats an ID as etcd does, without leading zeros. IDs don't fit into a JavaScript number. */
const hex = (id: bigint): string => id.toString(16);
