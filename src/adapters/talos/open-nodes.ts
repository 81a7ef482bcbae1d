/** Everything that calls nodes. Loaded on first use. */

import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { MachineProbe } from "../../health/bare-machine.ts";
import type { ComponentProbe, NodeProbe } from "../../health/probes.ts";
import { type Caller, createCallNode } from "./connection/call-node.ts";
import { type ChannelOptions, createChannel } from "./connection/channel.ts";
import type { OpenControl } from "./open-control.ts";
import { observeNode } from "./reading/observe-node.ts";
import { readComponents, readLogTail, readManifests, readVolumes } from "./reading/read-components.ts";
import { readLiveNode } from "./reading/read-live-node.ts";
import type { Endpoint } from "./talosconfig/parse-talosconfig.ts";

export interface OpenNodesOptions extends ChannelOptions, Omit<Caller, "channels"> {
  readonly endpoints: readonly Endpoint[];
}

export interface OpenNodes
  extends LiveNodes,
    ComponentProbe,
    Pick<NodeProbe, "observe">,
    Pick<MachineProbe, "volumes"> {
  readonly control: () => Promise<OpenControl>;
  close(): void;
}

/** Creates a channel for each endpoint, and the calls that read nodes. The code that writes is loaded by `control`. */
export function openNodes({ endpoints, ahead, limits, secureContext, roles, headers }: OpenNodesOptions): OpenNodes {
  const channels = endpoints.map((endpoint, index) =>
    createChannel(endpoint, { limits, secureContext, ahead: index === 0 ? ahead : undefined }),
  );
  const call = createCallNode({ channels, limits, roles, headers });

  return {
    read: (node, { signal }) => readLiveNode(node, { call, nodeMs: limits.nodeMs, signal }),
    observe: (node, { signal }) => observeNode(node, { call, nodeMs: limits.nodeMs, signal, roles: roles() }),
    components: (node, { signal }) => readComponents(node, { call, nodeMs: limits.nodeMs, signal }),
    manifests: (node, { signal }) => readManifests(node, { call, nodeMs: limits.nodeMs, signal }),
    logTail: (node, source, { signal }) => readLogTail(node, source, { call, nodeMs: limits.nodeMs, signal }),
    volumes: (node, { signal }) => readVolumes(node, { call, nodeMs: limits.nodeMs, signal }),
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
