/** A plan as a pull request comment, a job summary or a report of drift. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { SafePlan } from "../../diff/redaction/redacted.ts";
import { composeFindings } from "../render-findings.ts";
import { composeObjects } from "../render-objects.ts";
import { codeSpan } from "../text/escape-markdown.ts";
import { composeKeyHelp, footerLine, link, linkRevision, paragraph, type ReportContext } from "../text/markdown.ts";
import { commentLimits, isCutOff, paginate, type SizeLimits, summaryLimits } from "../text/pack-pieces.ts";
import { composeDiffs } from "./compose-diffs.ts";
import { composeForecast, composeWarnings, describeApproval, type SyncForecast } from "./compose-forecast.ts";
import { collapse, composeLead, composeOverview } from "./compose-plan.ts";
import { perFileNotice } from "./describe-file.ts";
import { listRebooting } from "./plan-facts.ts";
import { splitPlan } from "./split-plan.ts";
import { summarizePlan } from "./summarize-plan.ts";

/** Additional context for the plan of an open pull request. */
export interface ReviewContext {
  readonly forecast?: Safe<SyncForecast>;
  /** The branch lacks config changes of the default branch. */
  readonly isBehind?: boolean;
}

export interface CommentContext extends ReportContext, ReviewContext {
  /** The maximum number of comments (default: 4). The job summary has the rest. */
  readonly maxParts?: number;
}

/** Renders the plan for a pull request, in one or more comments. */
export function renderComment(plan: SafePlan, context: CommentContext): readonly string[] {
  const { maxParts = commentLimits.maxParts, runUrl, forecast } = context;
  const layout = { ...commentLimits, maxParts, fullText: link("the job summary", runUrl) };
  const parts = renderPages(plan, context, layout);
  const mergeCountsAsApproval = forecast?.onMerge === "sync" && forecast.approver !== undefined;
  if (!mergeCountsAsApproval) return parts;

  const isShownInFull = !isCutOff(parts) || !isCutOff([renderSummary(plan, context)]);
  if (isShownInFull) return parts;

  // A reviewer's merge can't approve what even the job summary omits, so announce a separate approval instead.
  return renderPages(plan, { ...context, forecast: { ...forecast, onMerge: "ask" } }, layout);
}

/** Renders the plan for the job summary, which has more room than a comment. */
export function renderSummary(plan: SafePlan, context: CommentContext): string {
  return renderPages(plan, context, summaryLimits).join("");
}

function renderPages(plan: SafePlan, context: CommentContext, layout: SizeLimits): readonly string[] {
  const { forecast, isBehind } = context;
  const { own, pending } = splitPlan(plan);
  const compose = (part: SafePlan) => [
    ...composeOverview(part, context, { pending, isBrief: true }),
    ...composeDiffs(part, context),
  ];

  const hasTuppr = plan.notes.some(({ code }) => code === "tuppr_version");
  const state = { hasPending: pending !== undefined, isBehind, hasTuppr, reboots: listRebooting(own.nodes).length };
  const pieces = [
    ...composeFindings(forecast?.conflicts ?? []),
    ...composeLead(plan, context),
    ...(forecast ? [composeForecast(forecast, state), ...composeWarnings(forecast, state)] : []),
    ...composeKeyHelp(
      plan.nodes.flatMap(({ notes }) => notes),
      context,
    ),
    ...composeObjects(forecast?.objects),
    ...(pending ? [paragraph("### Changes in this pull request", "a heading")] : []),
    ...compose(own),
    ...(pending ? collapse(pendingTitle(pending), compose(pending)) : []),
  ];

  // A detected name may just be a folder's name, so show it only if there are several clusters.
  const name = plan.detected?.isOnlyCluster ? "" : ` for cluster ${codeSpan(plan.cluster)}`;
  const title = `Talos plan${name}: ${summarizePlan(own).headline}${pending ? "; other changes are pending" : ""}`;
  // In the footer, the rules for reviewers are never cut off, and don't push the diff down.
  const footer = [forecast && describeApproval(forecast, state, context), composeFooter(plan, context)];
  return paginate(pieces, { ...layout, title, footer: footer.filter(Boolean).join("\n\n") });
}

function pendingTitle(pending: SafePlan): string {
  return `<b>Already pending on the default branch</b> · ${summarizePlan(pending).headline}`;
}

/** Renders the plan's revision, command and digest. Nobody approves an offline plan, so it needs no digest. */
export function composeFooter(
  { revision, command, digest, mode, files = [] }: SafePlan,
  context: ReportContext,
): string {
  const hasFileDiff = files.some(({ documents }) => documents.length > 0);
  const offline = [
    `Compared with the base, without contacting a node${hasFileDiff ? `. ${perFileNotice.slice(0, -1)}` : ""}`,
  ];
  const facts =
    mode === "offline" ? offline : [`command ${codeSpan(command)}`, `digest ${codeSpan(digest.slice(0, 12))}`];
  return footerLine([`Revision ${linkRevision(revision, context)}`, ...facts], context);
}
