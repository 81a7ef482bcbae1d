/** The summary of a request's check run: its steps so far and what to do next. */
import type { RequestEnd } from "../../chatops/request-progress.ts";
import type { RequestRecord } from "../../chatops/request-record.ts";
import type { RequestSnapshot } from "../../chatops/request-snapshot.ts";
import type { RunNote } from "../../chatops/run-note.ts";
import { bold, codeSpan, escapeMarkdown } from "../text/escape-markdown.ts";
import { safeLink, tableText } from "../text/markdown.ts";
import { reasonText } from "./reason-text.ts";
import { isUnderway, nameAll, nextStep, type RequestState, runnerOf } from "./request-state.ts";

/** Writes the summary of a request's check run: its steps so far, and what to do next. */
export function composeSummary(state: RequestState): string {
  const table = tableText(["", "Step", "Details"], [...stepRows(state), endRow(state)]);
  const next = nextStep(state);
  return [lead(state.record), table, next && `**Next:** ${next}`, planSection(state)].filter(Boolean).join("\n\n");
}

/** GitHub allows 65,535 bytes. The rest is for the steps. */
const maxPlanBytes = 60_000;

/** Shows the plan that waits for a comment. Only the bot can write here, but every writer can edit a comment. */
function planSection({ progress, snapshot: { plan, run } }: RequestState): string | undefined {
  if (progress.kind !== "awaits-approval") return undefined;

  const fits = plan !== undefined && Buffer.byteLength(plan) <= maxPlanBytes;
  const elsewhere = `Read the plan in ${safeLink("the job summary", run?.url)}. The plan is too long for this check, or somebody has edited the comment that shows it.`;
  return `## Plan\n\n${fits ? plan.trim() : elsewhere}`;
}

/** Writes the first line about a request, with its command and commit. */
export function lead({ command, cluster, headSha }: RequestRecord): string {
  const where = cluster === undefined ? "" : ` on ${codeSpan(cluster)}`;
  return `${codeSpan(`/talos ${command}`)}${where}, at ${codeSpan(headSha.slice(0, 7))}.`;
}

type Row = readonly [mark: string, step: string, details: string];

const steps = ["requested", "run", "plan", "approval", "operation"] as const;
type Step = (typeof steps)[number];

const marks = { done: "✅", now: "⏳", later: "▫️", not: "❌", off: "➖" } as const;

function stepRows(state: RequestState): readonly Row[] {
  const { record, progress } = state;
  const current = steps.indexOf(currentStep(state));
  const shown = record.risk === "read" ? steps.slice(0, 3) : steps;
  return shown.flatMap((step, index): readonly Row[] => {
    const name = step === "plan" && record.risk === "read" ? "answer" : step;
    if (index < current) return [[marks.done, name, stepTexts[step](state, false)]];
    if (index === current) return [[currentMark(state), name, stepTexts[step](state, true)]];
    return progress.kind === "ended" ? [] : [[marks.later, name, ""]];
  });
}

/** For a request that has ended, this is its last step. */
function currentStep(state: RequestState): Step {
  const { snapshot, progress } = state;
  switch (progress.kind) {
    case "starting":
      return "run";
    case "queued":
      return progress.phase === "plan" ? planStep(snapshot) : "operation";
    case "planning":
      return planStep(snapshot);
    case "in-review":
    case "awaits-approval":
      return "approval";
    case "approved":
    case "operating":
    case "handed-over":
      return "operation";
    case "finishing":
      return snapshot.run?.kind === "found" && snapshot.run.operate?.hasRunner ? "operation" : planStep(snapshot);
    case "ended":
      return lastStep(progress, state);
    default:
      return progress satisfies never;
  }
}

/** After approval, the second plan only verifies that nothing has changed. */
function planStep(snapshot: RequestSnapshot): Step {
  return isUnderway(snapshot) ? "operation" : "plan";
}

function lastStep({ begun, outcome }: RequestEnd, { snapshot }: RequestState): Step {
  if (begun || snapshot.notes.some(({ phase }) => phase === "operate")) return "operation";
  if (planNote(snapshot.notes)?.outcome === "planned" || outcome === "rejected") return "approval";
  return snapshot.run === undefined ? "run" : planStep(snapshot);
}

function currentMark({ progress }: RequestState): string {
  if (progress.kind !== "ended" || progress.outcome === "scheduled") return marks.now;
  if (["answered", "nothing-to-do", "succeeded"].includes(progress.outcome)) return marks.done;
  return ["rejected", "cancelled", "paused", "expired"].includes(progress.outcome) ? marks.off : marks.not;
}

const stepTexts: Readonly<Record<Step, (state: RequestState, isCurrent: boolean) => string>> = {
  requested: requestedText,
  run: runText,
  plan: planText,
  approval: (state, isCurrent) => (isCurrent ? openApprovalText(state) : givenApprovalText(state)),
  operation: operateText,
};

