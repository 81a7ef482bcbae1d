import type { SafeError, SafeText } from "../diff/redaction/redacted.ts";
import { formatLocation } from "../shared/errors.ts";
import { logText } from "../shared/plain-text.ts";
import { completeHint, type HintSubject, inComment } from "./complete-hint.ts";
import { commandTitle } from "./operation/command-status.ts";
import { bold, codeSpan, hintText } from "./text/escape-markdown.ts";
import { alertBlock, footerLine, helpText, link, type ReportContext } from "./text/markdown.ts";

/** Renders an error as Markdown. For a bug, only links to the log: an unknown message may contain a secret. */
export function renderErrorComment(error: SafeError, context: ReportContext, subject: HintSubject = {}): string {
  const run = link("the workflow run", context.runUrl);
  if (error.kind === "bug")
    return `${alertBlock("CAUTION", `**Internal error in talos-chatops.** See the log of ${run}.`)}\n`;
  const place = error.location && `In ${codeSpan(formatLocation(error.location))}`;
  const hint = completeHint(error.hint ?? "", subject, inComment);
  const alert = alertBlock("CAUTION", bold(error.message), place, hintText(hint), helpText(error.code, context));
  return `${alert}\n\n${footerLine([codeSpan(error.code)], context)}`;
}

/** Renders an error for a workflow's log. Has no trailing line feed. */
export function renderErrorText(error: SafeError): string {
  if (error.kind === "bug") return "error: Internal error in talos-chatops. See the log.";

  const lines = [`error: ${logText(error.message)}`];
  if (error.location !== undefined) lines.push(`  at ${logText(formatLocation(error.location))}`);
  const hint = error.hint && completeHint(error.hint, {}, inComment);
  if (hint !== undefined) lines.push(`  hint: ${logText(hint)}`);
  return lines.join("\n");
}

export interface RefusedOperation {
  readonly command: SafeText;
  readonly cluster?: SafeText;
  readonly error: SafeError;
}

/** Renders the comment for an operation that didn't start. */
export function renderRefusal({ command, cluster, error }: RefusedOperation, context: ReportContext): string {
  const title = `## ${commandTitle({ command, cluster })}: ⛔ not started`;
  return `${title}\n\nNothing was changed.\n\n${renderErrorComment(error, context, { command })}`;
}
