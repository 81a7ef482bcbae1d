import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  logLine
} from "./chunk-H3CZWQ7T.mjs";
import {
  codeBlock,
  paragraph,
  tablePieces
} from "./chunk-NYJXBBS6.mjs";
import {
  bold,
  codeSpan,
  escapeMarkdown
} from "./chunk-CLBPKZDL.mjs";
import {
  durationText,
  logText
} from "./chunk-PHGQARF4.mjs";

// src/report/operation/command-status.ts
var planMarker = "<!-- plan -->";
var collapsed = { open: `<details><summary>Plan</summary>

${planMarker}`, close: "\n\n</details>" };
var maxLength = 65e3;
function replaceStatus(comment, status) {
  const text = comment.replaceAll("\r\n", "\n").trimEnd();
  const start = text.indexOf(`
${planMarker}
`);
  if (start < 0) return status;
  const end = text.endsWith(collapsed.close) ? -collapsed.close.length : void 0;
  const plan = text.slice(start + 1 + planMarker.length, end);
  const compose = (kept) => `${status.trimEnd()}

${collapsed.open}${kept}${collapsed.close}`;
  return compose(compose(plan).length <= maxLength ? plan : "\n\nToo long to keep. See this comment's edit history.");
}
function commandTitle({
  command,
  cluster
}) {
  return `${codeSpan(`/talos ${command}`)}${cluster ? ` on ${codeSpan(cluster)}` : ""}`;
}
function approvalText(approvedBy) {
  return approvedBy.length === 0 ? "" : `approved by ${approvedBy.map(bold).join(", ")}`;
}

// src/report/operation/progress-events.ts
function progressEvents(before, after) {
  if (after.stages) return after.steps.flatMap((step, index) => stageEvents(before?.steps[index], step));
  const known = new Map((before?.nodes ?? []).map((node) => [node.name, node]));
  return [
    ...stepEvents("cluster", before?.steps ?? [], after.steps),
    ...after.nodes.flatMap((node) => nodeEvents(known.get(node.name), node))
  ];
}
function stageEvents(before, step) {
  const { name, state, detail = "started" } = step;
  if (before?.state === state && before.detail === step.detail) return [];
  if (state === "running") return [`${name}: ${logLine(detail)}`];
  if (state === "skipped") return [`${name}: nothing to do: ${logLine(detail)}`];
  return [`${name}: ${state} after ${durationText(totalMs([step]))}`];
}
function nodeEvents(before, after) {
  const name = logText(after.name);
  const steps = stepEvents(name, before?.steps ?? [], after.steps);
  if (before?.state === after.state || quiet.has(after.state)) return steps;
  const reason = after.reason === void 0 ? "" : `: ${logLine(after.reason.message)}`;
  const state = after.state === "unchanged" ? "nothing to do" : after.state.replaceAll("-", " ");
  return [...steps, `${name}: ${state}${reason}`];
}
var quiet = /* @__PURE__ */ new Set(["waiting", "running"]);
function stepEvents(who, before, after) {
  return after.flatMap((step, index) => {
    const known = before[index];
    if (known?.state === step.state || step.state === "skipped") return [];
    const detail = step.detail === void 0 ? "" : `: ${logLine(step.detail)}`;
    if (step.state === "running") return [`${who}: ${step.name}${detail}`];
    const tookMs = totalMs([step]);
    const took = tookMs < 1e3 ? "" : ` after ${durationText(tookMs)}`;
    return [`${who}: ${step.name} ${step.state}${took}${detail}`];
  });
}
function totalMs(steps, now) {
  return steps.reduce((sum, { startedAt, endedAt }) => sum + (endedAt ?? now ?? startedAt) - startedAt, 0);
}
function resumesByRerun({ command, nodes }) {
  const isRestored = nodes.some(({ steps }) => steps.some(({ name }) => name === "wait"));
  return /^(bootstrap|reset-cluster)\b/.test(command) || command.startsWith("restore ") && !isRestored;
}

// src/report/operation/render-stages.ts
function composeStagePlan(stages) {
  const rows = stages.map((stage) => [
    numberOf(stage, stages),
    codeSpan(stage.name),
    `${stage.unchanged ? "\u{1F7E2}" : "\u{1F7E1}"} ${[stage.summary, ...stage.details].map(escapeMarkdown).join("<br>")}`
  ]);
  const graphs = withGraph(stages).map(
    ({ name, graph }) => paragraph(`Order of ${codeSpan(name)}:

${codeBlock(flowchart(graph), "mermaid")}`, `the order of ${name}`)
  );
  return [...tablePieces(["", "Stage", "Action"], rows), ...graphs];
}
function numberOf(stage, stages) {
  return stage.unchanged ? "\u2013" : String(stages.filter(({ unchanged }) => !unchanged).indexOf(stage) + 1);
}
var withGraph = (stages) => stages.filter(({ graph }) => graph.length > 0);
function flowchart(graph) {
  const idOf = (name) => `n${graph.findIndex((entry) => entry.name === name)}`;
  const labels = graph.map(({ name }) => `${idOf(name)}["${name.replace(/[^\w./-]/g, "_")}"]`);
  const arrows = graph.flatMap(({ name, needs }) => needs.map((need) => `${idOf(need)} --> ${idOf(name)}`));
  return ["flowchart TD", ...labels, ...arrows].join("\n  ");
}
function composeStageProgress(progress, now) {
  const rows = describeStages(progress, now).map(({ name, state, time, detail }) => [
    codeSpan(name),
    `${state.icon} ${state.text}`,
    time,
    escapeMarkdown(detail)
  ]);
  return tablePieces(["Stage", "State", "Time", "Detail"], rows);
}
var states = {
  waiting: { icon: "\u23F3", text: "waiting", color: "dim" },
  running: { icon: "\u{1F504}", text: "running", color: "cyan" },
  done: { icon: "\u2705", text: "done", color: "green" },
  skipped: { icon: "\u{1F7E2}", text: "nothing to do", color: "green" },
  failed: { icon: "\u274C", text: "failed", color: "red" },
  "not-started": { icon: "\u2B1C", text: "not started", color: "yellow" }
};
function describeStages({ stages = [], steps, state }, now) {
  return stages.map((name) => {
    const own = steps.filter((step) => step.name === name);
    const last = own.at(-1);
    return {
      name,
      state: states[last?.state ?? (state === "running" ? "waiting" : "not-started")],
      time: last === void 0 || last.state === "skipped" ? "" : durationText(totalMs(own, now)),
      detail: last?.detail ?? ""
    };
  });
}

export {
  planMarker,
  replaceStatus,
  commandTitle,
  approvalText,
  progressEvents,
  totalMs,
  resumesByRerun,
  composeStagePlan,
  composeStageProgress
};
