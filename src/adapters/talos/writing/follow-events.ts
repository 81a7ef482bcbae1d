/** Follows a node's event stream. */
import { fromBinary } from "@bufbuild/protobuf";
import { createClient } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import { Code as TalosCode } from "../proto/common/common_pb.ts";
import { type Event, SequenceEvent_Action as SequenceAction, SequenceEventSchema } from "../proto/machine/events_pb.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import type { Execute } from "./execute.ts";

/** A state change of a sequence, such as a reboot. The names come from the node and are untrusted. */
export interface MachineEvent {
  readonly actor: string;
  readonly name: string;
  /** `locked`: not started, because another sequence is running. */
  readonly state: "started" | "ended" | "locked" | "failed";
}

export interface FollowOptions {
  readonly execute: Execute;
  readonly limitMs: number;
  /** Replays the events of this boot first (default: only new events). */
  readonly past?: boolean;
  readonly signal: AbortSignal;
}

/**
 * Subscribes to the node's sequence events.
 * Resolves once subscribed. The stream ends without an error on disconnect or abort.
 */
export async function followEvents(
  node: Node,
  { execute, limitMs, past = false, signal }: FollowOptions,
): Promise<AsyncIterableIterator<MachineEvent>> {
  const stream = await execute(
    node,
    {
      action: "follow the events",
      roles: ["os:reader", "os:operator"],
      limitMs,
      staysOpen: true,
      run: async (transport, options) => {
        const events = createClient(MachineService, transport).events({ tailEvents: past ? -1 : 0 }, options);
        const iterator = events[Symbol.asyncIterator]();
        // Talos confirms the subscription with an empty event.
        // See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
        await iterator.next();
        return iterator;
      },
    },
    { signal },
  );

  // Read once more after an abort. Otherwise the call's deadline timer keeps the process alive.
  signal.addEventListener("abort", () => void stream.next().catch(() => undefined), { once: true });
  return readEvents(stream);
}

async function* readEvents(stream: AsyncIterator<Event>): AsyncGenerator<MachineEvent, undefined> {
  for (;;) {
    const event = await stream.next().catch(() => undefined);
    if (event === undefined || event.done === true) return;
    const read = readEvent(event.value);
    if (read !== undefined) yield read;
  }
}

function readEvent({ data, actorId: actor }: Event): MachineEvent | undefined {
  // The type URL is `talos/runtime/machine.SequenceEvent`.
  if (!data?.typeUrl.endsWith(`/${SequenceEventSchema.typeName}`)) return undefined;

  try {
    const { action, error, sequence: name } = fromBinary(SequenceEventSchema, data.value);
    if (error !== undefined) return { actor, name, state: error.code === TalosCode.LOCKED ? "locked" : "failed" };
    return { actor, name, state: action === SequenceAction.START ? "started" : "ended" };
  } catch {
    // A newer Talos may have changed the format.
    return undefined;
  }
}
