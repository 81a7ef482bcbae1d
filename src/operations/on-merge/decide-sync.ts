/**
 * Decides what a run of the sync workflow does for one cluster.
 *
 * The decision depends on the current state instead of the triggering event, so the next run makes up for a lost run.
 *
 * The *open push* is the latest push to the default branch, unless its sync has a final outcome. A journal is
 * *scheduled* if this workflow may resume it. A *hold* is a wait for another cluster that is listed under `after`.
 */

import { isBranchApproval } from "../../desired/cluster/is-branch-approval.ts";
import { compareConfigs } from "../../diff/compare-configs.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { describePending, isInstallOf, pendingInstall } from "../../diff/install-record.ts";
import { noteUnknownChanges } from "../../diff/unknown-changes.ts";
import { isAbsence } from "../../health/absent-workers.ts";
import { errorsOf } from "../../health/gate.ts";
import { UserError } from "../../shared/errors.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { obstacleOf } from "../rules/obstacles.ts";
import { isAborted, isFromGit, serializeApprovalSettings } from "../state/approval.ts";
import { nodeStateOf } from "../state/derive-progress.ts";
import type { Push } from "../state/merge-schema.ts";
import { isUnfinishedAfterCordon } from "../state/node-attempt.ts";
import { awaitsNextRun, isScheduled, type JournalApproval, unverifiedBaseline } from "../state/operation-record.ts";
import { isStopped, stateOf } from "../state/operation-status.ts";
import { type Comparison, compareStates, recordComparison } from "./compare-states.ts";
import { type CannotResume, decideUnfinished, hasCordon, whyApprovalInvalid } from "./decide-unfinished.ts";
import { findHold } from "./find-hold.ts";
import { isApprovalFor, keepUnreachable, recipientOf } from "./find-push.ts";
import { describeConflicts, type MergeNotice, syncedNotice } from "./merge-notice.ts";
import type { SyncContext } from "./merge-ports.ts";
import { planSync, tryPlanSync } from "./plan-sync.ts";
import { recordStops } from "./record-stops.ts";
import { type ApprovedSync, idle, nothingWaits, notifyOrIdle, type SyncDecision } from "./sync-decision.ts";
import { verifyMerge } from "./verify-merge.ts";

export type { ApprovedSync, SyncDecision };

/** Decides whether to start or resume a sync, notify a user, or do nothing. Only writes the last-applied record. */
export async function decideSync(branch: SyncContext): Promise<SyncDecision> {
  const { cluster, openPush, ports } = branch;
  const state = await branch.lock.read(branch).catch(keepUnreachable);
  if (state instanceof UserError) return decideRepair(state, branch);
  if (state.kind === "operation" && !state.expired) return idle(`${state.holder.name} is running an operation`);

  const journal = state.kind === "person" ? undefined : state.record;
  const withLockState = { ...branch, journal, abortedAt: state.abortedAt };
  const suspendedAt = cluster.onMerge === "sync" ? await recordStops(withLockState) : undefined;
  const context = { ...withLockState, suspendedAt };
  if (state.kind === "person")
    return notifyOrIdle(openPush, { kind: "waiting", reason: `${state.holder.name} has locked the cluster` });
  if (!isScheduled(journal) && awaitsNextRun(journal, ports.clock.now()))
    return idle("An operation continues in another run");

  const stopNotice = openPush && findUnreportedStop(openPush, context);
  if (stopNotice) return notifyOrIdle(openPush, stopNotice);

  if (!journal?.approval || !isScheduled(journal) || isStopped(journal)) return decideNew(context);

  const decision = await decideUnfinished({ ...journal, approval: journal.approval }, context);
  return decision.kind === "cannot-resume" ? decideReplacement(journal.approval, decision, context) : decision;
}

/** Decides on a new sync to replace a sync that can't resume. If there is none, notifies a manual requester. */
async function decideReplacement(
  approval: JournalApproval,
  { reason, plan }: CannotResume,
  context: SyncContext,
): Promise<SyncDecision> {
  const next = await decideNew(context, plan);
  if (next.kind !== "idle" || isFromGit(approval)) return next;

  const to = recipientOf(approval);
  // An unreachable node blocks the sync, but doesn't make the approval outdated.
  if (errorsOf(plan?.findings ?? []).some(obstacleOf)) return { kind: "notify", to, notice: { kind: "blocked" }, plan };
  return { kind: "notify", to, notice: { kind: "outdated", reason } };
}

