import { LruMap } from "toad-cache";
import { awaitVisible } from "../../adapters/github/await-visible.ts";
import { type ReadComment, readComment } from "../../adapters/github/comments.ts";
import { readThread } from "../../adapters/github/thread.ts";
import { cancelRun, isPlanJob, listJobs } from "../../adapters/github/workflow-run.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import type { BotRepository } from "../github/repository.ts";
import { showEnd } from "../requests/close-plan-comment.ts";
import type { Dispatcher } from "../requests/dispatcher.ts";
import { commentOf, findRequests, pushedHeads } from "../requests/find-requests.ts";
import type { ChangedComment } from "./read-payload.ts";

/**
 * Creates the handler that ends the requests of an edited or deleted comment.
 *
 * An operation that has started continues; `abort` stops it.
 */
export function createEditHandler(
  dispatcher: Dispatcher,
): (repo: BotRepository, edit: ChangedComment) => Promise<void> {
  // Anyone can edit their comment again and again. Only the first edit costs API calls.
  const withdrawn = new LruMap<true>(5_000);
  return async (repo, { number, commentId, createdAt }) => {
    const key = `${repo.url} ${commentId}`;
    if (withdrawn.get(key)) return;

    const read = () => readComment(repo.github, commentId, repo);
    if (!hasChanged(await awaitVisible(repo.github, read, hasChanged, repo))) return;

    const pull = await readThread(repo.github, number, repo);
    const earlierHeads = await pushedHeads(repo, pull, createdAt);
    const requests = await findRequests(repo, [pull.headSha, ...earlierHeads]);

    for (const request of requests) {
      if (commentOf(request.record.origin)?.commentId === commentId) await withdraw(repo, request, dispatcher);
    }
    withdrawn.set(key, true);
  };
}

function hasChanged(comment: ReadComment | undefined): boolean {
  return comment === undefined || comment.edited;
}

async function withdraw(repo: BotRepository, request: BotRequest, dispatcher: Dispatcher): Promise<void> {
  const { runId, status } = request;
  if (status === "completed") return;

  const jobs = runId === undefined ? [] : await listJobs(repo.github, runId, repo);
  const hasOperationStarted = jobs.some((job) => job.hasRunner && !isPlanJob(job));
  if (hasOperationStarted) return;

  // End it first, so that the cancelled run can't change the outcome.
  await dispatcher.end(repo, request, "comment_changed");
  if (runId !== undefined) await cancelRun(repo.github, runId, repo);
  await showEnd(repo, request, "cancelled, because its comment was edited or deleted");
}
