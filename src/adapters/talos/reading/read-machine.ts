/** Reads the disks of a machine in maintenance mode. */
import { basename } from "node:path";
import * as z from "zod/mini";
import type { DiskVolume } from "../../../health/bare-machine.ts";
import { versionCall } from "./node-calls.ts";
import { statusCall } from "./observe-node.ts";
import { type ApiCall, type CallTalosApi, ifPresent, listResources, parseSpec, resourceCall } from "./query-node.ts";

/** Reads the version and disks of a machine in maintenance mode. Returns undefined in any other stage. */
export async function readMachine(callApi: CallTalosApi) {
  if ((await callApi(statusCall)).stage !== "maintenance") return undefined;

  const [version, disks, volumes, devices, [systemDisk]] = await Promise.all([
    // Before Talos 1.13, anonymous clients get Unimplemented. See Talos v1.12.0, internal/app/maintenance/server.go.
    ifPresent(callApi(versionCall)),
    callApi(listCall("Disks", diskSchema)),
    callApi(listCall("DiscoveredVolumes", volumeSchema)),
    callApi(listCall("BlockDevices", deviceSchema)),
    callApi(listCall("SystemDisks", z.object({ devPath: z.string() }))),
  ]);

  const tag = version?.version ?? (await ifPresent(callApi(versionResourceCall)))?.version;
  const allVolumes = [...volumes, ...listUndiscoveredPartitions(devices, volumes)];
  return {
    version: tag?.slice(0, 64),
    isContainer: version?.platform === "container",
    disks: disks.map((spec) => ({ spec, volumes: volumesOn(spec.dev_path, allVolumes) })),
    systemDisk: systemDisk?.devPath,
  };
}

/** Talos has this resource since 1.10. Source: `VersionController` in its `controllers/runtime/version.go`. */
const versionResourceCall = resourceCall(
  "read the version",
  { namespace: "runtime", type: "Versions.runtime.talos.dev", id: "version" },
  z.object({ version: z.string() }),
);

const text = z._default(z.string(), "");
const flag = z._default(z.boolean(), false);

const diskSchema = z.object({
  dev_path: z.string(),
  size: z.number(),
  model: text,
  serial: text,
  modalias: text,
  wwid: text,
  uuid: text,
  bus_path: text,
  transport: text,
  rotational: flag,
  readonly: flag,
  cdrom: flag,
  symlinks: z._default(z.array(z.string()), []),
});

const volumeSchema = z.object({
  dev_path: z.string(),
  parent_dev_path: text,
  size: z.number(),
  /** The detected format, such as `gpt` or `xfs`. Empty if there is none. */
  name: text,
  label: text,
  uuid: text,
  partition_label: text,
  partition_uuid: text,
});

type Volume = z.infer<typeof volumeSchema>;

const deviceSchema = z.object({ devicePath: z.string(), parent: text });

const listCall = <Value>(type: string, schema: z.ZodMiniType<Value>): ApiCall<readonly Value[]> => ({
  action: "read the disks",
  run: async (transport, options) => {
    const resources = await listResources(
      transport,
      { namespace: "runtime", type: `${type}.block.talos.dev` },
      options,
    );
    return resources.map((resource) => parseSpec(resource, schema));
  },
});

/**
 * Lists the partitions that Talos hasn't discovered.
 * Talos reads only GPT, so a disk with an MBR looks empty. The kernel has a device for each of its partitions.
 * See siderolabs/go-blockdevice v2.0.30, blkid/internal/chain/chain.go.
 */
function listUndiscoveredPartitions(
  devices: readonly z.infer<typeof deviceSchema>[],
  volumes: readonly Volume[],
): readonly Volume[] {
  return devices.flatMap(({ devicePath, parent }) => {
    const path = `/dev/${basename(devicePath)}`;
    if (parent === "" || volumes.some(({ dev_path }) => dev_path === path)) return [];
    return [volumeSchema.parse({ dev_path: path, parent_dev_path: `/dev/${parent}`, size: 0 })];
  });
}

/**
 * Lists what is stored on a disk.
 * Returns undefined if Talos hasn't probed the disk, which doesn't mean it is empty.
 */
function volumesOn(device: string, all: readonly Volume[]): readonly DiskVolume[] | undefined {
  const wholeDisk = all.find(({ dev_path }) => dev_path === device);
  if (wholeDisk === undefined) return undefined;

  // Ceph, LVM and ZFS can use a disk without a partition table.
  const { name: diskFormat } = wholeDisk;
  const unpartitioned = diskFormat === "" || diskFormat === "gpt" ? [] : [wholeDisk];
  const partitions = all.filter(({ parent_dev_path }) => parent_dev_path === device);
  return [...unpartitioned, ...partitions].map((volume) => ({
    device: volume.dev_path,
    label: volume.partition_label || volume.label,
    format: volume.name,
    uuid: volume.uuid || volume.partition_uuid,
    bytes: volume.size,
  }));
}
