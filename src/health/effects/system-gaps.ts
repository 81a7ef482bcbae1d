/** Kernel parameters and volumes. */
import * as z from "zod/mini";
import { type Gap, type GapSource, openGap, readResources } from "./gap.ts";

/** Checks that Talos has written each sysctl and sysfs value. */
export async function findParameterGaps(source: GapSource): Promise<readonly Gap[]> {
  const [specs, statuses] = await Promise.all([
    readResources(source, "runtime/KernelParamSpecs.runtime.talos.dev", z.object({ value: z.string() })),
    readResources(source, "runtime/KernelParamStatuses.runtime.talos.dev", z.object({ current: z.string() })),
  ]);

  const current = new Map(statuses.map(({ id, spec }) => [id, spec.current]));
  return specs
    .filter(({ id, spec }) => current.get(id) !== spec.value)
    .map(({ id, spec }) => openGap("the kernel lacks a configured parameter", id, spec.value));
}

const volumeSchema = z.object({ phase: z.string(), errorMessage: z.optional(z.string()) });

/** The ids of user, raw, swap, existing and external volumes. */
const configuredVolume = /^[ursex]-/;

/** Checks that each volume of the config is ready. If no disk fits, Talos says so only in the volume's status. */
export async function findVolumeGaps(source: GapSource): Promise<readonly Gap[]> {
  const volumes = await readResources(source, "runtime/VolumeStatuses.block.talos.dev", volumeSchema);
  return volumes
    .filter(({ id, spec }) => configuredVolume.test(id) && spec.phase !== "ready")
    .map(({ id, spec: { phase, errorMessage } }) => ({
      ...openGap("a volume isn't ready", id),
      detail: [id, phase, errorMessage].filter(Boolean).join(": "),
    }));
}
