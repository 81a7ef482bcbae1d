/** Helpers for reporting progress: log lines, durations, and whether and how an operation can be resumed. */

import { findCommandOfLine } from "../../chatops/command-table.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { NodeProgress, OperationProgress, StepProgress } from "../../operations/state/operation.ts";
import { isFinal } from "../../operations/state/operation.ts";
import { waitingCode } from "../../operations/state/operation-record.ts";
import type { ErrorCode, Problem } from "../../shared/errors.ts";
import { durationText, logText } from "../../shared/plain-text.ts";
import { completeHints, type Reader } from "../complete-hint.ts";
import { logLine } from "../text/terminal.ts";

type Progress = Safe<OperationProgress>;
type Step = Safe<StepProgress>;

/**
 * Writes one log line for each event between two updates.
 *
 * @param before undefined for the first update
 */
export function progressEvents(before: Progress | undefined, after: Progress): readonly string[] {
  if (after.stages) return after.steps.flatMap((step, index) => stageEvents(before?.steps[index], step));

  // Unchanged nodes keep their object identity and position between updates.
  const changed = after.nodes.filter((node, index) => node !== before?.nodes[index]);
  const previousNode = (name: string) => before?.nodes.find((node) => node.name === name);
  return [
    ...stepEvents("cluster", before?.steps ?? [], after.steps),
    ...changed.flatMap((node) => nodeEvents(previousNode(node.name), node)),
  ];
}

/** Returns a log line if a stage's state or detail changed. Details are logged because a stage can take minutes. */
function stageEvents(before: Step | undefined, step: Step): readonly string[] {
  const { name, state, detail = "started" } = step;
  if (before?.state === state && before.detail === step.detail) return [];
  if (state === "running") return [`${name}: ${logLine(detail)}`];
  if (state === "skipped") return [`${name}: nothing to do: ${logLine(detail)}`];
  return [`${name}: ${state} after ${durationText(totalMs([step]))}`];
}

function nodeEvents(before: Safe<NodeProgress> | undefined, after: Safe<NodeProgress>): readonly string[] {
  const name = logText(after.name);
  const steps = stepEvents(name, before?.steps ?? [], after.steps);
  if (before?.state === after.state || unloggedStates.has(after.state)) return steps;

  const reason = after.reason === undefined ? "" : `: ${logLine(after.reason.message)}`;
  const state = after.state === "unchanged" ? "nothing to do" : after.state.replaceAll("-", " ");
  return [...steps, `${name}: ${state}${reason}`];
}

/** The node states that aren't logged, because the step events already show them. */
const unloggedStates: ReadonlySet<string> = new Set(["waiting", "running"]);

/** The steps that can take minutes, for which each new reason to wait is logged. */
const slowSteps: ReadonlySet<string> = new Set(["check", "drain", "job-after", "job-before", "verify", "wait"]);

function stepEvents(owner: string, before: readonly Step[], after: readonly Step[]): readonly string[] {
  return after.flatMap((step, index) => {
    const previous = before[index];
    const hasChanged =
      previous?.state !== step.state || (slowSteps.has(step.name) && withoutNumbers(previous) !== withoutNumbers(step));
    if (!hasChanged || step.state === "skipped") return [];
    const detail = step.detail === undefined ? "" : `: ${logLine(step.detail)}`;
    if (step.state === "running") return [`${owner}: ${step.name}${detail}`];
    const tookMs = totalMs([step]);
    const took = tookMs < 1000 ? "" : ` after ${durationText(tookMs)}`;
    return [`${owner}: ${step.name} ${step.state}${took}${detail}`];
  });
}

/** Returns a step's detail without digits, so that a changing percentage or countdown doesn't flood the log. */
function withoutNumbers({ detail }: Step): string | undefined {
  return detail?.replaceAll(/\d+/g, "");
}

/** Adds up the time of the steps. A step that is still running counts up to `now`, if given. */
export function totalMs(steps: readonly Step[], now?: number): number {
  return steps.reduce((sum, { startedAt, endedAt }) => sum + (endedAt ?? now ?? startedAt) - startedAt, 0);
}

/** Checks whether the command has to be run again, because `continue` needs a Kubernetes API that may be missing. */
export function resumesByRerun({ command, nodes, findings }: Safe<OperationProgress>): boolean {
  if (findings.some(({ code }) => code === "lock_unavailable")) return true;

  // `restore` only starts to wait for its nodes once it has restored etcd.
  const isEtcdRestored = nodes.some(({ steps }) => steps.some(({ name }) => name === "wait"));
  const rule = findCommandOfLine(command)?.resumesByRerun;
  return rule === "always" || (rule === "until-etcd-runs" && !isEtcdRestored);
}

/** Completes the commands in an operation's hints. If `continue` can't resume, the original command is suggested. */
export function completeProgress(progress: Progress, reader: Reader): Progress {
  return completeHints(progress, { ...progress, resumesByRerun: resumesByRerun(progress) }, reader);
}

/** Returns the command that resumes the operation, in canonical form. Undefined if resuming can't finish it. */
export function resumeCommand(progress: Progress): string | undefined {
  if (!canResume(progress)) return undefined;
  return resumesByRerun(progress) ? progress.command : "continue";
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
  "config_invalid",
  "input_invalid",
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

/** Removes all `info` findings, and whatever would show the operation's reason a second time. Only for display. */
export function withoutRepeats(progress: Progress): Progress {
  const { reason, state } = progress;
  const nodes = progress.nodes.map((node) => {
    const { reason: nodeReason, ...rest } = node;
    return nodeReason && isQuotedBy(reason, nodeReason.message) ? rest : node;
  });

  const isPausedFor = (text: string) => state === "paused" && isQuotedBy(reason, text);
  const findings = progress.findings.filter(({ severity, message }) => severity !== "info" && !isPausedFor(message));
  const steps = progress.steps.filter(({ detail }) => !(detail && isPausedFor(detail)));

  // A refusal keeps the finding and drops the reason, because only the finding has the evidence.
  const isRefusedByFinding =
    state === "refused" &&
    findings.some(({ severity, message }) => severity === "error" && isQuotedBy(reason, message));
  return { ...progress, nodes, findings, steps, reason: isRefusedByFinding ? undefined : reason };
}

/**
 * Checks whether a reason was built from a text. The engine copies the text, and may append to it: ", and 2 more".
 *
 * Codes can't tell. The reason has a general code such as `waiting` or `gate_refused`, and a step has none.
 */
function isQuotedBy(reason: Problem | undefined, text: string): boolean {
  return reason?.message.startsWith(text) ?? false;
}
