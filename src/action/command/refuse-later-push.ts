import { awaitComment } from "../../adapters/github/comments.ts";
import { type DefaultBranch, readLastPush } from "../../adapters/github/commits.ts";
import { listPushes } from "../../adapters/github/merges.ts";
import { commentDeleted, headMoved } from "../../chatops/refusals.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { watchedPaths } from "../../desired/layouts/watched-paths.ts";
import type { JobRepository } from "../job/repository.ts";
import type { CommandContext } from "./command-context.ts";
import type { CommandEvent } from "./command-event.ts";

/**
 * Refuses a command if its branch was pushed in the same second as its comment or label, or later. The requester
 * may not have seen that commit. On the default branch, only a change to the cluster's files counts.
 *
 * @throws UserError `head_moved`, `comment_changed`
 */
export async function refuseLaterPush({ event, repository, target }: CommandContext, cluster: Cluster): Promise<void> {
  const { headRef, sha: targetSha, defaultBranch, isMerged: usesDefaultBranch } = await target();
  // There is no branch to check for a dispatch without a pull request, or for an install that ignores its commit.
  if (headRef === undefined) return;
  // On the default branch, `targetSha` can be the older commit of an approved plan.
  const headSha = usesDefaultBranch ? defaultBranch.sha : targetSha;

  const requestedAt = await readRequestTime(event, repository);
  if (requestedAt === undefined) return;

  const { github, signal } = repository;
  const push = await readLastPush(github, headRef, { signal });
  if (push === undefined) return;

  // If the last listed push isn't the head, its time says nothing about the head.
  if (push.sha !== headSha) throw headMoved(event.pullRequest);
  if (Date.parse(push.at) < requestedAt) return;

  if (!usesDefaultBranch) throw headMoved(event.pullRequest);

  const changedAt = await findLastChange({ name: headRef, sha: headSha }, cluster, repository);
  if (changedAt >= requestedAt) throw headMoved(event.pullRequest);
}

/** Reads when the comment or label was added, in Unix milliseconds. Undefined for a dispatch or a handover. */
export async function readRequestTime({ commentId, requestedAt }: CommandEvent, { github, signal }: JobRepository) {
  if (requestedAt !== undefined) return Date.parse(requestedAt);
  if (commentId === undefined) return undefined;

  const found = await awaitComment(github, commentId, { signal });
  if (found === undefined) throw commentDeleted();
  return Date.parse(found.createdAt);
}

/** Finds the latest time at which the default branch may have changed the cluster's files, in Unix milliseconds. */
async function findLastChange(head: Pick<DefaultBranch, "name" | "sha">, cluster: Cluster, repository: JobRepository) {
  const { github, filesAt, settingsPath } = repository;
  const paths = await watchedPaths(cluster, filesAt(head.sha), settingsPath);

  const { done, value } = await listPushes(github, { ...head, paths, warn: () => undefined }, repository).next();
  if (!done) return value.at;

  // No push matched, and `value` is how far back the search went. If GitHub lags, assume a change after any request.
  return value ?? Number.POSITIVE_INFINITY;
}
