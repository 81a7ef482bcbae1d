import type { EnvironmentRules } from "../../adapters/github/environment.ts";
import type { Lookup } from "../../adapters/github/github-error.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { isOnePerson } from "./examine-owners.ts";
import { type Finding, findingsOf } from "./finding.ts";

const { ok, unknown, warning, error } = findingsOf("environment");

export interface EnvironmentFacts {
  readonly lookup: Lookup<EnvironmentRules>;
  readonly isPrivate: boolean;
  readonly defaultBranch: string;
}

/** Checks a cluster's environment: its reviewers, its branches, and whether admins can bypass it. */
export function checkEnvironment(cluster: Cluster, environment: string, facts: EnvironmentFacts): readonly Finding[] {
  const { lookup } = facts;
  if (lookup.kind === "missing") {
    const message = `There is no environment ${environment} for the cluster ${cluster.name}. The first job would create it without protection`;
    return [error("environment_missing", message, `${settingsPage}, New environment: ${environment}.`)];
  }
  if (lookup.kind === "forbidden") {
    const message = `The token can't read the protection rules of ${environment}: ${lookup.reason}`;
    return [unknown("environment_unknown", message)];
  }

  const rules = lookup.value;
  return [
    ...checkReviewers(cluster, environment, rules, facts),
    ...checkBranches(environment, rules, facts),
    ...checkBypass(environment, rules),
  ];
}

const settingsPage = "Open Settings, Environments";

function checkReviewers(
  { name }: Cluster,
  environment: string,
  { reviewers, preventsSelfReview }: EnvironmentRules,
  { isPrivate }: EnvironmentFacts,
): readonly Finding[] {
  const page = `${settingsPage}, ${environment}`;
  if (reviewers.length > 0) {
    const found = ok(
      "approval_environment",
      `Changes to the cluster ${name} require approval in ${environment} by: ${reviewers.join(", ")}`,
    );
    if (!isOnePerson(reviewers) || !preventsSelfReview) return [found];
    const message = `${environment} has only one reviewer, who can't approve their own requests`;
    return [found, warning("reviewer_single", message, `${page}, and add a second reviewer.`)];
  }

  const message = `Nobody can approve changes to the cluster ${name}: ${environment} has no required reviewers`;
  if (!isPrivate) return [error("reviewers_missing", message, `${page}, and add at least two required reviewers.`)];
  const fix =
    "Run talos-chatops setup with --reviewers none, or with --reviewers comment so that a second user approves with a comment.";
  return [
    error("reviewers_unavailable", `${message}. In private repositories, this feature requires GitHub Enterprise`, fix),
  ];
}

/** Checks that only the default branch can use the environment. */
export function checkBranches(
  environment: string,
  { branches }: EnvironmentRules,
  { defaultBranch }: Pick<EnvironmentFacts, "defaultBranch">,
): readonly Finding[] {
  const fix = `${settingsPage}, ${environment}: Deployment branches and tags, Selected, ${defaultBranch}.`;
  if (branches === "all") {
    const message = `A workflow on any branch can use ${environment} and read its secrets`;
    return [error("branches_open", message, fix)];
  }
  if (branches === "protected") {
    const message = `A workflow on any protected branch can use ${environment}, not only on ${defaultBranch}`;
    return [error("branches_protected", message, fix)];
  }

  const others = branches.filter((pattern) => pattern !== defaultBranch);
  if (others.length > 0) {
    return [error("branches_many", `Workflows on ${others.join(", ")} can also use ${environment}`, fix)];
  }
  if (branches.length === 0) {
    return [unknown("branches_unknown", `Cannot determine which branches can use ${environment}`, fix)];
  }
  return [ok("branches_limited", `Only the branch ${defaultBranch} can use the environment ${environment}`)];
}

function checkBypass(environment: string, { adminsBypass }: EnvironmentRules): readonly Finding[] {
  const fix = `${settingsPage}, ${environment}: disable "Allow administrators to bypass".`;
  if (adminsBypass === undefined) {
    return [unknown("bypass_unknown", `Cannot determine whether administrators can bypass ${environment}`, fix)];
  }
  return adminsBypass ? [warning("bypass_open", `Administrators can bypass the review of ${environment}`, fix)] : [];
}
