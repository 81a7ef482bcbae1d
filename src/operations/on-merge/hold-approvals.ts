/**
 * A push can't weaken the approval that it needs: the stricter of the recorded and the new mode applies, once.
 *
 * For example, a bot pushes `approvals.change: none`. The reviewers still have to approve the next operation, and its
 * plan tells them of the new setting. That operation then records `none`.
 *
 * An admin needs nobody's approval for that. A recorded environment counts only while it has reviewers, and any other
 * mode only until an admin's own push or merge replaces it.
 */

import { type ApprovalRisk, isSameMode, modeOf } from "../../desired/cluster/approval-mode.ts";
import type { ApprovalMode, Cluster } from "../../desired/cluster/cluster.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { MergeState } from "../state/merge-schema.ts";
import type { ApprovalHistory, StoredBranch } from "./merge-ports.ts";

interface Subject extends Pick<StoredBranch, "cluster" | "sha" | "signal"> {
  readonly history: ApprovalHistory;
  /** Omit it to change no record. */
  readonly lock?: Pick<StoredBranch["lock"], "saveMerges">;
}

/**
 * Returns the cluster with the recorded modes that are stricter than its settings, and records the modes that apply.
 *
 * @param stored undefined while the Kubernetes API is down
 */
export async function holdApprovals(stored: MergeState | undefined, subject: Subject): Promise<Cluster> {
  const { cluster, lock } = subject;
  const recorded = stored?.approvals;
  const change = await findStricter("change", recorded?.change, subject);
  const destroy = await findStricter("destroy", recorded?.destroy, subject);

  const approvals = { change: change ?? modeOf(cluster, "change"), destroy: destroy ?? modeOf(cluster, "destroy") };
  const isRecorded = isSameMode(approvals.change, recorded?.change) && isSameMode(approvals.destroy, recorded?.destroy);
  // A full etcd takes no writes, and its repair has to get in. The next run tries again.
  if (stored && !isRecorded) await lock?.saveMerges({ approvals }, subject).catch(ignoreUserError);
  return { ...cluster, heldApprovals: { change, destroy } };
}

/** Without a record, as in an outage, the earlier settings stand in for it. */
async function findStricter(risk: ApprovalRisk, recorded: ApprovalMode | undefined, subject: Subject) {
  const current = modeOf(subject.cluster, risk);
  if (isSameMode(current, recorded)) return undefined;

  const { replaced, isSetByAdmin } = await readChanges(risk, subject);
  const isRecordVoid = recorded === undefined || (recorded.kind !== "environment" && isSetByAdmin);
  for (const earlier of isRecordVoid ? replaced : [recorded]) {
    if (isSameMode(earlier, current)) continue;

    // Another environment may have other reviewers, so an equal rank counts as weaker.
    const rank = await rankOf(earlier, subject);
    if (rank > 0 && rank >= (await rankOf(current, subject))) return earlier;
  }
  return undefined;
}

/** Lists the modes that pushes have replaced since an admin last set one, oldest first. */
async function readChanges(risk: ApprovalRisk, { cluster, history, sha }: Subject) {
  const replaced: ApprovalMode[] = [];
  let mode = modeOf(cluster, risk);
  for await (const { before, isByAdmin } of history.listSettings(sha)) {
    if (isSameMode(modeOf(before, risk), mode)) continue;
    if (await isByAdmin()) return { replaced, isSetByAdmin: replaced.length === 0 };

    mode = modeOf(before, risk);
    replaced.unshift(mode);
  }
  return { replaced, isSetByAdmin: false };
}

const ranks = { none: 0, comment: 1, environment: 2, cli: 3 } as const;

/** Any writer can name an environment, but only an admin can give it reviewers. */
async function rankOf({ kind, environment }: ApprovalMode, { history }: Subject): Promise<number> {
  if (kind !== "environment") return ranks[kind];
  return environment !== undefined && (await history.hasReviewers(environment)) ? ranks[kind] : ranks.none;
}
