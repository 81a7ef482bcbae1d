/** One entry of the history, as a key and a value of its ConfigMap. */
import * as z from "zod/mini";
import type { HistoryEntry } from "../../../operations/state/history.ts";
import type { NodeState, OperationState } from "../../../operations/state/operation.ts";
import { shorten } from "../../../shared/plain-text.ts";
import { readAnnotation } from "../lock/lease.ts";

/** An eighth of the history, so that one entry can't push out the others. */
const maxEntryBytes = 64 * 1024;

const operationStates: { readonly [State in OperationState]: State } = {
  running: "running",
  succeeded: "succeeded",
  failed: "failed",
  refused: "refused",
  cancelled: "cancelled",
  paused: "paused",
  "handed-over": "handed-over",
};

const nodeStates: { readonly [State in NodeState]: State } = {
  waiting: "waiting",
  running: "running",
  "partly-done": "partly-done",
  done: "done",
  unchanged: "unchanged",
  failed: "failed",
  reverted: "reverted",
  "keeps-bad-change": "keeps-bad-change",
  "not-started": "not-started",
  "handed-over": "handed-over",
};

const maxTextLength = 1000;
const text = z.pipe(
  z.string(),
  z.transform((value) => shorten(value, maxTextLength)),
);
const time = z.number().check(z.gte(0), z.lt(Date.UTC(10_000)));

const entrySchema = z.object({
  id: text,
  command: text,
  revision: text,
  isResumed: z.boolean(),
  requester: text,
  approvedBy: z.array(text),
  url: z.optional(text),
  startedAt: time,
  endedAt: z.optional(time),
  state: z.enum(operationStates),
  reason: z.optional(text),
  changes: z.array(z.object({ nodes: z.array(text), summary: text, state: z.enum(nodeStates) })),
});

/** Returns the entry's key. Keys sort by time: `20261123T084026.120Z-1f3c`. */
export function keyOf({ startedAt, id }: HistoryEntry): string {
  return `${new Date(startedAt).toISOString().replace(/[-:]/g, "")}-${id.slice(-4)}`;
}

/** Writes an entry as JSON. If that is too large, it leaves out the nodes. */
export function formatEntry(entry: HistoryEntry): string {
  const whole = JSON.stringify(entry);
  if (Buffer.byteLength(whole) <= maxEntryBytes) return whole;
  return JSON.stringify({ ...entry, command: shorten(entry.command, maxTextLength), changes: [] });
}

/** Returns undefined if the value is too large, isn't an entry, or belongs to another key. */
export function parseEntry(key: string, value: string): HistoryEntry | undefined {
  if (Buffer.byteLength(value) > maxEntryBytes) return undefined;

  const entry = readAnnotation(value, entrySchema);
  return entry && keyOf(entry) === key ? entry : undefined;
}
