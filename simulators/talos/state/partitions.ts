import { viewConfig } from "../../config-view.ts";

/** Directories on EPHEMERAL, unless the config of Talos 1.14 gives them a partition. */
export const partsOfEphemeral = ["ETCD", "CRI", "KUBELET", "LOG"];

/** Lists the labels of the partitions that Talos creates for a config. */
export function partitionsOf(config: Uint8Array | undefined): readonly string[] {
  const namesOf = (kind: string) =>
    viewConfig(config)
      .ofKind(kind)
      .filter((one) => "provisioning" in one)
      .map(({ name }) => `${name}`);

  const own = namesOf("VolumeConfig").filter((name) => partsOfEphemeral.includes(name));
  return ["META", "STATE", "EPHEMERAL", ...own, ...namesOf("UserVolumeConfig").map((name) => `u-${name}`)];
}

export const etcdPartitionOf = (config: Uint8Array | undefined): string =>
  partitionsOf(config).includes("ETCD") ? "ETCD" : "EPHEMERAL";
