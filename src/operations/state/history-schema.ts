/**
 * An entry of the history as it is stored in the cluster.
 *
 * Other programs can write the history, so only the fields below reach a report. An unknown field stays in the
 * cluster, because we never write back an entry that we have read.
 */
import * as z from "zod/mini";
import { shorten } from "../../shared/plain-text.ts";
import { nodeStates, operationStates } from "./operation.ts";

export const maxTextLength = 1000;
const text = z.pipe(
  z.string(),
  z.transform((value) => shorten(value, maxTextLength)),
);
const time = z.number().check(z.gte(0), z.lt(Date.UTC(10_000)));

/** The nodes with the same planned change and the same outcome. */
export const historyChangeSchema = z.object({
  nodes: z.array(text),
  /** The change, usually as shown in the plan: `v1.13.8 → v1.13.9, reboots`. */
  summary: text,
  /** The first few changed config fields, without their values. */
  fields: z.optional(text),
  state: z.enum(nodeStates),
});

/** What one process did for an operation. A `continue` adds another entry with the same id. */
export const historyEntrySchema = z.object({
  id: text,
  command: text,
  revision: text,
  isResumed: z.boolean(),
  requester: text,
  approvedBy: z.array(text),
  /** The workflow run. Missing for the CLI. */
  url: z.optional(text),
  /** The pull request or issue whose comment shows the progress. */
  pullRequest: z.optional(z.int().check(z.gt(0))),
  /** Unix milliseconds, as is `endedAt`. */
  startedAt: time,
  endedAt: z.optional(time),
  /** The total working time of this run and all earlier runs, as of `endedAt`. */
  workedMs: z.optional(z.number()),
  /** The state stays `running` if the process dies. */
  state: z.enum(operationStates),
  /** See `Reason.isScheduled`. */
  isScheduled: z.optional(z.boolean()),
  reason: z.optional(text),
  changes: z.array(historyChangeSchema),
});
