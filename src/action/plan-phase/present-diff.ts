/** Renders a cluster's diff, or the reason why there is none, for every place that shows it. */

import type { CheckResult } from "../../adapters/github/check-run.ts";
import type { PlanResult } from "../../plan/plan-request.ts";
import type { Drift } from "../../report/dashboard/compose-sections.ts";
import { checkRunOutput } from "../../report/plan/check-run-output.ts";
import { hasDrifted, isMissing } from "../../report/plan/plan-facts.ts";
import { type ReviewContext, renderComment, renderSummary } from "../../report/plan/render-comment.ts";
import { isBroken, summarizePlan } from "../../report/plan/summarize-plan.ts";
import { renderErrorComment } from "../../report/render-error.ts";
import type { Inputs } from "../job/inputs.ts";
import { internalError } from "../job/outputs.ts";
import type { Publisher } from "../job/publisher.ts";
import { redactionFailed } from "../job/publisher.ts";

export type ClusterDiff = DiffTexts & {
  readonly drift: Drift;
  /** Why the step must fail. */
  readonly failure?: string;
} & (
    | {
        readonly kind: "planned";
        readonly result: PlanResult;
        /** False if the texts have only counts, because redaction failed. */
        readonly showsDetails: boolean;
      }
    | { readonly kind: "failed"; readonly cluster: string | undefined; readonly error: unknown }
  );

interface DiffTexts {
  readonly comment: readonly string[];
  readonly check: CheckResult;
  readonly summary: string;
  /** The comment in one part, for a report of drift. */
  readonly issue: string;
}

/** Renders a diff as a comment, check run, job summary and report of drift, and decides whether it fails the step. */
export function presentDiff(
  { review, ...result }: PlanResult & { readonly review?: ReviewContext },
  { failOnChanges, failOnUnreachable }: Pick<Inputs, "failOnChanges" | "failOnUnreachable">,
  { isClean, links }: Publisher,
): ClusterDiff {
  const { safe, redactor } = result;
  const { changed, invalid, unreachable, upgrades, headline, withheld, files } = summarizePlan(safe);
  const hasChanges = changed + withheld + upgrades + files > 0;
  const failsByInput = (failOnChanges && hasChanges) || (failOnUnreachable && safe.nodes.some(isMissing));
  const comment = renderComment(safe, { ...links, ...review });
  const check = checkRunOutput(safe, links, review?.forecast?.faults);
  const texts: DiffTexts = {
    comment,
    check: failsByInput ? { ...check, conclusion: "failure" } : check,
    summary: renderSummary(safe, { ...links, ...review }),
    issue: renderComment(safe, { ...links, maxParts: 1 }).join(""),
  };

  const showsDetails = isClean(listTexts(texts), redactor);
  const countsOnly = sameText(`${headline}.\n\n${redactionFailed}`, headline, texts.check.conclusion);
  const shownTexts = showsDetails ? texts : countsOnly;

  let drift: ClusterDiff["drift"] = "clean";
  // A node without changes has still drifted if its config is stored, but not in effect.
  if (hasChanges || safe.nodes.some(hasDrifted)) drift = "drifted";
  else if (unreachable + invalid > 0 || hasNote(safe, "effect_unreadable")) drift = "unknown";

  const failure = failsByInput || isBroken(safe) ? `${safe.cluster}: ${headline}` : undefined;
  return { kind: "planned", result, showsDetails, ...shownTexts, drift, failure };
}

const hasNote = ({ nodes }: PlanResult["safe"], code: string) =>
  nodes.some(({ notes }) => notes.some((note) => note.code === code));

/** Logs why there is no diff, and renders that reason in its place. */
export function presentFailure(error: unknown, { links, log, redactor }: Publisher, cluster?: string): ClusterDiff {
  log.failure(error);

  const safe = redactor.error(error);
  const reason = safe.kind === "user" ? safe.message : internalError;
  const failure = cluster === undefined ? reason : `${cluster}: ${reason}`;
  const texts = sameText(renderErrorComment(safe, links), "Planning failed", "failure");
  return { kind: "failed", cluster, error, ...texts, drift: "unknown", failure };
}

function listTexts({ comment, check, summary, issue }: DiffTexts): readonly string[] {
  const annotations = check.annotations.flatMap(({ path, title = "", message }) => [path, title, message]);
  return [...comment, check.title, check.summary, check.text ?? "", ...annotations, summary, issue];
}

function sameText(text: string, title: string, conclusion: CheckResult["conclusion"]): DiffTexts {
  return { comment: [text], check: { conclusion, title, summary: text, annotations: [] }, summary: text, issue: text };
}
