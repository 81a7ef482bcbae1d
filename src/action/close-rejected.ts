/** The close phase runs on a hosted runner. A rejected job never starts, so this removes its call for approval. */

import { awaitDeploymentReviews } from "../adapters/github/environment.ts";
import { commandTitle } from "../report/operation/command-status.ts";
import { bold } from "../report/text/escape-markdown.ts";
import { footerLine } from "../report/text/markdown.ts";
import type { Task } from "./choose-task.ts";
import { commandPlace } from "./command/command-context.ts";
import { type PlannedOperation, parseOperation } from "./command/planned-operation.ts";
import { mergeNoticePlace } from "./command/post-merge-notice.ts";
import { writeStatus } from "./command/show-status.ts";
import type { Job } from "./job/open-job.ts";
import type { JobRepository } from "./job/repository.ts";

/** Shows in a plan's comment that a reviewer rejected it. Does nothing if nobody did. */
export async function closeRejected(task: Task, { inputs, publisher, repository }: Job): Promise<void> {
  const { github, run, signal } = repository;
  const operation = parseOperation(inputs.operation);
  const { command, cluster, environment } = operation;
  const reviews = await awaitDeploymentReviews(github, { runId: Number(run.id), environment }, { signal });
  const rejection = reviews?.find(({ state }) => state === "rejected");
  if (rejection === undefined) return;

  const safe = publisher.redactor.data({ command, cluster, login: rejection.login });
  const isMerged = operation.pullRequest !== undefined;
  const next = isMerged ? " Until the change is reverted or approved, later merges ask for approval too." : "";
  const status = [
    `## ${commandTitle(safe)}: 🛑 rejected by ${bold(safe.login)}`,
    `Nothing was changed.${next}`,
    footerLine([], publisher.links),
  ];
  await writeStatus(placeOf(operation, task, repository), status.join("\n\n"), publisher);
}

function placeOf({ cluster, number, pullRequest }: PlannedOperation, task: Task, repository: JobRepository) {
  if (pullRequest !== undefined) return mergeNoticePlace(pullRequest, { name: cluster });
  return task.kind === "command" ? commandPlace({ event: task.event, repository }, number) : undefined;
}
