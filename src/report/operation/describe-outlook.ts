import { completeHint, type HintSubject, inComment } from "../complete-hint.ts";
import { utcText } from "../describe-time.ts";

/** How an operation resumes after a pause. `approvedUntil` is in Unix milliseconds, or infinite. */
export type PauseOutlook =
  { readonly kind: "scheduled" | "by-command"; readonly approvedUntil: number } | { readonly kind: "needs-approval" };

/** Says what happens next, and what the reader can do, as Markdown. */
export function describeOutlook(outlook: PauseOutlook, subject: HintSubject = {}): string {
  return completeHint(outlookText(outlook), subject, inComment);
}

function outlookText(outlook: PauseOutlook): string {
  const cancel = "To cancel, comment `abort`.";
  const byCommand = "This operation won't resume automatically. When the problem is resolved, comment `continue`.";
  if (outlook.kind === "needs-approval") return `${byCommand} Resuming requires a new approval. ${cancel}`;

  const scheduled = "The next scheduled run will try again. To retry now, comment `continue`.";
  const next = outlook.kind === "scheduled" ? scheduled : byCommand;
  if (!Number.isFinite(outlook.approvedUntil)) return `${next} ${cancel}`;

  return `${next} The approval is valid until ${utcText(outlook.approvedUntil)}. ${cancel}`;
}
