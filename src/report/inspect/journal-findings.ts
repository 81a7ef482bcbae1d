import { commandToFinish } from "../../chatops/narrow-command.ts";
import { describeMissingApps } from "../../health/apps/describe-missing-apps.ts";
import { type AppSource, listMissing, readAppStatuses } from "../../health/apps/read-app-statuses.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { LockState } from "../../operations/ports/cluster-lock.ts";
import { hasActivated } from "../../operations/state/node-attempt.ts";
import { emptyCarryover, isFinished, type NodeRecord, openChangeOf } from "../../operations/state/operation-record.ts";
import { pauseReasonOf } from "../../operations/state/operation-status.ts";
import { missingAppsHint } from "../../operations/state/revert-hint.ts";
import { journalOf } from "../sync-state.ts";

/** Reports changed nodes that are unverified. Only the journal knows, since inspecting starts no test pod. */
export function findUnverified(lock: LockState | undefined): readonly GateFinding[] {
  if (lock?.kind !== "free" || lock.record === undefined || lock.record.status.kind === "discarded") return [];

  const { nodes, command } = lock.record;
  const hint = "Run `continue` to check the node again. If you have undone the change manually, run `abort`.";
  const unverified = nodes.filter((entry) => {
    // The journal keeps a baseline, which is the node's earlier health, until a verification has compared with it.
    const awaitsCheckAfterRevert = entry.deferredBaseline !== undefined;
    const hasBaseline = openChangeOf(entry)?.before !== undefined;
    return awaitsCheckAfterRevert || (hasBaseline && hasActivated(entry));
  });
  // A run can be killed between noting a change and sending it. The sync then makes that change in the next window, so
  // no action is required.
  const waitsForWindow = pauseReasonOf(lock.record) === "outside_window";
  return unverified.map((entry) => {
    const { name } = entry;
    const severity = waitsForWindow && hasOnlyOwnChange(entry) ? "warning" : "error";
    const message = `${name} hasn't passed its verification since "${command}" changed it`;
    return { code: "node_unverified", severity, message, evidence: [], hint, node: name };
  });
}

/** Checks that this operation began the node's change, and that the node has no failure from this or an earlier one. */
function hasOnlyOwnChange({ phase, deferredBaseline }: NodeRecord): boolean {
  if (phase.kind !== "changing" || phase.changeKind === undefined) return false;
  return deferredBaseline === undefined && !phase.before?.probeTargets?.hasOlderRegression;
}

/** Reports evicted apps that haven't recovered. While the operation is running, only overdue apps count. */
export async function findMissingApps(lock: LockState | undefined, source: AppSource): Promise<readonly GateFinding[]> {
  if (lock === undefined) return [];

  const { carryover = emptyCarryover, command = "", nodes = [], status } = journalOf(lock) ?? {};
  const isRunning = lock.kind === "operation" && !lock.expired;
  const due = carryover.evictedApps.filter(({ isOverdue }) => isOverdue || !isRunning);
  const missing = listMissing(await readAppStatuses(due, source));
  if (missing.length === 0) return [];

  const finding = describeMissingApps(missing);
  if (status?.kind === "discarded") return [{ ...finding, severity: "warning" }];

  const repeated = commandToFinish(command, nodes, isFinished);
  return [{ ...finding, hint: `${finding.hint} ${missingAppsHint.replace("<command>", () => repeated)}` }];
}

/** Reports `when: after` Jobs that haven't run. Until then, effects of `before` Jobs remain, such as Ceph's `noout`. */
export function findDueJobs(lock: LockState | undefined): readonly GateFinding[] {
  if (lock === undefined || !("record" in lock) || !lock.record?.carryover.afterJobsDue) return [];

  const isRunning = lock.kind === "operation" && !lock.expired;
  const message = `The Jobs with \`when: after\` of \`${lock.record.command}\` haven't run yet`;
  if (isRunning) return [{ code: "job_due", severity: "warning", message, evidence: [] }];

  const hint =
    "Run `continue`, which finishes any remaining nodes and then runs the Jobs. Otherwise, they run at the end of the next operation.";
  return [{ code: "job_due", severity: "error", message, evidence: [], hint }];
}
