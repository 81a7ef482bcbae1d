/** Formats times and estimated durations. */

import type { Cluster } from "../desired/cluster/cluster.ts";
import type { TimeEstimate } from "../operations/state/estimate-time.ts";
import { durationText } from "../shared/plain-text.ts";

/** Formats an estimate, such as `about 14 min`. */
export function estimateText({ minutes }: TimeEstimate): string {
  return `about ${durationText(minutes * 60_000)}`;
}

/** Describes how long an operation will take, and in how many workflow jobs. Undefined if neither is known. */
export function describeTime({ estimate, runCount }: { readonly estimate?: TimeEstimate; readonly runCount?: number }) {
  const time = estimate && `The operation will take ${estimateText(estimate)}.`;
  const split =
    runCount &&
    `Because of the job time limit, it will be split into about ${runCount} jobs, which share one approval.`;
  return [time, split].filter(Boolean).join(" ") || undefined;
}

/** Writes Unix milliseconds as `2026-01-03 02:05 UTC`. */
export function utcText(at: number): string {
  return `${new Date(at).toISOString().slice(0, 16).replace("T", " ")} UTC`;
}

/** Writes Unix milliseconds as `Sat 3 Jan, 02:05 (Europe/Berlin)`, in the first window's time zone or else UTC. */
export function timeText(at: number, { windows }: Pick<Cluster, "windows">): string {
  if (Number.isNaN(at)) return "an unknown day";

  const timeZone = windows[0]?.timezone ?? "UTC";
  const date = { weekday: "short", day: "numeric", month: "short" } as const;
  const format = new Intl.DateTimeFormat("en-US", {
    ...date,
    hour: "2-digit",
    minute: "2-digit",
    hourCycle: "h23",
    timeZone,
  });
  const { weekday, day, month, hour, minute } = Object.fromEntries(
    format.formatToParts(at).map(({ type, value }) => [type, value]),
  );
  return `${weekday} ${day} ${month}, ${hour}:${minute} (${timeZone})`;
}
