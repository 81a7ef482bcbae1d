/** The warning that a change has failed before. Each view shows it ahead of its offer to apply that change. */

import type { GateFinding } from "../health/gate.ts";
import { completeHint, type HintSubject, inComment } from "./complete-hint.ts";
import { bold, codeSpan, escapeMarkdown, hintText } from "./text/escape-markdown.ts";
import { alertBlock, link } from "./text/markdown.ts";

/** Checks whether a finding says that the plan's change has failed before. */
export const isFailedChange = ({ code }: Pick<GateFinding, "code">): boolean => code === "change_failed_before";

/** Renders an alert for each failed change among the findings, which must be redacted. */
export function renderFailedChanges(findings: readonly GateFinding[], subject: HintSubject = {}): readonly string[] {
  return findings.filter(isFailedChange).map((finding) => {
    const title = `${bold(finding.message)} ${codeSpan(finding.code)}`;
    return alertBlock("WARNING", title, describeCause(finding), advise(finding, subject));
  });
}

/** Renders a redacted finding about a failed change as one line of Markdown. */
export function failedChangeLine(finding: GateFinding, subject: HintSubject): string {
  return [`${escapeMarkdown(finding.message)}.`, describeCause(finding), advise(finding, subject)]
    .filter(Boolean)
    .join(" ");
}

function describeCause({ evidence, url }: GateFinding): string {
  const reasons = evidence.map((reason) => `${escapeMarkdown(reason)}.`);
  return [...reasons, ...(url === undefined ? [] : [`See ${link("the failure", url)}.`])].join(" ");
}

function advise({ hint = "" }: GateFinding, subject: HintSubject): string {
  return hintText(completeHint(hint, subject, inComment));
}
