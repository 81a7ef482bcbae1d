/** Bootstraps and defragments etcd, changes its leader and members, and transfers snapshots. */

import { Code, ConnectError, createClient } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { NodeControl } from "../../../operations/ports/node-control.ts";
import { failedCall, UserError } from "../../../shared/errors.ts";
import { streamData } from "../connection/stream-data.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import type { ControlCall, Execute } from "./execute.ts";

type Etcd = Pick<
  NodeControl,
  "defragment" | "disarmAlarms" | "forfeitLeadership" | "removeMember" | "bootstrap" | "uploadSnapshot"
>;

/** Creates the calls that change etcd. All calls but `bootstrap` and `defragment` are safe to retry. */
export function createEtcd(execute: Execute, workMs: number): Etcd {
  return {
    forfeitLeadership: async (node, abortable) => {
      if (node.role === "controlplane") await execute(node, forfeitLeadershipCall, abortable);
    },
    defragment: (node, abortable) => execute(node, { ...defragmentCall, limitMs: workMs }, abortable),
    disarmAlarms: (via, abortable) => execute(via, disarmAlarmsCall, abortable),
    removeMember: (via, memberId, abortable) => execute(via, removeMemberCall(via, memberId), abortable),
    bootstrap: (node, { recover }, abortable) => execute(node, bootstrapCall(recover), abortable),
    uploadSnapshot: (node, read, abortable) => execute(node, { ...uploadCall(read), limitMs: workMs }, abortable),
  };
}

const bootstrapCall = (recoverEtcd: boolean): ControlCall<void> => ({
  action: "bootstrap etcd",
  roles: ["os:admin"],
  once: true,
  refusals: [
    {
      code: Code.FailedPrecondition,
      text: /time is not in sync/,
      errorCode: "node_busy",
      message: "hasn't synchronized its clock yet",
      hint: "Check that it can reach its time servers.",
    },
    // Talos gives this status before it changes anything, such as while it boots or prepares etcd.
    // See Talos v1.15.0, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go (`Bootstrap`).
    { code: Code.FailedPrecondition, errorCode: "node_busy", message: "isn't ready for it yet" },
    { code: Code.AlreadyExists, errorCode: "operation_refused", message: "already has etcd data" },
  ],
  run: async (transport, options) => {
    await createClient(MachineService, transport).bootstrap({ recoverEtcd }, options);
  },
});

const uploadCall = (read: () => AsyncIterable<Uint8Array>): ControlCall<void> => ({
  action: "upload the etcd snapshot",
  roles: ["os:admin"],
  refusals: [{ code: Code.FailedPrecondition, errorCode: "node_busy", message: "is still booting" }],
  run: async (transport, options) => {
    // The gRPC client would report a failed download from the snapshot store as its own error.
    let readError: unknown;
    async function* readMessages() {
      try {
        yield* toMessages(read());
      } catch (error) {
        if (error instanceof UserError) readError = error;
        throw error;
      }
    }
    await createClient(MachineService, transport)
      .etcdRecover(readMessages(), options)
      .catch((error: unknown) => Promise.reject(readError ?? error));
  },
});

const uploadMessageBytes = 1024 * 1024;

async function* toMessages(chunks: AsyncIterable<Uint8Array>) {
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += uploadMessageBytes)
      yield { bytes: chunk.subarray(at, at + uploadMessageBytes) };
  }
}

/** Defragments the node's etcd member. A retry would pause the member again without a gate, so there is none. */
const defragmentCall: ControlCall<void> = {
  action: "defragment etcd",
  roles: ["os:operator"],
  once: true,
  refusals: [
    {
      code: Code.Unknown,
      text: /no space left on device/,
      errorCode: "operation_refused",
      message: "doesn't have enough disk space for a second copy of the database",
      hint: "Free some space on the partition that holds /var/lib/etcd.",
    },
  ],
  run: async (transport, options) => {
    await createClient(MachineService, transport).etcdDefragment({}, options);
  },
};

