/** Reads a cluster's pending operation and pending push. The only cluster credential needed is the talosconfig. */

import { syncsAll } from "../../chatops/command-table.ts";
import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/follows-branch.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { identifyNodes } from "../../desired/layouts/identify-nodes.ts";
import { openInspectAccess } from "../../open-cluster.ts";
import { recordedCommand } from "../../operations/continue-operation.ts";
import { isFor, nameOf, readPushes } from "../../operations/on-merge/find-push.ts";
import { checkedSha, type Pushes, type StoredBranch } from "../../operations/on-merge/merge-ports.ts";
import type { LockState } from "../../operations/ports/cluster-lock.ts";
import { suspendedSince } from "../../operations/rules/suspension.ts";
import { expiryOf, isAborted } from "../../operations/state/approval.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { isStopped } from "../../operations/state/operation-status.ts";
import { definitionOf } from "../../operations/table.ts";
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
  const nodes = identified.filter((node): node is Node => !("error" in node));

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
  if (hasAbort(branch, lock, pushes)) return { lock, applied, isAborted: true };
  return { lock, applied, push: await readPush(branch, { ...pushes, lock, now }).catch(ignoreUserError) };
}

/**
 * Checks whether an abort is still in effect. With `onMerge: sync`, that means automatic sync is suspended. Otherwise,
 * an abort only covers one commit, because the next commit requires a manual step anyway.
 */
function hasAbort({ cluster, sha }: StoredBranch, lock: LockState, { stored, recent: [push] }: Pushes): boolean {
  if (cluster.onMerge === "sync") return suspendedSince(stored?.applied, lock.abortedAt) !== undefined;

  const record = journalOf(lock);
  if (record === undefined)
    return push !== undefined && isAborted(push.at, lock.abortedAt) && stored?.handled?.refusedAt === push.at;

  const appliesHead = record.revision === sha && definitionOf(recordedCommand(record)).traits.setsParts !== undefined;
  return appliesHead && isStopped(record) && isAborted(record.startedAt, lock.abortedAt);
}

/** Returns the latest push and its state, if its sync is waiting, is blocked, requires approval or has failed. */
async function readPush(
  { cluster, history }: StoredBranch,
  { open, recent: [push], stored, lock, now }: Pushes & { readonly lock: LockState; readonly now: number },
): Promise<PendingPush | undefined> {
  if (push === undefined || isAborted(push.at, lock.abortedAt)) return undefined;

  const subject = { name: nameOf(push), sha: checkedSha(push) };
  const record = journalOf(lock);
  // GitHub deletes old checks. Without this fallback, the operation that the push superseded would look resumable.
  const wasRefused = record !== undefined && stored?.handled?.refusedAt === push.at;
  const shown = (await history.readShown(push)) ?? (wasRefused ? { state: "asked", at: push.at } : undefined);
  if (shown && record && isAnswer(record, shown.at)) return undefined;
  if (shown?.state === "asked") return { ...subject, state: "asks" };
  if (shown?.state === "failed") return { ...subject, state: "failed" };

  // Once the push's operation has started, the journal has the more accurate state.
  if (open === undefined || isFor(record?.approval, push)) return undefined;
  if (shown?.state === "blocked") return { ...subject, state: "blocked" };

  const expiresAt = expiryOf({ kind: isBranchApproval(cluster) ? "branch" : "merge", at: push.at });
  return cluster.onMerge === "sync" && now <= expiresAt ? { ...subject, state: "waits" } : undefined;
}

/** Checks whether a sync of all nodes was approved after the push's check was posted, such as by a later `continue`. */
function isAnswer(record: OperationRecord, shownAt: number): boolean {
  return (record.approval?.at ?? 0) > shownAt && syncsAll(recordedCommand(record));
}
