import { isMissing } from "../../config-view.ts";
import type { JsonObject } from "../../kubernetes/objects/json.ts";
import { metaTags } from "../state/disk.ts";
import { systemDisk } from "../state/machine-description.ts";
import { partitionsOf, partsOfEphemeral } from "../state/partitions.ts";
import type { Controller } from "./controller.ts";

/** A volume without a disk fails in its status. The controller doesn't. */
export const volumeController: Controller = {
  name: "block.VolumeManagerController",
  run: ({ machine, config, replace }) => {
    const partitions = partitionsOf(machine.activeConfig);
    const userVolumes = new Map(config.ofKind("UserVolumeConfig").map((volume) => [`u-${volume["name"]}`, volume]));

    const labels = new Set([...partitions, ...partsOfEphemeral, ...userVolumes.keys()]);
    const statuses = [...labels].map((id) => ({ id, spec: describe(partitions.indexOf(id), userVolumes.get(id)) }));
    replace("VolumeStatuses.block.talos.dev", statuses);

    // See Talos v1.15.0, internal/app/machined/pkg/controllers/block/volume_config.go.
    const state = config.ofKind("VolumeConfig").find(({ name }) => name === "STATE");
    const encryption = JSON.stringify(state?.["encryption"] ?? config.at("machine.systemDiskEncryption.state") ?? null);
    const saved = machine.meta.get(metaTags.stateEncryption);
    if (saved !== undefined && saved !== encryption) machine.writeMeta(metaTags.stateEncryption, encryption);
  },
};

function describe(partitionIndex: number, volume: JsonObject | undefined): JsonObject {
  if (partitionIndex === -1) return { phase: "ready", type: "directory" };
  if (isMissing(volume?.["provisioning"])) {
    const errorMessage = "no disks matched selector for volume";
    return { phase: "failed", preFailPhase: "waiting", type: "partition", errorMessage };
  }
  return { phase: "ready", type: "partition", location: `${systemDisk}p${partitionIndex + 2}` };
}
