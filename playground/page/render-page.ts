/** Renders the page: a shell that is sent once, and the content that the script polls. */
import { escapeHtml } from "./escape-html.ts";
import type { PageCheck, PageComment, PageJob, PageModel, PageRun } from "./page-model.ts";
import { renderCluster } from "./render-cluster.ts";
import { type MarkdownLinks, renderMarkdown } from "./render-markdown.ts";

export interface Shell {
  readonly style: string;
  readonly script: string;
  /** The nonce of the content security policy. */
  readonly nonce: string;
}

export function renderShell(model: PageModel, { style, script, nonce }: Shell): string {
  const { accidents, people, labels, pull, repository } = model;
  const parts = renderParts(model);
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 8 8'%3E%3Ccircle cx='4' cy='4' r='3' fill='%231f883d'/%3E%3C/svg%3E">
<title>${escapeHtml(pull.title)} · #${pull.number} · ${escapeHtml(repository)} · talos-chatops</title>
<style nonce="${nonce}">${style}</style></head>
<body>
<header><b>talos-chatops · ${escapeHtml(repository)}</b><span class="quiet">The bot and the action are real. GitHub, Talos and Kubernetes are simulated.</span></header>
<main>
<section id="cluster" aria-label="Nodes">${parts.cluster}</section>
<div class="side">
<section class="controls" aria-label="Controls">
<div id="guide" aria-live="polite" tabindex="-1">${parts.guide}</div>
<form id="say"><textarea name="body" rows="1" aria-label="Comment" placeholder="/talos help"></textarea>
<div class="row"><button type="submit">Comment</button><select name="author" aria-label="Act as">${people.map(renderPerson).join("")}</select></div></form>
<a href="/dashboard">Open the cluster's dashboard issue</a>
<details class="menu"><summary>Simulate a failure</summary>${accidents.map(({ name, title }) => button(title, "/restart", { scenario: name })).join("")}</details>
<details class="menu"><summary>Add a label</summary>${labels.map((label) => button(label, "/labels", { label })).join("")}</details>
<details class="menu"><summary>Start over</summary>${button("With a Talos update", "/restart", { scenario: "update" })}${button("With a config change", "/restart", { scenario: "config" })}${button("With three empty machines", "/restart", { scenario: "empty" })}${button("With 18 workers in three zones", "/restart", { scenario: "workers" })}</details>
</section>
<div id="phone" aria-live="polite">${parts.phone}</div>
<section id="checks" aria-label="Checks and runs" tabindex="-1">${parts.checks}</section>
</div>
<section id="conversation" aria-label="Conversation" tabindex="-1">${parts.conversation}</section>
<a class="up" href="#guide">↑ Controls</a>
<div class="floating"><p id="notice" role="alert"></p><button id="follow" hidden>Follow the live comment</button></div>
</main>
<script nonce="${nonce}">${script}</script>
</body></html>`;
}

/** Renders the cluster's issue as a page of its own. */
export function renderDashboard({ dashboard, repository, url }: PageModel, { style, nonce }: Shell): string {
  const {
    number,
    title = "Dashboard",
    body = "The dashboard will appear after a workflow run has checked the cluster.",
    comments = [],
  } = dashboard ?? {};
  const links = { repositoryUrl: url };
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,"><title>${escapeHtml(title)} · talos-chatops</title>
<style nonce="${nonce}">${style}</style></head>
<body>
<header><span><b>talos-chatops · ${escapeHtml(repository)}</b> · <a href="/">Pull request</a></span></header>
<main class="issue"><section id="conversation" aria-label="Issue">
<h1>${escapeHtml(title)} <span class="quiet">${number === undefined ? "" : `#${number}`}</span></h1>
<article class="bot"><div class="body">${renderMarkdown(body, links)}</div></article>
${comments.map((comment) => renderComment(comment, links, [])).join("\n")}
<p class="quiet">On GitHub, you can comment here. In this demo, comment on <a href="/">the pull request</a>.</p>
</section></main>
</body></html>`;
}

/** The parts that change, by the id of their element. */
export function renderParts(model: PageModel) {
  return {
    cluster: renderCluster(model),
    guide: renderGuide(model),
    phone: renderPhone(model),
    checks: renderChecks(model),
    conversation: renderConversation(model),
  };
}

function renderGuide({ guide, pull }: PageModel): string {
  const next = guide.button === undefined ? "" : button(guide.button, "/next", {}, "primary");
  return `<h2>${escapeHtml(guide.title)}</h2><p>${escapeHtml(guide.text)}</p>
<div class="row">${next}${pull.isMerged ? "" : button("Merge", "/merge", {}, "merge")}</div>`;
}

function renderPhone({ phone }: PageModel): string {
  if (phone === undefined) return "";
  return `<figure><figcaption class="quiet">Latest notification · ntfy</figcaption><b>${escapeHtml(phone.title)}</b><p>${escapeHtml(phone.text)}</p></figure>`;
}

function renderChecks({ checks, runs, url }: PageModel): string {
  return `<h2>Checks</h2>${checks.map((check) => renderCheck(check, { repositoryUrl: url })).join("") || nothing}
<h2>Workflow runs</h2>${runs.map(renderRun).join("") || nothing}`;
}

function renderConversation({ pull, runs, url }: PageModel): string {
  const links = { repositoryUrl: url };
  const { author, body, branch, comments, headSha, isMerged, labels, number, title } = pull;
  const waiting = Map.groupBy(runs.filter(gateOf), ({ id }) =>
    comments.findLast((comment) => comment.isBot && new RegExp(`/actions/runs/${id}\\b`).test(comment.body)),
  );
  const state = isMerged ? '<span class="state merged">Merged</span>' : '<span class="state">Open</span>';
  return `<div><h1>${escapeHtml(title)} <span class="quiet">#${number}</span></h1>
<p class="quiet">${state} <code>${escapeHtml(branch)}</code> at <code>${headSha.slice(0, 7)}</code> by <b>${escapeHtml(author)}</b>: ${escapeHtml(body)}
${labels.map((label) => `<span class="tag">${escapeHtml(label)}</span>`).join(" ")}</p></div>
${comments.map((comment) => renderComment(comment, links, waiting.get(comment) ?? [])).join("\n")}
${(waiting.get(undefined) ?? []).map(renderReview).join("")}`;
}

function gateOf({ jobs }: PageRun): PageJob["waitsFor"] {
  return jobs.find(({ waitsFor }) => waitsFor)?.waitsFor;
}

const nothing = '<p class="quiet">None yet</p>';

function renderPerson({ login, role }: PageModel["people"][number]): string {
  return `<option value="${escapeHtml(login)}">${escapeHtml(`as ${login} (${role})`)}</option>`;
}

function renderComment(comment: PageComment, links: MarkdownLinks, waiting: readonly PageRun[]): string {
  const { author, at, body, id, isBot, isEdited, reactions } = comment;
  const bot = isBot ? ' <span class="tag">bot</span>' : "";
  const edited = isEdited ? " · edited" : "";
  const shown = reactions.map(
    ({ emoji, by }) =>
      `<span class="tag" title="${escapeHtml(by.join(", "))}">${escapeHtml(emoji)} ${by.length}</span>`,
  );
  return `<article id="issuecomment-${id}" tabindex="-1"${isBot ? ' class="bot"' : ""}><div class="head"><b>${escapeHtml(author)}</b>${bot} <span class="quiet">${escapeHtml(at)}${edited}</span>${isBot ? "" : renderChanges(comment)}</div>
<div class="body">${waiting.reduce(insertReview, renderMarkdown(body, links))}</div>${shown.length > 0 ? `<div class="reactions">${shown.join("")}</div>` : ""}</article>`;
}

/** The comment sends the approver to the workflow run. Here, that link leads to buttons right below it. */
function insertReview(html: string, run: PageRun): string {
  const target = `href="#review-${run.id}"`;
  const linked = html.replace(`href="/runs/${run.id}" target="_blank"`, target);
  const end = linked.indexOf("</p>", linked.indexOf(target)) + "</p>".length;
  return `${linked.slice(0, end)}${renderReview(run)}${linked.slice(end)}`;
}

function renderReview(run: PageRun): string {
  const { environment = "", reviewers = [] } = gateOf(run) ?? {};
  const buttons = reviewers.flatMap((person) => [
    button(`Approve as ${person}`, "/reviews", { run: run.id, environment, person, state: "approved" }, "primary"),
    button(`Reject as ${person}`, "/reviews", { run: run.id, environment, person, state: "rejected" }),
  ]);
  return `<div class="review row" id="review-${run.id}" tabindex="-1"><span><b>Review deployments</b> to ${escapeHtml(environment)}</span>${buttons.join("")}</div>`;
}

/** If a comment is edited or deleted before its operation starts, the operate job refuses the command. */
function renderChanges({ body, id }: PageComment): string {
  return `<span class="changes">${button("Edit", "/comments/edit", { comment: id, body })}${button("Delete", "/comments/delete", { comment: id })}</span>`;
}

function renderCheck({ conclusion, id, name, status, summary, title }: PageCheck, links: MarkdownLinks): string {
  return `<details class="check" id="check-${id}"><summary>${icon(status, conclusion)} <b>${escapeHtml(name)}</b><br><span class="title">${escapeHtml(title)}</span></summary><div class="body">${renderMarkdown(summary, links)}</div></details>`;
}

function renderRun({ conclusion, id, jobs, status, title }: PageRun): string {
  return `<div class="run"><p>${icon(status, conclusion)} <a href="/runs/${id}" target="_blank">${escapeHtml(title)}</a></p><ul class="plain">${jobs
    .filter((job) => job.conclusion !== "skipped")
    .map(renderJob)
    .join("")}</ul></div>`;
}

function renderJob({ conclusion, name, status }: PageJob): string {
  return `<li>${icon(status, conclusion)} ${escapeHtml(name)}</li>`;
}

const icons: Readonly<Record<string, string>> = {
  success: "✅",
  failure: "❌",
  cancelled: "⛔",
  skipped: "⏭️",
  neutral: "◻️",
  timed_out: "⌛",
  queued: "🕓",
  waiting: "✋",
  in_progress: "🟡",
};

function icon(status: string, conclusion: string | null): string {
  const word = conclusion ?? status;
  return `<span role="img" aria-label="${escapeHtml(word)}">${icons[word] ?? "•"}</span>`;
}

/** The script posts `form` to `path`. */
function button(label: string, path: string, form: object, style = ""): string {
  return `<button class="${style}" data-path="${path}" data-form="${escapeHtml(JSON.stringify(form))}">${escapeHtml(label)}</button>`;
}
