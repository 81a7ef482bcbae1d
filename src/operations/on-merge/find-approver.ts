/** Finds who requested and approved a merge. The same permissions apply as for `/talos sync`. */

import type { Identity } from "../../chatops/permission.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { recordedCommand } from "../recorded-command.ts";
import type { MergedPull, Push } from "../state/merge-schema.ts";
import type { JournalApproval } from "../state/operation-record.ts";
import type { Branch } from "./merge-ports.ts";

/** The users who authorized a sync. The requester has permission to run `sync`. */
export type People = Pick<JournalApproval, "requester" | "approvedBy">;

/**
 * Finds the requester and the approver among the users who merged the pull request or approved its last commit.
 *
 * @param plannedAt when that commit was planned. Earlier reviews don't count, as the base branch may have changed.
 * @returns the users, or the reason why the merge isn't an approval
 */
export async function findApprover(merge: Push & { readonly pull: MergedPull }, plannedAt: number, branch: Branch) {
  const { by, pull } = merge;
  const reviews = await branch.history.listReviews(pull);
  const reviewers = reviews.filter(({ at }) => plannedAt <= at && at <= merge.at).map((review) => review.by);

  const sync = recordedCommand({ command: "sync" });
  const permitted = await filterAsync([by, ...reviewers], (person) => branch.history.mayRun(person, sync));
  const [requester] = permitted;
  if (requester === undefined) return `${by.login} doesn't have permission to run sync`;

  // A user who only enabled auto-merge may never have seen the last commit.
  const consenting = pull.isAutoMerge ? reviewers : [by, ...reviewers];
  const approver = await findReviewer(pull, { consenting, permitted }, branch);
  return typeof approver === "string" ? approver : { requester, approvedBy: [approver.login] };
}

/**
 * Returns the reviewer whose review or merge counts as the approval, or the reason why there is none.
 *
 * If self-review is forbidden, a reviewer who may have pushed to the branch needs a second user. For example, Bob
 * pushes a commit to Alice's pull request and merges it. Bob counts as the approver only if another user with
 * permission for `sync` has approved the last commit. A push with a workflow's token could come from anyone.
 *
 * `consenting` lists the users who approved or merged manually, and `permitted` lists those who may run `sync`.
 */
async function findReviewer(
  pull: MergedPull,
  { consenting, permitted }: Readonly<Record<"consenting" | "permitted", readonly Identity[]>>,
  { cluster, history }: Branch,
): Promise<Identity | string> {
  // With approvals by comment, anyone who may run `sync` can approve. Otherwise the GitHub environment says who can.
  const approvers =
    cluster.approvals.change === "comment"
      ? { includes: async (person: Identity) => permitted.includes(person), preventsSelfReview: true }
      : await history.readReviewers();
  if (approvers === undefined) return "The cluster has no environment with reviewers";

  const candidates = await filterAsync(consenting, approvers.includes);
  if (candidates.length === 0)
    return `No ${nameApprover(cluster)} has approved or merged the last commit after its plan`;

  const isSeconded = ({ id }: Identity) => consenting.some((other) => other.id !== id && permitted.includes(other));
  const pushers = approvers.preventsSelfReview ? await history.listPushers(pull) : [];
  // An undefined pusher could be anyone, so it leaves no candidate independent.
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

async function filterAsync(people: readonly Identity[], test: (person: Identity) => Promise<boolean>) {
  const answers = await Promise.all(people.map(test));
  return people.filter((_, index) => answers[index]);
}
