import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { NodeProgress, OperationProgress, StepProgress } from "../../operations/state/operation.ts";
import { durationText, logText } from "../../shared/plain-text.ts";
import { logLine } from "../text/terminal.ts";
import { withDeadline } from "./describe-wait.ts";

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
    const isSlow = slowSteps.has(step.name) || step.deadline !== undefined;
    const hasChanged = previous?.state !== step.state || (isSlow && withoutNumbers(previous) !== withoutNumbers(step));
    if (!hasChanged || step.state === "skipped") return [];
    const detail = step.detail === undefined ? "" : `: ${logLine(step.detail)}`;
    if (step.state === "running") return [withDeadline(`${owner}: ${step.name}${detail}`, step.deadline)];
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
