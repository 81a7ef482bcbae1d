/**
 * Announces an operation's progress through the history, Kubernetes Events and Alertmanager silences. Nothing here can
 * stop the operation: every failure is only a warning.
 */

import type { OperatePorts, OperationStart } from "../../operations/engine/planning/operation-spec.ts";
import { systemErrorCode } from "../../shared/errors.ts";
import { describeDeliveries } from "../notice/describe-deliveries.ts";
import { type Aftermath, describeEnding } from "../notice/describe-ending.ts";
import { beforeChanges } from "../notice/read-aftermath.ts";
import type { Ending } from "../operation/ending-status.ts";
import type { Announcer, Progress, ProgressListener } from "./announcer.ts";
import { explainPause } from "./explain-pause.ts";
import { holdSilences } from "./hold-silences.ts";
import { keepHistory } from "./keep-history.ts";
import { postNodeEvents } from "./post-node-events.ts";

/**
 * Executes an operation, and announces it if it changes the cluster. Resolves once all records are written.
 *
 * The caller sends the notice for the outcome, because an operation can also be refused before it starts.
 */
export async function announceOperation<Result>(
  ports: OperatePorts,
  announcer: Announcer,
  execute: (ports: OperatePorts) => Promise<Result>,
): Promise<Result> {
  let latest: Progress | undefined;
  let listeners: readonly ProgressListener[] = [];
  let hasLock = false;

  let hasWarned = false;
  const onOperation = (progress: Progress) => {
    const before = latest;
    latest = progress;
    try {
      if (before !== undefined) for (const listener of listeners) listener.update(before, progress);
      ports.onOperation(progress);
    } catch (error) {
      if (!hasWarned) announcer.warn(`Cannot report the progress: ${systemErrorCode(error) || "internal error"}`);
      hasWarned = true;
    }
  };
  const onStart = async (start: OperationStart) => {
    hasLock = start.hasLock;
    if (latest !== undefined) listeners = await startListeners(start, latest, { ...announcer, clock: ports.clock });
  };
  // Without the lock, there is no journal that another run could resume.
  const explain: OperatePorts["explainPause"] = (reason, record) =>
    hasLock ? explainPause(reason, record, { cluster: announcer.cluster, now: ports.clock.now() }) : reason;

  try {
    return await execute({ ...ports, onOperation, onStart, explainPause: explain });
  } finally {
    const last = latest;
    if (last !== undefined) await Promise.all(listeners.map((listener) => listener.end(last)));
  }
}

async function startListeners(
  start: OperationStart,
  progress: Progress,
  announcer: Announcer & Pick<OperatePorts, "clock">,
) {
  const { nodes, stages } = start.plan;
  // A nightly snapshot would push everything else out of the history.
  if (nodes.length === 0 && stages === undefined) return [];

  const [history] = await Promise.all([keepHistory(start, progress, announcer), sendStart(start, progress, announcer)]);
  return [history, postNodeEvents(start, announcer), holdSilences(start, announcer)];
}

/**
 * Sends the "started" notification, but not on resuming, because every scheduled run resumes a paused operation.
 *
 * A sync that has to wait for a maintenance window counts as started when the window opens.
 */
async function sendStart(start: OperationStart, progress: Progress, announcer: Announcer): Promise<void> {
  const { plan, isResumed, pausedFor } = start;
  const isFirstStart = !isResumed || pausedFor === "outside_window";
  const hasToWait = plan.findings.some(({ code }) => code === "outside_window");
  if (isFirstStart && !hasToWait) await sendEnding(progress, announcer, beforeChanges(plan, announcer.cluster));
}

/** Sends the notice for an operation's start or ending to the notification targets, if that state has a notice. */
export async function sendEnding(ending: Ending, announcer: Announcer, aftermath?: Aftermath): Promise<void> {
  const notice = describeEnding(ending, announcer, aftermath);
  const deliveries = notice === undefined ? [] : await announcer.notifier.send(notice);
  for (const line of describeDeliveries(deliveries)) announcer.warn(line);
}
