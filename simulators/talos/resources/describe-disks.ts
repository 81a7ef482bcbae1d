/** The resources for a machine's disks, and for what Talos found on them. */

import { basename } from "node:path";
import type { Machine } from "../state/machine.ts";
import { type BlockDevice, systemDisk } from "../state/machine-description.ts";
import { describeResource } from "./describe-resource.ts";

/** Talos mounts its root file system from this. */
const loopDevice = { dev_path: "/dev/loop0", size: 75_000_000, readonly: true, cdrom: false };

/** The other partitions share the rest of the disk. */
const fixedPartitions: Readonly<Record<string, { readonly name: string; readonly size: number }>> = {
  EFI: { name: "vfat", size: 2_203_058_176 },
  META: { name: "talosmeta", size: 1_048_576 },
  STATE: { name: "xfs", size: 104_857_600 },
};

export const diskDescribers = {
  "Disks.block.talos.dev": ({ disks }: Machine) =>
    [loopDevice, ...disks.map(describeDisk)].map((disk) =>
      describeResource("Disks.block.talos.dev", basename(disk.dev_path), disk),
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

function describeDisk({ device, bytes, readOnly = false, model, serial, isVirtio }: BlockDevice) {
  const disk = { dev_path: device, size: Number(bytes), readonly: readOnly, cdrom: false, serial };
  return isVirtio ? { ...disk, transport: "virtio", rotational: true } : { ...disk, model, transport: "nvme" };
}

function labelsOf({ disk }: Machine, { device, partitions = [] }: BlockDevice): readonly string[] {
  if (device !== systemDisk || !disk.installed) return partitions;
  return ["EFI", "META", ...(disk.config ? ["STATE"] : []), ...(disk.config || disk.etcdData ? ["EPHEMERAL"] : [])];
}

function volumesOf({ device, bytes }: BlockDevice, labels: readonly string[]) {
  const fixed = labels.flatMap((label) => fixedPartitions[label] ?? []);
  const restBytes = fixed.reduce((rest, { size }) => rest - size, Number(bytes));
  const growing = { name: "xfs", size: Math.floor(restBytes / (labels.length - fixed.length)) };

  const partitions = labels.map((label, index) => ({
    dev_path: `${device}p${index + 1}`,
    type: "partition",
    parent_dev_path: device,
    ...(fixedPartitions[label] ?? growing),
    partition_label: label,
  }));
  return [{ dev_path: device, type: "disk", size: Number(bytes), name: labels.length > 0 ? "gpt" : "" }, ...partitions];
}
