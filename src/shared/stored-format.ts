/** The versions of the formats that one run stores and another reads. See decision 17 before you change a format. */
import { UserError } from "./errors.ts";
import { field, parseJson } from "./untrusted-json.ts";

export const formatVersions = {
  journal: 1,
  "checkpoint record": 1,
  "lock annotation": 1,
  "history entry": 1,
  "install record": 1,
  "cordon mark": 1,
  "snapshot signature": 1,
  "plan receipt": 1,
} as const;

export type StoredFormat = keyof typeof formatVersions;

/** Serializes a record as JSON, with the current version of its format in `formatVersion`. */
export function toVersionedJson(format: StoredFormat, record: object): string {
  return JSON.stringify({ ...record, formatVersion: formatVersions[format] });
}

/** Returns the `formatVersion` of a JSON record if it is newer than the one that we support. */
export function findNewerVersion(format: StoredFormat, json: string): number | undefined {
  const version = field(parseJson(json), "formatVersion");
  return typeof version === "number" && version > formatVersions[format] ? version : undefined;
}

/**
 * Throws `format_newer` if a record's version is newer than the one that we support.
 *
 * Verify the record's signature first. Otherwise, anyone who can write the record could block repairs.
 * @param place where the record is, such as `on talos-m02`
 */
export function requireKnownFormat(format: StoredFormat, version: number | undefined, place: string): void {
  const supported = formatVersions[format];
  if (version === undefined || version <= supported) return;

  throw new UserError(
    `The ${format} ${place} has format version ${version}, but this talos-chatops supports only version ${supported}`,
    { code: "format_newer", hint: "Upgrade talos-chatops. A newer release wrote this record." },
  );
}

/** Checks whether an error comes from `requireKnownFormat`. Such a record must not be treated as missing. */
export function isNewerFormat(error: unknown): error is UserError & { readonly code: "format_newer" } {
  return error instanceof UserError && error.code === "format_newer";
}

/** For `catch` in code that only reads: turns `format_newer` into undefined, and throws any other error. */
export function ignoreNewerFormat(error: unknown): undefined {
  if (!isNewerFormat(error)) throw error;
}
