/** Decides who stands behind a merge. A merge needs the same people as a `/talos sync` would. */
import type { Identity } from "../chatops/permission.ts";
import { recordedCommand } from "../operations/continue-operation.ts";
import type { Branch, Merge } from "./merge-ports.ts";

export interface MergePeople {
  /** Has permission for `sync`. */
  readonly requester: Identity;
  readonly approver: Identity;
}

interface Involved {
  readonly merge: Merge;
  /** They have merged the last commit themselves, or approved it in a review. */
  readonly consenting: readonly Identity[];
  maySync(person: Identity): Promise<boolean>;
}

/**
 * Finds the requester and the approver among the people who have merged or reviewed the pull request's last commit.
 *
 * @param plannedAt when that commit got its plan. An earlier review may have been for another base branch.
 * @returns the people, or why the merge isn't an approval
 */
export async function findApprover(merge: Merge, plannedAt: number, branch: Branch): Promise<MergePeople | string> {
  const { cluster, history } = branch;
  const reviews = (await history.listReviews(merge)).filter(({ at }) => plannedAt <= at && at <= merge.at);
  const reviewers = reviews.map(({ by }) => by);
  const maySync = (person: Identity) => history.mayRun(person, recordedCommand({ command: "sync" }));

  const requester = await findFirst([merge.by, ...reviewers], maySync);
  if (requester === undefined) return `${merge.by.login} has no permission to run sync`;
  if (cluster.approvals.change === "none") return { requester, approver: requester };

  const involved = { merge, consenting: merge.isAutomatic ? reviewers : [merge.by, ...reviewers], maySync };
  const find = cluster.approvals.change === "comment" ? findSecondPerson : findReviewer;
  const approver = await find(involved, branch);
  return typeof approver === "string" ? approver : { requester, approver };
}

/** Finds a required reviewer of the cluster's environment. */
async function findReviewer({ merge, consenting }: Involved, { cluster, history }: Branch) {
  const reviewers = await history.readReviewers();
  if (reviewers === undefined) return "The cluster has no environment with reviewers";

  const pusher = reviewers.preventsSelfReview ? await pusherOf(merge, history) : undefined;
  const others = consenting.filter(({ id }) => id !== pusher?.id);
  const reviewer = await findFirst(others, reviewers.includes);
  if (reviewer) return reviewer;

  const except = others.length < consenting.length ? ` other than ${pusher?.login}, who pushed it,` : "";
  return `No reviewer of ${cluster.environment}${except} has approved or merged the last commit after its plan`;
}

/** Finds a person with permission, besides another one who has pushed, merged or approved the commit. */
async function findSecondPerson({ merge, consenting, maySync }: Involved, { history }: Branch) {
  const pusher = await pusherOf(merge, history);
  const others = consenting.filter(({ id }) => id !== pusher.id);
  const second = await findFirst(others, maySync);

  const rest = [pusher, merge.by, ...consenting].filter(({ id }) => id !== second?.id);
  if (second && (await findFirst(rest, maySync))) return second;
  return "No second person with permission has approved or merged the last commit after its plan";
}

/** The author of a pull request says nothing, because every writer can push to its branch. */
async function pusherOf(merge: Merge, history: Branch["history"]): Promise<Identity> {
  return (await history.findPusher(merge)) ?? merge.by;
}

async function findFirst(people: readonly Identity[], test: (person: Identity) => Promise<boolean>) {
  for (const person of people) if (await test(person)) return person;
  return undefined;
}
