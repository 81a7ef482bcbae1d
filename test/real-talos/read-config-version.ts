import { defaultLimits as limits } from "../../src/adapters/talos/connection/call-limits.ts";
import { createCallNode } from "../../src/adapters/talos/connection/call-node.ts";
import { createChannel } from "../../src/adapters/talos/connection/channel.ts";
import { type ApiCall, getResource } from "../../src/adapters/talos/reading/query-node.ts";
import { parseEndpoint } from "../../src/adapters/talos/talosconfig/parse-endpoint.ts";
import { parseTalosconfig } from "../../src/adapters/talos/talosconfig/parse-talosconfig.ts";
import { readCredential } from "../../src/adapters/talos/talosconfig/read-credential.ts";
import type { Node } from "../../src/desired/cluster/cluster.ts";
import type { Abortable } from "../../src/health/probes.ts";

const versionCall: ApiCall<string | undefined> = {
  action: "read the version of the machine config",
  async run(transport, options) {
    const kind = { namespace: "config", type: "MachineConfigs.config.talos.dev", id: "v1alpha1" };
    return (await getResource(transport, kind, options)).metadata?.version;
  },
};

/**
 * Reads a number that Talos raises with each config that it activates, also with a try that it has reverted since.
 *
 * The adapter's `resources` can't read it, because Talos 1.11 puts several YAML documents into that resource.
 */
export async function readConfigVersion(node: Node, talosconfig: string, abortable: Abortable) {
  const context = parseTalosconfig(talosconfig, { file: "the talosconfig" });
  const { secureContext, certificate } = readCredential(context, { now: new Date() });
  const options = { limits, secureContext: async () => secureContext, ahead: undefined };
  const channels = context.endpoints.map((endpoint) => createChannel(parseEndpoint(endpoint), options));

  try {
    const call = createCallNode({ channels, limits, roles: () => certificate.roles, headers: {} });
    return await call(node, { ...versionCall, neededRole: "os:admin" }, abortable);
  } finally {
    for (const channel of channels) channel.close();
  }
}
