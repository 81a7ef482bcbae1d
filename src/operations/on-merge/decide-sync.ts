/**
 * Decides what a run of the sync workflow does for one cluster.
 *
 * The decision depends on the current state instead of the triggering event, so the next run makes up for a lost run.
 *
 * The *open push* is the latest push to the default branch, unless its sync has a final outcome. A journal is
 * *scheduled* if this workflow may resume it. A *hold* is a wait for another cluster that is listed under `after`.
 */

import { isBranchApproval } from "../../desired/cluster/is-branch-approval.ts";
import { isWindowOpen } from "../../desired/cluster/windows.ts";
import { compareConfigs } from "../../diff/compare-configs.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { describePending, isInstallOf, pendingInstall } from "../../diff/install-record.ts";
import { noteUnknownChanges } from "../../diff/unknown-changes.ts";
import { isAbsence } from "../../health/absent-workers.ts";
import { errorsOf } from "../../health/gate.ts";
import { isUpgraderConflict } from "../../health/gates/gate-upgraders.ts";
import { UserError } from "../../shared/errors.ts";
import { recordedCommand } from "../continue-operation.ts";
import { changedSince, jobsPart } from "../engine/planning/compare-digests.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { obstacleOf } from "../rules/obstacles.ts";
import {
  describeInvalidReason,
  findInvalidReason,
  isAborted,
  isFromGit,
  serializeApprovalSettings,
} from "../state/approval.ts";
import { nodeStateOf } from "../state/derive-progress.ts";
import type { Push } from "../state/merge-schema.ts";
import { isUnfinishedAfterCordon } from "../state/node-attempt.ts";
import {
  awaitsNextRun,
  isScheduled,
  type JournalApproval,
  type OperationRecord,
  unverifiedBaseline,
} from "../state/operation-record.ts";
import { isStopped, pauseReasonOf, stateOf } from "../state/operation-status.ts";
import { type Comparison, compareStates, recordComparison } from "./compare-states.ts";
import { findHold } from "./find-hold.ts";
import { isApprovalFor, keepUnreachable, recipientOf } from "./find-push.ts";
import { describeConflicts, type MergeNotice } from "./merge-notice.ts";
import type { Recipient, SyncContext } from "./merge-ports.ts";
import { planSync, tryPlanSync } from "./plan-sync.ts";
import { listStops, recordStops } from "./record-stops.ts";
import { openSigner } from "./signatures.ts";
import { verifyMerge } from "./verify-merge.ts";

export type SyncDecision =
  | { readonly kind: "idle"; readonly reason: string; readonly plan?: OperationPlan }
  | { readonly kind: "notify"; readonly to: Recipient; readonly notice: MergeNotice; readonly plan?: OperationPlan }
  | { readonly kind: "execute"; readonly sync: ApprovedSync };

export interface ApprovedSync {
  readonly origin: JournalApproval;
  readonly command: string;
  readonly sha: string;
  /** The expected head of the default branch. If the head moves, the operation pauses before the next node. */
  readonly validAt: string;
  readonly digest: string;
  /** The id of the operation to resume. */
  readonly resumes?: string;
  /**
   * Why the cluster must wait, such as for a cluster under `after` or another upgrade tool.
   * If set, the operation only finishes the nodes that an interrupted run left drained.
   */
  readonly hold?: string;
}

/** Decides whether to start or resume a sync, notify a user, or do nothing. Changes no node and posts nothing. */
export async function decideSync(branch: SyncContext): Promise<SyncDecision> {
  const { cluster, openPush, ports } = branch;
  const state = await branch.lock.read(branch).catch(keepUnreachable);
  if (state instanceof UserError) return decideRepair(state, branch);
  if (state.kind === "operation" && !state.expired) return idle(`${state.holder.name} is running an operation`);

  const journal = state.kind === "person" ? undefined : state.record;
  const withLockState = { ...branch, journal, abortedAt: state.abortedAt };
  const context = {
    ...withLockState,
    suspendedAt: cluster.onMerge === "sync" ? await recordStops(withLockState) : undefined,
  };
  if (state.kind === "person")
    return notifyOrIdle(openPush, { kind: "waiting", reason: `${state.holder.name} has locked the cluster` });
  if (!isScheduled(journal) && awaitsNextRun(journal, ports.clock.now()))
    return idle("An operation continues in another run");

  const pushJournal =
    openPush && isScheduled(journal) && isApprovalFor(journal?.approval, openPush) ? journal : undefined;
  const nodes = pushJournal?.nodes.map((entry) => ({ name: entry.name, state: nodeStateOf(entry, pushJournal) })) ?? [];
  if (openPush && isAborted(openPush.at, state.abortedAt))
    return notifyOrIdle(openPush, { kind: "cancelled", reason: "The sync was aborted", nodes });
  // The sync's run was canceled or killed before it could report its result.
  if (pushJournal && isStopped(pushJournal))
    return notifyOrIdle(openPush, { kind: stateOf(pushJournal) === "failed" ? "failed" : "cancelled", nodes });

  if (!journal?.approval || !isScheduled(journal) || isStopped(journal)) return decideNew(context);
  return decideUnfinished({ ...journal, approval: journal.approval }, context);
}

