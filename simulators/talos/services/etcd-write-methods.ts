/** The MachineService methods that change etcd or take a snapshot. */
import { gzipSync } from "node:zlib";
import { Code, ConnectError, type ServiceImpl } from "@connectrpc/connect";
import type { MachineService } from "../../../src/adapters/talos/proto/machine/machine_pb.ts";
import { leaveEtcd, leaveRetryMs, tryToLeave } from "../lifecycle/etcd-member.ts";
import { pause } from "../lifecycle/pause.ts";
import type { Etcd } from "../state/etcd.ts";
import { removalRefusal } from "../state/etcd-membership.ts";
import { etcdPhaseOf } from "../state/etcd-phase.ts";
import { hasMembershipController } from "../state/etcd-settings.ts";
import { createDatabase, createSnapshot, type SnapshotOptions } from "../state/etcd-snapshot.ts";
import type { Machine } from "../state/machine.ts";
import { anyEtcd, localEtcd, quorateEtcd, requireLeader, unknown } from "./etcd-client.ts";
import { describeAlarm } from "./etcd-methods.ts";
import { recordWrite } from "./record-write.ts";
import { requireControlPlane } from "./require-control-plane.ts";
import { tar } from "./tar.ts";

type EtcdWriteMethods = Pick<
  ServiceImpl<typeof MachineService>,
  | "copy"
  | "etcdAlarmDisarm"
  | "etcdDefragment"
  | "etcdForfeitLeadership"
  | "etcdLeaveCluster"
  | "etcdRemoveMemberByID"
  | "etcdSnapshot"
>;

export function createEtcdWriteMethods(machine: Machine): EtcdWriteMethods {
  return {
    copy: async function* ({ rootPath }) {
      if (rootPath !== "/var/lib/etcd/member/snap/db" || !machine.disk.etcdData)
        throw unknown(`stat ${rootPath}: no such file or directory`);
      const database = Buffer.concat([...createDatabase(describeDatabase(machine))]);
      yield { bytes: gzipSync(tar("db", database, machine.clock.now())) };
    },
    etcdAlarmDisarm: async (_, call) => {
      recordWrite(machine, "EtcdAlarmDisarm");
      const etcd = await quorateEtcd(machine, "etcd alarm disarm", call);
      const memberAlarms = etcd.alarms.map(describeAlarm);
      await machine.cluster.members?.disarm(machine.name);
      etcd.alarms = [];
      return { messages: [{ memberAlarms }] };
    },
    etcdDefragment: async (_, call) => {
      recordWrite(machine, "EtcdDefragment");
      const etcd = await localEtcd(machine, "etcd defragment", call);
      await defragment(machine, etcd);
      return { messages: [{}] };
    },
    etcdForfeitLeadership: async (_, call) => {
      recordWrite(machine, "EtcdForfeitLeadership");
      const etcd = await anyEtcd(machine, "etcd forfeit leadership", call);
      await requireLeader(machine, etcd, call);
      return { messages: [{ member: forfeit(machine, etcd) }] };
    },
    etcdLeaveCluster: async (_, call) => {
      recordWrite(machine, "EtcdLeaveCluster");
      if (hasMembershipController(machine)) return requestLeave(machine, call.signal);

      const etcd = await anyEtcd(machine, "etcd leave", call);
      await requireLeader(machine, etcd, call);
      await leave(machine, etcd, call.signal);
      return { messages: [{}] };
    },
    etcdRemoveMemberByID: async ({ memberId }, call) => {
      recordWrite(machine, "EtcdRemoveMemberByID", { memberId });
      const etcd = await anyEtcd(machine, "etcd remove member", call);
      await requireLeader(machine, etcd, call, `failed to remove member: failed to remove member ${memberId}: `);
      remove(etcd, memberId);
      return { messages: [{}] };
    },
    etcdSnapshot: async function* (_, call) {
      recordWrite(machine, "EtcdSnapshot");
      await localEtcd(machine, "etcd snapshot", call);
      let left = machine.faults.get("snapshot-cut")?.bytes ?? Number.POSITIVE_INFINITY;
      for (const chunk of await snapshotChunks(machine)) {
        if (left <= 0) return;
        yield { bytes: chunk.subarray(0, left) };
        left -= chunk.length;
      }
    },
  };
}

