/** Reads the Actions settings that `doctor` checks. */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { type Lookup, lookUp } from "./github-error.ts";

export interface RegisteredRunner {
  readonly name: string;
  readonly online: boolean;
  readonly labels: readonly string[];
  /** Undefined if GitHub doesn't say. */
  readonly ephemeral: boolean | undefined;
  /** Undefined until the runner first connects. */
  readonly version: string | undefined;
}

export interface Runners {
  readonly runners: readonly RegisteredRunner[];
  /** False if the token can't list the organization's runners. */
  readonly complete: boolean;
}

interface ApiRunner {
  readonly name: string;
  readonly status: string;
  readonly labels: readonly { readonly name: string }[];
  readonly ephemeral?: boolean;
  readonly version?: string | null;
}

/**
 * Lists the runners of the repository and its organization.
 * Needs `administration: read`, which no workflow token has.
 */
export async function listRunners(github: GitHub, options: GitHubCallOptions): Promise<Lookup<Runners>> {
  const { rest, repo, request } = await openApi(github, options);
  const repositoryCall = rest.actions.listSelfHostedRunnersForRepo({ ...repo, per_page: 100 });
  const repository = await lookUp(repositoryCall, "list the runners", ({ runners }) => runners.map(toRunner));
  if (repository.kind !== "found") return repository;

  const organizationCall = rest.actions.listSelfHostedRunnersForOrg({ org: repo.owner, per_page: 100, request });
  const organization = await lookUp(organizationCall, "list the organization's runners", ({ runners }) =>
    runners.map(toRunner),
  );

  if (organization.kind !== "found") return { kind: "found", value: { runners: repository.value, complete: false } };
  return { kind: "found", value: { runners: [...repository.value, ...organization.value], complete: true } };
}

function toRunner({ name, status, labels, ephemeral, version }: ApiRunner): RegisteredRunner {
  return {
    name,
    online: status === "online",
    labels: labels.map((label) => label.name),
    ephemeral,
    version: version ?? undefined,
  };
}

/** The token's permissions in a workflow without `permissions:`. */
export interface WorkflowPermissions {
  readonly writes: boolean;
}

/** Reads what a workflow's token may do by default. */
export async function readWorkflowPermissions(
  github: GitHub,
  options: GitHubCallOptions,
): Promise<Lookup<WorkflowPermissions>> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.getGithubActionsDefaultWorkflowPermissionsRepository(repo);
  return lookUp(call, "read the default workflow permissions", (data) => ({
    writes: data.default_workflow_permissions === "write",
  }));
}

/** Reads which fork contributors need approval before their workflows run. */
export async function readForkApproval(github: GitHub, options: GitHubCallOptions): Promise<Lookup<string>> {
  const { repo } = await openApi(github, options);
  const { request } = await github.octokit();
  const call = request("GET /repos/{owner}/{repo}/actions/permissions/fork-pr-contributor-approval", repo);
  return lookUp(call, "read the approval policy for forks", (data) => data.approval_policy);
}

/** Lists the paths of the workflows that were disabled, either manually or after 60 days of inactivity. */
export async function listDisabledWorkflows(
  github: GitHub,
  options: GitHubCallOptions,
): Promise<Lookup<readonly string[]>> {
  const { rest, repo } = await openApi(github, options);
  return lookUp(rest.actions.listRepoWorkflows({ ...repo, per_page: 100 }), "list the workflows", ({ workflows }) =>
    workflows.filter(({ state }) => state.startsWith("disabled")).map(({ path }) => path),
  );
}
