import { findCommandOfLine } from "../../chatops/command-table.ts";
import { withoutFinishedNodes } from "../../chatops/narrow-command.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import { isFinal, type OperationProgress } from "../../operations/state/operation.ts";
import { waitingCode } from "../../operations/state/operation-record.ts";
import type { ErrorCode, Problem } from "../../shared/errors.ts";
import { completeHints, type HintSubject, type Reader } from "../complete-hint.ts";

/** Checks whether the command has to be run again, because `continue` needs a Kubernetes API that may be missing. */
export function resumesByRerun({ command, nodes, findings }: Safe<OperationProgress>): boolean {
  if (findings.some(({ code }) => code === "lock_unavailable")) return true;

  // `restore` only starts to wait for its nodes once it has restored etcd.
  const isEtcdRestored = nodes.some(({ steps }) => steps.some(({ name }) => name === "wait"));
  const rule = findCommandOfLine(command)?.resumesByRerun;
  return rule === "always" || (rule === "until-etcd-runs" && !isEtcdRestored);
}

/** Completes the commands in an operation's hints. If `continue` can't resume, the original command is suggested. */
export function completeProgress(progress: Safe<OperationProgress>, reader: Reader): Safe<OperationProgress> {
  return completeHints(progress, aboutOperation(progress), reader);
}

/** Returns the subject of hints about an operation that has started. */
export function aboutOperation(progress: Safe<OperationProgress>): HintSubject {
  const command = withoutFinishedNodes(progress.command, progress.nodes, ({ state }) => state === "done");
  return { ...progress, command, resumesByRerun: resumesByRerun(progress) };
}

/** Returns the command that resumes the operation, in canonical form. Undefined if resuming can't finish it. */
export function resumeCommand(progress: Safe<OperationProgress>): string | undefined {
  if (!canResume(progress)) return undefined;
  return resumesByRerun(progress) ? aboutOperation(progress).command : "continue";
}

/**
 * Checks whether a reason's hint already suggests a command, so that a report doesn't suggest the command twice.
 *
 * Only the text can tell, because errors with the same code have different hints.
 * @param command as the hint would write it, including the backticks
 */
export function hintSuggests(reason: Problem | undefined, command: string): boolean {
  return reason?.hint?.includes(command) ?? false;
}

/** Failures that resuming would repeat, in addition to those of `isFinal`. Their own hint names the next step. */
const lastingFailures: readonly string[] = [
  "canary_not_reverted",
  "config_invalid",
  "input_invalid",
  "install_failed",
  "node_rolled_back",
  "operation_refused",
  "operation_unsupported",
  "plan_changed",
] satisfies ErrorCode[];

/** Checks whether resuming the operation can finish it. */
export function canResume({ state, reason }: Safe<OperationProgress>): boolean {
  // Other pauses have their own hints, or resume automatically.
  if (state === "paused") return reason?.code === waitingCode;
  if (state !== "failed" && state !== "cancelled") return false;
  return !isFinal(reason) && !lastingFailures.includes(reason?.code ?? "");
}