/** etcd finishes the work even if the client disconnects. */
async function defragment(machine: Machine, etcd: Etcd): Promise<void> {
  const { name, cluster, timing } = machine;
  etcd.setDefragmenting(name, true);
  try {
    await (cluster.members?.defragment(name) ?? pause(machine, timing.defragmentMs, new AbortController().signal));
    etcd.unusedBytes.delete(name);
  } finally {
    etcd.setDefragmenting(name, false);
  }
}

async function snapshotChunks(machine: Machine): Promise<Iterable<Uint8Array>> {
  const real = await machine.cluster.programs?.takeSnapshot();
  if (real === undefined) return createSnapshot(describeDatabase(machine));

  const size = machine.etcd.snapshotChunkBytes;
  return Array.from({ length: Math.ceil(real.length / size) }, (_, at) => real.subarray(at * size, (at + 1) * size));
}

function describeDatabase({ etcd, cluster }: Machine): SnapshotOptions {
  const { dbSize, index: revision, snapshotChunkBytes: chunkBytes } = etcd;
  return { bytes: Number(dbSize), chunkBytes, revision, content: cluster.objects?.save() };
}

/**
 * Like Talos, picks the first other member. Returns the new leader's name, or nothing if this node wasn't the leader.
 */
function forfeit(machine: Machine, etcd: Etcd): string {
  if (etcd.members.length === 1)
    throw unknown("failed to forfeit leadership: cannot forfeit leadership, only one member");
  const own = etcd.member(machine.name);
  if (own === undefined) throw unknown(`resource EtcdMembers.etcd.talos.dev(etcd/local@undefined) doesn't exist`);
  if (etcd.leader !== own.id) return "";
  const [heir] = etcd.members.filter((member) => member.id !== own.id);
  if (heir === undefined) return "";
  if (heir.learner) throw unknown("failed to forfeit leadership: etcdserver: bad leader transferee");
  if (!etcd.isActive(heir.name)) {
    throw unknown("failed to forfeit leadership: etcdserver: request timed out, leader transfer took too long");
  }
  etcd.moveLeader(heir.id);
  return heir.name;
}

function remove(etcd: Etcd, memberId: bigint): void {
  const member = etcd.members.find(({ id }) => id === memberId);
  const prefix = `failed to remove member ${memberId}`;
  if (member === undefined) throw new ConnectError(`${prefix}: etcdserver: member not found`, Code.NotFound);
  const refusal = removalRefusal(etcd, member);
  if (refusal !== undefined) throw unknown(`failed to remove member: ${prefix}: ${refusal}`);
  etcd.remove(memberId);
}

/** Waits for the membership controller until the caller gives up. See Talos v1.15.0, internal/pkg/etcd/requests.go. */
async function requestLeave(machine: Machine, signal: AbortSignal) {
  requireControlPlane(machine, "etcd leave");
  if (etcdPhaseOf(machine) === "preparing") throw unknown("etcd is not ready yet");

  while (tryToLeave(machine) !== undefined) await pause(machine, leaveRetryMs, signal);
  return { messages: [{}] };
}

const [leaveTries, leaveEveryMs] = [30, 10_000];

/** Retries for five minutes while the other members are unhealthy. */
async function leave(machine: Machine, etcd: Etcd, signal: AbortSignal): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    const refusal = leaveEtcd(machine);
    if (refusal === undefined) return;
    const failure = unknown(
      `failed to leave cluster: failed to remove member ${etcd.member(machine.name)?.id}: ${refusal}`,
    );
    if (refusal !== "etcdserver: unhealthy cluster" || attempt === leaveTries) throw failure;
    await pause(machine, leaveEveryMs, signal);
  }
}
