/** The comment that shows an operation's progress. It is updated until the operation ends. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { SafeNodeDiff, SafeText } from "../../diff/redaction/redacted.ts";
import type { OperationProgress, StepProgress, SuggestedChange } from "../../operations/state/operation.ts";
import { workedMs } from "../../operations/state/worked-time.ts";
import { durationText, firstFew, plural, visibleText } from "../../shared/plain-text.ts";
import { commandBlock, inComment } from "../complete-hint.ts";
import { composeFindings } from "../render-findings.ts";
import { bold, codeSpan, escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import {
  alertBlock,
  codeBlock,
  foldedList,
  footerLine,
  helpText,
  link,
  linkRevision,
  paragraph,
  type ReportContext,
  tablePieces,
} from "../text/markdown.ts";
import { composeNodeTable, isLarge } from "../text/node-tables.ts";
import { commentLimits, isCutOff, type Piece, paginate } from "../text/pack-pieces.ts";
import { logLine } from "../text/terminal.ts";
import { approvalText, commandTitle } from "./command-status.ts";
import { describeOutlook, type PauseOutlook } from "./describe-outlook.ts";
import { describeRemaining } from "./describe-remaining.ts";
import { timeoutSuffix } from "./describe-wait.ts";
import { requiresAction } from "./ending-status.ts";
import { nodeStates } from "./operation-rows.ts";
import { totalMs } from "./progress-events.ts";
import { composeStageProgress } from "./render-stages.ts";
import { canResume, completeProgress, resumeCommand } from "./resume-command.ts";
import { shownState, stateText } from "./shown-state.ts";
import { byUrgency, countStates, isActive, timeLeftText, withIdleNodes } from "./summarize-progress.ts";
import { withoutRepeats } from "./without-repeats.ts";

export interface ProgressContext extends ReportContext {
  /** Unix milliseconds. */
  readonly now: number;
  readonly approvedBy?: readonly SafeText[];
  /** The run that resumes the operation. */
  readonly nextRunUrl?: string;
  /** How the operation will resume, if it has paused to wait. */
  readonly outlook?: PauseOutlook;
  /** Where the snapshot is, and whether it outlives the job. */
  readonly snapshot?: SafeText;
  /** What to commit so that the repository matches the cluster. */
  readonly suggestion?: Safe<SuggestedChange>;
  /** The nodes that still differ from the pull request. */
  readonly remaining?: readonly SafeNodeDiff[];
}

type Progress = Safe<OperationProgress>;
type Step = Safe<StepProgress>;

/** Renders the progress or the outcome in one comment: what happened, the state of the nodes, and the next steps. */
export function renderProgress(fullProgress: Progress, context: ProgressContext): string {
  const progress = withIdleNodes(withoutRepeats(completeProgress(fullProgress, inComment)));
  const pieces = [
    paragraph(leadText(progress, context), "the introduction"),
    ...composeReason(progress),
    ...composeCounts(progress, context),
    ...(progress.stages ? composeStageProgress(progress, context.now) : composeRunningSteps(progress, context)),
    ...composeTable(shownInDetail(progress), context),
    ...composeNodeReasons(progress),
    ...composeOtherNodes(progress),
    ...composeNextSteps(progress, context),
    ...(context.suggestion ? [paragraph(suggestionText(context.suggestion), "the suggested change")] : []),
    ...composeFindings(progress.findings),
    ...(context.snapshot ? [paragraph(`📦 ${escapeMarkdown(context.snapshot)}`, "the snapshot")] : []),
    ...(progress.notes ?? []).map((note) => paragraph(hintText(note), "a note")),
    ...composeSteps(progress, context),
  ];
  const footer = footerLine([`Operation ${codeSpan(progress.id)}`], context);
  const fullText = link("the run's log", context.runUrl);
  const layout = { ...commentLimits, maxParts: 1, title: titleOf(progress), footer, fullText };

  const page = paginate(pieces, layout);
  // If the comment is too long, drop the collapsed sections first.
  return (isCutOff(page) ? paginate(foldedLast(pieces), layout) : page).join("");
}

function foldedLast(pieces: readonly Piece[]): readonly Piece[] {
  const isFolded = ({ wrappers }: Piece) => wrappers.some(({ open }) => open.startsWith("<details>"));
  return pieces.toSorted((a, b) => Number(isFolded(a)) - Number(isFolded(b)));
}

function titleOf(progress: Progress): string {
  const { state, nodes } = progress;
  const working = nodes.filter((node) => node.state !== "unchanged");
  const done = working.filter((node) => node.state === "done").length;
  const isYetToStart = shownState(progress) === "scheduled" && done === 0;
  const count = working.length === 0 || isYetToStart ? "" : `, ${done} of ${plural(working.length, "node")}`;
  const hasWarning = state === "succeeded" && requiresAction(progress);
  const outcome = hasWarning ? "⚠️ done with a warning" : stateText(shownState(progress));
  return `${commandTitle(progress)}: ${outcome}${count}`;
}