const nothingWaits = "No push or merge is waiting";

/**
 * Decides whether to start a new sync. Reasons to wait are checked first, because planning reads every secret and node.
 * @param existingPlan the plan, if the caller already has one
 */
async function decideNew(context: SyncContext, existingPlan?: OperationPlan): Promise<SyncDecision> {
  const { cluster, openPush, sha, stored } = context;
  if (!openPush && (cluster.onMerge !== "sync" || stored?.applied?.syncedCommit === sha)) return idle(nothingWaits);

  if (!openPush && context.suspendedAt !== undefined) return idle("Automatic sync is suspended after an abort");

  const hold = openPush && context.suspendedAt === undefined ? await findHold(context) : undefined;
  if (hold !== undefined) return notifyOrIdle(openPush, { kind: "held", reason: hold });

  const plan = existingPlan ?? (await planSync(context));
  const comparison = await recordComparison(plan, context);
  if (openPush) return decidePlan(plan, comparison, context);

  // The desired state can change without a listed push, such as through a file outside the cluster's folders.
  if (comparison.changes.size === 0 || comparison.conflicts.length > 0 || !isBranchApproval(cluster))
    return idle(nothingWaits);
  const lateHold = await findHold(context);
  return lateHold === undefined ? decidePlan(plan, comparison, context) : idle(lateHold);
}

/** The maximum age of a repair push. An older push may be waiting for a manual lock, which an outage hides. */
const maxRepairAgeMs = 3_600_000;

/**
 * Decides what to do while the Kubernetes API is down. Only a recent push that repairs the API can start a sync.
 *
 * The last-applied record is stored in Kubernetes, so the commit before the push is used instead. For example, a flag
 * has broken all API servers, and Alice pushes a revert. The nodes match the previous commit, so the sync may remove
 * the flag. If a node has a value that is in neither commit, the sync requires confirmation.
 */
async function decideRepair(unreachable: UserError, context: SyncContext): Promise<SyncDecision> {
  const { openPush, ports } = context;
  if (openPush?.before === undefined || ports.clock.now() - openPush.at > maxRepairAgeMs) throw unreachable;

  const hold = await findHold(context);
  if (hold !== undefined) return notifyOrIdle(openPush, { kind: "held", reason: hold });

  const plan = await planSync(context);
  // The lock's gate only warns, instead of refusing, if the plan repairs the API. See `gateLock`.
  const isRepair = plan.findings.some(({ code, severity }) => code === "lock_unavailable" && severity === "warning");
  if (!isRepair) throw unreachable;

  const planBeforePush = await tryPlanSync({ ...context, sha: openPush.before });
  const lastApplied = planBeforePush && compareStates(planBeforePush, undefined).applied;
  return decidePlan(plan, compareStates(plan, lastApplied), context);
}

/** Decides whether a new sync starts, is blocked, has nothing to do, or requires confirmation. */
async function decidePlan(plan: OperationPlan, comparison: Comparison, context: SyncContext): Promise<SyncDecision> {
  const { journal, openPush, sha } = context;
  const errors = errorsOf(plan.findings);
  // After a revert, a sync without changes must still remove the earlier sync's cordon and journal.
  const hasLeftovers = journal !== undefined && isScheduled(journal) && (hasCordon(journal) || !isStopped(journal));
  const hasWork = plan.nodes.some(({ unchanged }) => !unchanged) || hasLeftovers || plan.kubernetesJobs?.length;
  if (errors.length === 0 && !hasWork) {
    const absent = plan.findings.filter(isAbsence);
    return notifyOrIdle(
      openPush,
      absent.length === 0 ? { kind: "unchanged" } : { kind: "partial", findings: absent },
      plan,
    );
  }

  const obstacle = whyStopped(plan, comparison, context);
  if (obstacle) return notifyOrIdle(openPush, obstacle, plan);

  const origin = await findApproval(plan, comparison, context);
  if (typeof origin === "string") return notifyOrIdle(openPush, { kind: "asked", reason: origin }, plan);
  return { kind: "execute", sync: { origin, command: "sync", sha, validAt: sha, digest: plan.digest.value } };
}

