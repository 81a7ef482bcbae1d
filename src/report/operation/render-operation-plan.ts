/** The comment that asks for approval of an operation. */

import { commandBlock } from "../complete-hint.ts";
import { describeTime } from "../describe-time.ts";
import { composeDiffs } from "../plan/compose-diffs.ts";
import { composeAlerts } from "../render-alerts.ts";
import { renderFailedChanges } from "../render-failed-changes.ts";
import { composeFindings, splitLead } from "../render-findings.ts";
import { composeObjects } from "../render-objects.ts";
import { bold, codeSpan, escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import {
  alertBlock,
  bulletList,
  composeKeyHelp,
  footerLine,
  link,
  linkRevision,
  paragraph,
  type ReportContext,
} from "../text/markdown.ts";
import { composeNodeTable } from "../text/node-tables.ts";
import { commentLimits, type Piece, paginate, type SizeLimits, summaryLimits } from "../text/pack-pieces.ts";
import { commandTitle, commentApprovalText, openStates, planMarker, reviewText } from "./command-status.ts";
import { composeUpgrades } from "./compose-upgrades.ts";
import { describeBatches } from "./describe-batches.ts";
import { describeJobs } from "./describe-jobs.ts";
import {
  consequencesTitle,
  describeScope,
  listAlerts,
  listRoutineWrites,
  type OperationPlanView,
} from "./operation-plan.ts";
import { orderRows } from "./operation-rows.ts";
import { composeStagePlan } from "./render-stages.ts";

/** Renders the plan for the approver. A long plan is split into several comments. */
export function renderOperationPlan(operation: OperationPlanView, context: ReportContext): readonly string[] {
  return render(operation, context, { ...commentLimits, fullText: link("the job summary", context.runUrl) });
}

/** Renders the plan for the job summary, which has more room than a comment. */
export function renderOperationPlanSummary(operation: OperationPlanView, context: ReportContext): string {
  return render(operation, context, summaryLimits).join("\n");
}

function render(operation: OperationPlanView, context: ReportContext, limits: SizeLimits): readonly string[] {
  const { command, plan, next, requester } = operation;
  const revision = linkRevision(plan.revision, context);
  const scope = describeScope(operation);
  const lead = `Requested by ${bold(requester)} at ${revision}.${scope === undefined ? "" : ` Affects ${scope}.`}`;
  const findings = splitLead(operation.findings);
  const offer = [...renderFailedChanges(findings.failed), nextText(operation, context)];
  const introduction = [lead, ...offer, planMarker, consequencesText(operation)].filter(Boolean);

  const pieces = [
    paragraph(introduction.join("\n\n"), "the introduction"),
    ...composeFindings(findings.lead),
    ...composeAlerts(listAlerts(operation, codeSpan)),
    ...(next.kind === "surprise"
      ? [paragraph(`To run this plan, comment:\n\n${offerBlock(operation)}`, "the command")]
      : []),
    ...composeFindings(findings.rest),
    ...composeKeyHelp(operation.findings, context),
    ...composeOrder(operation),
    ...composeFindings(findings.lines),
    ...composeObjects(operation.objects),
    ...composeStagePlan(operation.stages ?? []),
    ...composeUpgrades(operation, context),
    ...composeDiffs(plan, context),
  ];
  const ids = [`Revision ${revision}`, `digest ${codeSpan(plan.digest.slice(0, 12))}`];
  return paginate(pieces, {
    ...limits,
    title: commandTitle({ command, cluster: plan.cluster }),
    state: next.kind === "notice" ? next.state : states[next.kind],
    footer: footerLine([...ids, ...listRoutineWrites(operation, codeSpan)], context),
  });
}

const states = {
  approval: openStates.approval,
  "comment-approval": openStates.approval,
  starts: openStates.starts,
  surprise: "⚠️ not run until you confirm",
  "dry-run": "🔍 dry run",
  refused: "⛔ refused",
  changed: "🔀 the plan has changed",
  "nothing-to-do": "✅ nothing to do",
} as const;

function offerBlock({ offer, plan, hasNeighbors }: OperationPlanView): string {
  return commandBlock([offer], { cluster: plan.cluster, hasNeighbors });
}

function nextText(operation: OperationPlanView, context: ReportContext): string {
  const { next, approvalNote } = operation;
  const note = approvalNote === undefined ? [] : [hintText(approvalNote)];
  switch (next.kind) {
    case "approval": {
      const approve = `**To approve:** ${reviewText(next.environment, context)}`;
      const cancel = "To cancel, reject the deployment.";
      const warnings = next.warnings.map((warning) => `⚠️ ${escapeMarkdown(warning)}`);
      return alertBlock("IMPORTANT", ...note, `${approve} ${cancel}`, ...warnings);
    }
    case "comment-approval":
      return alertBlock("IMPORTANT", ...note, `**To approve:** ${commentApprovalText(context)}`);
    case "surprise":
      return "Nothing was changed, because this plan may do more than you expect:";
    case "dry-run":
      return `Nothing was changed. To run it, comment:\n\n${offerBlock(operation)}`;
    case "refused":
      return "Nothing was changed. These errors block the operation:";
    case "changed":
      return `Nothing was changed: the earlier plan is out of date. To request this plan instead, comment:\n\n${offerBlock(operation)}`;
    case "notice":
      return next.text;
    case "starts":
      return note[0] ?? "No approval is required. This comment will show the progress.";
    case "nothing-to-do":
      return "";
    default:
      return next satisfies never;
  }
}

function consequencesText(operation: OperationPlanView): string {
  const list = bulletList(operation.consequences.map(escapeMarkdown));
  return list && alertBlock("CAUTION", `💥 **${consequencesTitle(operation)}**`, list);
}

function composeOrder(operation: OperationPlanView): readonly Piece[] {
  const { resumes, safeguard, batches } = operation;
  const rows = orderRows(operation).map(({ position, name, role, summary, style }) => ({
    position,
    name,
    cells: [role, `${style.icon} ${escapeMarkdown(summary)}`],
  }));

  const table = composeNodeTable(["", "Node", "Role", "Action"], rows);
  const notes = [
    resumes,
    batches && describeBatches(batches),
    [describeTime(operation), safeguard].filter(Boolean).join(" ") || undefined,
    ...describeJobs(operation.kubernetesJobs),
  ].filter((note) => note !== undefined);
  return [...table, ...notes.map((note) => paragraph(escapeMarkdown(note), "the notes on the order"))];
}
