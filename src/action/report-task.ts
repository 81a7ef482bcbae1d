/** Nobody watches a scheduled run or an automatic sync, so a failure opens a notice, and the next success resolves the notice. */

import { type Cluster, usesSyncWorkflow } from "../desired/cluster/cluster.ts";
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
  if (failures.length > 0 && (await isPushWithoutSync(task, clusters, job))) return;

  // Without failures, this notice resolves the earlier one.
  const notice = describeTask({ topic, cluster: inputs.cluster, url: publisher.links.runUrl }, failures);
  const isDelivered = await tell({ notice, audience: { people: [] }, incident: topic, clusters }, publisher);
  if (isDelivered) markReported("task");
}

/** Checks whether a push has no sync to lose. If it has broken the settings, the settings before it decide. */
async function isPushWithoutSync(task: Task, clusters: readonly Cluster[], job: Job): Promise<boolean> {
  if (task.kind !== "commit" || task.trigger !== "push") return false;

  const known = clusters.length > 0 ? clusters : await findClusters(job.inputs.cluster, job, task.before);
  return known.length > 0 && !known.some(usesSyncWorkflow);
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
