/** Renders the nodes with their steps, and the stages of `bootstrap`. */
import { escapeHtml } from "./escape-html.ts";
import type { PageModel, PageNode, PageStep } from "./page-model.ts";

export function renderCluster({ nodes, stages }: PageModel): string {
  const bar = `<div class="stages" role="group" aria-label="Stages">${renderSteps(stages)}</div>`;
  return `${nodes.map(renderNode).join("")}${stages.length === 0 ? "" : bar}`;
}

function renderNode(node: PageNode): string {
  const { isCordoned, name, role, state, steps, version } = node;
  return `<div class="node ${toneOf(node)}" role="group" aria-label="${escapeHtml(name)}">
<p class="name"><b>${escapeHtml(name)}</b> <span>${escapeHtml(version)}</span></p>
<p><b class="status">${escapeHtml(state)}${isCordoned ? ", cordoned" : ""}</b> <span class="quiet role">${escapeHtml(role)}</span></p>
${steps.length === 0 ? '<p class="idle">No steps yet</p>' : renderSteps(steps)}</div>`;
}

function toneOf({ state, steps }: PageNode): PageStep["state"] {
  const open = steps.find((step) => step.state !== "done");
  if (open) return open.state;
  if (state === "maintenance") return "waiting";
  return state === "running" ? "done" : "running";
}

const marks = { waiting: "○", running: "●", done: "✓", failed: "✕" } as const;

function renderSteps(steps: readonly PageStep[]): string {
  const items = steps.map(
    ({ name, state }) =>
      `<li class="${state}"><span role="img" aria-label="${state}">${marks[state]}</span> ${escapeHtml(name)}</li>`,
  );
  const detail = steps.findLast(({ state }) => state === "running")?.detail ?? "";
  return `<ol class="steps">${items.join("")}</ol><p class="detail quiet">${escapeHtml(detail)}</p>`;
}
