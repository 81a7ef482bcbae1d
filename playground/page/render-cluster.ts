/** Renders the nodes with their steps, and the stages of `bootstrap`. */
import { escapeHtml } from "./escape-html.ts";
import type { PageModel, PageNode, PageStep } from "./page-model.ts";

export function renderCluster({ nodes, stages }: PageModel): string {
  if (nodes.some(({ zone }) => zone !== undefined)) return renderZones(nodes);

  const bar = `<div class="stages" role="group" aria-label="Stages">${renderSteps(stages)}</div>`;
  return `${nodes.map(renderNode).join("")}${stages.length === 0 ? "" : bar}`;
}

/** Many nodes get a tile each, so that all of them stay in view above the comments. */
function renderZones(nodes: readonly PageNode[]): string {
  const groups = Map.groupBy(nodes, ({ zone }) => (zone === undefined ? "Control plane" : `Zone ${zone}`));
  const cards = [...groups].map(
    ([title, members]) => `<div class="zone" role="group" aria-label="${escapeHtml(title)}">
<p><b>${escapeHtml(title)}</b></p><ul>${members.map(renderTile).join("")}</ul></div>`,
  );
  return cards.join("");
}

function renderTile(node: PageNode): string {
  const { name, state, steps, version } = node;
  const tone = toneOf(node);
  const step = steps.find((one) => one.state !== "done")?.name;
  const text = step ?? (state === "running" ? version : state);

  // A node that no operation has reached stays grey, so that the batches stand out.
  const shown = tone === "done" && steps.every((one) => one.name === "pull") ? "waiting" : tone;
  return `<li class="${shown}"><b>${escapeHtml(name.replace("talos-", ""))}</b> <span>${escapeHtml(text)}</span></li>`;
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
