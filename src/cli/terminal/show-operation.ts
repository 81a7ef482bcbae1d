/** Shows an operation's progress and outcome. */

import { riskOf } from "../../chatops/command-table.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type {
  OperateOptions,
  OperatePorts,
  OperationPlan,
  OperationResult,
  SuggestedChange,
} from "../../operations/operate.ts";
import type { KeptSnapshot } from "../../operations/ports/snapshot-store.ts";
import type { OperationProgress } from "../../operations/state/operation.ts";
import { announceOperation, sendEnding } from "../../report/announce/announce-operation.ts";
import type { Reader } from "../../report/complete-hint.ts";
import type { Aftermath } from "../../report/notice/describe-ending.ts";
import { readAftermath } from "../../report/notice/read-aftermath.ts";
import { describeSnapshot } from "../../report/operation/describe-snapshot.ts";
import { operationJson } from "../../report/operation/operation-json.ts";
import {
  buildPlanView,
  hasWork,
  type NextStep,
  type OperationPlanView,
} from "../../report/operation/operation-plan.ts";
import { progressEvents } from "../../report/operation/progress-events.ts";
import { renderTerminalResult } from "../../report/operation/render-terminal.ts";
import { completeProgress } from "../../report/operation/resume-command.ts";
import { terminalProgress } from "../../report/operation/terminal-progress.ts";
import { isBlocking } from "../../report/render-findings.ts";
import type { CommandCall, ExitCode } from "./command.ts";
import type { Output } from "./output.ts";
import type { ClusterSession } from "./with-cluster.ts";

type Progress = Safe<OperationProgress>;
type Execute = (ports: OperatePorts, signals: OperateOptions) => Promise<OperationResult>;

/**
 * Executes an operation, shows its progress and outcome, and sends its notifications.
 *
 * The first Ctrl-C stops after the current node or stage.
 * @returns 0 if the operation succeeded, 2 if it paused, and 1 otherwise
 */
export async function executeWithProgress(
  call: CommandCall,
  { ports, announcer }: Pick<ClusterSession, "ports" | "announcer">,
  execute: Execute,
): Promise<ExitCode> {
  const { output, signal } = call;
  const stop = call.deferInterrupt();
  const display = createLiveProgress(output);
  stop.addEventListener("abort", () =>
    output.say(`Stopping after the current ${display.unit()}. Press Ctrl-C again to stop now.`),
  );

  const run = (notifyingPorts: OperatePorts) => execute(notifyingPorts, { signal, stop });
  let aftermath: Aftermath | undefined;
  try {
    const result = await announceOperation({ ...ports, onOperation: display.update }, announcer, run).finally(
      display.end,
    );
    const exitCode = showResult(output, result);
    // The CLI only notifies the targets in the settings, so the cluster's final state isn't needed without them.
    if (announcer.cluster.notifications?.length)
      aftermath = await readAftermath(result, { ...ports, ...announcer, signal });
    return exitCode;
  } finally {
    // Notify in `finally`, because an internal error is thrown after the final progress update.
    const last = display.latest();
    if (last !== undefined && last.state !== "running") await sendEnding(last, announcer, aftermath);
  }
}

/** The redraw interval, which keeps the displayed durations current between events. */
const redrawMs = 1_000;

/** Creates the progress display: a table that is redrawn on a terminal, and otherwise one line per event. */
function createLiveProgress(output: Output) {
  let latest: Progress | undefined;
  const draw = () => {
    if (latest === undefined) return;
    const { columns, rows } = output.size;
    const view = { color: output.color.stderr, width: columns - 1, height: rows - 1, now: Date.now() };
    output.draw(terminalProgress(latest, view));
  };
  const timer = output.isLive ? setInterval(draw, redrawMs) : undefined;

  return {
    latest: () => latest,
    unit: () => unitOf(latest),
    update(progress: Progress) {
      if (!output.isLive) for (const line of progressEvents(latest, progress)) output.say(line);
      latest = progress;
      draw();
    },
    end() {
      clearInterval(timer);
      output.clearProgress();
    },
  };
}

function showResult(output: Output, result: OperationResult): ExitCode {
  const { progress, snapshot, suggestedChange } = result;
  const { reader } = output;
  if (snapshot !== undefined && !snapshot.encrypted) output.say(`warning: ${unencryptedWarning(snapshot)}`);

  if (output.json) {
    const extras = { snapshot, suggestedChange };
    const plan = describeOperation(result.prepared, progress.requester, reader);
    output.writeJson(operationJson(completeProgress(progress, reader), plan, extras));
  } else {
    const lines: string[] = [];
    if (snapshot) lines.push(describeSnapshot(snapshot));
    if (suggestedChange) lines.push(...suggestionLines(suggestedChange));
    output.write(renderTerminalResult(progress, { lines, reader }, output.terminal));
  }

  if (progress.state === "paused") return 2;
  return progress.state === "succeeded" ? 0 : 1;
}

function unencryptedWarning({ location }: KeptSnapshot): string {
  return `${location} is not encrypted and contains every Kubernetes Secret. To encrypt snapshots, set snapshots.recipients.`;
}

function suggestionLines({ changes, unplaced }: SuggestedChange): readonly string[] {
  return [
    "Commit this change so that the repository matches the cluster:",
    ...changes.flatMap(({ file, line, before, after }) => [`  ${file}:${line}`, `  -${before}`, `  +${after}`]),
    ...unplaced.map(({ path, value }) => `  ${path}: ${value}`),
  ];
}

/** Builds the view of a plan, including what happens next in the CLI. */
export function describeOperation(prepared: OperationPlan, requester: string, reader: Reader): OperationPlanView {
  const { command } = prepared;
  const details = { commandText: formatCommand(command), requester, risk: riskOf(command), next: nextStep(prepared) };
  return buildPlanView(prepared, { ...details, reader });
}

function nextStep(plan: OperationPlan): NextStep {
  if (plan.findings.some(isBlocking)) return { kind: "refused" };
  if (plan.command.dryRun) return { kind: "dry-run" };
  return { kind: hasWork(plan) ? "starts" : "nothing-to-do" };
}

/** Returns the unit of work that finishes before the operation stops: "stage", "batch" or "node". */
function unitOf(progress: OperationProgress | undefined): string {
  if (progress?.stages) return "stage";
  const running = progress?.nodes.filter(({ state }) => state === "running") ?? [];
  return running.length > 1 ? "batch" : "node";
}