/** Returns a notice if the sync is suspended, blocked or waiting, regardless of any approval. */
function whyStopped(
  plan: OperationPlan,
  { changes, conflicts }: Comparison,
  { stored, suspendedAt }: SyncContext,
): MergeNotice | undefined {
  if (suspendedAt !== undefined)
    return { kind: "suspended", isFirst: (stored?.handled?.suspendedAt ?? 0) < suspendedAt };

  const errors = errorsOf(plan.findings);
  if (errors.some(({ consent }) => !consent)) return { kind: "blocked" };

  const provenConflicts = conflicts.filter(({ cause }) => cause !== "no_record");
  const reason = describeConflicts(provenConflicts, plan) || undefined;
  // The nodes differ only by an applied pull request, so this push gives no reason to overwrite that change.
  const isOnlyTrial = [...changes.values()].every((cause) => cause === "trial");
  if (reason && isOnlyTrial) return { kind: "waiting", reason };
  return errors.length > 0 ? { kind: "blocked", needsConsent: true, reason } : undefined;
}

const workflowIdentity = { login: "github-actions[bot]", id: 0 };

/** Returns the approval that lets the sync start automatically, or the reason why it requires confirmation. */
async function findApproval(
  plan: OperationPlan,
  { applied, conflicts }: Comparison,
  context: SyncContext,
): Promise<JournalApproval | string> {
  const { cluster, openPush, recent, startedAt } = context;
  if (cluster.onMerge !== "sync") return "The settings require a separate approval (`onMerge: ask`)";
  if (applied === undefined) return "Cannot read the approval signing key from any control plane node";

  const reason = whyPlanNeedsConfirmation(plan, conflicts);
  if (reason !== undefined) return reason;

  const [push] = recent;
  const common = {
    push: push?.id,
    pullRequest: push?.pull?.number,
    approvalSettings: serializeApprovalSettings(cluster),
  };
  if (isBranchApproval(cluster) || onlyEndsJournal(plan, context))
    return { ...common, kind: "branch", at: startedAt, requester: push?.by ?? workflowIdentity, approvedBy: [] };
  if (openPush === undefined) return nothingWaits;

  const people = await verifyMerge(openPush, plan, context);
  if (typeof people === "string") return people;

  const approval = { ...common, ...people, kind: "merge", at: openPush.at } as const;
  return (await whyInvalid({ approval, command: "sync" }, context)) ?? approval;
}

/** Returns why the plan's content requires confirmation, regardless of who merged it, or undefined if it doesn't. */
export function whyPlanNeedsConfirmation(plan: OperationPlan, conflicts: Comparison["conflicts"]): string | undefined {
  if (conflicts.length > 0) return describeConflicts(conflicts, plan);
  const unknown = "The sync changes a document or field that talos-chatops doesn't know";
  return describeOtherInstalls(plan)[0] ?? (changesUnknown(plan) ? unknown : undefined);
}

/**
 * Describes interrupted installs of an image other than the desired image.
 *
 * An install with an unknown result can't be discarded, so the sync could boot a release that is no longer in Git.
 */
function describeOtherInstalls({ configs }: OperationPlan): readonly string[] {
  return configs.flatMap(({ name, desired, live }) => {
    const install = live && pendingInstall(live);
    const isOther = install && desired && install.state !== "installed" && !isInstallOf(install, desired);
    return isOther ? describePending(name, install) : [];
  });
}

/** Checks whether the plan changes an unknown field. No rule would notice if it held a key or selected a disk. */
function changesUnknown({ configs }: OperationPlan): boolean {
  return configs.some(({ desired, live }) => {
    if (desired?.config === undefined || live === undefined) return false;
    // The plan has these notes only in its redacted diffs, and a decision must not depend on what redaction removes.
    return noteUnknownChanges(compareConfigs(desired.config, parseLiveConfig(desired.node, live).config)).length > 0;
  });
}

/**
 * Checks whether the new sync only closes the previous sync's journal, which needs no review.
 *
 * This happens when a commit is reverted while its sync is still waiting.
 */
function onlyEndsJournal({ nodes, objects, kubernetesJobs }: OperationPlan, { journal }: SyncContext): boolean {
  const isUntouched =
    journal?.nodes.every((node) => !isUnfinishedAfterCordon(node) && !unverifiedBaseline(node)) === true;
  return isUntouched && nodes.every(({ unchanged }) => unchanged) && !objects?.length && !kubernetesJobs?.length;
}

type SignedJournal = OperationRecord & { readonly approval: JournalApproval };

/**
 * Decides what happens to a sync that was approved, but hasn't finished.
 *
 * For example, an upgrade paused after m01 because its window closed. The first run in the next window resumes the
 * upgrade if the approval is still valid, and the desired state and the other nodes are unchanged. A commit that only
 * edits the README doesn't matter. After a commit with another Talos version, a new sync replaces the old sync.
 *
 * If an interrupted run left m02 drained, m02 is finished with the old commit first, so that it doesn't stay cordoned.
 */
