/** Reads and writes the rulesets and classic branch protection that require a code owner's review. */
import type { RestEndpointMethodTypes } from "@octokit/rest";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, failureStatus, ignoreStatus, lookUp } from "./github-error.ts";

export type BranchRules =
  /**
   * Code owners must review changes to their files. With `reviewsAll`, all other files need a review too.
   * `exempt` lists who besides admins can bypass the review, and is undefined if the token can't read the list.
   */
  | { readonly kind: "reviewed"; readonly exempt: readonly string[] | undefined; readonly reviewsAll: boolean }
  /**
   * The branch has no rule that is strong enough.
   * - `classic` lists what the classic protection lacks, if the branch has any. `unknown` if the token can't read it.
   * - `hasRuleset` is set if a ruleset requires pull requests, but is too weak.
   * - `reviewsAll` and `reviewsOwned` are set if a weak rule requires a review of all files, or of owned files.
   */
  | {
      readonly kind: "open";
      readonly classic?: readonly string[] | "unknown";
      readonly hasRuleset?: boolean;
      readonly reviewsAll?: boolean;
      readonly reviewsOwned?: boolean;
    }
  /** Rules aren't available in a private repository on GitHub Free, and neither are environments. */
  | { readonly kind: "unavailable" };

type Protection = RestEndpointMethodTypes["repos"]["getBranchProtection"]["response"]["data"] | undefined;

/** The ruleset that `setup` creates. */
export const rulesetName = "talos-chatops: the default branch";

const roleIds = { write: 4, admin: 5 };

/**
 * Reads whether code owners have to approve changes to their files, and approve again after each push.
 *
 * One sufficient ruleset is enough, even if the token can't read who may bypass it. Otherwise, the classic protection
 * decides. With `ignoredRulesetId`, the result describes the branch without that ruleset.
 */
export async function readBranchRules(
  github: GitHub,
  branch: string,
  options: GitHubCallOptions,
  ignoredRulesetId?: number,
): Promise<BranchRules> {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.repos.getBranchRules, { ...repo, branch, per_page: 100 });
  const rules = await awaitApi(call.catch(ignorePlanLimit), `read the rules of ${branch}`);
  if (rules === undefined) return { kind: "unavailable" };

  const counted = rules.filter(({ ruleset_id: id }) => ignoredRulesetId === undefined || id !== ignoredRulesetId);
  const pullRequestRules = counted.flatMap((rule) => (rule.type === "pull_request" ? [rule] : []));
  const reviewsAll = pullRequestRules.some(({ parameters }) => requiresAnyReview(parameters));
  for (const { parameters, ruleset_id: id = 0 } of pullRequestRules) {
    if (!parameters?.require_code_owner_review || !parameters.dismiss_stale_reviews_on_push) continue;

    const exempt = await readExemptions(github, id, options);
    const canWritersBypass = exempt?.includes(`RepositoryRole ${roleIds.write}`);
    if (!canWritersBypass) return { kind: "reviewed", exempt, reviewsAll };
  }

  const classic = await readClassicProtection(github, branch, options);
  if (classic.kind !== "open") return classic;

  const reviewsOwned = pullRequestRules.some(({ parameters }) => parameters?.require_code_owner_review);
  return {
    ...classic,
    hasRuleset: pullRequestRules.length > 0,
    reviewsAll: reviewsAll || classic.reviewsAll,
    reviewsOwned: reviewsOwned || classic.reviewsOwned,
  };
}

/** Checks whether a rule requires an approval. `require_last_push_approval` does so even if the required count is 0. */
function requiresAnyReview(rule?: { required_approving_review_count?: number; require_last_push_approval?: boolean }) {
  return Boolean(rule?.required_approving_review_count || rule?.require_last_push_approval);
}

async function readClassicProtection(github: GitHub, branch: string, options: GitHubCallOptions): Promise<BranchRules> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.getBranchProtection({ ...repo, branch }).catch(emptyIfUnprotected);
  const found = await lookUp<Protection, Protection>(
    call,
    `read the protection of ${branch}`,
    (protection) => protection,
  );
  if (found.kind !== "found") return { kind: "open", classic: "unknown" };
  if (found.value === undefined) return { kind: "open" };

  const { required_pull_request_reviews: review, allow_force_pushes: forcePushes } = found.value;
  const guarantees = {
    "review by code owners": review?.require_code_owner_reviews,
    "the dismissal of stale approvals": review?.dismiss_stale_reviews,
    "a ban on force pushes": !forcePushes?.enabled,
  };
  const lacking = Object.entries(guarantees).flatMap(([name, isEnforced]) => (isEnforced ? [] : [name]));
  const reviewsAll = requiresAnyReview(review);
  if (lacking.length > 0)
    return { kind: "open", classic: lacking, reviewsAll, reviewsOwned: review?.require_code_owner_reviews };

  const { users = [], teams = [], apps = [] } = review?.bypass_pull_request_allowances ?? {};
  const exempt = [
    ...users.map(({ login }) => login),
    ...teams.map(({ slug }) => `team ${slug}`),
    ...apps.map((app) => `App ${app?.slug}`),
  ];
  return { kind: "reviewed", exempt, reviewsAll };
}

