/** The calls that diffs and observations share. */
import { createClient } from "@connectrpc/connect";
import * as z from "zod/mini";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import { type ApiCall, listResources, parseSpec, resourceCall } from "./query-node.ts";

export const versionCall: ApiCall<Pick<LiveNode, "version" | "platform" | "arch">> = {
  action: "read the version",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).version({}, options);
    const { version, platform } = messages[0] ?? {};
    return { version: version?.tag ?? "", platform: platform?.name ?? "", arch: version?.arch };
  },
};

export const hostnameCall: ApiCall<string> = {
  action: "read the hostname",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).hostname({}, options);
    return messages[0]?.hostname ?? "";
  },
};

/** Reads the boot time, in Unix seconds. */
export const bootTimeCall: ApiCall<number> = {
  action: "read the boot time",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).systemStat({}, options);
    if (messages[0] === undefined) throw new TypeError("a reply without a boot time");
    return Number(messages[0].bootTime);
  },
};

export const securityCall = resourceCall(
  "read the security state",
  { namespace: "runtime", type: "SecurityStates.talos.dev", id: "securitystate" },
  z.object({
    secureBoot: z.optional(z.boolean()),
    bootedWithUKI: z.optional(z.boolean()),
    selinuxState: z.optional(z.string()),
  }),
);

/** The resource was added in Talos v1.11.0, pkg/machinery/resources/runtime/kernel_cmdline.go. */
export const commandLineCall = resourceCall(
  "read the kernel's command line",
  { namespace: "runtime", type: "KernelCmdlines.runtime.talos.dev", id: "cmdline" },
  z.object({ cmdline: z.string() }),
);

export const etcdSpecCall = resourceCall(
  "read the addresses of etcd",
  { namespace: "etcd", type: "EtcdSpecs.etcd.talos.dev", id: "etcd" },
  z.object({ advertisedAddresses: z.nullish(z.array(z.string())) }),
);

const extensionSchema = z.object({
  metadata: z.object({ name: z.string(), version: z.string(), extraInfo: z.optional(z.string()) }),
});

type Extension = z.infer<typeof extensionSchema>["metadata"];

export const extensionsCall: ApiCall<readonly Extension[]> = {
  action: "read the system extensions",
  run: async (transport, options) => {
    const kind = { namespace: "runtime", type: "ExtensionStatuses.runtime.talos.dev" };
    const resources = await listResources(transport, kind, options);
    return resources.map((resource) => parseSpec(resource, extensionSchema).metadata);
  },
};

/**
 * Two entries that aren't real extensions: the Image Factory adds `schematic`, and Talos adds `modules.dep`.
 * See Talos v1.13.9, internal/pkg/extensions/kernel_modules.go.
 */
const schematicName = "schematic";
const modulesIndexName = "modules.dep";

/** Splits the extensions that a node lists into its schematic and its real extensions. */
export function describeImage(all: readonly Extension[]): Pick<LiveNode, "schematicId" | "schematic" | "extensions"> {
  const schematic = all.find(({ name }) => name === schematicName);
  const extensions = all.filter(({ name }) => name !== schematicName && name !== modulesIndexName);
  return {
    schematicId: schematic?.version || undefined,
    schematic: schematic?.extraInfo || undefined,
    extensions: extensions.map(({ name, version }) => ({ name, version })),
  };
}
