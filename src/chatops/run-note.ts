/** A run's report to the bot, sent as a job annotation. The bot reads only the notes of the bound run. */
import { createHash } from "node:crypto";
import * as z from "zod/mini";

const schema = z.object({
  version: z.literal(1),
  /** Id of the request's check run. */
  request: z.int().check(z.positive()),
  phase: z.enum(["plan", "operate"]),
  /** The first three are for the plan phase, the last four for the operate phase. */
  outcome: z.enum([
    "answered",
    "planned",
    "nothing-to-do",
    "refused",
    "failed",
    "succeeded",
    "cancelled",
    "paused",
    "handed-over",
  ]),
  /** The error code of a refusal or failure. */
  code: z.optional(z.string().check(z.regex(/^[a-z][a-z0-9_-]{0,63}$/))),
  /** The operation has paused for a maintenance window, and goes on by itself in that window. */
  isScheduled: z.optional(z.boolean()),
  digest: z.optional(z.string().check(z.regex(/^[0-9a-f]{64}$/))),
  /** How the plan has to be approved. */
  approval: z.optional(z.enum(["environment", "comment", "none"])),
  /** The comment that shows the plan, and the `hashPlan` of its text. The bot copies that text into its check run. */
  copy: z.optional(z.object({ comment: z.int().check(z.positive()), hash: z.string() })),
  /** The operation's id. */
  operation: z.optional(z.string().check(z.regex(/^[0-9A-Za-z-]{1,64}$/))),
  /** The id of the run that resumes the operation, if GitHub has named it. */
  nextRun: z.optional(z.int().check(z.positive())),
});

export type RunNote = z.output<typeof schema>;

/** Title of the annotation. */
export const runNoteTitle = "talos-chatops";

/** Formats a note as the message of its annotation. */
export function formatRunNote(note: RunNote): string {
  return JSON.stringify(note);
}

/** Reads a note from an annotation's message. Returns undefined if it isn't a valid one. */
export function parseRunNote(text: string): RunNote | undefined {
  try {
    const result = z.safeParse(schema, JSON.parse(text));
    return result.success ? result.data : undefined;
  } catch {
    return undefined;
  }
}

/** Hashes the text of a plan, so that the bot notices if a writer has edited its comment. */
export function hashPlan(text: string): string {
  return createHash("sha256").update(text).digest("hex");
}
