import { completeHint, completeHints } from "../../report/complete-hint.ts";
import { helpLine } from "../../report/help-entries.ts";
import { paint, severityColors } from "../../report/text/terminal.ts";
import { formatLocation, type Note, UserError } from "../../shared/errors.ts";
import { logText } from "../../shared/plain-text.ts";
import { withoutQuotedQueries } from "../../shared/without-url-queries.ts";
import type { Output } from "./output.ts";

/**
 * Prints an error to stderr, and with `--json` also to stdout.
 *
 * A bug's message can contain a secret, so only `--verbose` shows it.
 */
export function showError(thrown: unknown, output: Output): void {
  const error = forReader(thrown, output);
  if (output.json) output.writeJson({ error: errorObject(error) });
  const lines = errorLines(error, { color: output.color.stderr, stack: output.verbose });
  for (const line of [...lines, ...(error instanceof UserError ? helpLine(error.code) : [])]) output.say(line);
}

function forReader(error: unknown, { subject, reader }: Output): unknown {
  if (!(error instanceof UserError)) return error;

  const { code, location, cause, stack } = error;
  const message = withoutQuotedQueries(error.message, error);
  const hint = error.hint && completeHint(error.hint, subject, reader);
  return Object.assign(new UserError(message, { code, location, cause, hint }), { stack });
}

/** Converts an error to the data for `--json`. It leaves out a bug's message. */
export function errorObject(error: unknown) {
  if (!(error instanceof UserError)) return { code: "internal", message: bugMessage(error) };
  const { code, message, hint, location } = error;
  return { code, message, hint, location };
}

/** Formats an error with its location and hint. Only `stack` reveals a bug's message. */
export function errorLines(
  error: unknown,
  { color, stack }: { readonly color: boolean; readonly stack: boolean },
): readonly string[] {
  const label = paint("error:", "red", { color });
  const trace = stack ? traceOf(error) : [];

  if (!(error instanceof UserError)) {
    const hint = "hint: Please report this bug. --verbose shows the stack trace, which may contain secrets.";
    return [`${label} ${bugMessage(error)}`, ...(stack ? trace : [hint])];
  }

  const lines = [`${label} ${logText(error.message)}`];
  if (error.location !== undefined) lines.push(`  at ${logText(formatLocation(error.location))}`);
  if (error.hint !== undefined) lines.push(`hint: ${logText(error.hint)}`);
  return [...lines, ...trace];
}

function traceOf(error: unknown): readonly string[] {
  if (!(error instanceof Error)) return [];
  const cause = error.cause === undefined ? [] : ["caused by:", ...traceOf(error.cause)];
  return [logText(error.stack ?? error.message), ...cause];
}

function bugMessage(error: unknown): string {
  return `Internal error (${error instanceof Error ? error.name : typeof error})`;
}

/** Prints each note once, to stderr. */
export function showNotes(notes: readonly Note[], output: Output): void {
  const lines = completeHints(notes, output.subject, output.reader).map((note) =>
    formatNote(note, output.color.stderr),
  );
  for (const line of new Set(lines)) output.say(line);
}

/** Formats a note with its severity, location and hint. */
export function formatNote({ severity, message, hint, location }: Note, color: boolean): string {
  const label = paint(`${severity}:`, severityColors[severity], { color });
  const place = location === undefined ? "" : ` (${formatLocation(location)})`;
  const next = hint === undefined ? "" : `\n  hint: ${hint}`;
  return `${label} ${logText(`${message}${place}${next}`)}`;
}
