import type { Identity } from "../../chatops/permission.ts";
import { isAssociated } from "../../shared/own-issue.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";

export interface ApprovingReview {
  readonly by: Identity;
  readonly at: string;
}

/** The review states that replace a reviewer's earlier decision. A review that only comments doesn't. */
const decisiveStates = ["APPROVED", "CHANGES_REQUESTED", "DISMISSED"];
/** Each reviewer costs a permission lookup, and a stranger looks like a private organization member. */
const maxUnknownReviewers = 20;

/**
 * Lists the people whose latest decision on a pull request approves exactly this commit. Bots are left out.
 *
 * Anyone who can read the repository can approve, also after the merge, so check each person's permission.
 */
export async function listApprovingReviews(
  github: GitHub,
  { number, sha }: { readonly number: number; readonly sha: string },
  options: GitHubCallOptions,
): Promise<readonly ApprovingReview[]> {
  const { rest, repo, paginate } = await openApi(github, options);
  const query = { ...repo, pull_number: number, per_page: 100 };
  const call = paginate(rest.pulls.listReviews, query, ({ data }) => data.map(({ body: _, ...review }) => review));
  const reviews = await awaitApi(call, `read the reviews of pull request ${number}`, "pull-requests: read");

  // GitHub lists the oldest review first, so each person's latest decision stays in the map.
  const decisions = reviews.filter(({ state }) => decisiveStates.includes(state));
  const latest = new Map(decisions.map((review) => [review.user?.id, review]));

  const approvals = [...latest.values()].filter(({ state, commit_id }) => state === "APPROVED" && commit_id === sha);
  const known = approvals.filter((review) => isAssociated(review.author_association));
  const unknown = approvals.filter((review) => !isAssociated(review.author_association));

  return [...known, ...unknown.slice(0, maxUnknownReviewers)].flatMap(({ user, submitted_at: at }) =>
    user?.type === "User" && at !== undefined ? [{ by: { login: user.login, id: user.id }, at }] : [],
  );
}
