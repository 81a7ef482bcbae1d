/** Says how long a plan is expected to take. */

import type { TimeEstimate } from "../operations/state/estimate-time.ts";
import { durationText } from "../shared/plain-text.ts";

/** Writes `about 14 min`. */
export function estimateText({ minutes }: TimeEstimate): string {
  return `about ${durationText(minutes * 60_000)}`;
}

/** Writes the sentences on the time and the jobs. Undefined if the plan has neither. */
export function describeTime({ estimate, runCount }: { readonly estimate?: TimeEstimate; readonly runCount?: number }) {
  const time = estimate && `It takes ${estimateText(estimate)}.`;
  const split =
    runCount &&
    `It needs about ${runCount} jobs. Each pauses before its time limit, and the next one continues under the same approval.`;
  return [time, split].filter(Boolean).join(" ") || undefined;
}
