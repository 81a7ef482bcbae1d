/** Decides who stands behind a push. It needs the same people as a `/talos sync` would. */

import type { Identity } from "../../chatops/permission.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { recordedCommand } from "../continue-operation.ts";
import type { Branch, MergedPull, Push } from "./merge-ports.ts";

export interface People {
  /** Has permission for `sync`. */
  readonly requester: Identity;
  readonly approver: Identity;
}

/**
 * Finds the requester and the approver among the people who have pushed, merged, or reviewed the last commit.
 *
 * @param plannedAt when that commit got its plan. An earlier review may have been for another base branch.
 * @returns the people, or why the push isn't an approval
 */
export async function findApprover(push: Push, plannedAt: number, branch: Branch): Promise<People | string> {
  const { cluster, history } = branch;
  const { by, pull } = push;
  const reviews = pull === undefined ? [] : await history.listReviews(pull);
  const reviewers = reviews.filter(({ at }) => plannedAt <= at && at <= push.at).map((review) => review.by);

  const permitted = await keep([by, ...reviewers], (person) => maySync(person, branch));
  const [requester] = permitted;
  if (requester === undefined) return `${by.login} has no permission to run sync`;
  if (cluster.approvals.change === "none") {
    const hasSeenIt = permitted.some((person) => person !== by) || (await knowsBranch(push, branch));
    return hasSeenIt ? { requester, approver: requester } : unseen;
  }
  if (pull === undefined) return unreviewed;

  const consenting = pull.isAutomatic ? reviewers : [by, ...reviewers];
  const approver = await findReviewer(pull, { consenting, permitted }, branch);
  return typeof approver === "string" ? approver : { requester, approver };
}

/** Checks whether the person who has pushed or merged is all that it takes, so that nobody has to have seen a plan. */
export async function needsNoPlan({ by, pull }: Push, branch: Branch): Promise<boolean> {
  return branch.cluster.approvals.change === "none" && !pull?.isQueued && maySync(by, branch);
}

const maySync = (person: Identity, { history }: Branch) => history.mayRun(person, recordedCommand({ command: "sync" }));

/** Auto-merge also merges what is pushed later. That may be only from an App such as Renovate, or with permission. */
async function knowsBranch({ pull }: Push, branch: Branch): Promise<boolean> {
  const pushers = pull?.isAutomatic ? await branch.history.listPushers(pull) : [];
  const isTrusted = async (pusher: Identity | undefined) =>
    pusher !== undefined && (pusher.login.endsWith("[bot]") || maySync(pusher, branch));
  return (await Promise.all(pushers.map(isTrusted))).every(Boolean);
}

const unseen = "It was merged automatically, and someone without permission may have pushed to its branch";

export const unreviewed = "It was pushed without a pull request, so no reviewer has seen a plan";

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
  return `${candidates[0]?.login} may have pushed to the branch, so a second person had to approve or merge it too`;
}

function nameApprover({ approvals, environment }: Cluster): string {
  return approvals.change === "comment" ? "person with permission" : `reviewer of ${environment}`;
}

async function keep(people: readonly Identity[], test: (person: Identity) => Promise<boolean>) {
  const answers = await Promise.all(people.map(test));
  return people.filter((_, index) => answers[index]);
}