async function decideUnfinished(journal: SignedJournal, context: SyncContext): Promise<SyncDecision> {
  const { approval, revision } = journal;
  const { openPush } = context;
  const invalidReason = await whyInvalid(journal, context);
  if (invalidReason !== undefined) return decideReplacement(approval, invalidReason, context);

  const newerPush = openPush && !isApprovalFor(approval, openPush) ? openPush : undefined;
  const windowWait = decideWindowWait(journal, newerPush, context);
  if (windowWait && !newerPush) return windowWait;

  // `after` only holds automatic syncs, not a sync that a user approved explicitly.
  const hold = isFromGit(approval) ? await findHold(context) : undefined;
  if (hold !== undefined && !hasLeftDrained(journal)) return notifyOrIdle(openPush, { kind: "held", reason: hold });

  const plan = await planSync(context);
  const head = approval.kind === "command" ? await context.history.readHead(approval.pullRequest) : context.sha;
  const change = await whyChanged(journal, head, plan, context);
  if (change === undefined) return windowWait ?? decideResume(journal, plan, hold, context);

  // The drained node is finished first. The operation then pauses for the newer commit.
  const finishesNode = hasLeftDrained(journal) && !(await whyChanged(journal, revision, plan, context));
  return finishesNode
    ? decideResume(journal, plan, hold, { ...context, sha: revision })
    : decideReplacement(approval, change, context, plan);
}

function decideWindowWait(journal: OperationRecord, push: Push | undefined, { cluster, ports }: SyncContext) {
  if (pauseReasonOf(journal) !== "outside_window" || isWindowOpen(cluster.windows, ports.clock.now())) return undefined;
  return notifyOrIdle(push, {
    kind: "waiting",
    reason: `Operation ${journal.id} is waiting for the next maintenance window`,
  });
}

function decideResume(
  journal: SignedJournal,
  plan: OperationPlan,
  hold: string | undefined,
  context: SyncContext,
): SyncDecision {
  const { id, approval: origin, command, revision: sha, digest } = journal;
  const upgrader = plan.findings.find(isUpgraderConflict)?.message;
  if (upgrader !== undefined && !hasLeftDrained(journal)) {
    return { kind: "notify", to: context.openPush ?? recipientOf(origin), notice: { kind: "blocked" }, plan };
  }
  return {
    kind: "execute",
    sync: { origin, command, sha, validAt: context.sha, digest, resumes: id, hold: hold ?? upgrader },
  };
}

/** Decides on a new sync to replace a sync that can't resume. If there is none, notifies a manual requester. */
async function decideReplacement(
  approval: JournalApproval,
  reason: string,
  context: SyncContext,
  plan?: OperationPlan,
): Promise<SyncDecision> {
  const next = await decideNew(context, plan);
  if (next.kind !== "idle" || isFromGit(approval)) return next;

  const to = recipientOf(approval);
  // An unreachable node blocks the sync, but doesn't make the approval outdated.
  if (errorsOf(plan?.findings ?? []).some(obstacleOf)) return { kind: "notify", to, notice: { kind: "blocked" }, plan };
  return { kind: "notify", to, notice: { kind: "outdated", reason } };
}

/**
 * Returns why an approval is no longer valid, or undefined if it is valid.
 *
 * The push's check runs count too, because they are the only record of an abort or failure during an API outage.
 */
async function whyInvalid({ approval, command }: Pick<SignedJournal, "approval" | "command">, context: SyncContext) {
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

/** Returns how the plan at `sha` deviates from the operation's remaining work, or undefined if it matches. */
async function whyChanged(
  journal: SignedJournal,
  sha: string | undefined,
  latest: OperationPlan,
  context: SyncContext,
) {
  const { approval, command, status, overriddenManualChanges } = journal;
  if (sha === undefined) return "The pull request was closed";

  const isLatestPlan = sha === context.sha && command === "sync";
  const plan = isLatestPlan ? latest : await tryPlanSync({ ...context, sha }, command);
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

const hasCordon = ({ nodes }: OperationRecord) => nodes.some(isUnfinishedAfterCordon);

/** Checks whether an interrupted run left a node drained. */
const hasLeftDrained = (journal: OperationRecord) => stateOf(journal) === "running" && hasCordon(journal);

const idle = (reason: string): SyncDecision => ({ kind: "idle", reason });

/**
 * Returns the decision to post a notice on the open push, or `idle` if no push is open.
 *
 * A push with a final outcome gets no more notices. Its unapplied changes are reported as drift.
 */
function notifyOrIdle(push: Push | undefined, notice: MergeNotice, plan?: OperationPlan): SyncDecision {
  if (push !== undefined) return { kind: "notify", to: push, notice, plan };
  return { kind: "idle", reason: ("reason" in notice && notice.reason) || nothingWaits, plan };
}
