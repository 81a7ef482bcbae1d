/** Reads what is on its way to the nodes, with no more than the talosconfig. */

import type { GitHub } from "../../adapters/github/connect-github.ts";
import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/follows-branch.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { identifyNodes } from "../../desired/layouts/identify-nodes.ts";
import { openInspectAccess } from "../../open-cluster.ts";
import { isFor, nameOf, readPushes } from "../../operations/on-merge/find-push.ts";
import { checkedSha, type StoredBranch } from "../../operations/on-merge/merge-ports.ts";
import type { LockState } from "../../operations/ports/cluster-lock.ts";
import { expiryOf, isAborted } from "../../operations/state/approval.ts";
import type { PendingPush, SyncState } from "../../report/sync-state.ts";
import { journalOf } from "../../report/sync-state.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Job } from "../job/open-job.ts";
import { openMergeHistory } from "./merge-history.ts";
import { readShownState } from "./sync-check.ts";

/** Reads the lock and the latest push. What can't be read is left out, so it explains no drift. */
export async function readSyncState(cluster: Cluster, sha: string, job: Job): Promise<SyncState> {
  const { connector, publisher, repository } = job;
  const { signal } = repository;
  const identified = await identifyNodes(cluster, await openRenderContext(repository.filesAt(sha), { signal }));
  const nodes = identified.filter((node): node is Node => !("error" in node));

  const access = await openInspectAccess(cluster, nodes, connector.optionsFor(cluster));
  try {
    const lock = await access.lock.read({ signal }).catch(ignoreUserError);
    if (lock === undefined || cluster.onMerge === "plan") return { lock };

    const history = openMergeHistory(cluster, repository, publisher);
    const branch = { cluster, sha, history, lock: access.lock, signal };
    return { lock, push: await readPush(branch, lock, repository.github).catch(ignoreUserError) };
  } finally {
    access.close();
  }
}

async function readPush(branch: StoredBranch, lock: LockState, github: GitHub): Promise<PendingPush | undefined> {
  const { cluster } = branch;
  const { open, recent } = await readPushes(branch);
  const [push] = recent;
  if (push === undefined || isAborted(push.at, lock.abortedAt)) return undefined;

  const subject = { name: nameOf(push), sha: checkedSha(push) };
  const shown = await readShownState(github, cluster, push, branch);
  if (shown === "asked") return { ...subject, state: "asks" };
  if (shown === "failed") return { ...subject, state: "failed" };

  // Once its operation has begun, the journal knows better.
  const hasBegun = isFor(journalOf(lock)?.approval, push);
  if (open === undefined || hasBegun) return undefined;
  if (shown === "blocked") return { ...subject, state: "blocked" };

  const expiresAt = expiryOf({ kind: isBranchApproval(cluster) ? "branch" : "merge", at: push.at });
  const mayStart = cluster.onMerge === "sync" && Date.now() <= expiresAt;
  return mayStart ? { ...subject, state: "waits" } : undefined;
}
