/** What the step reports to the workflow (outputs, job summary) and to the bot (a run note). */

import { appendFile } from "node:fs/promises";
import { notice, saveState, setOutput } from "@actions/core";
import type { RunNote } from "../../chatops/run-note.ts";
import { formatRunNote, runNoteTitle } from "../../chatops/run-note.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { Reason } from "../../operations/state/operation.ts";
import { UserError } from "../../shared/errors.ts";

export const outputNames = [
  "changed",
  "nodes",
  "reboot",
  "digest",
  "result",
  "operate",
  "operations",
  "until",
  "report",
  "author",
  "outcome",
] as const;

export const internalError = "Internal error in talos-chatops. See the log of the run.";

/** Sets outputs of the step. It doesn't redact them. */
export function writeOutputs(outputs: Partial<Record<(typeof outputNames)[number], string>>): void {
  for (const [name, value] of Object.entries(outputs)) setOutput(name, value);
}

/** Sets the outputs of a step that has failed without a plan. */
export function writeFailureOutputs(error: ReturnType<Redactor["error"]>): void {
  const result = JSON.stringify({ version: 1, kind: "run", plans: [], errors: [{ error }] });
  writeOutputs({ changed: "false", nodes: "[]", reboot: "[]", digest: "", result });
}

/** Appends Markdown to the job summary. It doesn't redact it. */
export async function writeSummary(text: string): Promise<void> {
  // The toolkit's `summary` would remember the first job's file. There is no file when you run the action locally.
  const file = process.env["GITHUB_STEP_SUMMARY"];
  if (text !== "" && file) await appendFile(file, `${text}\n`);
}

export type RunNoteKey = Pick<RunNote, "request" | "phase">;
export type PhaseOutcome = Omit<RunNote, "version" | keyof RunNoteKey>;

/** Saves that the bot expects a note. If the main step is killed from here on, the post step writes the note. */
export function expectRunNote(subject: RunNoteKey): void {
  saveState("note", subject);
}

/**
 * Reports a phase's outcome to the bot.
 *
 * The runner turns the notice into a job annotation, which the bot reads. The limit is 4,096 characters.
 */
export function writeRunNote(subject: RunNoteKey, outcome: PhaseOutcome): void {
  // Clear the state first: a kill in between may lose the note, but never leaves two different ones.
  saveState("note", "");
  notice(formatRunNote({ version: 1, ...subject, ...outcome }), { title: runNoteTitle });
}

/** Converts an error to an outcome. A command is refused if a rule forbids it. It failed if a retry could help. */
export function outcomeOfError(error: unknown): PhaseOutcome {
  if (!(error instanceof UserError)) return { outcome: "failed", code: "bug" };
  const { code } = error;
  const mayBeTemporary = /(^|_)(failed|timeout|unreachable)$/.test(code);
  return { outcome: mayBeTemporary ? "failed" : "refused", code };
}

/** Returns the outcome of a cancelled run. A cancelled plan phase counts as failed. */
export function cancelledOutcome(phase: RunNote["phase"]): PhaseOutcome {
  return { outcome: phase === "operate" ? "cancelled" : "failed", code: "cancelled" };
}

/** Turns an error into a redacted reason. The message of a bug is never shown, because it may contain a secret. */
export function describeError(error: unknown, redactor: Redactor): Safe<Reason> {
  const safe = redactor.error(error);
  if (safe.kind !== "user") return { code: redactor.text("bug"), message: redactor.text(internalError) };
  return { code: redactor.text(safe.code), message: safe.message, hint: safe.hint };
}
