import { awaitVisible } from "./await-visible.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus, type Lookup, lookUp } from "./github-error.ts";

export type EnvironmentProtection =
  | {
      readonly kind: "found";
      readonly reviewers: number;
      /** The IDs of the reviewers that are users. */
      readonly userIds: readonly number[];
      /** The reviewers that are teams, as `organization/team`. */
      readonly teams: readonly string[];
      readonly preventsSelfReview: boolean;
      readonly limitsBranches: boolean;
    }
  /** GitHub creates a missing environment on first use, without any protection. */
  | { readonly kind: "missing" }
  /** The token can't read the environment. */
  | { readonly kind: "forbidden"; readonly reason: string };

/** Reads whether an environment has reviewers and limits its branches. */
export async function readEnvironment(
  github: GitHub,
  name: string,
  options: GitHubCallOptions,
): Promise<EnvironmentProtection> {
  const found = await lookUpEnvironment(github, name, options);
  if (found.kind !== "found") return found;

  const { reviewers, preventsSelfReview, policy } = found.value;
  const userIds = reviewers.flatMap((reviewer) => ("login" in reviewer ? reviewer.id : []));
  const teams = reviewers.flatMap((reviewer) => ("slug" in reviewer ? reviewerName(reviewer) : []));
  const limitsBranches = Boolean(policy);
  return { kind: "found", reviewers: reviewers.length, userIds, teams, preventsSelfReview, limitsBranches };
}

export interface EnvironmentRules {
  /** Logins, and `organization/team`. */
  readonly reviewers: readonly string[];
  readonly preventsSelfReview: boolean;
  /** The branches that may deploy. A list holds name patterns. */
  readonly branches: "all" | "protected" | readonly string[];
  readonly adminsBypass: boolean | undefined;
}

/** Reads who reviews an environment's deployments, and which branches may use it. */
export async function readEnvironmentRules(
  github: GitHub,
  name: string,
  options: GitHubCallOptions,
): Promise<Lookup<EnvironmentRules>> {
  const found = await lookUpEnvironment(github, name, options);
  if (found.kind !== "found") return found;

  const { policy, reviewers, ...others } = found.value;
  const rules = { ...others, reviewers: reviewers.map(reviewerName) };
  if (!policy) return { kind: "found", value: { ...rules, branches: "all" } };
  if (policy.protected_branches) return { kind: "found", value: { ...rules, branches: "protected" } };

  const patterns = await readPatterns(github, name, options);
  if (patterns.kind === "forbidden") return patterns;
  return { kind: "found", value: { ...rules, branches: patterns.value } };
}

async function lookUpEnvironment(github: GitHub, name: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.getEnvironment({ ...repo, environment_name: name });
  return lookUp(call, `read the environment ${name}`, (data) => {
    const reviews = (data.protection_rules ?? []).flatMap((rule) => ("reviewers" in rule ? [rule] : []));
    return {
      reviewers: reviews.flatMap(({ reviewers = [] }) => reviewers.flatMap(({ reviewer }) => reviewer ?? [])),
      preventsSelfReview: reviews.some((rule) => rule.prevent_self_review === true),
      policy: data.deployment_branch_policy,
      // Octokit's types don't have this field yet.
      adminsBypass: "can_admins_bypass" in data ? data.can_admins_bypass === true : undefined,
    };
  });
}

/** Reads the branch patterns. The environment is known to exist, so a 404 also counts as `forbidden`. */
async function readPatterns(github: GitHub, name: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.listDeploymentBranchPolicies({ ...repo, environment_name: name, per_page: 100 });
  const found = await lookUp(call, `list the branches of the environment ${name}`, (data) =>
    data.branch_policies.map(({ name = "", type }) => (type === "tag" ? `tag ${name}` : name)),
  );
  if (found.kind !== "missing") return found;
  return { kind: "forbidden", reason: "the request for its branch policies returned 404" } as const;
}

export interface DeploymentReview {
  readonly state: "approved" | "rejected";
  readonly login: string;
  readonly id: number;
}

/**
 * Lists who approved or rejected a run's deployments to the environment.
 *
 * @returns no reviews if an admin bypassed the rule
 */
export async function readDeploymentReviews(
  github: GitHub,
  { runId, environment }: { readonly runId: number; readonly environment: string },
  options: GitHubCallOptions,
): Promise<readonly DeploymentReview[]> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.getReviewsForRun({ ...repo, run_id: runId });
  const response = await awaitApi(call, "look up who approved the run", "actions: read");

  const matches = ({ name }: { name?: string }) => name?.toLowerCase() === environment.toLowerCase();
  return response.data
    .filter(({ environments }) => environments.some(matches))
    .flatMap(({ state, user: { login, id } }) =>
      state === "approved" || state === "rejected" ? { state, login, id } : [],
    );
}

/** Like `readDeploymentReviews`, for a job that starts after a review. GitHub may not list that review yet. */
export function awaitDeploymentReviews(
  github: GitHub,
  deployment: { readonly runId: number; readonly environment: string },
  options: GitHubCallOptions,
) {
  const read = () => readDeploymentReviews(github, deployment, options);
  return awaitVisible(github, read, (reviews) => reviews.length > 0, options);
}

/**
 * Lists the names of the environments that a run waits for.
 *
 * @returns an empty list if the token can't read them
 */
export async function readPendingDeployments(github: GitHub, runId: number, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.getPendingDeploymentsForRun({ ...repo, run_id: runId }).catch(ignoreStatus(403, 404));
  const response = await awaitApi(call, "list the run's pending deployments", "actions: read");

  return (response?.data ?? []).map(({ environment }) => environment.name ?? "");
}

function reviewerName(
  reviewer: { readonly login: string } | { readonly slug: string; readonly html_url: string },
): string {
  if ("login" in reviewer) return reviewer.login;
  // A team's URL looks like https://github.com/orgs/acme/teams/infra.
  const organization = /\/orgs\/([^/]+)\/teams\//.exec(reviewer.html_url)?.[1];
  return organization === undefined ? reviewer.slug : `${organization}/${reviewer.slug}`;
}
