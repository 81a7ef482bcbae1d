/**
 * Reads what a cluster is waiting for, for the dashboard and the drift check. The only cluster credential needed is the
 * talosconfig. Never use the result to authorize a sync, because any writer can forge a check run.
 *
 * Three sources are combined:
 * - The cluster lock has the journal (the record of an unfinished operation) and the time of the last abort.
 * - The stored merge state says which push to the default branch was handled last.
 * - The push's sync check on GitHub shows what became of the push.
 *
 * For example, #12 is merged, and its check has the state `asked`: the sync requires approval. The result is a pending
 * push in the state `asks`. While the journal of a later `/talos sync` exists, only that operation is reported.
 */

import { syncsAll } from "../../chatops/command-table.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/is-branch-approval.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { identifyNodes, isNode } from "../../desired/layouts/identify-nodes.ts";
import { openInspectAccess } from "../../open-cluster.ts";
import { appliesDesiredState } from "../../operations/applies-desired-state.ts";
import { formatPush, isApprovalFor, isOpen, readPushes } from "../../operations/on-merge/find-push.ts";
import { checkedSha, type Pushes, type StoredBranch } from "../../operations/on-merge/merge-ports.ts";
import type { LockState } from "../../operations/ports/cluster-lock.ts";
import { recordedCommand } from "../../operations/recorded-command.ts";
import { suspendedSince } from "../../operations/rules/suspension.ts";
import { expiryOf, isAborted } from "../../operations/state/approval.ts";
import type { Push } from "../../operations/state/merge-schema.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { isStopped } from "../../operations/state/operation-status.ts";
import type { PendingPush, SyncState } from "../../report/sync-state.ts";
import { journalOf } from "../../report/sync-state.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Job } from "../job/open-job.ts";
import { openMergeHistory } from "./merge-history.ts";

/** Reads the lock and the latest push. Unreadable parts are omitted, so they can't be used to explain drift. */
export async function readSyncState(cluster: Cluster, sha: string, job: Job): Promise<SyncState> {
  const { connector, publisher, repository } = job;
  const { signal } = repository;
  const identified = await identifyNodes(cluster, await openRenderContext(repository.filesAt(sha), { signal }));
  const nodes = identified.filter(isNode);

  const access = await openInspectAccess(cluster, nodes, connector.optionsFor(cluster));
  try {
    const history = openMergeHistory(cluster, repository, publisher);
    return await readBranchState({ cluster, sha, history, lock: access.lock, signal }, Date.now());
  } finally {
    access.close();
  }
}

/** Reads the same state as `readSyncState` from a cluster that is already open. `now` is in Unix milliseconds. */
export async function readBranchState(branch: StoredBranch, now: number): Promise<SyncState> {
  const lock = await branch.lock.read(branch).catch(ignoreUserError);
  const pushes = lock && (await readPushes(branch).catch(ignoreUserError));
  if (lock === undefined || pushes?.stored === undefined) return { lock };

  const { applied } = pushes.stored;
  if (isAbortInEffect(branch, lock, pushes)) return { lock, applied, isAborted: true };
  return { lock, applied, push: await readPendingPush(branch, pushes, lock, now).catch(ignoreUserError) };
}

/**
 * Checks whether an abort is still in effect. With `onMerge: sync`, that means automatic sync is suspended. Otherwise,
 * an abort only covers one commit, because the next commit requires a manual step anyway.
 */
function isAbortInEffect({ cluster, sha }: StoredBranch, lock: LockState, { stored, recent }: Pushes): boolean {
  if (cluster.onMerge === "sync") return suspendedSince(stored?.applied, lock.abortedAt) !== undefined;

  const journal = journalOf(lock);
  if (journal !== undefined) {
    const appliesHead = journal.revision === sha && appliesDesiredState(journal);
    return appliesHead && isStopped(journal) && isAborted(journal.startedAt, lock.abortedAt);
  }

  // The abort may have stopped the latest push before its operation started.
  const [latestPush] = recent;
  return latestPush !== undefined && isAborted(latestPush.at, lock.abortedAt) && endedUnsynced(latestPush, stored);
}

/** Checks whether a push's sync required approval, failed or was stopped. `refusedAt` is that push's own timestamp. */
function endedUnsynced(push: Push, stored: Pushes["stored"]): boolean {
  // An open push has the timestamp of an earlier push here, which may be from the same second.
  return stored?.handled?.refusedAt === push.at && !isOpen(push, stored);
}

/** Returns the latest push and its state, if its sync is waiting, is blocked, requires approval or has failed. */
async function readPendingPush(
  { cluster, history }: StoredBranch,
  { openPush: unfinishedPush, recent, stored }: Pushes,
  lock: LockState,
  now: number,
): Promise<PendingPush | undefined> {
  const [push] = recent;
  if (push === undefined || isAborted(push.at, lock.abortedAt)) return undefined;

  const journal = journalOf(lock);
  const isAfterOperation = journal && push.at > journal.startedAt && !isApprovalFor(journal.approval, push);
  const subject = { name: formatPush(push), sha: checkedSha(push), isAfterOperation };
  let check = await history.readShown(push);
  if (check === undefined && journal !== undefined && endedUnsynced(push, stored)) {
    // GitHub deletes old checks. Assume that this one required approval, or else the journal of the operation that
    // the push superseded would look resumable.
    check = { state: "asked", at: push.at };
  }

  // A later sync of all nodes makes the check obsolete, whatever state the check shows.
  if (check && journal && isFullSyncApprovedAfter(journal, check.at)) return undefined;

  // These outcomes are final but still require action, so they must come before the test of `unfinishedPush`.
  if (check?.state === "asked") return { ...subject, state: "asks" };
  if (check?.state === "suspended") return { ...subject, state: "was-suspended" };
  if (check?.state === "failed") return { ...subject, state: "failed" };
  if (unfinishedPush === undefined) return undefined;

  // Once the push's operation has started, the journal has the more accurate state.
  if (isApprovalFor(journal?.approval, push)) return undefined;
  if (check?.state === "blocked") return { ...subject, state: "blocked" };

  return willStartAutomatically(push, cluster, now) ? { ...subject, state: "waits" } : undefined;
}

/** With `onMerge: sync`, a push or merge counts as the approval of its own sync, but only for a limited time. */
function willStartAutomatically(push: Push, cluster: Cluster, now: number): boolean {
  const approvalExpiresAt = expiryOf({ kind: isBranchApproval(cluster) ? "branch" : "merge", at: push.at });
  return cluster.onMerge === "sync" && now <= approvalExpiresAt;
}

function isFullSyncApprovedAfter(journal: OperationRecord, time: number): boolean {
  return journal.approval !== undefined && journal.approval.at > time && syncsAll(recordedCommand(journal));
}