/** Returns a notice if the open push was aborted, or if its sync stopped and the run ended before reporting that. */
function findUnreportedStop(push: Push, { journal, abortedAt }: SyncContext): MergeNotice | undefined {
  const pushJournal = isScheduled(journal) && isApprovalFor(journal?.approval, push) ? journal : undefined;
  const nodes = pushJournal?.nodes.map((entry) => ({ name: entry.name, state: nodeStateOf(entry, pushJournal) })) ?? [];
  if (isAborted(push.at, abortedAt)) return { kind: "cancelled", reason: "The sync was aborted", nodes };
  if (pushJournal === undefined || !isStopped(pushJournal)) return undefined;
  return { kind: stateOf(pushJournal) === "failed" ? "failed" : "cancelled", nodes };
}

/**
 * Decides whether to start a new sync. Reasons to wait are checked first, because planning reads every secret and node.
 * @param existingPlan the plan, if the caller already has one
 */
async function decideNew(context: SyncContext, existingPlan?: OperationPlan): Promise<SyncDecision> {
  const { openPush, suspendedAt } = context;
  if (openPush === undefined) return decideWithoutPush(context, existingPlan);

  // A suspended sync won't start anyway, so report the suspension instead of a hold.
  const hold = suspendedAt === undefined ? await findHold(context) : undefined;
  if (hold !== undefined) return notifyOrIdle(openPush, { kind: "held", reason: hold });

  const plan = existingPlan ?? (await planSync(context));
  return decidePlan(plan, await recordComparison(plan, context), context);
}

/** Decides on a desired state that changed without a listed push, such as in a file outside the cluster's folders. */
async function decideWithoutPush(context: SyncContext, existingPlan?: OperationPlan): Promise<SyncDecision> {
  const { cluster, sha, stored, suspendedAt } = context;
  if (cluster.onMerge !== "sync" || stored?.applied?.syncedCommit === sha) return idle(nothingWaits);
  if (suspendedAt !== undefined) return idle("Automatic sync is suspended after an abort");

  const plan = existingPlan ?? (await planSync(context));
  const comparison = await recordComparison(plan, context);
  // Without a push, there is no review to verify and nobody to ask.
  const needsUser = comparison.conflicts.length > 0 || !isBranchApproval(cluster);
  if (comparison.changes.size === 0 || needsUser) return idle(nothingWaits);

  const hold = await findHold(context);
  return hold === undefined ? decidePlan(plan, comparison, context) : idle(hold);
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
    if (absent.length > 0) return notifyOrIdle(openPush, { kind: "partial", findings: absent }, plan);
    return notifyOrIdle(openPush, syncedNotice("unchanged", plan.findings), plan);
  }

  const blockingNotice = findBlockingNotice(plan, comparison, context);
  if (blockingNotice) return notifyOrIdle(openPush, blockingNotice, plan);

  const approvalOrReason = await findApproval(plan, comparison, context);
  if (typeof approvalOrReason === "string")
    return notifyOrIdle(openPush, { kind: "asked", reason: approvalOrReason }, plan);

  const sync = { origin: approvalOrReason, command: "sync", sha, validAt: sha, digest: plan.digest.value };
  return { kind: "execute", sync };
}

/** Returns a notice if the sync is suspended, blocked or waiting, regardless of any approval. */
function findBlockingNotice(
  plan: OperationPlan,
  { changes, conflicts }: Comparison,
  { stored, suspendedAt }: SyncContext,
): MergeNotice | undefined {
  if (suspendedAt !== undefined) {
    const lastSuspendedPushAt = stored?.handled?.suspendedAt ?? 0;
    return { kind: "suspended", isFirst: lastSuspendedPushAt < suspendedAt };
  }

  const errors = errorsOf(plan.findings);
  if (errors.some(({ consent }) => !consent)) return { kind: "blocked" };

  const provenConflicts = conflicts.filter(({ cause }) => cause !== "no_record");
  const reason = describeConflicts(provenConflicts, plan) || undefined;
  // The nodes differ only by an applied pull request, so this push gives no reason to overwrite that change.
  const isOnlyTrial = [...changes.values()].every((cause) => cause === "trial");
  if (reason && isOnlyTrial) return { kind: "waiting", reason };
  // Conflicts alone don't block the sync. `findApproval` asks for their confirmation.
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
  // A `branch` approval needs no reviewer: it is enough that the commit is on the default branch.
  if (isBranchApproval(cluster) || onlyEndsJournal(plan, context))
    return { ...common, kind: "branch", at: startedAt, requester: push?.by ?? workflowIdentity, approvedBy: [] };
  if (openPush === undefined) return nothingWaits;

  const people = await verifyMerge(openPush, plan, context);
  if (typeof people === "string") return people;

  const approval = { ...common, ...people, kind: "merge", at: openPush.at } as const;
  return (await whyApprovalInvalid({ approval, command: "sync" }, context)) ?? approval;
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
