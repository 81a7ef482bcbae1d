/** The post step of a diff that was cancelled, or has exceeded its resource limit (an overrun). */

import { beginCheckRun, findRunningCheck, finishCheckRun } from "../../adapters/github/check-run.ts";
import { readOpenDiff } from "../job/open-diff.ts";
import { openJob, type Runner } from "../job/open-job.ts";
import { createRunLog } from "../job/run-log.ts";

const cancelled = {
  conclusion: "cancelled",
  title: "Cancelled",
  summary: "The run was cancelled. Nothing was changed.",
} as const;

/** Ends the diff's check run, and posts `diff_too_large` where the diff would have been. Failures are only logged. */
export async function closeDiff(runner: Runner): Promise<void> {
  const { diff, overrun } = readOpenDiff();
  if (diff === undefined) return;

  const log = createRunLog((text) => process.stdout.write(text));
  const { publisher } = openJob(runner, { log, signal: AbortSignal.timeout(60_000) });
  if (overrun) await publisher.comment(diff.comment, [overrun]);
  if (diff.check === undefined) return;

  const { runUrl } = publisher.links;
  const place = { ...diff.check, detailsUrl: runUrl, externalId: runUrl };
  const result = overrun ? ({ conclusion: "failure", title: "Planning failed", summary: overrun } as const) : cancelled;
  await publisher.post(async (github, abortable) => {
    // A cancel can come after GitHub has created the check run, and before the main step has learned its id.
    const running = diff.started ?? (await findRunningCheck(github, place, abortable));
    const check = running ?? (overrun && (await beginCheckRun(github, place, abortable)));
    if (check) await finishCheckRun(github, check, { ...result, annotations: [] }, abortable);
  });
}
