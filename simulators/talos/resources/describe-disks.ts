/** The resources for a machine's disks, and for what Talos found on them. */
import { basename } from "node:path";
import type { Machine } from "../state/machine.ts";
import { type BlockDevice, systemDisk } from "../state/machine-description.ts";
import { describeResource } from "./describe-resource.ts";

export const diskDescribers = {
  "Disks.block.talos.dev": ({ disks }: Machine) =>
    disks.map(({ device, bytes, readOnly = false, model, serial }) =>
      describeResource("Disks.block.talos.dev", basename(device), {
        dev_path: device,
        size: Number(bytes),
        readonly: readOnly,
        cdrom: false,
        model,
        serial,
        transport: "nvme",
      }),
    ),
  "DiscoveredVolumes.block.talos.dev": (machine: Machine) =>
    machine.disks
      .flatMap((disk) => volumesOf(disk, disk.isMbr && !machine.disk.installed ? [] : labelsOf(machine, disk)))
      .map((volume) => describeResource("DiscoveredVolumes.block.talos.dev", basename(volume.dev_path), volume)),
  "BlockDevices.block.talos.dev": (machine: Machine) =>
    machine.disks.flatMap((disk) =>
      volumesOf(disk, labelsOf(machine, disk)).map(({ dev_path, type }) =>
        describeResource("BlockDevices.block.talos.dev", basename(dev_path), {
          type,
          devicePath: `/sys/devices/block/${basename(dev_path)}`,
          ...(type === "partition" && { parent: basename(disk.device) }),
        }),
      ),
    ),
} as const;

function labelsOf({ disk }: Machine, { device, partitions = [] }: BlockDevice): readonly string[] {
  if (device !== systemDisk || !disk.installed) return partitions;
  return ["EFI", "META", ...(disk.config ? ["STATE"] : []), ...(disk.config || disk.etcdData ? ["EPHEMERAL"] : [])];
}

function volumesOf({ device, bytes }: BlockDevice, labels: readonly string[]) {
  const partitions = labels.map((label, index) => ({
    dev_path: `${device}p${index + 1}`,
    type: "partition",
    parent_dev_path: device,
    size: Math.floor(Number(bytes) / labels.length),
    name: "xfs",
    partition_label: label,
  }));
  return [{ dev_path: device, type: "disk", size: Number(bytes), name: labels.length > 0 ? "gpt" : "" }, ...partitions];
}