function requestedText({ record, snapshot }: RequestState): string {
  const { origin, requester, pullRequest } = record;
  const repository = /^(.+)\/actions\/runs\/\d+$/.exec(snapshot.run?.url ?? "")?.[1];
  const pull = repository === undefined ? undefined : `${repository}/pull/${pullRequest}`;
  const how =
    origin.kind === "label"
      ? `with the label ${codeSpan(origin.label)}`
      : `in ${safeLink("a comment", pull && `${pull}#issuecomment-${origin.commentId}`)}`;
  return `by ${bold(requester.login)} ${how}, ${timeText(record.requestedAt)}`;
}

function runText({ snapshot: { run }, progress }: RequestState): string {
  if (run === undefined) return progress.kind === "ended" ? "not found" : "starting";
  return run.kind === "gone" ? "deleted" : safeLink("workflow run", run.url);
}

function planText({ snapshot, progress }: RequestState, isCurrent: boolean): string {
  const digest = snapshot.approval?.digest ?? planNote(snapshot.notes)?.digest;
  if (!isCurrent) return digest === undefined ? "" : codeSpan(digest.slice(0, 8));
  if (progress.kind === "queued") return `waiting for ${runnerOf(snapshot, "plan", codeSpan)}`;
  if (progress.kind === "ended") return progress.outcome === "answered" ? "posted on the pull request" : "";
  return "in progress";
}

function openApprovalText({ record, snapshot, progress }: RequestState): string {
  if (progress.kind === "ended") return progress.by === undefined ? "" : `rejected by ${bold(progress.by)}`;
  if (progress.kind === "awaits-approval") {
    return `needs a comment from someone other than ${bold(record.requester.login)}`;
  }
  const texts = snapshot.pending.map(({ environment, reviewers, waitMinutes }) => {
    const by = reviewers.length === 0 ? "" : `by ${nameAll(reviewers, bold)} `;
    const wait = waitMinutes === 0 ? "" : `, after ${waitMinutes} min`;
    return `${by}in the environment ${codeSpan(environment)}${wait}`;
  });
  const other = record.risk === "destroy" ? `; needs someone other than ${bold(record.requester.login)}` : "";
  return `${texts.length === 0 ? "by the environment's reviewers" : texts.slice(0, 6).join("; ")}${other}`;
}

function givenApprovalText({ snapshot }: RequestState): string {
  const { approval, reviews, notes } = snapshot;
  if (approval?.decision === "approved") return `by ${bold(approval.person.login)}, ${timeText(approval.at)}`;
  const names = [...new Set(reviews.filter(({ state }) => state === "approved").map(({ login }) => login))];
  if (names.length > 0) return `by ${names.slice(0, 6).map(bold).join(" and ")}`;
  return planNote(notes)?.approval === "none" ? "not required" : "no review was requested";
}

function operateText({ snapshot, progress }: RequestState): string {
  switch (progress.kind) {
    case "queued":
      return `waiting for ${runnerOf(snapshot, progress.phase, codeSpan)}`;
    case "planning":
      return "verifying the approved plan";
    case "approved":
      return "starting the second workflow run";
    case "handed-over":
      return `operation ${codeSpan(progress.operation)} continues in another run`;
    case "operating":
      return "see the progress comment on the pull request";
    default:
      return "";
  }
}

function endRow(state: RequestState): Row {
  const { record, progress } = state;
  if (progress.kind !== "ended") return [marks.later, "end", `expires ${timeText(record.expiresAt)} if still waiting`];
  const { outcome, code } = progress;
  const words = { ...ends, refused: `refused: ${reasonOf(code)}`, failed: `failed: ${reasonOf(code)}` };
  return [currentMark(state), "end", words[outcome]];
}

const ends = {
  answered: "answered",
  "nothing-to-do": "nothing to do",
  succeeded: "done",
  cancelled: "cancelled",
  paused: "paused",
  scheduled: "scheduled",
  "timed-out": "the workflow run timed out",
  rejected: "rejected",
  expired: "expired",
} as const;

function reasonOf(code: string | undefined): string {
  const { text } = reasonText(code);
  return code === undefined ? escapeMarkdown(text) : `${escapeMarkdown(text)} (${codeSpan(code)})`;
}

function planNote(notes: readonly RunNote[]): RunNote | undefined {
  return notes.find(({ phase }) => phase === "plan");
}

/** `2026-11-23 12:04 UTC` */
function timeText(iso: string): string {
  const date = new Date(iso);
  return Number.isNaN(date.getTime()) ? "–" : `${date.toISOString().slice(0, 16).replace("T", " ")} UTC`;
}
