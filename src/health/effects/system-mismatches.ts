/** Checks kernel parameters, files and volumes. */
import * as z from "zod/mini";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { UserError } from "../../shared/errors.ts";
import { hasFeature } from "../../talos/releases.ts";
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

/**
 * Checks that Talos has written the latest version of each `EtcFileConfig`.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/files/etcfile.go.
 */
export async function findFileMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  // The specs include the large CA bundle, so they are only read if the config has a file.
  const names = await listFileNames(source);
  if (names.length === 0) return [];

  const [specs, statuses] = await Promise.all([
    readResources(source, "files/EtcFileSpecs.files.talos.dev", z.unknown()),
    readResources(source, "files/EtcFileStatuses.files.talos.dev", z.object({ specVersion: z.string() })),
  ]);

  const written = new Map(statuses.map(({ id, spec }) => [id, spec.specVersion]));
  return specs
    .filter(({ id, version }) => names.includes(id) && written.get(id) !== String(version))
    .map(({ id, updatedAt }) => openMismatch("Talos hasn't written a file in /etc", id, updatedAt));
}

async function listFileNames({ node, facts, liveNodes, signal }: MismatchSource): Promise<readonly string[]> {
  if (!hasFeature(facts.version, "file-documents")) return [];

  const reading = await liveNodes.read(node, { signal });
  if (reading.kind !== "read") throw new UserError(reading.problem.message, { code: "unreachable" });

  const { documents } = parseLiveConfig(node, reading.live).config;
  return documents.flatMap(({ id }) => (id.kind === "EtcFileConfig" ? (id.name ?? []) : []));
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
