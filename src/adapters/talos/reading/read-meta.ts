/**
 * Reads machined's copy of META, a small key-value partition. Before Talos 1.15, the role os:reader is enough.
 * See Talos v1.13.9, pkg/machinery/resources/runtime/meta_key.go.
 */
import * as z from "zod/mini";
import type { BootFacts, InstallRecord, TalosSystem } from "../../../diff/install-record.ts";
import { installSchema, unknownVersion } from "../../../diff/install-schema.ts";
import { findNewerVersion, toVersionedJson } from "../../../shared/stored-format.ts";
import { fieldsOf, parseJson } from "../../../shared/untrusted-json.ts";
import { type ApiCall, listResources, parseSpec } from "./query-node.ts";

export interface Meta {
  readonly hasFallback: boolean;
  /** Our record of the last Talos install on this node, stored as `talos-chatops {…}` under one of the user keys. */
  readonly install: InstallRecord | "damaged" | undefined;
  /** The record's format version, if it is too new to read. `install` is then `damaged`. */
  readonly newerFormat: number | undefined;
  /** The key that holds our record, or else a free key for it. Undefined if other tools use all user keys. */
  readonly recordKey: number | undefined;
}

/**
 * The META key that makes Talos roll back to the other boot entry if a boot fails.
 * See Talos v1.13.9, internal/app/machined/revert.go.
 */
const fallbackKey = 0x06;
/**
 * The META keys that Talos reserves for users, highest first, because other tools tend to start with the lowest.
 * See Talos v1.13.9, pkg/machinery/meta/constants.go.
 */
const userKeys = [0x0e, 0x0d, 0x0c];
const recordPrefix = "talos-chatops ";

export const metaCall: ApiCall<Meta> = {
  action: "read the META keys",
  run: async (transport, options) => {
    const resources = await listResources(
      transport,
      { namespace: "runtime", type: "MetaKeys.runtime.talos.dev" },
      options,
    );
    /** Returns "" for a key that isn't set. */
    const valueAt = (key: number) => {
      const resource = resources.find(({ metadata }) => Number(metadata?.id) === key);
      return resource ? parseSpec(resource, keySchema).value : "";
    };

    const ourKey = userKeys.find((key) => valueAt(key).startsWith(recordPrefix));
    const json = ourKey === undefined ? "" : valueAt(ourKey).slice(recordPrefix.length);
    return {
      hasFallback: valueAt(fallbackKey) !== "",
      install: ourKey === undefined ? undefined : parseRecord(json),
      newerFormat: findNewerVersion("install record", json),
      recordKey: ourKey ?? userKeys.find((key) => valueAt(key) === ""),
    };
  },
};

/** Coerces the value to text, because another tool's value can be binary. */
const keySchema = z.object({ value: z.coerce.string() });

/** Serializes the stored fields of an install record. Throws if the record couldn't be parsed again. */
export function formatInstallRecord({ isDamaged: _damaged, risk: _risk, ...record }: InstallRecord): string {
  return recordPrefix + toVersionedJson("install record", installSchema.parse(record));
}

/** Parses the install record. Returns `damaged` for an unreadable record, which must not look like "no install". */
function parseRecord(json: string): InstallRecord | "damaged" {
  if (findNewerVersion("install record", json) !== undefined) return "damaged";

  const { formatVersion: _, ...record } = fieldsOf(parseJson(json));
  return installSchema.safeParse(record).data ?? "damaged";
}

/** Creates a placeholder for a damaged record. Assumes the worst: an installer ran in this boot and may have failed. */
export function unknownInstall({ version, schematicId, entry, bootId = "" }: TalosSystem & BootFacts): InstallRecord {
  const previous = { version, schematicId, entry };
  return { version: unknownVersion, imageHash: "", previous, bootId, startedAt: 0, state: "started", isDamaged: true };
}
