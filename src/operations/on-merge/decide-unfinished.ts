/**
 * Decides whether an unfinished sync resumes, waits or has to be replaced.
 *
 * The *open push* is the latest push to the default branch, unless its sync has a final outcome. A *hold* is a wait for
 * another cluster that is listed under `after`.
 */

import { isWindowOpen } from "../../desired/cluster/windows.ts";
import { isUpgraderConflict } from "../../health/gates/gate-upgraders.ts";
import { changedSince, jobsPart } from "../engine/planning/compare-digests.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { recordedCommand } from "../recorded-command.ts";
import { describeInvalidReason, findInvalidReason, isFromGit } from "../state/approval.ts";
import type { Push } from "../state/merge-schema.ts";
import { isUnfinishedAfterCordon } from "../state/node-attempt.ts";
import type { JournalApproval, OperationRecord } from "../state/operation-record.ts";
import { pauseReasonOf, stateOf } from "../state/operation-status.ts";
import { recordComparison } from "./compare-states.ts";
import { findHold } from "./find-hold.ts";
import { isApprovalFor, recipientOf } from "./find-push.ts";
import { describeConflicts } from "./merge-notice.ts";
import type { SyncContext } from "./merge-ports.ts";
import { planSync, tryPlanSync } from "./plan-sync.ts";
import { listStops } from "./record-stops.ts";
import { openSigner } from "./signatures.ts";
import { type ApprovedSync, notifyOrIdle, type SyncDecision } from "./sync-decision.ts";

type ApprovedJournal = OperationRecord & { readonly approval: JournalApproval };

export interface CannotResume {
  readonly kind: "cannot-resume";
  readonly reason: string;
  /** The plan for the head of the default branch, if the decision needed one. */
  readonly plan?: OperationPlan;
}

/**
 * Decides what happens to a sync that was approved, but hasn't finished.
 *
 * For example, an upgrade paused after m01 because its window closed. The first run in the next window resumes the
 * upgrade if the approval is still valid, and the desired state and the other nodes are unchanged. A commit that only
 * edits the README doesn't matter. After a commit with another Talos version, a new sync replaces the old sync.
 *
 * If an interrupted run left m02 drained, m02 is finished with the old commit first, so that it doesn't stay cordoned.
 */
export async function decideUnfinished(
  journal: ApprovedJournal,
  context: SyncContext,
): Promise<SyncDecision | CannotResume> {
  const { approval, revision } = journal;
  const { openPush } = context;
  const invalidReason = await whyApprovalInvalid(journal, context);
  if (invalidReason !== undefined) return { kind: "cannot-resume", reason: invalidReason };

  const newerPush = openPush && !isApprovalFor(approval, openPush) ? openPush : undefined;
  const windowWait = decideWindowWait(journal, newerPush, context);
  // A newer push may replace the waiting sync, so it is planned even while the window is closed.
  if (windowWait && !newerPush) return windowWait;

  // `after` only holds automatic syncs, not a sync that a user approved explicitly.
  const hold = isFromGit(approval) ? await findHold(context) : undefined;
  if (hold !== undefined && !hasLeftDrained(journal)) return notifyOrIdle(openPush, { kind: "held", reason: hold });

  const plan = await planSync(context);
  const resume = (validAt: string) => decideResume(journal, plan, { hold, validAt }, openPush);
  // A command may have applied an open pull request, so it follows that branch.
  const head = approval.kind === "command" ? await context.history.readHead(approval.pullRequest) : context.sha;
  const deviation = await compareAndRecord(journal, head, plan, context);
  if (deviation === undefined) return windowWait ?? resume(context.sha);

  // With the old commit as `validAt`, the operation finishes the drained node, and then pauses for the newer commit.
  const canFinishNode = hasLeftDrained(journal) && !(await compareAndRecord(journal, revision, plan, context));
  return canFinishNode ? resume(revision) : { kind: "cannot-resume", reason: deviation, plan };
}

