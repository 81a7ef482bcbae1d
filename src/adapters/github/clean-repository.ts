/** The GitHub calls of `uninstall`, which need an admin's token. A list that the token can't read throws an error. */
import { posix } from "node:path";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";

export interface EnvironmentContents {
  readonly secrets: readonly string[];
  readonly variables: readonly string[];
}

/** Lists the names of all environments. */
export async function listEnvironments(github: GitHub, options: GitHubCallOptions): Promise<readonly string[]> {
  const { repo, paginate } = await openApi(github, options);
  const call = paginate("GET /repos/{owner}/{repo}/environments", { ...repo, per_page: 100 });
  return (await awaitApi(call, "list the environments", "actions: read")).map(nameOf);
}

/** Lists the names of an environment's secrets and variables. Returns undefined if there is no such environment. */
export async function readEnvironmentContents(
  github: GitHub,
  name: string,
  options: GitHubCallOptions,
): Promise<EnvironmentContents | undefined> {
  const { rest, repo, paginate } = await openApi(github, options);
  const scope = { ...repo, environment_name: name };
  const read = async () => {
    if (!(await rest.repos.getEnvironment(scope).catch(ignoreStatus(404)))) return undefined;

    const secrets = await paginate(rest.actions.listEnvironmentSecrets, scope);
    const variables = await paginate(rest.actions.listEnvironmentVariables, scope);
    return { secrets: secrets.map(nameOf), variables: variables.map(nameOf) };
  };
  return awaitApi(read(), `read the environment ${name}`, "environments: read");
}

/** Lists the names of the repository's own secrets, without those of its organization. */
export async function listRepositorySecrets(github: GitHub, options: GitHubCallOptions): Promise<readonly string[]> {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.actions.listRepoSecrets, { ...repo, per_page: 100 });
  return (await awaitApi(call, "list the secrets", "secrets: read")).map(nameOf);
}

const nameOf = ({ name }: { readonly name: string }) => name;

/** Deletes an environment secret, or a repository secret if `environment` is undefined. */
export async function deleteSecret(
  github: GitHub,
  { name, environment }: { readonly name: string; readonly environment: string | undefined },
  options: GitHubCallOptions,
) {
  const { rest, repo } = await openApi(github, options);
  const secret = { ...repo, secret_name: name };
  const call = environment
    ? rest.actions.deleteEnvironmentSecret({ ...secret, environment_name: environment })
    : rest.actions.deleteRepoSecret(secret);
  await awaitApi(call, `delete the secret ${name}`, "secrets: write");
}

/** Deletes an environment with its secrets and variables. Jobs that wait for its reviewers then fail. */
export async function deleteEnvironment(github: GitHub, name: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.deleteAnEnvironment({ ...repo, environment_name: name });
  await awaitApi(call, `delete the environment ${name}`, "administration: write");
}

/** Deletes a label, also from every issue and pull request. */
export async function deleteLabel(github: GitHub, name: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  await awaitApi(rest.issues.deleteLabel({ ...repo, name }), `delete the label ${name}`, "issues: write");
}

/** Disables a workflow, so that no event triggers it. */
export async function disableWorkflow(github: GitHub, path: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.disableWorkflow({ ...repo, workflow_id: posix.basename(path) });
  await awaitApi(call, `disable ${path}`, "actions: write");
}

/** Finds a run of the workflow that is executing a job. Runs that wait for a runner or a reviewer don't count. */
export async function findActiveRun(github: GitHub, path: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.listWorkflowRuns({ ...repo, workflow_id: posix.basename(path), status: "in_progress" });
  const [run] = (await awaitApi(call, `list the runs of ${path}`, "actions: read")).data.workflow_runs;
  return run && { id: run.id, url: run.html_url };
}

/** Lists the open issues that start with our marker and were opened by a bot or by `login`. */
export async function listMarkedIssues(github: GitHub, login: string, options: GitHubCallOptions) {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.issues.listForRepo, { ...repo, state: "open", per_page: 100 }, ({ data }) =>
    data
      .filter(({ body, pull_request }) => !pull_request && body?.startsWith("<!-- talos-chatops "))
      .filter(({ user }) => user?.type === "Bot" || user?.login === login)
      .map(({ number, title }) => ({ number, title })),
  );
  return awaitApi(call, "list the issues", "issues: read");
}

/** Closes an issue as not planned, because nobody has fixed what it reports. */
export async function dismissIssue(github: GitHub, number: number, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.issues.update({ ...repo, issue_number: number, state: "closed", state_reason: "not_planned" });
  await awaitApi(call, `close the issue #${number}`, "issues: write");
}
