/** Tests whether a node can reach other hosts by making the node call them. Nothing is stored on the node. */

import { randomUUID } from "node:crypto";
import { type CallOptions, Code, ConnectError, createClient, type Transport } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Abortable, OutboundProbe } from "../../../health/probes.ts";
import { fetchRetrying, type RetryOptions } from "../../../shared/network/fetch-retrying.ts";
import { manifestTypes } from "../../../shared/network/manifest-types.ts";
import type { CallLimits } from "../connection/call-limits.ts";
import type { CallNode } from "../connection/call-node.ts";
import { ContainerDriver, ContainerdNamespace } from "../proto/common/common_pb.ts";
import { ImageService } from "../proto/machine/image_pb.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import { TimeService } from "../proto/time/time_pb.ts";
import { hostnameCall } from "./node-calls.ts";
import type { ApiCall } from "./query-node.ts";
import { queryOrThrow } from "./read-components.ts";

/** A Talos API call that makes the node contact another host. */
interface OutboundCall {
  /** Completes "Cannot …". */
  readonly action: string;
  readonly neededRole: string;
  readonly send: (transport: Transport, options: CallOptions) => Promise<unknown>;
  /** Tells whether the node's error proves that the other host responded. */
  readonly provesResponse: (error: ConnectError) => boolean;
}

/** Creates the calls that test a node's nameservers, time servers and registries. */
export function createOutboundProbe(call: CallNode, { callMs, outboundMs }: CallLimits): OutboundProbe {
  const probe = (node: Node, outboundCall: OutboundCall, { signal }: Abortable) => {
    const options = { call, neededRole: outboundCall.neededRole, nodeMs: callMs, signal };
    return queryOrThrow(node, (callApi) => callApi(toApiCall(outboundCall, outboundMs)), options);
  };

  return {
    reachesNameserver: (node, abortable) => probe(node, nameserverCall(), abortable),
    reachesTimeServer: (node, server, abortable) => probe(node, timeServerCall(server), abortable),
    reachesRegistry: (node, repository, abortable) => probe(node, registryCall(repository), abortable),
    isNotFound: (url, abortable) => isNotFound(url, { ...abortable, timeoutMs: outboundMs / 2, attempts: 1 }),
  };
}

/** Checks from the runner whether a URL returns 404. Without the right `accept`, a registry also returns 404. */
async function isNotFound(url: string, options: RetryOptions): Promise<boolean> {
  const request = { method: "HEAD", redirect: "manual", headers: { accept: manifestTypes } } as const;
  const response = await fetchRetrying(url, request, options).catch(() => options.signal.throwIfAborted());
  return response?.status === 404;
}

/** The status codes that describe the node's outbound call. All other codes describe our call to the node. */
const outcomeCodes: readonly Code[] = [Code.Unknown, Code.Internal, Code.NotFound];

/** Wraps an outbound call so that it returns whether the other host responded. */
function toApiCall({ action, send, provesResponse }: OutboundCall, outboundMs: number): ApiCall<boolean> {
  return {
    action,
    run: async (transport, options, sessions) => {
      try {
        await send(transport, { ...options, timeoutMs: outboundMs });
        return true;
      } catch (error) {
        if (!(error instanceof ConnectError)) throw error;
        if (error.metadata.has("grpc-status") && outcomeCodes.includes(error.code)) return provesResponse(error);
        if (error.code !== Code.DeadlineExceeded) throw error;

        // Blame the other host for the timeout only if the node itself still responds.
        await hostnameCall.run(transport, options, sessions);
        return false;
      }
    },
  };
}

function timeServerCall(server: string): OutboundCall {
  return {
    action: "query a time server",
    // os:reader was enough before Talos 1.13.11 and 1.14.3.
    // See Talos v1.15.0, internal/app/machined/pkg/system/services/machined.go.
    neededRole: "os:operator",
    send: (transport, options) => createClient(TimeService, transport).timeCheck({ server }, options),
    // A "kiss of death" is an NTP server's response to a client that polls too often.
    provesResponse: ({ rawMessage }) => /kiss of death/i.test(rawMessage),
  };
}

/**
 * Tests DNS by querying a time server with a random name, because Talos has no call that only resolves a name.
 *
 * If the upstream nameservers are down, Talos' host DNS returns SERVFAIL, which Go reports as "server misbehaving".
 * See Talos v1.13.9, internal/pkg/dns/dns.go.
 */
function nameserverCall(): OutboundCall {
  return {
    // The trailing dot disables the search domains.
    ...timeServerCall(`${randomUUID()}.example.com.`),
    action: "query a nameserver",
    // Some nameservers make up an address for every name. Then the error is about the time, not about the lookup.
    provesResponse: ({ rawMessage }) => /no such host/.test(rawMessage) || !/\blookup /.test(rawMessage),
  };
}

/** Tests a registry by pulling a tag that doesn't exist. NotFound proves that the registry responded. */
function registryCall(repository: string): OutboundCall {
  return {
    action: "query a registry",
    neededRole: "os:operator",
    send: (transport, options) => pull(`${repository}:talos-chatops-probe-${randomUUID()}`, transport, options),
    provesResponse: ({ code }) => code === Code.NotFound,
  };
}

/**
 * Starts an image pull. Tries the deprecated method first, because every supported Talos version has it.
 * The method's removal is planned for 1.18. See Talos v1.13.9, api/machine/machine.proto.
 */
async function pull(image: string, transport: Transport, options: CallOptions): Promise<void> {
  const namespace = ContainerdNamespace.NS_CRI;
  try {
    await createClient(MachineService, transport).imagePull({ namespace, reference: image }, options);
  } catch (error) {
    if (ConnectError.from(error).code !== Code.Unimplemented) throw error;

    const request = { containerd: { driver: ContainerDriver.CRI, namespace }, imageRef: image };
    // The error comes in place of the first response.
    for await (const _ of createClient(ImageService, transport).pull(request, options)) break;
  }
}
