/** Verifies that the sync after a reviewed merge contains only the changes that the reviewer saw in the plan. */

import { compareFields, isChange } from "../../diff/compare-fields.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import type { Push } from "../state/merge-schema.ts";
import { nameChanges } from "../state/name-changes.ts";
import { writeIds } from "../state/object-change.ts";
import { findApprover, type People } from "./find-approver.ts";
import { lastRefusal } from "./find-push.ts";
import type { SyncContext } from "./merge-ports.ts";
import { jobsId, openSigner, type Receipt, readReceipt, shownIds } from "./signatures.ts";

/**
 * Compares a sync with the `Receipt` of the pull request's plan, and finds who approved that plan.
 *
 * @returns the requester and approver, or the reason why the sync requires confirmation
 */
export async function verifyMerge(push: Push, plan: OperationPlan, context: SyncContext): Promise<People | string> {
  const { cluster, history, stored } = context;
  const { pull } = push;
  const signer = openSigner(plan.configs);
  // The caller has already reported a missing key, so only the pull request can be missing.
  if (!pull || !signer) return "The commit was pushed without a pull request, so no reviewer has seen a plan";

  const subject = { cluster: cluster.name, pullRequest: pull.number, headSha: pull.headSha };
  const receipts = (await history.listPlans(pull)).flatMap((summary) => readReceipt(summary, subject, signer) ?? []);
  const beforeMerge = receipts.filter(({ at }) => at <= push.at).sort((a, b) => a.at - b.at);
  if (beforeMerge.length === 0)
    return "Before the merge, the pull request's last commit had no plan that showed every change";

  const matching = beforeMerge.filter(({ matches }) => matches);
  const latestReceipt = matching.at(-1);
  if (latestReceipt === undefined)
    return "The configs, secrets, images or nodes on the default branch differ from the plan";

  const changes = compareFields(plan.configs, signer.sign).flatMap(({ node, fields }) =>
    fields.filter(isChange).map(({ name }) => ({ node: node.name, field: name })),
  );
  const unseenIn = ({ ids }: Receipt) =>
    changes.filter((one) => !shownIds(one, signer).every((id) => ids.includes(id)));
  const unseen = unseenIn(latestReceipt);
  if (unseen.length > 0)
    return `The sync would also change ${nameChanges(unseen, plan)}, which this merge doesn't approve`;

  const listsAllObjects = ({ ids }: Receipt) => writeIds(plan.objects).every((id) => ids.includes(id));
  if (!listsAllObjects(latestReceipt)) return "The sync would write Kubernetes objects that the plan didn't list";

  const hasSameJobs = ({ ids }: Receipt) => ids.includes(jobsId(cluster.jobs, signer));
  if (!hasSameJobs(latestReceipt)) return "The Kubernetes Jobs have changed since the plan";

  // A stacked branch contains the changes of the branch below it, which a reviewer may have rejected since.
  const earlierPushes = context.recent.slice(1);
  const refusedAt = lastRefusal(earlierPushes, stored ?? {});
  // A review only counts if it is newer than a plan that showed everything, so find the earliest such plan.
  const showsEverything = (one: Receipt) => unseenIn(one).length === 0 && listsAllObjects(one) && hasSameJobs(one);
  const earliestValid = matching.find((one) => one.at > refusedAt && showsEverything(one));
  if (earliestValid === undefined) return "The plan is older than a change that hasn't reached the nodes";
  return findApprover({ ...push, pull }, earliestValid.at, context);
}