function leadText(progress: Progress, context: ProgressContext): string {
  const { requester, revision } = progress;
  const approval = approvalText(context.approvedBy ?? []);
  const request = `Requested by ${bold(requester)} at ${linkRevision(revision, context)}${approval && `, ${approval}`}.`;
  return [request, timeText(progress)].filter(Boolean).join(" ");
}

/** Returns the current run's start time, or the total working time once ended. Undefined during a pause. */
function timeText(progress: Progress): string | undefined {
  const { startedAt, endedAt, resumed } = progress;
  if (progress.state === "paused") return undefined;
  if (endedAt !== undefined) return `Took ${durationText(workedMs(progress, endedAt))}.`;

  const time = new Date(resumed?.at ?? startedAt).toISOString().slice(11, 19);
  return `${resumed ? "Resumed" : "Started"} at ${time} UTC.`;
}

function composeReason(progress: Progress): readonly Piece[] {
  const { reason } = progress;
  if (reason === undefined) return [];

  const title = reason.isScheduled ? bold(reason.message) : `${bold(reason.message)} ${codeSpan(reason.code)}`;
  return [paragraph(alertBlock(alertTypeOf(progress), title), "the reason"), ...composeLog(reason.log)];
}

const hasFailedOrWasRefused = ({ state }: Progress) => state === "failed" || state === "refused";

function alertTypeOf(progress: Progress) {
  if (hasFailedOrWasRefused(progress)) return "CAUTION";
  return requiresAction(progress) ? "IMPORTANT" : "NOTE";
}

const maxLogLineLength = 500;

function composeLog(log: SafeText | undefined): readonly Piece[] {
  if (log === undefined) return [];
  const lines = log.split("\n").map((line) => logLine(line).slice(0, maxLogLineLength));
  return [paragraph(codeBlock(lines.join("\n"), "text"), "the log")];
}

function composeCounts(progress: Progress, { now }: ProgressContext): readonly Piece[] {
  if (!isLarge(progress.nodes)) return [];

  const counts = countStates(progress.nodes).map(
    ({ state, count }) => `${nodeStates[state].icon} **${count}** ${nodeStates[state].text}`,
  );
  return [paragraph([...counts, timeLeftText(progress, now)].filter(Boolean).join(" · "), "the counts")];
}

const maxCurrentSteps = 3;

/** Renders the running steps. If there are many, shows the longest-running steps, which are most likely stuck. */
function composeRunningSteps(progress: Progress, { now }: ProgressContext): readonly Piece[] {
  const running = [
    ...progress.steps.map((step) => ({ who: "cluster", step })),
    ...progress.nodes.flatMap(({ name, steps }) => steps.map((step) => ({ who: name, step }))),
  ].filter(({ step }) => step.state === "running");
  const longest =
    running.length > maxCurrentSteps ? running.toSorted((a, b) => a.step.startedAt - b.step.startedAt) : running;
  const lines = firstFew(longest, maxCurrentSteps).map(({ who, step }) => {
    const detail = step.detail === undefined ? "" : `: ${escapeMarkdown(step.detail)}`;
    const elapsed = durationText(now - step.startedAt);
    const timeout = timeoutSuffix(step.deadline, now);
    return `**${escapeMarkdown(who)}** · ${step.name}${detail} (${elapsed}${timeout})`;
  });
  if (running.length > lines.length) lines.push(`and ${running.length - lines.length} more`);

  if (progress.state !== "running" || lines.length === 0) return [];
  return [paragraph(`▶️ ${lines.join("<br>▶️ ")}`, "the current step")];
}

const maxDetailRows = 10;

/** Chooses the nodes whose steps get a row: all of a small cluster, and otherwise the most urgent ones. */
function shownInDetail({ nodes }: Progress): Progress["nodes"] {
  return isLarge(nodes) ? byUrgency(nodes).filter(isActive).slice(0, maxDetailRows) : nodes;
}

/** Groups the nodes that have no row of their own by their state, and by the step that they have reached. */
function composeOtherNodes(progress: Progress): readonly Piece[] {
  const shown = new Set(shownInDetail(progress));
  const others = byUrgency(progress.nodes).filter((node) => !shown.has(node));

  const rows = others.map((node) => {
    const { icon, text } = nodeStates[node.state];
    const step = node.steps.find(({ state }) => state === "failed") ?? node.steps.at(-1);
    return { name: node.name, cells: [`${icon} ${text}${isActive(node) && step ? `: ${step.name}` : ""}`] };
  });
  return composeNodeTable([shown.size === 0 ? "Nodes" : "Other nodes", "State"], rows, { isGrouped: true });
}

function composeTable(nodes: Progress["nodes"], { now }: ProgressContext): readonly Piece[] {
  const hasSizes = nodes.some(({ steps }) => steps.some(({ name }) => name === "defragment"));
  const rows = nodes.map(({ name, state, steps }) => {
    const { icon, text } = nodeStates[state];
    const duration = steps.length === 0 ? "" : durationText(totalMs(steps, now));
    return [codeSpan(name), `${icon} ${text}`, duration, ...(hasSizes ? [sizesText(steps)] : [])];
  });
  return tablePieces(["Node", "State", "Duration", ...(hasSizes ? ["Database"] : [])], rows);
}

