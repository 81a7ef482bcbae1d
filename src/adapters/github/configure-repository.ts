/** The repository settings that `setup` changes, with an administrator's token. */
import { type CallOptions, type GitHub, openApi } from "./connect-github.ts";
import { awaitApi, lookUp } from "./github-error.ts";
import { sealSecret } from "./seal-secret.ts";

export interface Protection {
  readonly name: string;
  readonly reviewers: readonly { readonly type: "User" | "Team"; readonly id: number }[];
  readonly preventsSelfReview: boolean;
}

/** Creates or updates the environment. Only branches added with `allowBranch` can use it. */
export async function protectEnvironment(
  github: GitHub,
  { name, reviewers, preventsSelfReview }: Protection,
  options: CallOptions,
) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.createOrUpdateEnvironment({
    ...repo,
    environment_name: name,
    reviewers: [...reviewers],
    prevent_self_review: preventsSelfReview,
    deployment_branch_policy: { protected_branches: false, custom_branch_policies: true },
  });
  await awaitApi(call, `set the reviewers of ${name}`, "administration: write");
}

export async function allowBranch(github: GitHub, environment: string, name: string, options: CallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.createDeploymentBranchPolicy({
    ...repo,
    environment_name: environment,
    name,
    type: "branch",
  });
  await awaitApi(call, `allow ${name} to use ${environment}`, "administration: write");
}

export async function requireForkApproval(github: GitHub, options: CallOptions) {
  const { repo } = await openApi(github, options);
  const { request } = await github.octokit();
  const policy = { ...repo, approval_policy: "all_external_contributors" } as const;
  const call = request("PUT /repos/{owner}/{repo}/actions/permissions/fork-pr-contributor-approval", policy);
  await awaitApi(call, "require approval for forks", "administration: write");
}

/** Includes those of the organization, which a new repository secret would override. A workflow gets at most 100 of each. */
export async function listSecretNames(github: GitHub, options: CallOptions) {
  const { rest, repo } = await openApi(github, options);
  const page = { ...repo, per_page: 100 };
  return lookUp(rest.actions.listRepoSecrets(page), "list the secrets", async ({ secrets }) => {
    const isShared = (await rest.repos.get(repo)).data.owner.type === "Organization";
    const shared = isShared ? (await rest.actions.listRepoOrganizationSecrets(page)).data.secrets : [];
    return [...secrets, ...shared].map(({ name }) => name);
  });
}

export async function writeSecret(github: GitHub, name: string, value: string, options: CallOptions) {
  const { rest, repo } = await openApi(github, options);
  const what = `store the secret ${name}`;
  const { key, key_id } = (await awaitApi(rest.actions.getRepoPublicKey(repo), what, "secrets: write")).data;
  const encrypted_value = sealSecret(value, Buffer.from(key, "base64")).toString("base64");
  await awaitApi(
    rest.actions.createOrUpdateRepoSecret({ ...repo, secret_name: name, key_id, encrypted_value }),
    what,
    "secrets: write",
  );
}

export async function findLabel(github: GitHub, name: string, options: CallOptions) {
  const { rest, repo } = await openApi(github, options);
  return lookUp(rest.issues.getLabel({ ...repo, name }), `find the label ${name}`, ({ id }) => id);
}

export async function createLabel(github: GitHub, name: string, options: CallOptions) {
  const { rest, repo } = await openApi(github, options);
  await awaitApi(
    rest.issues.createLabel({ ...repo, name, color: "fb8c00" }),
    `create the label ${name}`,
    "issues: write",
  );
}
