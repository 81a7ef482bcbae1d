/** The live view of an operation. It is redrawn in place, so no line may be wider than the terminal. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { NodeProgress, OperationProgress, StepProgress } from "../../operations/state/operation.ts";
import { workedMs } from "../../operations/state/worked-time.ts";
import { durationText, logText } from "../../shared/plain-text.ts";
import { isLarge } from "../text/node-tables.ts";
import { alignColumns, logLine, paint, type TerminalOptions } from "../text/terminal.ts";
import { timeoutSuffix } from "./describe-wait.ts";
import { nodeStates } from "./operation-rows.ts";
import { totalMs } from "./progress-events.ts";
import { stageCells } from "./render-stages.ts";
import { byUrgency, countStates, isActive, timeLeftText, withIdleNodes } from "./summarize-progress.ts";

export interface LiveViewOptions extends TerminalOptions {
  readonly height: number;
  /** Unix milliseconds. */
  readonly now: number;
}

type Node = Safe<NodeProgress>;
type Step = Safe<StepProgress>;

/** Draws the live view in at most `height` lines. Nodes that don't fit are counted. */
export function terminalProgress(whole: Safe<OperationProgress>, options: LiveViewOptions): readonly string[] {
  const progress = withIdleNodes(whole);
  const { command, cluster, nodes, steps } = progress;
  const title = `${logText(command)} on ${logText(cluster)} · ${durationText(workedMs(progress, options.now))}`;
  if (progress.stages) return [paint(cut(title, options.width), "bold", options), ...stageLines(progress, options)];

  const nameWidth = Math.max(0, ...nodes.map(({ name }) => logText(name).length));
  const clusterLine = steps.length === 0 ? [] : [stepLine("cluster".padEnd(nameWidth), steps, options)];
  const head = [paint(cut(title, options.width), "bold", options), ...countLine(progress, options), ...clusterLine];

  const lines = chooseLines(nodes, Math.max(1, options.height - 1 - head.length)).map((line) =>
    typeof line === "string" ? cut(line, options.width) : nodeLine(line, nameWidth, options),
  );
  return [...head, ...lines].slice(0, Math.max(1, options.height));
}

function countLine(progress: Safe<OperationProgress>, { now, width }: LiveViewOptions): readonly string[] {
  if (!isLarge(progress.nodes)) return [];
  return [cut([countsText(progress.nodes), timeLeftText(progress, now)].filter(Boolean).join(" · "), width)];
}

function countsText(nodes: readonly Node[]): string {
  return countStates(nodes)
    .map(({ state, count }) => `${count} ${nodeStates[state].text}`)
    .join(", ");
}

/** Renders one line per stage. If the stages don't fit, scrolls so that the current stage is visible. */
function stageLines(progress: Safe<OperationProgress>, options: LiveViewOptions): readonly string[] {
  const rows = stageCells(progress, options.now);
  const room = Math.max(1, options.height - 1);
  const lines = alignColumns(rows, { color: false }).split("\n");
  const stateColors = rows.map(([_name, state]) => state?.color);
  // Each stage that has started has a step.
  const end = Math.max(room, progress.steps.length);
  const painted = lines.map((line, index) => paint(cut(line, options.width), stateColors[index], options));
  return painted.slice(0, end).slice(-room);
}

/**
 * Chooses the nodes that fit in `room` lines: failed and running first, then upcoming, then recently finished.
 *
 * In a large cluster, only busy or failed nodes are shown. A final string summarizes the nodes that don't fit.
 */
function chooseLines(nodes: readonly Node[], room: number): readonly (Node | string)[] {
  const candidates = isLarge(nodes) ? byUrgency(nodes).filter((node) => isActive(node) || hasRunningStep(node)) : nodes;
  if (candidates.length <= room) return candidates;

  const active = byUrgency(candidates).filter(isActive);
  const waiting = candidates.filter(({ state }) => state === "waiting");
  const byPriority = [...new Set([...active, ...waiting, ...candidates.toReversed()])];
  const preferred = new Set(byPriority.slice(0, room - 1));

  const hidden = candidates.filter((node) => !preferred.has(node));
  return [...candidates.filter((node) => preferred.has(node)), `  … and ${hidden.length} more: ${countsText(hidden)}`];
}

/** Checks whether a step is running on the node. Even a waiting node can be pulling an image. */
function hasRunningStep({ steps }: Node): boolean {
  return steps.at(-1)?.state === "running";
}

function nodeLine(node: Node, nameWidth: number, options: LiveViewOptions): string {
  const { sign, text, color } = nodeStates[node.state];
  const name = logText(node.name).padEnd(nameWidth);
  const mark = paint(sign, color, options);
  if (!isActive(node) && !hasRunningStep(node)) {
    const took = node.steps.length === 0 ? "" : ` ${durationText(totalMs(node.steps, options.now))}`;
    return `${mark} ${cut(name, options.width - 2)}${cut(` ${text}${took}`, options.width - nameWidth - 3)}`;
  }
  // The mark replaces the two spaces that indent a step line.
  return `${mark} ${stepLine(name, node.steps, options).slice(2)}`;
}

const stepSigns = { running: "●", done: "✓", failed: "✗", skipped: "–" } as const;

/** Renders the most recent steps that fit on one line, followed by the current step's detail. */
function stepLine(name: string, steps: readonly Step[], options: LiveViewOptions): string {
  const texts = steps.filter(({ state }) => state !== "skipped").map((step) => stepText(step, options.now));
  const last = steps.at(-1);
  const showsDetail = last?.state === "running" || last?.state === "failed";
  const timeout = timeoutSuffix(last?.deadline, options.now);
  const detail = showsDetail && last.detail !== undefined ? ` (${logLine(last.detail)}${timeout})` : "";

  const room = options.width - name.length - 4;
  const roomForDetail = Math.min(detail.length, 40);
  let line = texts.at(-1) ?? "";
  for (let index = texts.length - 2; index >= 0; index--) {
    const longer = `${texts[index]}  ${line}`;
    const roomForEllipsis = index > 0 ? "…  ".length : 0;
    if (longer.length + roomForDetail > room - roomForEllipsis) {
      line = `…  ${line}`;
      break;
    }
    line = longer;
  }
  return `  ${name} ${cut(`${line}${detail}`, room)}`;
}

function stepText({ name, state, startedAt, endedAt }: Step, now: number): string {
  const took = (endedAt ?? now) - startedAt;
  return `${stepSigns[state]} ${name}${took >= 1000 ? ` ${durationText(took)}` : ""}`;
}

function cut(text: string, width: number): string {
  return text.length <= width ? text : `${text.slice(0, Math.max(0, width - 1))}…`;
}
