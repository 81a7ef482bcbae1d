/**
 * Saves the state of a running diff for the post step. If the diff exceeds its limit or is cancelled, the main step
 * ends immediately, and the post step reports what happened.
 */

import { appendFileSync } from "node:fs";
import { getState, saveState, setFailed } from "@actions/core";
import type { CheckRun } from "../../adapters/github/check-run.ts";
import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import { renderErrorComment } from "../../report/render-error.ts";
import type { UserError } from "../../shared/errors.ts";
import { writeFailureOutputs } from "./outputs.ts";
import type { CommentPlace } from "./publisher.ts";

/** Where the running diff would be shown. */
export interface OpenDiff {
  readonly check?: { readonly name: string; readonly sha: string } | undefined;
  readonly comment?: CommentPlace | undefined;
  /** The check run, once it is in progress. */
  readonly started?: CheckRun | undefined;
}

/** Saves where the post step should report an interrupted diff. Pass undefined when the diff has finished. */
export function saveOpenDiff(diff: OpenDiff | undefined): void {
  saveState("diff", diff);
}

/** Fails the step with `diff_too_large`, and leaves the comment and the check run to the post step. */
export function reportOverrun(error: UserError): void {
  const safe = createRedactor().error(error);
  const text = renderErrorComment(safe, {});
  saveState("overrun", text);
  setFailed(`${error.message} (${error.code})`);
  writeFailureOutputs(safe);

  const summaryFile = process.env["GITHUB_STEP_SUMMARY"];
  if (summaryFile) appendFileSync(summaryFile, `${text}\n`);
}

/**
 * Reads what the main step saved. Only this action's main step can write the state, so it isn't validated.
 *
 * `overrun` is the error in Markdown, if the diff has exceeded its limit.
 */
export function readOpenDiff(): { readonly diff?: OpenDiff; readonly overrun?: string } {
  return { diff: JSON.parse(getState("diff") || "null") ?? undefined, overrun: getState("overrun") || undefined };
}
