/** Checks kernel parameters and volumes. */
import * as z from "zod/mini";
import { type Mismatch, type MismatchSource, openMismatch, readResources } from "./mismatch.ts";

/** Checks that Talos has written each sysctl and sysfs value. */
export async function findParameterMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const [specs, statuses] = await Promise.all([
    readResources(source, "runtime/KernelParamSpecs.runtime.talos.dev", z.object({ value: z.string() })),
    readResources(source, "runtime/KernelParamStatuses.runtime.talos.dev", z.object({ current: z.string() })),
  ]);

  const current = new Map(statuses.map(({ id, spec }) => [id, spec.current]));
  return specs
    .filter(({ id, spec }) => current.get(id) !== spec.value)
    .map(({ id, spec }) => openMismatch("the kernel lacks a configured parameter", id, spec.value));
}

const volumeSchema = z.object({ phase: z.string(), errorMessage: z.optional(z.string()) });

/**
 * The ids of user, raw, swap, existing and external volumes.
 * See Talos v1.13.9, pkg/machinery/constants/constants.go.
 */
const configuredVolume = /^[ursex]-/;

/**
 * Checks that each volume of the config is ready. If no disk fits, Talos reports that in the volume's status.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/block/volume_manager.go.
 */
export async function findVolumeMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const volumes = await readResources(source, "runtime/VolumeStatuses.block.talos.dev", volumeSchema);
  return volumes
    .filter(({ id, spec }) => configuredVolume.test(id) && spec.phase !== "ready")
    .map(({ id, spec: { phase, errorMessage } }) => ({
      ...openMismatch("a volume isn't ready", id),
      detail: [id, phase, errorMessage].filter(Boolean).join(": "),
    }));
}
