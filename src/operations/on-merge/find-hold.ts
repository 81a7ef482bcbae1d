/** Holds a sync until the clusters under `after` are ready. Uses only their reports, not their credentials. */
import type { FleetReport, OnMergeContext } from "./merge-ports.ts";

/** The age at which a report is stale. A job can be queued for hours after the report was made. */
const maxReportAgeMs = 3_600_000;

/** Returns what the cluster is waiting for, or undefined if it may sync this commit. */
export async function findHold(
  context: Pick<OnMergeContext, "cluster" | "sha" | "readReport"> & { readonly ports: Timed },
): Promise<string | undefined> {
  const { cluster, sha, ports } = context;
  const soakMs = (cluster.soakSeconds ?? 0) * 1000;

  for (const name of cluster.after ?? []) {
    const report = await context.readReport(name, soakMs);
    const reason = report && isCurrent(report, sha, ports.clock.now()) ? findHoldReason(report, soakMs) : noReport;
    if (reason !== undefined) return `${cluster.name} is waiting for ${name}, which ${reason}`;
  }
  return undefined;
}

type Timed = Pick<OnMergeContext["ports"], "clock">;

const noReport = "hasn't reported on this commit to this job";

/** Checks that a report is about this commit, and recent. */
export function isCurrent(report: FleetReport, sha: string, now: number): boolean {
  return report.sha === sha && now - report.at <= maxReportAgeMs;
}

function findHoldReason(report: FleetReport, soakMs: number): string | undefined {
  if (report.kind === "held") return report.reason;

  const end = report.since + soakMs;
  if (report.kind === "confirmed" && report.at >= end) return undefined;

  const minute = new Date(Math.ceil(end / 60_000) * 60_000).toISOString().slice(0, 16).replace("T", " ");
  return `must stay healthy with this commit until ${minute} UTC`;
}
