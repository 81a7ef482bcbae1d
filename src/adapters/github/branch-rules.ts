/** The rulesets and the classic branch protection that keep a writer from changing the default branch alone. */
import type { RestEndpointMethodTypes } from "@octokit/rest";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, failureStatus, lookUp } from "./github-error.ts";

export type BranchRules =
  /** `exempt` lists who can bypass the review, besides admins. It is undefined if the token can't see that. */
  | { readonly kind: "reviewed"; readonly exempt: readonly string[] | undefined }
  /** `classic` lists what the classic protection lacks, if the branch has one. It is `unknown` if the token can't tell. */
  | { readonly kind: "open"; readonly classic?: readonly string[] | "unknown" }
  /** A private repository on GitHub Free, which has no environments either. */
  | { readonly kind: "unavailable" };

type Protection = RestEndpointMethodTypes["repos"]["getBranchProtection"]["response"]["data"] | undefined;

const roleIds = { write: 4, admin: 5 };

/** Reads whether a second person and the code owners have to approve each change to the branch, including the last push. */
export async function readBranchRules(
  github: GitHub,
  branch: string,
  options: GitHubCallOptions,
): Promise<BranchRules> {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.repos.getBranchRules, { ...repo, branch, per_page: 100 });
  const rules = await awaitApi(call.catch(ignorePlanLimit), `read the rules of ${branch}`);
  if (rules === undefined) return { kind: "unavailable" };

  for (const rule of rules) {
    const review = rule.type === "pull_request" ? rule.parameters : undefined;
    if (!review?.required_approving_review_count || !review.require_last_push_approval) continue;
    if (!review.require_code_owner_review) continue;

    const found = await readExemptions(github, rule.ruleset_id ?? 0, options);
    if (found.kind === "reviewed") return found;
  }
  return readClassicProtection(github, branch, options);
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
    "a required approval": Boolean(review?.required_approving_review_count),
    "approval of the most recent push": review?.require_last_push_approval,
    "review by code owners": review?.require_code_owner_reviews,
    "a ban on force pushes": !forcePushes?.enabled,
  };
  const lacking = Object.entries(guarantees).flatMap(([name, isGiven]) => (isGiven ? [] : [name]));
  if (lacking.length > 0) return { kind: "open", classic: lacking };

  const { users = [], teams = [], apps = [] } = review?.bypass_pull_request_allowances ?? {};
  const exempt = [
    ...users.map(({ login }) => login),
    ...teams.map(({ slug }) => `team ${slug}`),
    ...apps.map((app) => `App ${app?.slug}`),
  ];
  return { kind: "reviewed", exempt };
}

/**
 * Turns the 404 for a branch without protection into an empty answer.
 *
 * Only its text tells it from the 404 for a person who isn't an admin.
 */
function emptyIfUnprotected(error: unknown) {
  if (failureStatus(error) !== 404 || !String(error).includes("Branch not protected")) throw error;
  return { data: undefined };
}

/**
 * Ignores the 403 for a GitHub plan without rulesets.
 * Only its text tells this answer from a missing permission, which must never lead to repository secrets.
 */
function ignorePlanLimit(error: unknown): undefined {
  if (failureStatus(error) !== 403 || !String(error).includes("Upgrade to GitHub")) throw error;
}

async function readExemptions(github: GitHub, id: number, options: GitHubCallOptions): Promise<BranchRules> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.getRepoRuleset({ ...repo, ruleset_id: id });
  const found = await lookUp(call, "read the ruleset", ({ bypass_actors }) => bypass_actors);
  if (found.kind !== "found" || found.value === undefined) return { kind: "reviewed", exempt: undefined };

  const exempt = found.value
    .filter(({ actor_type }) => actor_type !== "OrganizationAdmin")
    .map(({ actor_type, actor_id }) => `${actor_type} ${actor_id ?? ""}`.trim())
    .filter((actor) => actor !== `RepositoryRole ${roleIds.admin}`);
  const writersCanBypass = exempt.includes(`RepositoryRole ${roleIds.write}`);
  return writersCanBypass ? { kind: "open" } : { kind: "reviewed", exempt };
}

/** Adds a ruleset that requires a review. Admins may bypass it: they could delete it anyway, and may work alone. */
export async function protectDefaultBranch(github: GitHub, options: GitHubCallOptions): Promise<void> {
  const { rest, repo } = await openApi(github, options);
  const parameters = {
    required_approving_review_count: 1,
    dismiss_stale_reviews_on_push: true,
    require_code_owner_review: true,
    require_last_push_approval: true,
    required_review_thread_resolution: false,
  };

  const call = rest.repos.createRepoRuleset({
    ...repo,
    name: "talos-chatops: the default branch",
    target: "branch",
    enforcement: "active",
    conditions: { ref_name: { include: ["~DEFAULT_BRANCH"], exclude: [] } },
    rules: [{ type: "deletion" }, { type: "non_fast_forward" }, { type: "pull_request", parameters }],
    bypass_actors: [{ actor_type: "RepositoryRole", actor_id: roleIds.admin, bypass_mode: "always" }],
  });
  await awaitApi(call, "create the ruleset", "administration: write");
}
