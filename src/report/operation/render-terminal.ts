/** An operation's plan and outcome for a terminal. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { NodeProgress, NodeState, OperationProgress, Reason } from "../../operations/state/operation.ts";
import { isLateWarning } from "../../operations/state/operation.ts";
import { workedMs } from "../../operations/state/worked-time.ts";
import { durationText, logText } from "../../shared/plain-text.ts";
import { completeHint, inTerminal, type Reader } from "../complete-hint.ts";
import { describeTime } from "../describe-time.ts";
import { helpLine } from "../help-entries.ts";
import { footerText, terminalChanges } from "../plan/render-terminal.ts";
import { terminalAlerts } from "../render-alerts.ts";
import { isBlocking, splitLead, terminalFindings } from "../render-findings.ts";
import { terminalObjects } from "../render-objects.ts";
import { isLarge, terminalNodeTable } from "../text/node-tables.ts";
import {
  alignColumns,
  type Cell,
  joinSections,
  logLine,
  paint,
  type TerminalOptions,
  wrapText,
} from "../text/terminal.ts";
import { describeBatches } from "./describe-batches.ts";
import { describeJobs } from "./describe-jobs.ts";
import {
  consequencesTitle,
  describeScope,
  listAlerts,
  listRoutineWrites,
  type OperationPlanView,
} from "./operation-plan.ts";
import { nodeStates, orderRows } from "./operation-rows.ts";
import { totalMs } from "./progress-events.ts";
import { stageCells, terminalStagePlan } from "./render-stages.ts";
import { aboutOperation, canResume, completeProgress, hintSuggests } from "./resume-command.ts";
import { type ShownState, shownState, stateBadges } from "./shown-state.ts";
import { byUrgency } from "./summarize-progress.ts";
import { withoutRepeats } from "./without-repeats.ts";

/** Renders the plan that a person confirms: the order, diffs, findings and consequences. */
export function renderTerminalOperation(operation: OperationPlanView, options: TerminalOptions): string {
  const { command, plan, nodes, stages } = operation;
  const findings = splitLead(operation.findings);
  const scope = (stages ?? nodes).length === 0 ? "" : `: ${describeScope(operation) ?? "nothing to do"}`;
  return joinSections([
    paint(`${logText(command)} on ${logText(plan.cluster)}${scope}`, "bold", options),
    ...terminalFindings(findings.failed, options),
    ...terminalFindings(findings.lead, options),
    ...terminalAlerts(listAlerts(operation, logText), options),
    stages ? terminalStagePlan(stages, options) : orderTable(operation, options),
    wrapText(logLine(operation.resumes ?? ""), options.width),
    wrapText(logLine(operation.batches ? describeBatches(operation.batches) : ""), options.width),
    wrapText(describeTime(operation) ?? "", options.width),
    wrapText(logLine(operation.safeguard ?? ""), options.width),
    describeJobs(operation.kubernetesJobs)
      .map((line) => wrapText(logLine(line), options.width))
      .join("\n"),
    ...terminalFindings(findings.lines, options),
    ...terminalChanges(plan, options),
    terminalObjects(operation.objects ?? [], options),
    ...terminalFindings(findings.rest, options),
    consequenceText(operation, options),
    paint([footerText(plan), ...listRoutineWrites(operation, logText)].join(" · "), "dim", options),
  ]);
}

function orderTable(operation: OperationPlanView, options: TerminalOptions): string {
  const rows = orderRows(operation).map(({ position, name, role, summary, style }) => ({
    position,
    name,
    cells: [{ text: role }, { text: logLine(summary), color: style.color }],
  }));
  return terminalNodeTable(rows, options);
}

function consequenceText(operation: OperationPlanView, options: TerminalOptions): string {
  const title = paint(consequencesTitle(operation), operation.risk === "destroy" ? "red" : "bold", options);
  const lines = operation.consequences.map((line) => wrapText(`  - ${logLine(line)}`, options.width, "    "));
  return lines.length === 0 ? "" : [title, ...lines].join("\n");
}

/** The codes of the warnings that are repeated in the result, because they require action. */
const actionableWarningCodes: ReadonlySet<string> = new Set([
  "change_not_active",
  "change_not_verified",
  "change_still_inactive",
  "node_left_out",
  "node_off",
  "operation_unfinished",
  "reboot_needed",
  "version_kept",
]);

/**
 * Renders how the operation ended, and how to resume it.
 *
 * @param extras.lines lines to print below the nodes, such as the snapshot's path
 */
