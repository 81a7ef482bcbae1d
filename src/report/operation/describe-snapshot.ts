import type { KeptSnapshot } from "../../lifecycle/snapshot-store.ts";
import { bytesText, plural } from "../text/plain-text.ts";

/** Says where a new snapshot is, and never calls a temporary one saved. */
export function describeSnapshot({
  name,
  location,
  bytes,
  encrypted,
  temporary,
  deleted,
  warning,
}: KeptSnapshot): string {
  const snapshot = `The etcd snapshot ${name} (${bytesText(bytes)}, ${encrypted ? "encrypted" : "not encrypted"})`;
  if (temporary) {
    return `${snapshot} is temporary: ${location} will be deleted. To keep snapshots, choose a destination under snapshots in the settings.`;
  }
  return [
    `${snapshot} is saved at ${location}.`,
    ...(deleted ? [`Deleted ${plural(deleted, "old snapshot")}.`] : []),
    ...(warning ? [`Old snapshots remain. ${warning}.`] : []),
  ].join(" ");
}
