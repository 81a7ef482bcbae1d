/** The repository settings that `setup` changes, with an administrator's token. */
import { posix } from "node:path";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, lookUp } from "./github-error.ts";
import { sealSecret } from "./seal-secret.ts";

export interface Protection {
  readonly name: string;
  readonly reviewers: readonly { readonly type: "User" | "Team"; readonly id: number }[];
  readonly preventsSelfReview: boolean;
}

/**
 * Creates or updates the environment. Only branches added with `allowBranch` can use it.
 *
 * @returns the IDs of the accepted reviewers. GitHub silently drops reviewers without access to the repository.
 */
export async function protectEnvironment(
  github: GitHub,
  { name, reviewers, preventsSelfReview }: Protection,
  options: GitHubCallOptions,
): Promise<readonly number[]> {
  const { rest, repo } = await openApi(github, options);
  // GitHub's description lacks `can_admins_bypass`, but it works: https://github.com/google/go-github/issues/2725
  const reviewRules = { reviewers: [...reviewers], prevent_self_review: preventsSelfReview, can_admins_bypass: false };
  // GitHub plans that don't support reviewers reject these fields, even if they are empty.
  const review = reviewers.length > 0 ? reviewRules : {};
  const call = rest.repos.createOrUpdateEnvironment({
    ...repo,
    environment_name: name,
    ...review,
    deployment_branch_policy: { protected_branches: false, custom_branch_policies: true },
  });

  const { data } = await awaitApi(call, `protect the environment ${name}`, "administration: write");
  const acceptedReviewers = (data.protection_rules ?? []).flatMap(
    (rule) => ("reviewers" in rule && rule.reviewers) || [],
  );
  return acceptedReviewers.flatMap(({ reviewer }) => reviewer?.id ?? []);
}

/** Lets a branch use the environment. */
export async function allowBranch(github: GitHub, environment: string, name: string, options: GitHubCallOptions) {
  const { rest, repo, onceFound } = await openApi(github, options);
  const call = onceFound(() =>
    rest.repos.createDeploymentBranchPolicy({
      ...repo,
      environment_name: environment,
      name,
      type: "branch",
    }),
  );
  await awaitApi(call, `allow ${name} to use ${environment}`, "administration: write");
}

/** Makes the workflow runs of all external contributors wait for approval. */
export async function requireForkApproval(github: GitHub, options: GitHubCallOptions) {
  const { repo } = await openApi(github, options);
  const { request } = await github.octokit();
  const policy = { ...repo, approval_policy: "all_external_contributors" } as const;
  const call = request("PUT /repos/{owner}/{repo}/actions/permissions/fork-pr-contributor-approval", policy);
  await awaitApi(call, "require approval for forks", "administration: write");
}

/** Lists the names of an environment's secrets. */
export async function listEnvironmentSecrets(github: GitHub, environment: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.listEnvironmentSecrets({ ...repo, environment_name: environment, per_page: 100 });
  return lookUp(call, `list the secrets of ${environment}`, ({ secrets }) => secrets.map(({ name }) => name));
}

/**
 * Lists the secrets that every branch gets, from the repository and its organization.
 * A workflow gets at most 100 of each.
 */
export async function listSecretNames(github: GitHub, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const page = { ...repo, per_page: 100 };
  return lookUp(rest.actions.listRepoSecrets(page), "list the secrets", async ({ secrets }) => {
    const isInOrganization = (await rest.repos.get(repo)).data.owner.type === "Organization";
    const shared = isInOrganization ? (await rest.actions.listRepoOrganizationSecrets(page)).data.secrets : [];
    return [...secrets, ...shared].map(({ name }) => name);
  });
}

interface NewSecret {
  readonly name: string;
  readonly value: string;
  /** Undefined for a repository secret, which every branch can read. */
  readonly environment: string | undefined;
}

/** Encrypts and stores a secret. */
export async function writeSecret(github: GitHub, { name, value, environment }: NewSecret, options: GitHubCallOptions) {
  const {
    rest: { actions },
    repo,
    onceFound,
  } = await openApi(github, options);
  const what = `store the secret ${name}`;
  const scope = environment === undefined ? undefined : { ...repo, environment_name: environment };

  const reading = scope ? onceFound(() => actions.getEnvironmentPublicKey(scope)) : actions.getRepoPublicKey(repo);
  const { key, key_id } = (await awaitApi(reading, what, "secrets: write")).data;
  const encrypted_value = sealSecret(value, Buffer.from(key, "base64")).toString("base64");

  const secret = { ...repo, secret_name: name, key_id, encrypted_value };
  const writing = scope
    ? onceFound(() => actions.createOrUpdateEnvironmentSecret({ ...scope, ...secret }))
    : actions.createOrUpdateRepoSecret(secret);
  await awaitApi(writing, what, "secrets: write");
}

/** Tells whether a classic token can't push workflows. GitHub doesn't list the permissions of other tokens. */
export async function lacksWorkflowScope(github: GitHub, options: GitHubCallOptions): Promise<boolean> {
  const { rest, repo } = await openApi(github, options);
  const scopes = (await awaitApi(rest.repos.get(repo), "read the repository")).headers["x-oauth-scopes"] ?? "";

  return scopes !== "" && !scopes.split(/, */).includes("workflow");
}

/** Looks up a label's ID. */
export async function findLabel(github: GitHub, name: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  return lookUp(rest.issues.getLabel({ ...repo, name }), `find the label ${name}`, ({ id }) => id);
}

/** The color of the labels that `setup` creates. */
export const labelColor = "fb8c00";

/** Creates a label in the repository. */
export async function createLabel(github: GitHub, name: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  await awaitApi(
    rest.issues.createLabel({ ...repo, name, color: labelColor }),
    `create the label ${name}`,
    "issues: write",
  );
}

/** Enables a workflow. */
export async function enableWorkflow(github: GitHub, path: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.enableWorkflow({ ...repo, workflow_id: posix.basename(path) });
  await awaitApi(call, `enable ${path}`, "actions: write");
}