/** Returns an etcd member's size before and after defragmentation, from the detail of its `verify` step. */
function sizesText(steps: readonly Step[]): string {
  return escapeMarkdown(steps.findLast(({ name, state }) => name === "verify" && state === "done")?.detail ?? "");
}

const stepStates = { running: "🔄", done: "✅", failed: "❌", skipped: "–" } as const;

/** Lists the steps of the cluster and of each node in a collapsed section. */
function composeSteps(progress: Progress, { now }: ProgressContext): readonly Piece[] {
  const ofNodes = shownInDetail(progress).map(({ name, steps }) => ({
    owner: codeSpan(name),
    steps: steps.filter(({ state }) => state !== "skipped").map((step) => ({ ...step, detail: undefined })),
  }));
  const lines = [{ owner: "Cluster", steps: progress.stages ? [] : progress.steps }, ...ofNodes]
    .filter(({ steps }) => steps.length > 0)
    .map(({ owner, steps }) => {
      // Each hook Job has its own result. Other steps with the same name are repeated attempts.
      const attempts = [...Map.groupBy(steps, (step) => (step.name.startsWith("job-") ? step : step.name)).values()];
      return `${owner}: ${attempts.map((ofStep) => stepText(ofStep, now)).join(" · ")}`;
    });
  return foldedList("Steps", lines, "the steps");
}

/** Summarizes all attempts of a step. A failed attempt wins, so that a rollback's verification can't hide it. */
function stepText(attempts: readonly Step[], now: number): string {
  const { name, state, detail } = attempts.reduce((shown, next) => (shown.state === "failed" ? shown : next));
  const duration = state === "skipped" ? "" : ` ${durationText(totalMs(attempts, now))}`;
  const result = detail === undefined || state === "running" ? "" : ` (${escapeMarkdown(detail)})`;
  return `${name} ${stepStates[state]}${duration}${result}`;
}

const maxAlerts = 5;

/** Renders an alert for each node with a reason. Reasons beyond `maxAlerts` go into a collapsed list. */
function composeNodeReasons({ nodes }: Progress): readonly Piece[] {
  const reasons = (isLarge(nodes) ? byUrgency(nodes) : nodes).flatMap(({ name, reason, state }) => {
    if (reason === undefined) return [];
    const hint = reason.hint === undefined ? "" : ` ${hintText(reason.hint)}`;
    return [{ state, text: `${bold(name)}: ${escapeMarkdown(reason.message)} ${codeSpan(reason.code)}${hint}` }];
  });

  const alerts = reasons.slice(0, maxAlerts).map(({ state, text }) => {
    const type = state === "failed" || state === "keeps-bad-change" ? "CAUTION" : "NOTE";
    return paragraph(alertBlock(type, text), "node errors");
  });
  const folded = reasons.slice(maxAlerts).map(({ text }) => text);
  return [...alerts, ...foldedList(plural(folded.length, "more node"), folded, "node errors")];
}

function composeNextSteps(progress: Progress, context: ProgressContext): readonly Piece[] {
  const { reason } = progress;
  const needsHelp = hasFailedOrWasRefused(progress) || (requiresAction(progress) && canResume(progress));
  const texts = [
    context.outlook && describeOutlook(context.outlook, progress),
    hintText(reason?.hint ?? ""),
    !context.outlook && describeResuming(progress, context),
    reason && needsHelp && helpText(reason.code, context),
  ].filter(Boolean);
  return texts.length === 0 ? [] : [paragraph(["**Next steps**", ...texts].join("\n\n"), "the next steps")];
}

/** Says how the remaining work will be done, if there is any. */
function describeResuming(progress: Progress, { nextRunUrl, remaining }: ProgressContext): string | undefined {
  if (nextRunUrl !== undefined) return `The operation continues in ${link("the next run", nextRunUrl)}.`;
  if (remaining !== undefined) return describeRemaining(remaining, progress);

  const resume = resumeCommand(progress);
  if (resume !== undefined) return `When you are ready to resume, comment:\n\n${commandBlock([resume], progress)}`;
  if (progress.state !== "failed") return undefined;
  return `To check the nodes, comment:\n\n${commandBlock(["status"], progress)}`;
}

function suggestionText({ changes, unplaced }: Safe<SuggestedChange>): string {
  const lines = [
    ...changes.flatMap(({ file, line, before, after }, index) => [
      ...(changes[index - 1]?.file === file ? [] : [`--- ${file}`, `+++ ${file}`]),
      `@@ line ${line} @@`,
      `-${before}`,
      `+${after}`,
    ]),
    ...unplaced.map(({ path, value }) => `# set ${path} to ${value}`),
  ];
  return `Commit this change so that the repository matches the cluster:\n\n${codeBlock(lines.map(visibleText).join("\n"), "diff")}`;
}
