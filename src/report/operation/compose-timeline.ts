/** The steps of an operation over time, as a Mermaid Gantt chart. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { OperationProgress, StepProgress } from "../../operations/state/operation.ts";
import { durationText, shortList } from "../../shared/plain-text.ts";
import { isLarge } from "../text/node-tables.ts";

/** GitHub draws at most 50,000 characters, and a chart becomes unreadable long before that. */
const maxBars = 120;

/**
 * Draws the steps as a Mermaid Gantt chart. Empty if no step started.
 *
 * With too many steps, each node gets one bar. Of many nodes, several share one.
 */
export function composeTimeline(progress: Safe<OperationProgress>): string {
  const sections = [{ name: "cluster", steps: progress.steps.filter(hasStarted) }, ...nodeSections(progress)].filter(
    ({ steps }) => steps.length > 0,
  );
  if (sections.length === 0) return "";
  const isLong = isLarge(progress.nodes) || sections.reduce((sum, { steps }) => sum + steps.length, 0) > maxBars;
  const bars = sections.map(({ name, steps }) => {
    const shown = isLong
      ? [barOf("all steps", steps, progress)]
      : steps.map((step) => barOf(step.name, [step], progress));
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
    "",
  ].join("\n");
}

type Step = Safe<StepProgress>;

const hasStarted = ({ state }: Step) => state !== "skipped";

const maxSections = 20;

function nodeSections({ nodes }: Safe<OperationProgress>) {
  const sections = nodes
    .map(({ name, steps }) => ({ name: plainName(name), steps: steps.filter(hasStarted) }))
    .filter(({ steps }) => steps.length > 0);
  if (!isLarge(nodes)) return sections;

  // Images are pulled long before a node's turn, so every bar would start at the beginning.
  const turns = sections
    .map(({ name, steps }) => ({ name, steps: steps.filter((step) => step.name !== "pull") }))
    .filter(({ steps }) => steps.length > 0)
    .sort((a, b) => (a.steps[0]?.startedAt ?? 0) - (b.steps[0]?.startedAt ?? 0));

  const size = Math.ceil(turns.length / maxSections);
  return [...Map.groupBy(turns, (_, index) => Math.floor(index / size)).values()].map((group) => ({
    name: shortList(
      group.map(({ name }) => name),
      1,
    ),
    steps: group.flatMap(({ steps }) => steps),
  }));
}

const maxTicks = 9;

/** Spaces the ticks so that their labels don't overlap. */
function axisOf(steps: readonly Step[]): readonly string[] {
  const start = Math.min(...steps.map(({ startedAt }) => startedAt));
  const end = Math.max(...steps.map(({ startedAt, endedAt }) => endedAt ?? startedAt));
  const seconds = (end - start) / 1000 / maxTicks;

  const unit = [10, 30].find((one) => one >= seconds);
  if (unit !== undefined) return ["  axisFormat %H:%M:%S", `  tickInterval ${unit}second`];

  const minutes = [1, 2, 5, 10, 15, 30].find((one) => one * 60 >= seconds);
  return ["  axisFormat %H:%M", `  tickInterval ${minutes === undefined ? "1hour" : `${minutes}minute`}`];
}

function barOf(name: string, steps: readonly Step[], { startedAt, endedAt }: Safe<OperationProgress>): string {
  const start = Math.min(...steps.map((step) => step.startedAt));
  const end = Math.max(...steps.map((step) => step.endedAt ?? endedAt ?? step.startedAt), startedAt);

  // A bar without width is not drawn at all.
  return `  ${name} (${durationText(end - start)}) :${tagOf(steps)}, ${start}, ${Math.max(end, start + 500)}`;
}

/** Chooses the Mermaid tag that colors a bar. */
function tagOf(steps: readonly Step[]): string {
  if (steps.some(({ state }) => state === "failed")) return "crit";
  return steps.some(({ state }) => state === "running") ? "active" : "done";
}

/** Colons, semicolons and hash signs are Mermaid syntax. */
function plainName(name: string): string {
  return name.replace(/[^\w.-]/g, "_").slice(0, 63);
}
