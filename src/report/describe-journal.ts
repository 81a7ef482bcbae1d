/** Says what the operation in a cluster's journal is doing, or what it waits for. Every report uses these words. */

import { type Cluster, usesSyncWorkflow } from "../desired/cluster/cluster.ts";
import { nextWindow, type WindowOpening } from "../desired/cluster/windows.ts";
import { expiryOf } from "../operations/state/approval.ts";
import { isLostAgain } from "../operations/state/lost-runs.ts";
import { isUnfinishedAfterCordon, wasTouched } from "../operations/state/node-attempt.ts";
import {
  awaitsNextRun,
  isScheduled,
  type NodePhase,
  namesWithFault,
  nextRunMs,
  type OperationRecord,
  waitingCode,
} from "../operations/state/operation-record.ts";
import { pauseReasonOf } from "../operations/state/operation-status.ts";
import { shortList } from "../shared/plain-text.ts";

export interface JournalContext {
  readonly cluster: Pick<Cluster, "onMerge" | "windows">;
  /** Unix milliseconds. */
  readonly now: number;
  /** A process holds the lock and renews it. The journal of a killed process still says `running`. */
  readonly isRunning: boolean;
}

export interface JournalSummary {
  /** `waiting` means that the operation resumes automatically, and `stopped` that it requires `continue`. */
  readonly kind: "running" | "waiting" | "stopped";
  /** Plain text without a period, to follow the command: `scheduled, starts Saturday 02:00 (Europe/Berlin)`. */
  readonly text: string;
}

const waitsFor: Readonly<Record<string, string>> = {
  held: "an earlier cluster or another upgrader",
  superseded: "the plan of a newer commit",
};

/** Describes the state of an unfinished operation. The text has node names, so redact it. */
export function describeJournal(record: OperationRecord, context: JournalContext): JournalSummary {
  if (context.isRunning) return { kind: "running", text: `running${onNodes(record, "changing", "reverting")}` };

  const { status } = record;
  const onUnfinishedNodes = onNodes(record, "changing", "failed", "reverting");
  switch (status.kind) {
    case "discarded":
      return { kind: "stopped", text: `aborted by ${status.by}` };
    case "cancelled":
      return { kind: "stopped", text: `stopped${onUnfinishedNodes}` };
    case "running":
    case "recovering":
      return describeInterruption(`interrupted${onUnfinishedNodes}`, record, context);
    case "handed-over": {
      const isExpected = record.approval !== undefined && context.now - status.at < nextRunMs;
      return { kind: isExpected ? "waiting" : "stopped", text: "waiting for another runner" };
    }
    case "paused":
      return describePause(record, context);
    default: {
      // After a takeover, a node can be unfinished although this operation never started on it.
      const onFailedNodes = onNames(namesWithFault("failed", record));
      return { kind: "stopped", text: `${status.kind}${onFailedNodes || onUnfinishedNodes}` };
    }
  }
}

function onNodes({ nodes }: OperationRecord, ...phases: readonly NodePhase["kind"][]): string {
  return onNames(nodes.filter(({ phase }) => phases.includes(phase.kind)).map(({ name }) => name));
}

function onNames(names: readonly string[]): string {
  return names.length === 0 ? "" : ` on ${shortList(names, 4)}`;
}

/** Describes an interrupted operation. A node that was left cordoned requires action before the next scheduled run. */
function describeInterruption(text: string, record: OperationRecord, { cluster, now }: JournalContext): JournalSummary {
  const willResume =
    resumesAutomatically(record, cluster, now) && !isLostAgain(record) && !record.nodes.some(isUnfinishedAfterCordon);
  return willResume
    ? { kind: "waiting", text: `${text}, continues with the next scheduled run` }
    : { kind: "stopped", text };
}

function resumesAutomatically(record: OperationRecord, cluster: JournalContext["cluster"], at: number): boolean {
  const isApproved = record.approval !== undefined && at <= expiryOf(record.approval);
  return isApproved && isScheduled(record) && usesSyncWorkflow(cluster);
}

function describePause(record: OperationRecord, { cluster, now }: JournalContext): JournalSummary {
  if (awaitsNextRun(record, now)) return { kind: "waiting", text: "approved, continues in the next run" };

  const pausedFor = pauseReasonOf(record) ?? "";
  const needsWindow = pausedFor === "outside_window";
  const window = needsWindow ? nextWindow(cluster.windows, now) : undefined;
  const earliestResumeAt = window?.opensAt ?? now;
  if (!resumesAutomatically(record, cluster, earliestResumeAt)) {
    return { kind: "stopped", text: window ? `paused, the next window opens ${openingText(window)}` : "paused" };
  }

  const verb = record.nodes.some(wasTouched) ? "continues" : "starts";
  if (window) return { kind: "waiting", text: `scheduled, ${verb} ${openingText(window)}` };
  if (needsWindow) return { kind: "waiting", text: `scheduled, ${verb} with the next run` };
  if (pausedFor in waitsFor) return { kind: "waiting", text: `approved, waiting for ${waitsFor[pausedFor]}` };
  if (pausedFor === waitingCode) return { kind: "waiting", text: "paused, tries again with the next scheduled run" };
  return { kind: "waiting", text: `approved, ${verb} with the next scheduled run` };
}

/** Writes `Saturday 02:00 (Europe/Berlin)`. A window opens at least once a week, so the day needs no date. */
export function openingText({ opensAt, timezone }: WindowOpening): string {
  const format = { timeZone: timezone, weekday: "long", hour: "2-digit", minute: "2-digit", hourCycle: "h23" } as const;
  const parts = new Intl.DateTimeFormat("en-US", format).formatToParts(opensAt);
  const { weekday, hour, minute } = Object.fromEntries(parts.map(({ type, value }) => [type, value]));
  return `${weekday} ${hour}:${minute} (${timezone})`;
}