const disarmAlarmsCall: ControlCall<void> = {
  action: "disarm etcd's alarms",
  roles: ["os:operator"],
  run: async (transport, options) => {
    await createClient(MachineService, transport).etcdAlarmDisarm({}, options);
  },
};

const forfeitLeadershipCall: ControlCall<void> = {
  action: "transfer etcd leadership",
  roles: ["os:admin"],
  refusals: [
    {
      code: Code.Unknown,
      errorCode: "operation_refused",
      message: "received no response from etcd, or found no member to take over",
      hint: "Check the members: talosctl etcd status.",
    },
  ],
  run: async (transport, options) => {
    try {
      await createClient(MachineService, transport).etcdForfeitLeadership({}, options);
    } catch (error) {
      // A single member stays the leader. See Talos v1.13.9, internal/pkg/etcd/etcd.go.
      const isOnlyMember = error instanceof ConnectError && /only one member/.test(error.rawMessage);
      if (!isOnlyMember) throw error;
    }
  },
};

const removeMemberCall = (via: Node, memberId: string): ControlCall<void> => ({
  action: "remove an etcd member",
  roles: ["os:admin"],
  refusals: [
    {
      code: Code.Unknown,
      errorCode: "operation_refused",
      message: "received no response from etcd, or too few members would remain",
      hint: "Check the members: talosctl etcd members.",
    },
  ],
  run: async (transport, options) => {
    const request = { memberId: parseId(via, memberId) };
    try {
      await createClient(MachineService, transport).etcdRemoveMemberByID(request, options);
    } catch (error) {
      const isAlreadyRemoved = error instanceof ConnectError && error.code === Code.NotFound;
      if (!isAlreadyRemoved) throw error;
    }
  },
});

function parseId({ name }: Node, id: string): bigint {
  if (/^[0-9a-f]{1,16}$/i.test(id)) return BigInt(`0x${id}`);
  throw failedCall(`Cannot remove an etcd member through ${name}`, "its ID isn't hexadecimal", {
    code: "operation_refused",
  });
}

export interface EtcdSnapshotOptions extends Abortable {
  readonly execute: Execute;
  readonly limitMs: number;
}

/**
 * Yields an etcd snapshot in chunks.
 * After a read error, the node ends the stream with the status OK, so the caller must verify the snapshot.
 * See Talos v1.13.9, pkg/chunker/stream/stream.go.
 */
export async function* streamSnapshot(
  node: Node,
  { execute, limitMs, signal }: EtcdSnapshotOptions,
): AsyncGenerator<Uint8Array> {
  const stop = new AbortController();
  const abortable = { signal: AbortSignal.any([signal, stop.signal]) };

  try {
    const { first, rest } = await execute(node, { ...startSnapshotCall, limitMs }, abortable);
    if (first.done === true) return;
    yield first.value;

    for (;;) {
      const next = await rest.next().catch(() => {
        signal.throwIfAborted();
        throw interruptedError(node);
      });
      if (next.done === true) return;
      yield next.value;
    }
  } finally {
    stop.abort();
  }
}

/** Starts the snapshot. Failover to another endpoint is only possible before the first chunk. */
const startSnapshotCall: Omit<ControlCall<FirstChunk>, "limitMs"> = {
  action: "take an etcd snapshot",
  roles: ["os:etcd:backup", "os:operator"],
  staysOpen: true,
  run: async (_transport, options, sessions) => {
    const rest = streamData(sessions, "/machine.MachineService/EtcdSnapshot", options);
    return { first: await rest.next(), rest };
  },
};

interface FirstChunk {
  readonly first: IteratorResult<Uint8Array, void>;
  readonly rest: AsyncIterator<Uint8Array, void>;
}

const interruptedError = ({ name }: Node): UserError =>
  failedCall(`Cannot take an etcd snapshot on ${name}`, "the connection was lost", {
    code: "unreachable",
    hint: "Try again.",
  });
