/** After a command on an open pull request, shows what the nodes still lack of that pull request. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { SafePlan } from "../../diff/redaction/redacted.ts";
import { differs } from "../../report/plan/plan-facts.ts";
import { resolveTarget } from "../command/command-context.ts";
import type { Job } from "../job/open-job.ts";
import type { Target } from "../job/repository.ts";
import type { OperateOutcome } from "./report-outcome.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

/** Replaces the pull request's plan comment, if it has one, and returns the new plan. */
export type RefreshPlan = (cluster: Cluster, target: Target, job: Job) => Promise<SafePlan | undefined>;

/** Updates the plan comment, and names the remaining nodes in the operation's comment. A failure is only logged. */
export async function showRemaining(
  { progress, showRemainingNodes }: OperateOutcome,
  { cluster, context }: VerifiedOperation,
  refreshPlan: RefreshPlan,
  job: Job,
): Promise<void> {
  const { pullRequest } = context.event;
  const hasChangedNodes = progress?.state === "succeeded" && progress.nodes.some(({ state }) => state === "done");
  if (pullRequest === undefined || !hasChangedNodes) return;

  try {
    // The pull request may have moved on meanwhile. A newer commit gets its own plan.
    const target = await resolveTarget({ ...context.event, sha: undefined, request: undefined }, job.repository);
    if (target.isMerged || target.sha !== progress.revision) return;

    const plan = await refreshPlan(cluster, target, job);
    const remaining = plan?.nodes.filter(differs) ?? [];
    if (remaining.length > 0) await showRemainingNodes?.(remaining);
  } catch (error) {
    // The operation has succeeded, so not even a cancel may change the job's outcome.
    const safe = job.publisher.redactor.error(error);
    job.publisher.log.warn(`Cannot update the plan comment${safe.kind === "user" ? `. ${safe.message}` : ""}`);
  }
}
