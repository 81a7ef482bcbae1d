/** The record of an install as it is stored in a node's META partition. */
import * as z from "zod/mini";
import { type Stored, storedObject } from "../shared/stored-schema.ts";

/** The `version` of an install whose record was damaged. */
export const unknownVersion = "an unknown Talos";

/** An installed Talos system. The patterns are strict, because plans display these values. */
export const systemSchema = storedObject({
  /** The Talos version, such as `v1.13.8`. */
  version: z.string().check(z.regex(/^v\d+\.\d+\.\d+[\w.+-]{0,128}$/)),
  schematicId: z.optional(z.string().check(z.regex(/^[\w-]{1,64}$/))),
  /**
   * The boot entry, such as `talos-v1.13.9~1.efi`. Talos only reports it with systemd-boot.
   * See Talos v1.13.9, internal/app/machined/pkg/controllers/runtime/booted_entry.go.
   */
  entry: z.optional(z.string()),
});

export const installSchema = storedObject({
  ...systemSchema.shape,
  version: z.union([systemSchema.shape.version, z.literal(unknownVersion)]),
  /** SHA-256 of the installer's reference, which can come from a secret. */
  imageHash: z.string(),
  /** The system that ran the installer. It becomes the other boot entry. */
  previous: systemSchema,
  /** The version came from a command instead of from Git. */
  isFromCommand: z.optional(z.literal(true)),
  /** The boot in which the installer ran. */
  bootId: z.string(),
  /** Unix milliseconds. */
  startedAt: z.number(),
  /**
   * - `started`: the result is unknown. Even a failed installer may have changed the default boot entry.
   * - `installed`: the installer succeeded, so the next reboot starts the new system. Until that reboot, only an
   *   `InstallResult` says so.
   * - `at-once`: the install and the reboot are a single step, as they are before Talos 1.13.
   */
  state: z.enum(["started", "installed", "at-once"]),
});

/** How an installer has ended, as it is stored in the cluster. */
export const installResultSchema = storedObject({
  /** The `startedAt` of the install record that this result belongs to. */
  startedAt: z.number(),
  /** `failed`: the installer gave up at a point where it may have selected the new boot entry, but set no fallback. */
  state: z.enum(["installed", "failed"]),
});

export type InstallResult = Stored<typeof installResultSchema>;