export function renderTerminalResult(
  progress: Safe<OperationProgress>,
  { lines, reader = inTerminal }: { readonly lines: readonly string[]; readonly reader?: Reader },
  options: TerminalOptions,
): string {
  const { reason, state, nodes, findings } = withoutRepeats(completeProgress(progress, reader));
  // The plan showed all other warnings.
  const resultFindings = findings.filter((finding) =>
    isBlocking(finding) ? state === "refused" : needsAction(finding),
  );
  return joinSections([
    titleText(progress, options),
    progress.stages ? alignColumns(stageCells(progress), options) : outcomeTable(nodes, options),
    reason === undefined ? "" : reasonText(reason, options),
    ...terminalFindings(resultFindings, options),
    ...nodes.filter((node) => node.reason?.hint !== reason?.hint).map((node) => nodeHint(node, options)),
    (progress.notes ?? []).map((note) => wrapText(logLine(note), options.width)).join("\n"),
    lines.map(logText).join("\n"),
    resumeText(progress, reason, reader),
    ...(reason === undefined || state === "cancelled" ? [] : helpLine(reason.code)),
  ]);
}

function needsAction(warning: { readonly code: string }): boolean {
  return actionableWarningCodes.has(warning.code) || isLateWarning(warning);
}

/** Says how to resume, unless the reason that is shown above already does. */
function resumeText(progress: Safe<OperationProgress>, shownReason: Safe<Reason> | undefined, reader: Reader): string {
  if (!canResume(progress)) return "";

  const command = completeHint("`continue`", aboutOperation(progress), reader);
  return hintSuggests(shownReason, command) ? "" : logLine(`To resume, run ${command}.`);
}

const states: Readonly<Record<ShownState, Cell>> = {
  ...stateBadges,
  running: { text: "is running", color: "cyan" },
  refused: { text: "refused, nothing was changed", color: "red" },
};

function titleText(progress: Safe<OperationProgress>, options: TerminalOptions): string {
  const { command, cluster, state, endedAt } = progress;
  const { text, color } = states[shownState(progress)];
  const took = endedAt === undefined || state === "paused" ? "" : ` after ${durationText(workedMs(progress, endedAt))}`;
  return `${paint(`${logText(command)} on ${logText(cluster)}:`, "bold", options)} ${paint(text, color, options)}${took}`;
}

const finalStates: Readonly<Record<NodeState, Cell>> = {
  ...nodeStates,
  waiting: nodeStates["not-started"],
  running: { text: "unfinished", color: "yellow" },
};

/** Renders each node's outcome. A large cluster's table omits durations, which would prevent grouping equal rows. */
function outcomeTable(nodes: readonly Safe<NodeProgress>[], options: TerminalOptions): string {
  const hasTimes = !isLarge(nodes);
  const rows = (hasTimes ? nodes : byUrgency(nodes)).map((node) => {
    const time = { text: node.steps.length === 0 ? "" : durationText(totalMs(node.steps)) };
    return { name: node.name, cells: [finalStates[node.state], ...(hasTimes ? [time] : []), outcomeCell(node)] };
  });
  return terminalNodeTable(rows, options);
}

function outcomeCell({ state, steps, reason }: Safe<NodeProgress>): Cell {
  // A failed node's last verification may belong to its rollback.
  const outcome = state === "failed" ? "failed" : "done";
  const verified = steps.findLast((step) => step.name === "verify" && step.state === outcome)?.detail;
  return { text: reason === undefined ? logLine(verified ?? "") : logLine(`${reason.message} (${reason.code})`) };
}

function reasonText({ code, message, hint, log }: Safe<Reason>, options: TerminalOptions): string {
  const text = wrapText(`${logLine(message)} ${paint(`(${code})`, "dim", options)}`, options.width);
  const lines = log?.split("\n").map((line) => paint(`  | ${logLine(line)}`, "dim", options)) ?? [];
  const hints = hint === undefined ? [] : [hintText(logLine(hint), options)];
  return [text, ...lines, ...hints].join("\n");
}

function hintText(text: string, options: TerminalOptions): string {
  return wrapText(`${paint("hint:", "cyan", options)} ${text}`, options.width);
}

function nodeHint({ name, reason }: Safe<NodeProgress>, options: TerminalOptions): string {
  return reason?.hint === undefined ? "" : hintText(logLine(`${name}: ${reason.hint}`), options);
}
