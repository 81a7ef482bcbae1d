/** Records operations as GitHub deployments, for auditing. */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";

export interface NewDeployment {
  readonly sha: string;
  readonly environment: string;
  /** Cut at 140 characters. */
  readonly description: string;
  readonly payload: Readonly<Record<string, string>>;
}

export interface DeploymentStatus {
  readonly state: "in_progress" | "success" | "failure" | "inactive";
  /** Cut at 140 characters. */
  readonly description: string;
  readonly logUrl?: string;
  readonly environmentUrl?: string;
}

// GitHub's limit: https://docs.github.com/en/rest/deployments/statuses
const maxDescription = 140;

/**
 * Records a deployment of a commit.
 *
 * @returns the deployment's id
 */
export async function createDeployment(
  github: GitHub,
  fields: NewDeployment,
  options: GitHubCallOptions,
): Promise<number> {
  const { rest, repoWithoutRetry } = await openApi(github, options);
  const call = rest.repos.createDeployment({
    ...repoWithoutRetry,
    ref: fields.sha,
    task: "talos",
    environment: fields.environment,
    description: fields.description.slice(0, maxDescription),
    payload: { ...fields.payload },
    // This is only a record. It must not merge or wait for checks.
    auto_merge: false,
    required_contexts: [],
    transient_environment: false,
  });

  const { data } = await awaitApi(call, "record the deployment", "deployments: write");
  if (!("id" in data)) throw new Error("GitHub merged instead of recording a deployment");
  return data.id;
}

/** Adds a status to a deployment. */
export async function setDeploymentStatus(
  github: GitHub,
  id: number,
  status: DeploymentStatus,
  options: GitHubCallOptions,
) {
  const { rest, repo, onceFound } = await openApi(github, options);
  const call = onceFound(() =>
    rest.repos.createDeploymentStatus({
      ...repo,
      deployment_id: id,
      state: status.state,
      description: status.description.slice(0, maxDescription),
      log_url: status.logUrl,
      environment_url: status.environmentUrl,
      // Earlier deployments stay valid: they may be for other nodes.
      auto_inactive: false,
    }),
  );
  await awaitApi(call, "update the deployment", "deployments: write");
}
