/** Finds a paused operation's outlook: whether it resumes automatically, on `continue`, or after a new approval. */

import { riskOf } from "../../chatops/command-table.ts";
import { type Cluster, usesSyncWorkflow } from "../../desired/cluster/cluster.ts";
import type { ClusterLock } from "../../operations/ports/cluster-lock.ts";
import { recordedCommand } from "../../operations/recorded-command.ts";
import { expiryOf } from "../../operations/state/approval.ts";
import type { OperationProgress } from "../../operations/state/operation.ts";
import { isScheduled, isWaiting, type OperationRecord } from "../../operations/state/operation-record.ts";
import type { PauseOutlook } from "../../report/operation/describe-outlook.ts";
import { UserError } from "../../shared/errors.ts";

/** Reads the outlook from the journal, which later runs also use. Undefined unless a waiting journal can be read. */
export async function findOutlook(
  progress: Pick<OperationProgress, "state">,
  lock: Pick<ClusterLock, "read">,
  cluster: Cluster,
) {
  if (progress.state !== "paused") return undefined;

  const state = await lock.read({ signal: AbortSignal.timeout(10_000) }).catch((error: unknown) => {
    const isTimeout = error instanceof DOMException;
    if (error instanceof UserError || isTimeout) return undefined;
    throw error;
  });

  const record = state?.kind === "free" ? state.record : undefined;
  return record && isWaiting(record) ? outlookOf(record, cluster) : undefined;
}

/** Computes the outlook for a newly paused journal. Must agree with the sync workflow and `whyNeedsNewApproval`. */
export function outlookOf(
  record: Pick<OperationRecord, "command" | "approval">,
  cluster: Pick<Cluster, "onMerge" | "windows">,
): PauseOutlook {
  const { approval } = record;
  if (approval === undefined || riskOf(recordedCommand(record)) === "destroy") return { kind: "needs-approval" };

  const kind = isScheduled(record) && usesSyncWorkflow(cluster) ? "scheduled" : "by-command";
  return { kind, approvedUntil: expiryOf(approval) };
}
