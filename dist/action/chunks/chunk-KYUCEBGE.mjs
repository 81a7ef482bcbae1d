import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  approvalText,
  commandTitle,
  composeStageProgress,
  resumesByRerun,
  totalMs
} from "./chunk-SN6B3RQF.mjs";
import {
  composeFindings
} from "./chunk-OMVYFLHJ.mjs";
import {
  isFinal
} from "./chunk-HU5KM55M.mjs";
import {
  commentLimits,
  paginate
} from "./chunk-7YJGBFTD.mjs";
import {
  alertBlock,
  codeBlock,
  footerLine,
  link,
  linkRevision,
  paragraph,
  suggestCommands,
  tablePieces
} from "./chunk-NYJXBBS6.mjs";
import {
  bold,
  codeSpan,
  escapeMarkdown,
  hintText
} from "./chunk-CLBPKZDL.mjs";
import {
  durationText,
  plural,
  visibleText
} from "./chunk-PHGQARF4.mjs";

// src/report/operation/compose-timeline.ts
var maxBars = 120;
function composeTimeline(progress) {
  const sections = [
    { name: "cluster", steps: progress.steps.filter(hasStarted) },
    ...progress.nodes.map(({ name, steps }) => ({ name: plainName(name), steps: steps.filter(hasStarted) }))
  ].filter(({ steps }) => steps.length > 0);
  if (sections.length === 0) return "";
  const isLong = sections.reduce((sum, { steps }) => sum + steps.length, 0) > maxBars;
  const bars = sections.slice(0, maxBars).map(({ name, steps }) => {
    const shown = isLong ? [barOf("all steps", steps, progress)] : steps.map((step) => barOf(step.name, [step], progress));
    return [`  section ${name}`, ...shown].join("\n");
  });
  return [
    "```mermaid",
    "gantt",
    "  dateFormat x",
    ...axisOf(sections.flatMap(({ steps }) => steps)),
    "  todayMarker off",
    ...bars,
    "```",
    ""
  ].join("\n");
}
var hasStarted = ({ state }) => state !== "skipped";
var maxTicks = 9;
function axisOf(steps) {
  const start = Math.min(...steps.map(({ startedAt }) => startedAt));
  const end = Math.max(...steps.map(({ startedAt, endedAt }) => endedAt ?? startedAt));
  const seconds = (end - start) / 1e3 / maxTicks;
  const unit = [10, 30].find((one) => one >= seconds);
  if (unit !== void 0) return ["  axisFormat %H:%M:%S", `  tickInterval ${unit}second`];
  const minutes = [1, 2, 5, 10, 15, 30].find((one) => one * 60 >= seconds);
  return ["  axisFormat %H:%M", `  tickInterval ${minutes === void 0 ? "1hour" : `${minutes}minute`}`];
}
function barOf(name, steps, { startedAt, endedAt }) {
  const start = Math.min(...steps.map((step) => step.startedAt));
  const end = Math.max(...steps.map((step) => step.endedAt ?? endedAt ?? step.startedAt), startedAt);
  const states = new Set(steps.map(({ state }) => state));
  const tag = states.has("failed") ? "crit, " : states.has("running") ? "active, " : "done, ";
  return `  ${name} (${durationText(end - start)}) :${tag}${start}, ${Math.max(end, start + 500)}`;
}
function plainName(name) {
  return name.replace(/[^\w.-]/g, "_").slice(0, 63);
}

