/** Reports how an operation has ended. The operate job, its post step and the job `close` all end here. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import { inComment } from "../../report/complete-hint.ts";
import { type Aftermath, describeEnding } from "../../report/notice/describe-ending.ts";
import type { Ending } from "../../report/operation/ending-status.ts";
import { audienceOfPlanned } from "../command/audience.ts";
import { type PlannedOperation, parseOperation } from "../command/planned-operation.ts";
import { showEndingOnDashboard, updateReviews } from "../dashboard/update-dashboards.ts";
import { findCluster } from "../job/find-clusters.ts";
import type { Job } from "../job/open-job.ts";
import { describeError } from "../job/outputs.ts";
import { type Audience, incidentOf, markReported, tell } from "../job/tell.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

export interface EndingContext {
  /** The operation's position in the run. */
  readonly number: number;
  readonly audience: Audience;
  /** Undefined if the settings can't be read. */
  readonly cluster: Cluster | undefined;
  /** A person has just asked to resume the operation, and waits for the result. */
  readonly isContinued?: boolean;
  /** The sync workflow sends its own notice about this ending. */
  readonly isCommentOnly?: boolean;
  /** Observes the cluster for the notice. That can take half a minute, so the comment doesn't wait for it. */
  readonly readAftermath?: () => Promise<Aftermath>;
}

/**
 * Updates the operation's comment, sends the notifications, and updates the dashboard.
 *
 * `statusOf` in ending-status.ts decides whether an ending requires action. When the dashboard is refreshed later,
 * `isStuck` decides that from the stored journal. test/fuzz/report-laws.ts checks that the two agree.
 * @param writeComment writes the final comment, if the operation has one. Its result is returned.
 */
export async function reportEnding<Written extends { readonly commentUrl?: string }>(
  ending: Ending,
  context: EndingContext,
  job: Job,
  writeComment: () => Promise<Written>,
): Promise<Written> {
  const { number, audience, cluster } = context;
  const { publisher, repository } = job;
  const written = await writeComment();
  if (context.isCommentOnly) return written;

  const origin = { reader: inComment, url: publisher.links.runUrl };
  const notice = describeEnding(ending, origin, await context.readAftermath?.());
  const incident = pauseIncidentOf(ending, context) ?? incidentOf(repository, number);
  const message = { audience, incident, clusters: cluster ? [cluster] : [], detailsUrl: written.commentUrl };

  // This keeps `notifyOfRefusal` from reporting the same operation again.
  publisher.reportedOperations.add(number);
  const isDelivered = notice === undefined || (await tell({ ...message, notice }, publisher));
  // Without this mark, the job `close` reports the operation.
  if (isDelivered) markReported(number);
  if (cluster) await showEndingOnDashboard(ending, cluster, job);
  return written;
}

/** Returns a pause's incident key. Scheduled runs retry, so the key only changes with the reason or the progress. */
function pauseIncidentOf(ending: Ending, { isContinued }: EndingContext): string | undefined {
  const hasProgress = "id" in ending;
  if (ending.state !== "paused" || !hasProgress || isContinued) return undefined;

  const remainingNodes = ending.nodes.filter(({ state }) => state !== "done" && state !== "unchanged");
  return `${ending.id} ${ending.reason?.code} ${remainingNodes.length}`;
}

/**
 * Reports that the operation in the job's inputs didn't start.
 *
 * It does nothing if the job has already reported the operation's ending.
 */
export async function notifyOfRefusal(
  error: unknown,
  job: Job,
  verified?: VerifiedOperation,
  writeComment = async () => ({}),
): Promise<void> {
  const operation = parseOperation(job.inputs.operation);
  if (job.publisher.reportedOperations.has(operation.number)) return;

  const cluster = verified?.cluster ?? (await findCluster(operation.cluster, job));
  const audience = audienceOfPlanned(operation, verified?.approvedBy);
  const ending = endingOfError(error, "refused", { operation, cluster }, job.publisher);
  await reportEnding(ending, { number: operation.number, audience, cluster }, job, writeComment);
  await updateReviews(operation, job);
}

/** Describes an operation that an error has ended before it had any progress. */
export function endingOfError(
  error: unknown,
  state: Ending["state"],
  {
    operation,
    cluster,
  }: { readonly operation: Pick<PlannedOperation, "command" | "cluster">; readonly cluster: Cluster | undefined },
  { redactor }: Job["publisher"],
): Ending {
  const subject = redactor.data({ command: operation.command, cluster: operation.cluster });
  return { ...subject, hasNeighbors: cluster && hasNeighbors(cluster), state, reason: describeError(error, redactor) };
}
