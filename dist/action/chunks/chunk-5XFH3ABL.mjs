import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  bytesText,
  plural
} from "./chunk-PHGQARF4.mjs";

// src/report/operation/describe-snapshot.ts
function describeSnapshot({
  name,
  location,
  bytes,
  encrypted,
  temporary,
  deleted,
  warning
}) {
  const snapshot = `The etcd snapshot ${name} (${bytesText(bytes)}, ${encrypted ? "encrypted" : "not encrypted"})`;
  if (temporary) {
    return `${snapshot} is temporary: ${location} will be deleted. To keep snapshots, choose a destination under snapshots in the settings.`;
  }
  return [
    `${snapshot} is saved at ${location}.`,
    ...deleted ? [`Deleted ${plural(deleted, "old snapshot")}.`] : [],
    ...warning ? [`Old snapshots remain. ${warning}.`] : []
  ].join(" ");
}

export {
  describeSnapshot
};
