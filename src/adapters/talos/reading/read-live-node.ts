/** Reads a node's live config, version and image. */

import { fromBinary } from "@bufbuild/protobuf";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { BootFacts } from "../../../diff/install-record.ts";
import type { LiveNode, LiveReading } from "../../../diff/live-nodes.ts";
import { MachineConfigSpecSchema } from "../proto/resource/config/config_pb.ts";
import {
  bootTimeCall,
  commandLineCall,
  describeImage,
  etcdSpecCall,
  extensionsCall,
  hostnameCall,
  securityCall,
  versionCall,
} from "./node-calls.ts";
import { readEntry, statusCall } from "./observe-node.ts";
import { type ApiCall, type CallTalosApi, getResource, ifPresent, type QueryOptions, queryNode } from "./query-node.ts";
import { type Meta, metaCall, unknownInstall } from "./read-meta.ts";

/** Only admins can read the machine config. */
const neededRole = "os:admin";

/** Reads the node's live config and system for a diff. A node's failure is returned, not thrown. */
export async function readLiveNode(node: Node, options: Omit<QueryOptions, "neededRole">): Promise<LiveReading> {
  const result = await queryNode(node, (callApi) => readAll(node, callApi), { ...options, neededRole });
  return result.kind === "read" ? { kind: "read", live: result.value } : result;
}

async function readAll({ role }: Node, callApi: CallTalosApi): Promise<LiveNode> {
  const [system, hostname, config, persistentConfig, extensions, security, kernel, bootTime, etcd, bootFacts] =
    await Promise.all([
      callApi(versionCall),
      callApi(hostnameCall),
      callApi(configCall("v1alpha1")),
      ifPresent(callApi(configCall("persistent"))),
      ifPresent(callApi(extensionsCall)),
      ifPresent(callApi(securityCall)),
      ifPresent(callApi(commandLineCall)),
      ifPresent(callApi(bootTimeCall)),
      role === "controlplane" ? ifPresent(callApi(etcdSpecCall)) : undefined,
      readBoot(callApi),
    ]);

  const { install, ...boot } = bootFacts;
  // Talos 1.9 only boots a UKI with Secure Boot, and doesn't report it. See Talos v1.10.0, hack/release.toml.
  const bootsUki = Boolean(security?.bootedWithUKI || security?.secureBoot);
  const hasStagedConfig = persistentConfig !== undefined && Buffer.compare(config, persistentConfig) !== 0;
  const live = {
    hostname,
    ...system,
    config,
    persistentConfig: hasStagedConfig ? persistentConfig : undefined,
    ...boot,
    ...describeImage(extensions ?? []),
    secureBoot: security?.secureBoot ?? false,
    kernel: { bootsUki, commandLine: kernel?.cmdline || undefined },
    bootTime,
    etcdAddresses: etcd?.advertisedAddresses ?? undefined,
  };
  return { ...live, install: install === "damaged" ? unknownInstall(live) : install };
}

/** Reads our record of the last Talos install from the META partition and, if there is one, identifies this boot. */
async function readBoot(callApi: CallTalosApi): Promise<Omit<BootFacts, "install"> & Pick<Meta, "install">> {
  const install = (await ifPresent(callApi(metaCall)))?.install;
  if (install === undefined) return { install };

  return { install, bootId: (await ifPresent(callApi(statusCall)))?.bootId, entry: await readEntry(callApi) };
}

/** Creates the call that reads a config. `v1alpha1` is the active config, `persistent` the one on disk. */
const configCall = (id: "v1alpha1" | "persistent"): ApiCall<Uint8Array> => ({
  action: "read the machine config",
  run: async (transport, options) => {
    const kind = { namespace: "config", type: "MachineConfigs.config.talos.dev", id };
    const { spec } = await getResource(transport, kind, options);
    // `protoSpec` has the YAML as it was applied, whereas `yamlSpec` differs between Talos versions.
    // See Talos v1.13.9, pkg/machinery/resources/config/machine_config.go.
    return fromBinary(MachineConfigSpecSchema, spec?.protoSpec ?? new Uint8Array()).yamlMarshalled;
  },
});
