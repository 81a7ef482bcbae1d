import { readConfig } from "./parse-config.ts";

/** Directories on EPHEMERAL, unless the config of Talos 1.14 gives them a partition. */
export const partsOfEphemeral = ["ETCD", "CRI", "KUBELET", "LOG"];

/** Lists the labels of the partitions that Talos creates for a config. */
export function partitionsOf(config: Uint8Array | undefined): readonly string[] {
  const documents = config === undefined ? [] : readConfig(config).documents;
  const namesOf = (kind: string) =>
    documents.filter((one) => one.get("kind") === kind && one.has("provisioning")).map((one) => `${one.get("name")}`);

  const own = namesOf("VolumeConfig").filter((name) => partsOfEphemeral.includes(name));
  return ["META", "STATE", "EPHEMERAL", ...own, ...namesOf("UserVolumeConfig").map((name) => `u-${name}`)];
}

export const etcdPartitionOf = (config: Uint8Array | undefined): string =>
  partitionsOf(config).includes("ETCD") ? "ETCD" : "EPHEMERAL";
