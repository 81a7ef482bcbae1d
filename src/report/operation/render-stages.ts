/** The plan and the progress of `bootstrap`, with one line per stage. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { OperationProgress } from "../../operations/state/operation.ts";
import type { GraphEntry, PlannedStage } from "../../operations/state/planned-stage.ts";
import { durationText } from "../../shared/plain-text.ts";
import { codeSpan, escapeMarkdown } from "../text/escape-markdown.ts";
import { codeBlock, paragraph, tablePieces } from "../text/markdown.ts";
import type { Piece } from "../text/pack-pieces.ts";
import { alignColumns, type Cell, logLine, type TerminalOptions } from "../text/terminal.ts";
import { withDeadline } from "./describe-wait.ts";
import { actionStyle, nodeStates, positionAmong } from "./operation-rows.ts";
import { totalMs } from "./progress-events.ts";

type Stages = readonly Safe<PlannedStage>[];
type Graph = readonly Safe<GraphEntry>[];

/** Renders the planned stages as a table, with a flowchart for each stage's dependency graph. */
export function composeStagePlan(stages: Stages): readonly Piece[] {
  const rows = stages.map((stage) => [
    positionAmong(stage, stages),
    codeSpan(stage.name),
    `${actionStyle(stage).icon} ${[stage.summary, ...stage.details].map(escapeMarkdown).join("<br>")}`,
  ]);
  const graphs = withGraph(stages).map(({ name, graph }) =>
    paragraph(`Order of ${codeSpan(name)}:\n\n${codeBlock(flowchart(graph), "mermaid")}`, `the order of ${name}`),
  );
  return [...tablePieces(["", "Stage", "Action"], rows), ...graphs];
}

/** Renders the planned stages for a terminal, with a tree for each stage's dependency graph. */
export function terminalStagePlan(stages: Stages, options: TerminalOptions): string {
  const rows = stages.flatMap((stage): readonly Cell[][] => [
    [
      { text: positionAmong(stage, stages) },
      { text: stage.name },
      { text: logLine(stage.summary), color: actionStyle(stage).color },
    ],
    ...stage.details.map((line) => [{ text: "" }, { text: "" }, { text: `- ${logLine(line)}` }]),
  ]);
  const trees = withGraph(stages).map(({ name, graph }) => [`Order of ${name}:`, ...treeLines(graph)].join("\n  "));
  return [alignColumns(rows, options), ...trees].join("\n\n");
}

const withGraph = (stages: Stages) => stages.filter(({ graph }) => graph.length > 0);

/** Renders a graph as a Mermaid flowchart. Names are untrusted, so they are sanitized and only used as labels. */
function flowchart(graph: Graph): string {
  const idOf = (name: string) => `n${graph.findIndex((entry) => entry.name === name)}`;
  const labels = graph.map(({ name }) => `${idOf(name)}["${name.replace(/[^\w./-]/g, "_")}"]`);
  const arrows = graph.flatMap(({ name, needs }) => needs.map((need) => `${idOf(need)} --> ${idOf(name)}`));
  return ["flowchart TD", ...labels, ...arrows].join("\n  ");
}

/** Renders the entries below `parent`, or the whole tree. Each entry appears once, below its last dependency. */
function treeLines(graph: Graph, parent?: Graph[number]): readonly string[] {
  const children = graph.filter(
    ({ needs }, index) => graph.slice(0, index).findLast(({ name }) => needs.includes(name)) === parent,
  );
  return children.flatMap((entry) => {
    const connectors = entry === children.at(-1) ? ["└─ ", "   "] : ["├─ ", "│  "];
    const [branch, indent] = parent === undefined ? ["", ""] : connectors;

    const others = entry.needs.filter((need) => need !== parent?.name).join(", ");
    const text = logLine(others === "" ? entry.name : `${entry.name} (also needs ${others})`);
    return [`${branch}${text}`, ...treeLines(graph, entry).map((line) => `${indent}${line}`)];
  });
}

/** Writes the state of each stage as a Markdown table. */
export function composeStageProgress(progress: Safe<OperationProgress>, now: number): readonly Piece[] {
  const rows = describeStages(progress, now).map(({ name, state, time, detail }) => [
    codeSpan(name),
    `${state.icon} ${state.text}`,
    time,
    escapeMarkdown(detail),
  ]);
  return tablePieces(["Stage", "State", "Time", "Detail"], rows);
}

/** Returns the state of each stage as rows for a terminal. */
export function stageCells(progress: Safe<OperationProgress>, now?: number): readonly (readonly Cell[])[] {
  return describeStages(progress, now).map(({ name, state, time, detail }) => [
    { text: name },
    state,
    { text: time },
    { text: logLine(detail) },
  ]);
}

const states = { ...nodeStates, skipped: nodeStates.unchanged };

/** Describes each stage in one row, even if it ran twice. */
function describeStages({ stages = [], steps, state }: Safe<OperationProgress>, now: number | undefined) {
  return stages.map((name) => {
    const attempts = steps.filter((step) => step.name === name);
    const last = attempts.at(-1);
    return {
      name,
      state: states[last?.state ?? (state === "running" ? "waiting" : "not-started")],
      time: last === undefined || last.state === "skipped" ? "" : durationText(totalMs(attempts, now)),
      detail: withDeadline(last?.detail ?? "", last?.deadline),
    };
  });
}