// src/report/operation/render-progress.ts
function renderProgress(progress, context) {
  const pieces = [
    paragraph(leadText(progress, context), "the introduction"),
    ...composeReason(progress),
    ...progress.stages ? composeStageProgress(progress, context.now) : [...composeClusterSteps(progress, context), ...composeNow(progress, context)],
    ...composeTable(progress, context),
    ...composeReasons(progress),
    ...composeFindings(progress.findings),
    ...composeEnd(progress, context)
  ];
  const footer = footerLine([`Operation ${codeSpan(progress.id)}`], context);
  const fullText = link("the run's log", context.runUrl);
  return paginate(pieces, { ...commentLimits, maxParts: 1, title: titleOf(progress), footer, fullText }).join("");
}
var operationStates = {
  running: "\u{1F504} running",
  succeeded: "\u2705 done",
  failed: "\u274C failed",
  refused: "\u26D4 refused",
  paused: "\u23F8\uFE0F paused",
  cancelled: "\u{1F6D1} stopped",
  "handed-over": "\u{1F91D} handed over"
};
function titleOf(progress) {
  const { state, nodes } = progress;
  const working = nodes.filter((node) => node.state !== "unchanged");
  const done = working.filter((node) => node.state === "done").length;
  const count = working.length === 0 ? "" : `, ${done} of ${plural(working.length, "node")}`;
  return `${commandTitle(progress)}: ${operationStates[state]}${count}`;
}
function leadText(progress, context) {
  const { requester, revision, startedAt, endedAt } = progress;
  const approval = approvalText(context.approvedBy ?? []);
  const start = `${new Date(startedAt).toISOString().slice(11, 19)} UTC`;
  const time = endedAt === void 0 ? `Started at ${start}` : `Took ${durationText(endedAt - startedAt)}`;
  return `Requested by ${bold(requester)} at ${linkRevision(revision, context)}${approval && `, ${approval}`}. ${time}.`;
}
function composeReason({ reason, state }) {
  if (reason === void 0) return [];
  const alert = state === "failed" || state === "refused" ? "CAUTION" : "IMPORTANT";
  const title = `${bold(reason.message)} ${codeSpan(reason.code)}`;
  return [paragraph(alertBlock(alert, title, hintText(reason.hint ?? "")), "the reason")];
}
function composeClusterSteps({ steps }, { now }) {
  if (steps.length === 0) return [];
  const texts = steps.map((step) => {
    const detail = step.detail === void 0 || step.state === "running" ? "" : ` (${escapeMarkdown(step.detail)})`;
    return `${step.name} ${stepsText([step], now)}${detail}`;
  });
  return [paragraph(`Cluster: ${texts.join(" \xB7 ")}`, "the cluster steps")];
}
function composeNow(progress, { now }) {
  const running = [
    ...progress.steps.map((step) => ({ who: "cluster", step })),
    ...progress.nodes.flatMap(({ name, steps }) => steps.map((step) => ({ who: name, step })))
  ].filter(({ step }) => step.state === "running");
  const lines = running.map(({ who, step }) => {
    const detail = step.detail === void 0 ? "" : `: ${escapeMarkdown(step.detail)}`;
    return `**${escapeMarkdown(who)}** \xB7 ${step.name}${detail} (${durationText(now - step.startedAt)})`;
  });
  return progress.state === "running" && lines.length > 0 ? [paragraph(`\u25B6\uFE0F ${lines.join("<br>\u25B6\uFE0F ")}`, "the current step")] : [];
}
function composeTable({ nodes }, { now }) {
  const columns = columnsOf(nodes);
  const rows = nodes.map(({ name, state, steps }) => {
    const byName = Map.groupBy(steps, (step) => step.name);
    return [codeSpan(name), nodeStates[state], ...columns.map((column) => stepsText(byName.get(column) ?? [], now))];
  });
  return tablePieces(["Node", "State", ...columns], rows);
}
function columnsOf(rows) {
  const columns = [];
  for (const { steps } of rows) {
    let after = -1;
    for (const { name, state } of steps) {
      if (state === "skipped") continue;
      const known = columns.indexOf(name);
      if (known < 0) columns.splice(after + 1, 0, name);
      after = Math.max(after, known < 0 ? after + 1 : known);
    }
  }
  return columns;
}
var nodeStates = {
  waiting: "\u23F3 waiting",
  running: "\u{1F504} running",
  done: "\u2705 done",
  "partly-done": "\u{1F313} partly done",
  unchanged: "\u{1F7E2} nothing to do",
  failed: "\u274C failed",
  "not-started": "\u2B1C not started",
  "handed-over": "\u{1F91D} handed over"
};
var stepStates = { running: "\u{1F504}", done: "\u2705", failed: "\u274C", skipped: "\u2013" };
function stepsText(steps, now) {
  const last = steps.at(-1);
  if (last === void 0) return "";
  if (last.state === "skipped") return stepStates.skipped;
  return `${stepStates[last.state]}\xA0${narrow(durationText(totalMs(steps, now)))}`;
}
function narrow(duration) {
  return duration.replace(/(\d) /g, "$1").replaceAll(" ", "\xA0");
}
function composeReasons({ nodes }) {
  return nodes.flatMap(({ name, reason, state }) => {
    if (reason === void 0) return [];
    const hint = reason.hint === void 0 ? "" : ` ${hintText(reason.hint)}`;
    const text = `${bold(name)}: ${escapeMarkdown(reason.message)} ${codeSpan(reason.code)}${hint}`;
    return [paragraph(alertBlock(state === "failed" ? "CAUTION" : "NOTE", text), "node errors")];
  });
}
function nextCommands(progress) {
  const { state, reason, command } = progress;
  if (state === "succeeded" || isFinal(reason)) return ["/talos status"];
  return state === "failed" || state === "cancelled" ? ["/talos status", `/talos ${resumesByRerun(progress) ? command : "continue"}`] : [];
}
function composeEnd(progress, context) {
  if (progress.state === "running") return [];
  const timeline = composeTimeline(progress);
  return [
    ...context.snapshot === void 0 ? [] : [paragraph(`\u{1F4E6} ${escapeMarkdown(context.snapshot)}`, "the snapshot")],
    ...context.suggestion ? [paragraph(suggestionText(context.suggestion), "the suggested change")] : [],
    ...timeline === "" ? [] : [paragraph(`<details><summary>Timeline</summary>

${timeline}
</details>`, "the timeline")],
    ...suggestCommands(nextCommands(progress))
  ];
}
function suggestionText({ changes, unplaced }) {
  const lines = [
    ...changes.flatMap(({ file, line, before, after }, index) => [
      ...changes[index - 1]?.file === file ? [] : [`--- ${file}`, `+++ ${file}`],
      `@@ line ${line} @@`,
      `-${before}`,
      `+${after}`
    ]),
    ...unplaced.map(({ path, value }) => `# set ${path} to ${value}`)
  ];
  return `Commit this change so that the repository matches the cluster:

${codeBlock(lines.map(visibleText).join("\n"), "diff")}`;
}

export {
  renderProgress,
  operationStates
};