function decideWindowWait(journal: OperationRecord, push: Push | undefined, { cluster, ports }: SyncContext) {
  if (pauseReasonOf(journal) !== "outside_window" || isWindowOpen(cluster.windows, ports.clock.now())) return undefined;
  return notifyOrIdle(push, {
    kind: "waiting",
    reason: `Operation ${journal.id} is waiting for the next maintenance window`,
  });
}

/** Resumes the operation. While another upgrade tool is active, it only resumes to finish a drained node. */
function decideResume(
  journal: ApprovedJournal,
  plan: OperationPlan,
  { hold, validAt }: Pick<ApprovedSync, "hold" | "validAt">,
  openPush: Push | undefined,
): SyncDecision {
  const { id, approval: origin, command, revision: sha, digest } = journal;
  const toolConflict = plan.findings.find(isUpgraderConflict)?.message;
  if (toolConflict !== undefined && !hasLeftDrained(journal)) {
    return { kind: "notify", to: openPush ?? recipientOf(origin), notice: { kind: "blocked" }, plan };
  }
  return { kind: "execute", sync: { origin, command, sha, validAt, digest, resumes: id, hold: hold ?? toolConflict } };
}

/**
 * Returns why an approval is no longer valid, or undefined if it is valid.
 *
 * The push's check runs count too, because they are the only record of an abort or failure during an API outage.
 */
export async function whyApprovalInvalid(
  { approval, command }: Pick<ApprovedJournal, "approval" | "command">,
  context: SyncContext,
) {
  const { cluster, history, openPush, ports, recent } = context;
  const push = recent.find(({ id }) => id === approval.push);
  const stops = push ? await listStops(push, context) : [];
  const invalidReason = await findInvalidReason(approval, {
    cluster,
    now: ports.clock.now(),
    abortedAt: Math.max(context.abortedAt ?? 0, ...stops.map(({ at }) => at)),
    hasPushEnded: openPush === undefined,
    isPermitted: () => history.mayRun(approval.requester, recordedCommand({ command })),
  });
  return invalidReason && describeInvalidReason(invalidReason, approval);
}

/**
 * Returns how the plan at `sha` deviates from the operation's remaining work, or undefined if it matches.
 * For a paused automatic sync, the search for conflicts also updates the last-applied record.
 * @param branchPlan the plan of a plain `sync` at `context.sha`, which is reused if possible
 */
async function compareAndRecord(
  journal: ApprovedJournal,
  sha: string | undefined,
  branchPlan: OperationPlan,
  context: SyncContext,
) {
  const { approval, command, status, overriddenManualChanges } = journal;
  if (sha === undefined) return "The pull request was closed";

  const canReusePlan = sha === context.sha && command === "sync";
  const plan = canReusePlan ? branchPlan : await tryPlanSync({ ...context, sha }, command);
  if (!plan || openSigner(plan.configs)?.desiredStateHash !== approval.desiredStateHash)
    return "The desired state has changed";

  // Ignore the digest parts that differ for every commit. The desired state hash already covers the secrets.
  const dependsOnCommit = (part: string) => part === "revision" || part.startsWith("secrets/");
  const changed = changedSince(journal, plan.digest).filter((part) => !dependsOnCommit(part));
  if (changed.includes(jobsPart)) return "The Kubernetes Jobs have changed";
  if (changed.length > 0) return "A node has changed or is unreachable";

  // The digest doesn't cover nodes that the operation has changed, but a user may have rolled such a node back.
  const conflicts =
    isFromGit(approval) && status.kind === "paused"
      ? (await recordComparison(plan, context)).conflicts
      : (plan.manualChanges ?? []).filter(({ id }) => !overriddenManualChanges.includes(id));
  return conflicts.length === 0 ? undefined : describeConflicts(conflicts, plan);
}

export const hasCordon = ({ nodes }: OperationRecord) => nodes.some(isUnfinishedAfterCordon);

/** Checks whether an interrupted run left a node drained. */
const hasLeftDrained = (journal: OperationRecord) => stateOf(journal) === "running" && hasCordon(journal);
