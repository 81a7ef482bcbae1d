/** Decides what a run does for one cluster. It reads everything anew and no event, so a lost run loses no push. */

import { isWindowOpen } from "../../desired/cluster/windows.ts";
import { isAbsence } from "../../health/absent-workers.ts";
import { errorsOf } from "../../health/gate.ts";
import { isUpgraderConflict } from "../../health/gates/gate-upgraders.ts";
import { UserError } from "../../shared/errors.ts";
import { changedSince, jobsPart } from "../engine/planning/compare-digests.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { listCarriers } from "../state/bad-changes.ts";
import {
  awaitsNextRun,
  isScheduled,
  isStopped,
  type JournalApproval,
  type OperationRecord,
  statesIn,
  wasCordoned,
} from "../state/operation-record.ts";
import { findHold } from "./find-hold.ts";
import { findPush, isFor, recipientOf } from "./find-push.ts";
import type { MergeNotice } from "./merge-notice.ts";
import type { OnMergeContext, Push, Recipient } from "./merge-ports.ts";
import { planSync, tryPlanSync } from "./plan-sync.ts";
import { findEnd, findOutcome, findWithdrawal, isAborted, rulesOf, type SyncContext } from "./read-approval.ts";
import { openSigner } from "./signatures.ts";
import { verifyPushes } from "./verify-pushes.ts";

export type SyncDecision =
  | { readonly kind: "idle"; readonly reason: string }
  | {
      readonly kind: "notify";
      readonly to: Recipient;
      readonly notice: MergeNotice;
      readonly plan?: OperationPlan;
    }
  | { readonly kind: "execute"; readonly sync: ApprovedSync };

export interface ApprovedSync {
  readonly origin: JournalApproval;
  readonly command: string;
  readonly sha: string;
  /** The operation pauses before the next node if the default branch has another head. */
  readonly validAt: string;
  readonly digest: string;
  /** The id of the operation to resume. */
  readonly resumes?: string;
  /** What the cluster waits for: a cluster under `after`, or another upgrader. The operation only finishes the nodes that a kill has left drained. */
  readonly hold?: string;
}

/**
 * Decides whether to start or resume a sync, notify a person, or do nothing. Read-only.
 *
 * @param push the latest push, unless it has an outcome
 */
export async function decideSync(push: Push | undefined, context: OnMergeContext): Promise<SyncDecision> {
  const state = await context.lock.read(context).catch(keepUnreachable);
  if (state instanceof UserError) return decideRepair(push, state, context);
  if (state.kind === "person") return wait(push, `${state.holder.name} has locked the cluster`);
  if (state.kind === "operation" && !state.expired) {
    return wait(undefined, `${state.holder.name} is running an operation`);
  }

  if (!isScheduled(state.record) && awaitsNextRun(state.record, context.ports.clock.now())) {
    return wait(undefined, "An operation continues in another run");
  }

  const { handled } = await context.lock.readMerges(context);
  const { record: journal, abortedAt, badChanges } = state;
  return decideUnlocked(push, { ...context, handled, journal, abortedAt, badChanges });
}

/** Decides for a cluster that nobody holds. An unfinished sync comes before a new push. */
async function decideUnlocked(push: Push | undefined, context: SyncContext): Promise<SyncDecision> {
  const { journal } = context;
  const own = push && isScheduled(journal) && isFor(journal?.approval, push) ? journal : undefined;
  const carriers = listCarriers(context.badChanges?.filter(({ operation }) => operation === own?.id) ?? []);
  const nodes = own ? statesIn(own, carriers) : [];
  if (push && isAborted(push.at, context)) {
    return { kind: "notify", to: push, notice: { kind: "cancelled", reason: "It was aborted", nodes } };
  }

  // Its run was cancelled or killed before it could report.
  if (push && own && isStopped(own)) {
    return { kind: "notify", to: push, notice: { kind: own.state, nodes } };
  }

  if (journal?.approval && isScheduled(journal) && !isStopped(journal)) {
    return decideResumable({ ...journal, approval: journal.approval }, push, context);
  }
  if (push === undefined) return wait(undefined, "No push or merge is waiting");
  return (await waitForOthers(push, context)) ?? decidePush(push, await planSync(context), context);
}

