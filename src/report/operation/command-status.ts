/** A command has one comment. Its status is replaced as the command proceeds, and its plan stays below. */
import type { SafeText } from "../../redaction/redacted.ts";
import { bold, codeSpan } from "../text/escape-markdown.ts";

/** In a plan's comment, what follows this line outlives the status. */
export const planMarker = "<!-- plan -->";

const collapsed = { open: `<details><summary>Plan</summary>\n\n${planMarker}`, close: "\n\n</details>" };

/** GitHub allows 65,536 characters, including the comment's marker. */
const maxLength = 65_000;

/** Replaces the status of a command's comment. Its plan is collapsed below, if both fit. */
export function replaceStatus(comment: string, status: string): string {
  const text = comment.replaceAll("\r\n", "\n").trimEnd();
  const start = text.indexOf(`\n${planMarker}\n`);
  if (start < 0) return status;

  const end = text.endsWith(collapsed.close) ? -collapsed.close.length : undefined;
  const plan = text.slice(start + 1 + planMarker.length, end);
  const compose = (kept: string) => `${status.trimEnd()}\n\n${collapsed.open}${kept}${collapsed.close}`;
  return compose(compose(plan).length <= maxLength ? plan : "\n\nToo long to keep. See this comment's edit history.");
}

/** Names a command and its cluster, for a heading. */
export function commandTitle({ command, cluster }: { readonly command: string; readonly cluster?: string }): string {
  return `${codeSpan(`/talos ${command}`)}${cluster ? ` on ${codeSpan(cluster)}` : ""}`;
}

/** Names the approvers. Empty if there are none. */
export function approvalText(approvedBy: readonly SafeText[]): string {
  return approvedBy.length === 0 ? "" : `approved by ${approvedBy.map(bold).join(", ")}`;
}
