/** Nobody watches a scheduled run, so a failure opens a notice, and the next success resolves the notice. */

import type { SafeText } from "../diff/redaction/redacted.ts";
import { describeTask, type TaskTopic } from "../report/notice/describe-task.ts";
import type { Task } from "./choose-task.ts";
import { findClusters } from "./job/find-clusters.ts";
import type { Inputs } from "./job/inputs.ts";
import type { Job } from "./job/open-job.ts";
import { markReported, tell } from "./job/tell.ts";

/** Notifies users that a scheduled task failed, or resolves an earlier failure. Other tasks are ignored. */
export async function reportTask(task: Task, failures: readonly SafeText[], job: Job): Promise<void> {
  const { inputs, publisher } = job;
  const topic = topicOf(task, inputs.mode);
  if (topic === undefined) return;

  // If Issues are disabled, the failed run itself serves as the notice.
  const issuesDisabledErrors = publisher.problems.flatMap(({ code, message }) =>
    code === "issues_disabled" ? message : [],
  );
  // `planMerges` and present-diff.ts start a cluster's failure with its name, as in `prod: …`.
  const isAlreadyReported = (failure: string) =>
    issuesDisabledErrors.includes(failure) ||
    [...publisher.notifiedClusters].some((cluster) => failure.startsWith(`${cluster}: `));
  if (failures.length > 0 && failures.every(isAlreadyReported)) return markReported("task");

  const notice = describeTask({ topic, cluster: inputs.cluster, url: publisher.links.runUrl }, failures);
  const clusters = await findClusters(inputs.cluster, job);
  if (await tell({ notice, audience: { people: [] }, incident: topic, clusters }, publisher)) markReported("task");
}

/** Returns the notice topic of a scheduled task. Manual runs count too, because a user may be testing a fix. */
function topicOf(task: Task, mode: Inputs["mode"]): TaskTopic | undefined {
  if (task.kind !== "commit" || task.trigger === "push" || !task.onDefaultBranch) return undefined;
  if (mode === "auto") return task.trigger === "schedule" ? "drift" : undefined;
  return ({ snapshot: "backup", drift: "drift", sync: "sync", plan: undefined } as const)[mode];
}
