/** Nobody watches a scheduled run or an automatic sync, so a failure opens a notice, and the next success resolves the notice. */

import { usesSyncWorkflow } from "../desired/cluster/cluster.ts";
import type { SafeText } from "../diff/redaction/redacted.ts";
import { describeTask, type TaskTopic } from "../report/notice/describe-task.ts";
import type { Task } from "./choose-task.ts";
import { findClusters } from "./job/find-clusters.ts";
import type { Inputs } from "./job/inputs.ts";
import type { Job } from "./job/open-job.ts";
import { markReported, tell } from "./job/tell.ts";

/** Notifies users that an unattended task failed, or resolves an earlier failure. Other tasks are ignored. */
export async function reportTask(task: Task, failures: readonly SafeText[], job: Job): Promise<void> {
  const { inputs, publisher } = job;
  const topic = topicOf(task, inputs.mode);
  if (topic === undefined) return;

  if (failures.length > 0 && failures.every((failure) => isAlreadyReported(failure, job))) return markReported("task");

  const clusters = await findClusters(inputs.cluster, job);
  // If the settings can't be read, a sync may have been due.
  const maySync = clusters.length === 0 || clusters.some(usesSyncWorkflow);
  if (task.kind === "commit" && task.trigger === "push" && !maySync) return;

  // Without failures, this notice resolves the earlier one.
  const notice = describeTask({ topic, cluster: inputs.cluster, url: publisher.links.runUrl }, failures);
  const isDelivered = await tell({ notice, audience: { people: [] }, incident: topic, clusters }, publisher);
  if (isDelivered) markReported("task");
}

function isAlreadyReported(failure: string, { publisher }: Job): boolean {
  // If Issues are disabled, the failed run itself serves as the notice.
  if (publisher.problems.some(({ code, message }) => code === "issues_disabled" && message === failure)) return true;

  // `planMerges` and present-diff.ts start a cluster's failure with its name, as in `prod: …`.
  return [...publisher.notifiedClusters].some((cluster) => failure.startsWith(`${cluster}: `));
}

/** Returns the notice topic of an unattended task. Manual runs count too, because a user may be testing a fix. */
function topicOf(task: Task, mode: Inputs["mode"]): TaskTopic | undefined {
  if (task.kind !== "commit" || !task.onDefaultBranch) return undefined;
  if (task.trigger === "push") return mode === "sync" ? mode : undefined;
  if (mode === "snapshot") return "backup";
  if (mode === "drift" || mode === "sync") return mode;
  // `auto` only checks for drift on a schedule. A manual run shows a plan, which has no notice.
  return mode === "auto" && task.trigger === "schedule" ? "drift" : undefined;
}
