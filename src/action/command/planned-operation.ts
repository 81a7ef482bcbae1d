/** What the plan phase passes to the operate phase: an element of the output `operations`. */

import * as z from "zod/mini";
import type { FleetReport } from "../../operations/on-merge/merge-ports.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandEvent } from "./command-event.ts";

const subject = { cluster: z.string(), sha: z.string(), at: z.number() };
const reportSchema = z.union([
  z.object({ ...subject, kind: z.literal("held"), reason: z.string() }),
  z.object({ ...subject, kind: z.enum(["soaking", "confirmed"]), since: z.number() }),
]);

const schema = z.object({
  /** The command's position in its event, from 1. */
  number: z.int().check(z.positive()),
  /** The command in canonical form. */
  command: z.string().check(z.minLength(1)),
  cluster: z.string().check(z.minLength(1)),
  /** The GitHub environment whose reviewers must approve. Empty if no review is required. */
  environment: z.string(),
  /** The cluster's own runner, if it has one. */
  runner: z.optional(z.string()),
  /** The commit to apply. All zeros for `unlock`. */
  sha: z.string().check(z.regex(/^[0-9a-f]{40,64}$/)),
  digest: z.string().check(z.regex(/^[0-9a-f]{64}$/)),
  /** The id of the push or merge whose sync waits for a review. */
  push: z.optional(z.int()),
  /** `continue` relies on the approval in the journal, which the operate job verifies again. */
  keepsApproval: z.optional(z.boolean()),
  /** The reports of the clusters under `after`, which the operate job may be unable to reach. */
  reports: z.optional(z.array(reportSchema)),
  /** The comment or label that requested the operation. `planCommentId` is set after an approval by comment. */
  request: z.optional(z.object({ id: z.string(), pullRequest: z.int(), planCommentId: z.optional(z.int()) })),
  /** Who the job `close` notifies, in addition to the reviewers, if the operate job ends without a result. */
  audience: z.optional(z.object({ pullRequest: z.optional(z.int()), people: z.readonly(z.array(z.string())) })),
  /** See `ApprovedPlan.surprises`. */
  surprises: z.optional(z.array(z.string())),
  /** See `ApprovedPlan.parts`. Omitted if the output would be too long. */
  parts: z.optional(z.record(z.string(), z.string())),
});

export type PlannedOperation = z.output<typeof schema>;

/** Returns the field `request` for an event's operation. A dispatch has none. */
export function requestOf({ id, pullRequest, approval }: CommandEvent): PlannedOperation["request"] {
  if (id === undefined || pullRequest === undefined) return undefined;
  return { id, pullRequest, planCommentId: approval?.planCommentId };
}

/** `parts` is omitted above this size. Escaping multiplies it by 6, and job outputs are limited to 1 MB of UTF-16. */
const maxJsonLength = 60_000;

/**
 * Encodes the output `operations`: JSON with every character written as `\uXXXX`, or empty if there are none.
 *
 * The runner drops a job output that contains any line of any secret, such as `}` or the cluster's name.
 * Base64 doesn't help: the runner detects that form too, and a workflow expression can't decode it.
 */
export function encodeOperations(operations: readonly PlannedOperation[]): string {
  if (operations.length === 0) return "";
  const whole = JSON.stringify(operations);
  const json = whole.length <= maxJsonLength ? whole : JSON.stringify(operations.map(({ parts: _, ...rest }) => rest));
  return escapeAll(json);
}

/** Encodes the output `report`, with the same escaping as `encodeOperations`. */
export function encodeReport(report: FleetReport): string {
  return escapeAll(JSON.stringify(report));
}

function escapeAll(json: string): string {
  return json.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function unescapeAll(escaped: string): string {
  return JSON.parse(`"${escaped}"`);
}

/**
 * Parses the input `reports`: outputs of `encodeReport`, separated by white space.
 *
 * @throws UserError `input_invalid`
 */
export function parseReports(text: string): readonly FleetReport[] {
  try {
    return (text.match(/\S+/g) ?? []).map((word) => reportSchema.parse(JSON.parse(unescapeAll(word))));
  } catch {
    throw new UserError("The input reports isn't a list of reports", {
      code: "input_invalid",
      hint: "Pass the output `report` of each earlier cluster's job, separated by spaces.",
    });
  }
}

/**
 * Parses the input `operation`. It checks only the shape, so the content is still untrusted.
 *
 * @throws UserError `input_invalid`
 */
export function parseOperation(text: string): PlannedOperation {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    throw new UserError("The input operation isn't an operation from the plan phase", {
      code: "input_invalid",
      hint: "Pass one element of the output `operations`, as examples/workflows/chatops.yaml does.",
    });
  }
}