/** Turns the 404 for an unprotected branch into an empty response. Non-admins also get a 404, with another text. */
function emptyIfUnprotected(error: unknown) {
  if (failureStatus(error) !== 404 || !String(error).includes("Branch not protected")) throw error;
  return { data: undefined };
}

/**
 * Ignores the 403 for a GitHub plan without rulesets, which differs from a missing permission only in its text.
 * A missing permission must never make us fall back to repository secrets.
 */
function ignorePlanLimit(error: unknown): undefined {
  if (failureStatus(error) !== 403 || !String(error).includes("Upgrade to GitHub")) throw error;
}

/** Lists who besides admins can bypass a ruleset, such as `Team 42`. Returns undefined if the token can't see that. */
async function readExemptions(github: GitHub, id: number, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.getRepoRuleset({ ...repo, ruleset_id: id });
  const found = await lookUp(call, "read the ruleset", ({ bypass_actors }) => bypass_actors);
  if (found.kind !== "found") return undefined;

  return found.value
    ?.filter(({ actor_type }) => actor_type !== "OrganizationAdmin")
    .map(({ actor_type, actor_id }) => `${actor_type} ${actor_id ?? ""}`.trim())
    .filter((actor) => actor !== `RepositoryRole ${roleIds.admin}`);
}

/** Lists the lines of a commit's CODEOWNERS with invalid syntax, or with an owner who is unknown or can't write. */
export async function listRejectedOwners(github: GitHub, ref: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.codeownersErrors({ ...repo, ref }).catch(ignoreStatus(404));
  const response = await awaitApi(call, "check the code owners");
  return [...new Set(response?.data.errors.map(({ line }) => line))];
}

/**
 * Adds a ruleset that requires only the review of code owners. Admins may bypass it, because they could delete it.
 *
 * https://docs.github.com/en/repositories/configuring-branches-and-merges-in-your-repository/managing-rulesets/available-rules-for-rulesets#require-a-pull-request-before-merging
 */
export async function protectDefaultBranch(github: GitHub, options: GitHubCallOptions): Promise<void> {
  const { rest, repo } = await openApi(github, options);
  const parameters = {
    required_approving_review_count: 0,
    dismiss_stale_reviews_on_push: true,
    require_code_owner_review: true,
    require_last_push_approval: false,
    required_review_thread_resolution: false,
  };

  const call = rest.repos.createRepoRuleset({
    ...repo,
    name: rulesetName,
    target: "branch",
    enforcement: "active",
    conditions: { ref_name: { include: ["~DEFAULT_BRANCH"], exclude: [] } },
    rules: [{ type: "deletion" }, { type: "non_fast_forward" }, { type: "pull_request", parameters }],
    bypass_actors: [{ actor_type: "RepositoryRole", actor_id: roleIds.admin, bypass_mode: "always" }],
  });
  await awaitApi(call, "create the ruleset", "administration: write");
}

/** Finds the ruleset with our name. `hasOtherRules` is set if it has a rule that `setup` doesn't write. */
export async function findRuleset(github: GitHub, options: GitHubCallOptions) {
  const { rest, repo, paginate } = await openApi(github, options);
  const listing = paginate(rest.repos.getRepoRulesets, { ...repo, includes_parents: false, per_page: 100 });
  const rulesets = await awaitApi(listing.catch(ignorePlanLimit), "list the rulesets");
  const id = rulesets?.find(({ name }) => name === rulesetName)?.id;
  if (id === undefined) return undefined;

  const { data } = await awaitApi(rest.repos.getRepoRuleset({ ...repo, ruleset_id: id }), "read the ruleset");
  const ownTypes = ["deletion", "non_fast_forward", "pull_request"];
  return { id, hasOtherRules: (data.rules ?? []).some(({ type }) => !ownTypes.includes(type)) };
}

/** Deletes a ruleset of the repository. */
export async function deleteRuleset(github: GitHub, id: number, options: GitHubCallOptions): Promise<void> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.deleteRepoRuleset({ ...repo, ruleset_id: id });
  await awaitApi(call, "delete the ruleset", "administration: write");
}

/** Lists the names of the checks that a ruleset or the classic protection requires for a merge into the branch. */
export async function listRequiredChecks(github: GitHub, branch: string, options: GitHubCallOptions) {
  const { rest, repo, paginate } = await openApi(github, options);
  const listing = paginate(rest.repos.getBranchRules, { ...repo, branch, per_page: 100 });
  const rules = await awaitApi(listing.catch(ignorePlanLimit), `read the rules of ${branch}`);
  if (rules === undefined) return [];

  const reading = rest.repos.getBranchProtection({ ...repo, branch }).catch(emptyIfUnprotected);
  const { data: classic } = await awaitApi(reading, `read the protection of ${branch}`, "administration: write");
  const checks = rules.flatMap(
    (rule) => (rule.type === "required_status_checks" && rule.parameters?.required_status_checks) || [],
  );
  return [...checks.map(({ context }) => context), ...(classic?.required_status_checks?.contexts ?? [])];
}
