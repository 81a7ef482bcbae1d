/**
 * Applies the rulesets' rule "Require a pull request before merging" to pushes and merges.
 *
 * https://docs.github.com/en/repositories/configuring-branches-and-merges-in-your-repository/managing-rulesets/available-rules-for-rulesets
 */
import { canWrite, ownersOf, readOwnerFile } from "./code-owners.ts";
import type { Thread } from "./comments.ts";
import { Refusal } from "./route.ts";
import type { Pull, PullReview, Repository, Ruleset, State, User } from "./state.ts";

const roleIds: Readonly<Record<string, number>> = { maintain: 2, write: 4, admin: 5 };

/** @throws Refusal if the branch takes only pull requests from this person */
export function enforcePushRules(repository: Repository, branch: string, pusher: User): void {
  if (rulesFor(repository, branch, pusher).length > 0) throw violation("Changes must be made through a pull request");
}

/**
 * Checks the reviews of a merge. A person who may bypass a ruleset is taken to tick that box.
 *
 * @param changed the paths that the merge changes. A renamed file counts with both names.
 * @throws Refusal if a review is missing
 */
export function enforceMergeRules(
  state: State,
  { repository, issue }: Thread,
  { pull, changed, merger }: { readonly pull: Pull; readonly changed: readonly string[]; readonly merger: User },
): void {
  const lines = readOwnerFile(state, repository, repository.branches.get(pull.baseRef) ?? "")?.lines ?? [];
  const lastPusher = pull.headRepository?.activity.find(({ after }) => after === pull.headSha)?.actor;
  const decisions = latestDecisions(repository, pull);
  const approvals = decisions.filter((review) => review.state === "APPROVED");

  // Not documented, but often observed: nobody has to review a file whose only owner opened the pull request.
  const lacksOwner = (path: string) => {
    const owners = ownersOf(path, lines).filter((owner) => owner !== issue.user);
    return owners.length > 0 && !approvals.some(({ user }) => owners.includes(user));
  };
  const isLastPushApproved = approvals.some(({ user, sha }) => sha === pull.headSha && user !== lastPusher);
  const waiting = changed.find(lacksOwner);

  for (const rule of rulesFor(repository, pull.baseRef, merger)) {
    if (approvals.length < decisions.length) throw violation("A reviewer has requested changes");
    if (approvals.length < Number(rule["required_approving_review_count"])) throw violation("A review is required");
    if (rule["require_last_push_approval"] && !isLastPushApproved) throw violation("The last push needs an approval");
    if (rule["require_code_owner_review"] && waiting) throw violation(`Waiting on code owner review of ${waiting}`);
  }
}

/** Dismisses the approvals of a pull request that got a new commit, if a ruleset says so. */
export function dismissStaleReviews(repository: Repository, { baseRef, reviews }: Pull): void {
  if (!rulesFor(repository, baseRef).some((rule) => rule["dismiss_stale_reviews_on_push"])) return;

  for (const review of reviews) if (review.state === "APPROVED") review.state = "DISMISSED";
}

/** Lists the parameters of the pull request rules that the person can't bypass. */
function rulesFor({ rulesets, roles, defaultBranch }: Repository, branch: string, person?: User) {
  if (branch !== defaultBranch) return [];

  const roleId = person && roleIds[roles.get(person.id) ?? ""];
  const binds = ({ bypass_actors }: Ruleset) =>
    !bypass_actors.some(({ actor_type, actor_id }) => actor_type === "RepositoryRole" && actor_id === roleId);
  const rules = rulesets.filter(binds).flatMap((ruleset) => ruleset.rules);
  return rules.filter(({ type }) => type === "pull_request").map(({ parameters = {} }) => parameters);
}

function latestDecisions(repository: Repository, { reviews }: Pull): readonly PullReview[] {
  const counted = reviews.filter(({ state, user }) => state !== "COMMENTED" && canWrite(repository, user));
  const latest = new Map(counted.map((review) => [review.user, review]));
  return [...latest.values()].filter(({ state }) => state !== "DISMISSED");
}

function violation(reason: string): Refusal {
  return new Refusal(422, `Repository rule violations found\n\n${reason}.`);
}
