import type { KeptSnapshot } from "../../operations/ports/snapshot-store.ts";
import { bytesText, plural } from "../../shared/plain-text.ts";

/** Describes where a new snapshot is stored. A temporary snapshot must never be described as saved. */
export function describeSnapshot({
  name,
  location,
  bytes,
  encrypted,
  temporary,
  local,
  discarded,
  deleted,
  warning,
}: KeptSnapshot): string {
  const snapshot = `The etcd snapshot ${name} (${bytesText(bytes)}, ${encrypted ? "encrypted" : "not encrypted"})`;
  const advice = "To keep snapshots, choose a destination under snapshots in the settings.";
  if (discarded) return `${snapshot} was temporary and has been deleted. ${advice}`;
  if (temporary) {
    return `${snapshot} is temporary: it stays at ${location} until you delete it or that folder is emptied. ${advice}`;
  }
  if (local)
    return `${snapshot} was saved to ${location}, which only you can read. It is only on this computer, and stays there until you delete it.`;
  return [
    `${snapshot} was saved to ${location}.`,
    ...(deleted ? [`Deleted ${plural(deleted, "old snapshot")}.`] : []),
    ...(warning ? [`Old snapshots weren't deleted. ${warning}.`] : []),
  ].join(" ");
}
