import { commentsUnchecked, retryHint } from "../../chatops/refusals.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { isAborted } from "../../operations/state/approval.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandContext } from "../command/command-context.ts";
import { readRequestTime } from "../command/refuse-later-push.ts";
import { openInbox, triageAborts } from "./abort-inbox.ts";
import { readPlanJob } from "./job-times.ts";

/**
 * Refuses to start an operation if `/talos abort` followed the comment or label that started this run.
 * For any other run, the start of its plan job counts.
 *
 * The abort's own job may have run while this run was queued, and found nothing to stop. GitHub doesn't say when an
 * environment was reviewed, so an abort from before the review counts too.
 *
 * @throws UserError `cancelled`, `github_failed`
 */
export async function refuseCommentedAbort(cluster: Cluster, context: CommandContext): Promise<void> {
  const { event, repository } = context;
  // A handover continues a running operation, so `relayAbort` passes the abort on to its journal.
  if (event.handOver !== undefined) return;

  const trigger = event.approval?.comment ?? event;
  const triggeredAt = (await readRequestTime(trigger, repository)) ?? (await readPlanJob(repository))?.startedAt;
  if (triggeredAt === undefined) return;

  // GitHub's times are whole seconds, so the IDs order the comments within the same second.
  const inbox = openInbox({ cluster, context }, triggeredAt - 1_000, trigger.commentId);
  const hasReadAll = await inbox.read(repository);

  const abort = await triageAborts(inbox, repository.signal);
  if (abort !== undefined) throw abortedError(`${abort.author.login} aborted it`);

  // A flood of comments must not hide an abort, so refuse if any comment or author is left unchecked.
  if (hasReadAll && inbox.waiting.size === 0) return;
  throw commentsUnchecked("an abort");
}

/**
 * Refuses to start an operation if the cluster recorded an abort after the operation's approval.
 * That abort may come from the CLI, or from a comment that a writer has since deleted.
 *
 * @param abortedAt the time of the cluster's last abort, in Unix milliseconds
 * @throws UserError `cancelled`, `github_failed`
 */
export async function refuseRecordedAbort(abortedAt: number | undefined, context: CommandContext): Promise<void> {
  if (abortedAt === undefined) return;

  const approvedAt = await readEarliestApproval(context);
  if (approvedAt !== undefined && isAborted(approvedAt, abortedAt)) {
    throw abortedError(`an abort was requested at ${new Date(abortedAt).toISOString()}, after the plan`);
  }
}

/**
 * Reads the earliest time at which the plan can have been approved, in Unix milliseconds.
 *
 * Prefers the end of the plan job to the time of the command. If a user comments `/talos abort` and then `/talos sync`,
 * the cluster may record the abort after the second comment, and that abort must not cancel the sync.
 */
async function readEarliestApproval({ event, repository }: CommandContext): Promise<number | undefined> {
  if (event.approval !== undefined) return readRequestTime(event.approval.comment, repository);

  const plannedAt = (await readPlanJob(repository))?.completedAt;
  // GitHub rounds its times down to whole seconds.
  return plannedAt === undefined ? readRequestTime(event, repository) : plannedAt + 1_000;
}

function abortedError(reason: string): UserError {
  return new UserError(`Command not run: ${reason}`, { code: "cancelled", hint: retryHint });
}
