/** Looks for signs that a node has started etcd, on the releases before Talos 1.15. */
import { fromBinary } from "@bufbuild/protobuf";
import { type CallOptions, createClient, type Transport } from "@connectrpc/connect";
import { type Event, ServiceStateEventSchema } from "../proto/machine/events_pb.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import type { ApiCall } from "./query-node.ts";

/** Checks whether the node has etcd data on disk, or has already accepted a bootstrap request. */
export const etcdDataCall: ApiCall<boolean> = {
  action: "check for etcd data",
  run: async (transport, options) => {
    const client = createClient(MachineService, transport);
    const files = [];
    for await (const file of client.list({ root: "/var/lib/etcd" }, options)) files.push(file);
    // Even an empty folder lists itself, as ".". A failed listing must not look like "no data".
    if (files.length === 0 || files.some(({ error }) => error !== "")) throw new TypeError("an incomplete list");

    const hasFiles = files.some(({ relativeName }) => relativeName !== ".");
    return hasFiles || hasAcceptedBootstrap(transport, options);
  },
};

/** The value of `tailEvents` that replays every event. */
const allEvents = -1;
const onlyLastEvent = 1;

/**
 * Tells whether the node has accepted a bootstrap request. Until etcd starts, this boot's events are the only evidence.
 * See Talos v1.13.9, internal/app/machined/pkg/system/services/etcd.go.
 */
async function hasAcceptedBootstrap(transport: Transport, options: CallOptions): Promise<boolean> {
  // The stream never ends, so find out first which event is the last one. Each stream starts with an empty event.
  const last = await findEvent(transport, options, onlyLastEvent, ({ data }) => Boolean(data?.typeUrl));
  const found = await findEvent(transport, options, allEvents, (event) => event.id === last.id || isBootstrap(event));
  return isBootstrap(found);
}

/** Returns the first match among the last `tailEvents` events and those that follow. */
async function findEvent(
  transport: Transport,
  options: CallOptions,
  tailEvents: number,
  matches: (event: Event) => boolean,
): Promise<Event> {
  const stop = new AbortController();
  const signal = AbortSignal.any([stop.signal, options.signal ?? stop.signal]);

  let found: Event | undefined;
  try {
    // Leaving the loop early would keep the stream and its deadline timer alive.
    for await (const event of createClient(MachineService, transport).events({ tailEvents }, { ...options, signal })) {
      if (found !== undefined || !matches(event)) continue;
      found = event;
      stop.abort();
    }
  } catch (error) {
    // After a match, the error comes from our own abort.
    if (found === undefined) throw error;
  }

  if (found === undefined) throw new TypeError("an incomplete list of events");
  return found;
}

function isBootstrap({ data }: Event): boolean {
  if (!data?.typeUrl.endsWith(`/${ServiceStateEventSchema.typeName}`)) return false;
  const { service, message } = fromBinary(ServiceStateEventSchema, data.value);
  return service === "etcd" && message === "Bootstrap requested";
}
