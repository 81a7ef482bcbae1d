/** Tells people how an operation has ended, from the job that has executed it. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import { inComment } from "../../report/complete-hint.ts";
import { type Aftermath, describeEnding, type Ending } from "../../report/notice/describe-ending.ts";
import { audienceOfPlanned } from "../command/audience.ts";
import { type PlannedOperation, parseOperation } from "../command/planned-operation.ts";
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
  /** The comment with the progress. */
  readonly detailsUrl?: string;
  /** A person has just asked to resume the operation, and waits for the result. */
  readonly isContinued?: boolean;
  readonly aftermath?: Aftermath;
}

/** Sends the notice for an outcome, if it has one, and notes that the outcome is reported. */
export async function tellEnding(
  ending: Ending,
  context: EndingContext,
  { publisher, repository }: Pick<Job, "publisher" | "repository">,
): Promise<void> {
  const { number, audience, cluster, detailsUrl } = context;
  const notice = describeEnding(ending, { reader: inComment, url: publisher.links.runUrl }, context.aftermath);
  const incident = pauseOf(ending, context) ?? incidentOf(repository, number);
  const clusters = cluster === undefined ? [] : [cluster];

  publisher.concluded.add(number);
  if (notice === undefined || (await tell({ notice, audience, incident, clusters, detailsUrl }, publisher))) {
    markReported(number);
  }
}

/** Each scheduled run resumes a paused operation. Its pause is news only if the operation has got further. */
function pauseOf(ending: Ending, { isContinued }: EndingContext): string | undefined {
  if (ending.state !== "paused" || !("id" in ending) || isContinued) return undefined;

  const left = ending.nodes.filter(({ state }) => state !== "done" && state !== "unchanged");
  return `${ending.id} ${ending.reason?.code} ${left.length}`;
}

/**
 * Tells people that the operation in the job's inputs didn't start. They don't wait for it after its approval.
 *
 * It does nothing if the job has dealt with the operation's outcome.
 */
export async function tellRefusal(error: unknown, job: Job, verified?: VerifiedOperation): Promise<void> {
  const operation = parseOperation(job.inputs.operation);
  if (job.publisher.concluded.has(operation.number)) return;

  const cluster = verified?.cluster ?? (await findCluster(operation.cluster, job));
  const audience = audienceOfPlanned(operation, verified?.approvedBy);
  const ending = endingOfError(error, "refused", { operation, cluster }, job.publisher);
  await tellEnding(ending, { number: operation.number, audience, cluster }, job);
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
