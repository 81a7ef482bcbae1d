/** Everything that calls nodes. Loaded on first use. */

import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { MachineProbe } from "../../health/bare-machine.ts";
import type { ComponentProbe, NodeProbe } from "../../health/probes.ts";
import { type Caller, createCallNode } from "./connection/call-node.ts";
import { type ChannelOptions, createChannel } from "./connection/channel.ts";
import type { OpenControl } from "./open-control.ts";
import { acceptsConnection, type Dialler, findEndpointsOf } from "./reading/new-connections.ts";
import { observeNode, readMachineStatus } from "./reading/observe-node.ts";
import { createOutboundProbe } from "./reading/outbound-probes.ts";
import {
  queryOrThrow,
  readComponents,
  readLogTail,
  readManifests,
  readResources,
  readVolumes,
} from "./reading/read-components.ts";
import { readControllers } from "./reading/read-controllers.ts";
import { readFolders } from "./reading/read-folders.ts";
import { readLiveNode } from "./reading/read-live-node.ts";
import type { Endpoint } from "./talosconfig/parse-endpoint.ts";

export interface OpenNodesOptions extends ChannelOptions, Omit<Caller, "channels"> {
  readonly endpoints: readonly Endpoint[];
}

export interface OpenNodes
  extends LiveNodes,
    ComponentProbe,
    Omit<NodeProbe, "access">,
    Pick<MachineProbe, "volumes" | "folders"> {
  readonly control: () => Promise<OpenControl>;
  close(): void;
}

/** Creates a channel for each endpoint, and the calls that read nodes. The code that writes is loaded by `control`. */
export function openNodes({ endpoints, ahead, limits, secureContext, roles, headers }: OpenNodesOptions): OpenNodes {
  const channels = endpoints.map((endpoint, index) =>
    createChannel(endpoint, { limits, secureContext, ahead: index === 0 ? ahead : undefined }),
  );
  const call = createCallNode({ channels, limits, roles, headers });

  const withNew: Dialler["withNew"] = async (chosen, use) => {
    const fresh = chosen.map((endpoint) => createChannel(endpoint, { limits, secureContext, ahead: undefined }));
    try {
      return await use(createCallNode({ channels: fresh, limits, roles, headers }));
    } finally {
      for (const channel of fresh) channel.close();
    }
  };

  return {
    read: (node, { signal }) => readLiveNode(node, { call, nodeMs: limits.nodeMs, signal }),
    observe: (node, { signal }) => observeNode(node, { call, nodeMs: limits.nodeMs, signal, roles: roles() }),
    machineStatus: (node, { signal }) => readMachineStatus(node, { call, nodeMs: limits.nodeMs, signal }),
    components: (node, { signal }) => readComponents(node, { call, nodeMs: limits.nodeMs, signal }),
    manifests: (node, { signal }) => readManifests(node, { call, nodeMs: limits.nodeMs, signal }),
    logTail: (node, source, { signal }) => readLogTail(node, source, { call, nodeMs: limits.nodeMs, signal }),
    controllers: (node, { signal }) => queryOrThrow(node, readControllers, { call, nodeMs: limits.nodeMs, signal }),
    resources: (node, kind, { signal }) => readResources(node, kind, { call, nodeMs: limits.nodeMs, signal }),
    endpointsOf: (node, hostname, { signal }) => findEndpointsOf(node, hostname, { endpoints, withNew }, signal),
    acceptsConnection: (node, labels, { signal }) => acceptsConnection(node, labels, { endpoints, withNew }, signal),
    ...createOutboundProbe(call, limits),
    volumes: (node, { signal }) => readVolumes(node, { call, nodeMs: limits.nodeMs, signal }),
    folders: (node, { signal }) => readFolders(node, { call, nodeMs: limits.listMs, signal }),
    control: async () => {
      const { openControl } = await import("./open-control.ts");
      return openControl(call, roles, limits);
    },
    close() {
      ahead?.drop();
      for (const channel of channels) channel.close();
    },
  };
}
