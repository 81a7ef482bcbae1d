/** Converts a history entry to and from a key and value of the history's ConfigMap. */
import type { HistoryEntry } from "../../../operations/state/history.ts";
import { historyEntrySchema, maxTextLength } from "../../../operations/state/history-schema.ts";
import { shorten } from "../../../shared/plain-text.ts";
import { findNewerVersion, toVersionedJson } from "../../../shared/stored-format.ts";
import { readAnnotation } from "../lock/lease.ts";

/** The size limit for an entry: an eighth of the history, so that one entry can't push out the others. */
const maxEntryBytes = 64 * 1024;

/** Returns the entry's key. Keys sort by time: `20261123T084026.120Z-1f3c`. */
export function keyOf({ startedAt, id }: HistoryEntry): string {
  return `${new Date(startedAt).toISOString().replace(/[-:]/g, "")}-${id.slice(-4)}`;
}

/** Serializes an entry as JSON. If the entry is too large, omits the node changes and shortens the command. */
export function formatEntry(entry: HistoryEntry): string {
  const whole = toVersionedJson("history entry", entry);
  if (Buffer.byteLength(whole) <= maxEntryBytes) return whole;
  return toVersionedJson("history entry", { ...entry, command: shorten(entry.command, maxTextLength), changes: [] });
}

/** Checks whether a value is an entry in a newer format. Such an entry is kept, but isn't shown. */
export function isNewerEntry(value: string): boolean {
  return Buffer.byteLength(value) <= maxEntryBytes && findNewerVersion("history entry", value) !== undefined;
}

/** Parses an entry. Returns undefined if the value is invalid, too large or too new, or doesn't match its key. */
export function parseEntry(key: string, value: string): HistoryEntry | undefined {
  if (Buffer.byteLength(value) > maxEntryBytes || isNewerEntry(value)) return undefined;

  const entry = readAnnotation(value, historyEntrySchema);
  return entry && keyOf(entry) === key ? entry : undefined;
}