/** Decides for a cluster with an unfinished sync. A plan reads every secret and node, so the reasons to wait come first. */
async function decideResumable(
  journal: SignedJournal,
  push: Push | undefined,
  context: SyncContext,
): Promise<SyncDecision> {
  const { approval } = journal;
  const hasNewerPush = push !== undefined && !isFor(approval, push);
  const hasEnded = findEnd(approval.at, context) !== undefined;
  if (waitsForWindow(journal, context) && !hasNewerPush && !hasEnded) return resume(journal, undefined, context);

  // `after` doesn't overrule a person's approval.
  const followsOrder = approval.kind === "merge";
  const hold = followsOrder ? await findHold(context) : undefined;
  const mustFinishNode = journal.state === "running" && hasCordon(journal);
  if (hold !== undefined && !mustFinishNode) return waitFor(hold, push);

  const plan = await planSync(context);
  const decision = await decideUnfinished(journal, push, plan, context);
  if (decision?.kind === "execute") {
    const conflict = plan.findings.find(isUpgraderConflict)?.message;
    if (conflict !== undefined && !mustFinishNode) return blockResume(approval, push, plan);
    return { ...decision, sync: { ...decision.sync, hold: hold ?? conflict } };
  }
  if (decision !== undefined) return decision;
  if (push === undefined) return wait(undefined, "No approved sync is waiting");

  const pushHold = followsOrder ? hold : await findHold(context);
  return pushHold === undefined ? decidePush(push, plan, context) : waitFor(pushHold, push);
}

/** Leaves an unfinished sync to a later run, and shows the plan's errors. */
function blockResume(approval: JournalApproval, push: Push | undefined, plan: OperationPlan): SyncDecision {
  return { kind: "notify", to: push ?? recipientOf(approval), notice: { kind: "blocked" }, plan };
}

/** Decides to wait if a cluster under `after` hasn't passed this commit. */
async function waitForOthers(push: Push, context: OnMergeContext): Promise<SyncDecision | undefined> {
  const hold = await findHold(context);
  return hold === undefined ? undefined : waitFor(hold, push);
}

function waitFor(reason: string, push: Push | undefined): SyncDecision {
  return push ? { kind: "notify", to: push, notice: { kind: "held", reason } } : { kind: "idle", reason };
}

/** Returns the error if it says that the Kubernetes API is down, and throws any other. */
export function keepUnreachable(error: unknown): UserError {
  if (error instanceof UserError && error.code === "kubernetes_unreachable") return error;
  throw error;
}

/** An older push may be waiting for a person's lock, which can't be read during an outage. */
const maxRepairAgeMs = 3_600_000;

/**
 * Decides while the Kubernetes API is down.
 *
 * Without the lock and the journal, only a new push that repairs the Kubernetes API can start.
 */
async function decideRepair(push: Push | undefined, unreachable: UserError, context: OnMergeContext) {
  if (push === undefined || context.ports.clock.now() - push.at > maxRepairAgeMs) throw unreachable;

  const waiting = await waitForOthers(push, context);
  if (waiting) return waiting;

  const plan = await planSync(context);
  const startsWithoutLock = plan.findings.some(
    ({ code, severity }) => code === "lock_unavailable" && severity === "warning",
  );
  if (!startsWithoutLock) throw unreachable;
  return decidePush(push, plan, context);
}

type SignedJournal = OperationRecord & { readonly approval: JournalApproval };

/**
 * Decides what happens to a sync that was approved, but hasn't finished.
 *
 * @returns undefined if the operation can't be resumed, so that the push decides
 */
async function decideUnfinished(
  journal: SignedJournal,
  push: Push | undefined,
  plan: OperationPlan,
  context: SyncContext,
): Promise<SyncDecision | undefined> {
  const { kind, pullRequest: number } = journal.approval;
  const isForThisPush = push !== undefined && isFor(journal.approval, push);

  const head = kind === "command" ? await context.history.readHead(number) : context.sha;
  const obstacle =
    head === undefined ? "The pull request was closed" : await verifyResume(journal, head, plan, context);
  const newerPush = isForThisPush ? undefined : push;
  if (obstacle === undefined) return resume(journal, newerPush, context);

  // After a kill, the current node is finished first. The operation then pauses for the newer commit.
  const { state, revision: sha } = journal;
  if (state === "running" && hasCordon(journal)) {
    const obstacleAtItsCommit = await verifyResume(journal, sha, plan, context);
    if (!obstacleAtItsCommit) return resume(journal, undefined, { ...context, sha });
  }

  if (push !== undefined || kind === "merge") return undefined;
  return { kind: "notify", to: recipientOf(journal.approval), notice: { kind: "outdated", reason: obstacle } };
}

