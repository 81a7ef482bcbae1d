/** Finishes the comments that an earlier run left in progress, because GitHub was down when its operation ended. */

import { openLiveComment } from "../../adapters/github/live-comment.ts";
import { listComments, markedKey } from "../../adapters/github/own-comments.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { PastOperation } from "../../operations/state/history.ts";
import { commandInHeading, endStatus, isUnderWay } from "../../report/operation/command-status.ts";
import { shownState, stateText } from "../../report/operation/shown-state.ts";
import type { Job } from "../job/open-job.ts";

type Entry = Pick<PastOperation, "id" | "command" | "url" | "pullRequest" | "state" | "isScheduled">;

const text =
  "The operation's run couldn't update this comment, so this result comes from the cluster's history. Comment `/talos history` for the details, or `/talos status` to see the nodes.";

/**
 * Corrects the comments of the latest other run that had any. A failure is only a warning.
 *
 * Others can write the history, so an entry can only choose among fixed texts for one of our unfinished comments.
 * @param history newest first
 */
export async function correctComments(history: readonly Entry[], cluster: Cluster, job: Job): Promise<void> {
  const { runUrl, repositoryUrl } = job.publisher.links;
  const commented = history.filter(
    ({ url, pullRequest }) => pullRequest && url !== runUrl && url?.startsWith(`${repositoryUrl}/actions/runs/`),
  );
  for (const entry of commented.filter(({ url }) => url === commented[0]?.url)) await correct(entry, cluster, job);
}

async function correct(entry: Entry, { name: cluster }: Cluster, { publisher }: Job): Promise<void> {
  const { id, command, url: runUrl, pullRequest: number } = entry;
  const state = finalStateOf(entry);
  if (state === undefined || number === undefined) return;

  // If the outage began before the first progress update, the comment still has its plan's key.
  const isOutdated = (body: string) =>
    isUnderWay(body, { cluster }) &&
    body.includes(`(${runUrl})`) &&
    (markedKey(body) === `operation ${id}` || commandInHeading(body) === command);
  // The earlier run may finish the comment after it was listed.
  const finish = (found: string) =>
    isUnderWay(found, { cluster }) ? endStatus(found, { state, text }, { ...publisher.links, runUrl }) : found;

  await publisher.postProgress(async (github, abortable) => {
    const outdated = (await listComments(github, { number }, abortable)).filter(({ body }) => isOutdated(body));
    for (const key of outdated.flatMap(({ body }) => markedKey(body) ?? []))
      await openLiveComment(github, { number, key }).write(finish, abortable);
  });
}

/** Returns the state for the comment's heading. Undefined if the operation may still be running. */
function finalStateOf({ state, isScheduled }: Entry): string | undefined {
  if (state === "running" || state === "unknown") return undefined;
  return state === "interrupted" ? "🛑 interrupted" : stateText(shownState({ state, reason: { isScheduled } }));
}
