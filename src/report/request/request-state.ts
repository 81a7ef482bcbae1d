/** A request's state, and the phrases that its title and summary share. */

import { shortDigest } from "../../chatops/format-command.ts";
import type { RequestEnd, RequestProgress } from "../../chatops/request-progress.ts";
import type { RequestRecord } from "../../chatops/request-record.ts";
import type { RequestSnapshot } from "../../chatops/request-snapshot.ts";
import { firstFew } from "../../shared/plain-text.ts";
import { completeHint, inComment } from "../complete-hint.ts";
import { bold, codeSpan, hintText } from "../text/escape-markdown.ts";
import { safeLink } from "../text/markdown.ts";
import { reasonText } from "./reason-text.ts";

export interface RequestState {
  readonly record: RequestRecord;
  readonly snapshot: RequestSnapshot;
  readonly progress: RequestProgress;
}

/** Checks whether the request was approved or started before this run. */
export function isUnderway({ run, approval }: RequestSnapshot): boolean {
  return approval?.decision === "approved" || (run?.kind === "found" && run.isHandover);
}

const maxNames = 6;

/** Joins names: `bob, carol or acme/infra`. `write` escapes each name. */
export function nameAll(names: readonly string[], write: (name: string) => string = (name) => name): string {
  const shown = firstFew(names, maxNames).map(write);
  const more = names.length - shown.length;
  const all = more > 0 ? [...shown, `${more} more`] : shown;
  const last = all.at(-1) ?? "";
  return all.length > 1 ? `${all.slice(0, -1).join(", ")} or ${last}` : last;
}

/** Describes a runner: `a runner with label talos`. `write` escapes each label. */
export function runnerOf(
  { run }: RequestSnapshot,
  phase: "plan" | "operate",
  write: (label: string) => string = (label) => label,
): string {
  const labels = run?.kind === "found" ? (run[phase]?.labels ?? []) : [];
  if (labels.length === 0) return "a runner";
  return `a runner with ${labels.length === 1 ? "label" : "labels"} ${labels.slice(0, maxNames).map(write).join(", ")}`;
}

/** Says what the reader can do now, as Markdown. */
export function nextStep({ record, snapshot, progress }: RequestState): string | undefined {
  const run = safeLink("the workflow run", snapshot.run?.url);
  switch (progress.kind) {
    case "starting":
      return "wait. If no run starts, check that the workflow is on the default branch and that the App can start it.";
    case "queued":
      return `wait. If the job doesn't start, check that ${runnerOf(snapshot, progress.phase, codeSpan)} is online and idle.`;
    case "in-review":
      return `open ${run} and read the plan in its summary. Then choose *Review deployments*, and approve or reject.`;
    case "awaits-approval": {
      const plan = shortDigest(progress.digest);
      const { login } = record.requester;
      return `someone other than ${bold(login)} with permission for this command reads the plan below, then comments ${codeSpan(`/talos approve ${plan}`)} or ${codeSpan(`/talos reject ${plan}`)}.`;
    }
    case "ended":
      return afterEnd(progress, run, record.command);
    default:
      return undefined;
  }
}

function afterEnd({ outcome, code, begun }: RequestEnd, run: string, command: string): string | undefined {
  const advise = (hint: string) => hintText(completeHint(hint, { command }, inComment));
  switch (outcome) {
    case "refused":
    case "failed":
      if (code !== undefined) return advise(lowerFirst(reasonText(code).next));
      return `see the log of ${run}.${begun ? ` ${advise("If the runner was lost, resume with `continue`.")}` : ""}`;
    case "cancelled":
    case "timed-out":
    case "expired":
      return advise(begun ? "comment `continue` to resume." : "post `<command>` in a new comment.");
    case "scheduled":
      return "wait for the maintenance window. The operation's comment on the pull request says when it opens.";
    case "paused":
      return "see the operation's comment on the pull request. It says what the operation waits for, and how it goes on.";
    case "rejected":
      return "ask the reviewer why. To try again, post a new comment.";
    default:
      return undefined;
  }
}

function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}