/**
 * Verifies that an unfinished sync may resume without a new approval.
 *
 * @returns why the operation's approval doesn't cover this commit
 */
async function verifyResume(journal: SignedJournal, sha: string, latest: OperationPlan, context: SyncContext) {
  const { approval, command } = journal;
  const push = approval.kind === "merge" ? await findPush(approval, context) : undefined;
  const ended =
    findEnd(approval.at, context) ?? findWithdrawal(approval, context) ?? (push && (await findOutcome(push, context)));
  if (ended !== undefined) return ended;

  const isPlannedAlready = sha === context.sha && command === "sync";
  const plan = isPlannedAlready ? latest : await tryPlanSync({ ...context, sha }, command);
  if (plan === undefined || openSigner(plan.configs)?.desired !== approval.desired) {
    return "The desired state has changed";
  }

  // These parts differ for each commit. The desired state covers the secrets.
  const isPerCommit = (part: string) => part === "revision" || part.startsWith("secrets/");
  const changed = changedSince(journal, plan.digest);
  if (changed.includes(jobsPart)) return "The Kubernetes Jobs have changed";
  if (!changed.every(isPerCommit)) return "A node has changed or is unreachable";

  if (approval.kind === "review" || (await context.history.mayRun(approval.requester, plan.command))) return undefined;
  return `${approval.requester.login} no longer has permission`;
}

/**
 * Decides to resume the operation, unless it still waits for a maintenance window.
 *
 * @param newer a push that has to wait for the operation
 */
function resume(journal: SignedJournal, newer: Push | undefined, context: OnMergeContext): SyncDecision {
  const { id, approval: origin, command, revision: sha, digest } = journal;
  if (waitsForWindow(journal, context)) return wait(newer, `Operation ${id} waits for the next maintenance window`);
  return { kind: "execute", sync: { origin, command, sha, validAt: context.sha, digest, resumes: id } };
}

function waitsForWindow({ pausedFor }: OperationRecord, { cluster, ports }: OnMergeContext): boolean {
  return pausedFor === "outside_window" && !isWindowOpen(cluster.windows, ports.clock.now());
}

/** Decides whether a push starts its sync, is blocked, has nothing to do, or needs a separate approval. */
async function decidePush(push: Push, plan: OperationPlan, context: SyncContext): Promise<SyncDecision> {
  const { journal } = context;
  const notify = (notice: MergeNotice) => ({ kind: "notify", to: push, notice, plan }) as const;

  const errors = errorsOf(plan.findings);
  if (errors.some(({ consent }) => consent)) return notify({ kind: "blocked", needsConsent: true });
  if (errors.length > 0) return notify({ kind: "blocked" });

  // After a revert, a sync without changes still removes the cordon and the journal of the earlier one.
  const hasLeftovers = journal !== undefined && isScheduled(journal) && (hasCordon(journal) || !isStopped(journal));
  if (plan.nodes.every(({ unchanged }) => unchanged) && !hasLeftovers && !plan.kubernetesJobs?.length) {
    const absent = plan.findings.filter(isAbsence);
    return notify(absent.length === 0 ? { kind: "unchanged" } : { kind: "partial", findings: absent });
  }

  const people = await verifyPushes(push, plan, context);
  if (typeof people === "string") return notify({ kind: "asked", reason: people });

  const { cluster, sha } = context;
  const origin: JournalApproval = {
    kind: "merge",
    at: push.at,
    push: push.id,
    pullRequest: push.pull?.number,
    requester: people.requester,
    approvedBy: [people.approver.login],
    rules: rulesOf(cluster),
  };
  return { kind: "execute", sync: { origin, command: "sync", sha, validAt: sha, digest: plan.digest.value } };
}

function hasCordon({ nodes }: OperationRecord): boolean {
  return nodes.some(wasCordoned);
}

function wait(push: Push | undefined, reason: string): SyncDecision {
  if (push === undefined) return { kind: "idle", reason };
  return { kind: "notify", to: push, notice: { kind: "waiting", reason } };
}
