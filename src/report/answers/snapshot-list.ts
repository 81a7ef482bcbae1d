/** The answer to `etcd snapshots`. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { StoredSnapshot } from "../../operations/ports/snapshot-store.ts";
import { bytesText, plural } from "../../shared/plain-text.ts";
import { codeSpan } from "../text/escape-markdown.ts";
import { paragraph, safeLink, tablePieces } from "../text/markdown.ts";
import type { Piece } from "../text/pack-pieces.ts";
import { alignColumns, type TerminalOptions } from "../text/terminal.ts";

type Snapshots = readonly Safe<StoredSnapshot>[];

const header = ["Snapshot", "Taken (UTC)", "Size", "Encrypted", "Signed"];
const none = "There are no snapshots. To take one, run `etcd snapshot`.";
const maxRows = 50;

/** Lists the stored snapshots as a Markdown table. */
export function composeSnapshots(snapshots: Snapshots, { hasLinks }: { readonly hasLinks: boolean }): readonly Piece[] {
  if (snapshots.length === 0) return [paragraph(none, "the snapshots")];
  const rows = snapshots
    .slice(0, maxRows)
    .map((one) => [safeLink(codeSpan(one.name), hasLinks ? one.location : undefined), ...factsOf(one)]);
  const older = snapshots.length - rows.length;
  const rest = older > 0 ? [paragraph(`And ${plural(older, "older snapshot")}.`, "the snapshots")] : [];
  return [...tablePieces(header, rows), ...rest];
}

/** Lists the stored snapshots for a terminal. */
export function renderSnapshotsTerminal(snapshots: Snapshots, options: TerminalOptions): string {
  if (snapshots.length === 0) return `${none}\n`;
  const rows = [header, ...snapshots.map((one) => [one.name, ...factsOf(one)])];
  const cells = rows.map((row) => row.map((text) => ({ text })));
  return `${alignColumns(cells, options)}\n`;
}

function factsOf({ takenAt, bytes, encrypted, signed }: Safe<StoredSnapshot>): readonly string[] {
  return [
    takenAt?.slice(0, 16).replace("T", " ") ?? "",
    bytesText(bytes),
    encrypted ? "yes" : "no",
    signed ? "yes" : "no",
  ];
}
