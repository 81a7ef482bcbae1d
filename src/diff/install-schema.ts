/** The record of an install as it is stored in a node's META partition. */
import * as z from "zod/mini";
import { storedObject } from "../shared/stored-schema.ts";

/** The `version` of an install whose record was damaged. */
export const unknownVersion = "an unknown Talos";

/** The patterns are strict, because plans show these values. */
export const systemSchema = storedObject({
  /** `v1.13.8` */
  version: z.string().check(z.regex(/^v\d+\.\d+\.\d+[\w.+-]{0,128}$/)),
  schematicId: z.optional(z.string().check(z.regex(/^[\w-]{1,64}$/))),
  /** Its boot entry: `talos-v1.13.9~1.efi`. Talos shows it only with systemd-boot. */
  entry: z.optional(z.string()),
});

export const installSchema = storedObject({
  ...systemSchema.shape,
  version: z.union([systemSchema.shape.version, z.literal(unknownVersion)]),
  /** SHA-256 of the installer's reference, which can come from a secret. */
  imageHash: z.string(),
  /** The system that ran the installer. It becomes the other boot entry. */
  previous: systemSchema,
  /** A command has named this version, and not Git. */
  isFromCommand: z.optional(z.literal(true)),
  /** The boot in which the installer ran. */
  bootId: z.string(),
  /** Unix milliseconds. */
  startedAt: z.number(),
  /**
   * `started`: the result is unknown. Even a failed installer may have changed the default entry.
   * `at-once`: before Talos 1.13, the node installs only on its way down.
   */
  state: z.enum(["started", "installed", "at-once"]),
});
