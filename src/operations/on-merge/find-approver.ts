/** Decides who stands behind a merge. It needs the same people as a `/talos sync` would. */

import type { Identity } from "../../chatops/permission.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { recordedCommand } from "../continue-operation.ts";
import type { MergedPull, Push } from "../state/merge-schema.ts";
import type { JournalApproval } from "../state/operation-record.ts";
import type { Branch } from "./merge-ports.ts";

/** The requester has permission for `sync`. */
export type People = Pick<JournalApproval, "requester" | "approvedBy">;

/**
 * Finds the requester and the approver among the people who have merged, or reviewed the last commit.
 *
 * @param plannedAt when that commit got its plan. An earlier review may have been for another base branch.
 * @returns the people, or why the merge isn't an approval
 */
export async function findApprover(merge: Push & { readonly pull: MergedPull }, plannedAt: number, branch: Branch) {
  const { by, pull } = merge;
  const reviews = await branch.history.listReviews(pull);
  const reviewers = reviews.filter(({ at }) => plannedAt <= at && at <= merge.at).map((review) => review.by);

  const sync = recordedCommand({ command: "sync" });
  const permitted = await keep([by, ...reviewers], (person) => branch.history.mayRun(person, sync));
  const [requester] = permitted;
  if (requester === undefined) return `${by.login} doesn't have permission to run sync`;

  const consenting = pull.isAutoMerge ? reviewers : [by, ...reviewers];
  const approver = await findReviewer(pull, { consenting, permitted }, branch);
  return typeof approver === "string" ? approver : { requester, approvedBy: [approver.login] };
}

/**
 * Finds the reviewer whose review or merge counts as the approval, or says why there is none.
 *
 * If self-review is forbidden, a reviewer who may have pushed to the branch needs a second person. For example, Bob
 * pushes a commit to Alice's pull request and merges it. Bob counts as the approver only if another person with
 * permission for `sync` has approved the last commit. After a push by a workflow's token, anyone may have pushed.
 *
 * `consenting` are the people who have approved, or merged by hand, and `permitted` are those who may run `sync`.
 */
async function findReviewer(
  pull: MergedPull,
  { consenting, permitted }: Readonly<Record<"consenting" | "permitted", readonly Identity[]>>,
  { cluster, history }: Branch,
): Promise<Identity | string> {
  const approvers =
    cluster.approvals.change === "comment"
      ? { includes: async (person: Identity) => permitted.includes(person), preventsSelfReview: true }
      : await history.readReviewers();
  if (approvers === undefined) return "The cluster has no environment with reviewers";

  const candidates = await keep(consenting, approvers.includes);
  if (candidates.length === 0)
    return `No ${nameApprover(cluster)} has approved or merged the last commit after its plan`;

  const isSeconded = ({ id }: Identity) => consenting.some((other) => other.id !== id && permitted.includes(other));
  const pushers = approvers.preventsSelfReview ? await history.listPushers(pull) : [];
  const independent = candidates.filter(({ id }) =>
    pushers.every((pusher) => pusher !== undefined && pusher.id !== id),
  );
  const approver = independent[0] ?? candidates.find(isSeconded);
  if (approver) return approver;
  return `${candidates[0]?.login} may have pushed to the branch, so a second user had to approve or merge it too`;
}

function nameApprover({ approvals, environment }: Cluster): string {
  return approvals.change === "comment" ? "user with permission" : `reviewer of ${environment}`;
}

async function keep(people: readonly Identity[], test: (person: Identity) => Promise<boolean>) {
  const answers = await Promise.all(people.map(test));
  return people.filter((_, index) => answers[index]);
}
