/** The repository's configuration variables for Actions. */
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus, lookUp } from "./github-error.ts";

/** Looks up a variable's value. */
export async function readVariable(github: GitHub, name: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  return lookUp(rest.actions.getRepoVariable({ ...repo, name }), `read the variable ${name}`, ({ value }) => value);
}

/** Creates or replaces a variable. An empty value deletes it, because GitHub has no empty variables. */
export async function writeVariable(
  github: GitHub,
  variable: { readonly name: string; readonly value: string },
  options: GitHubCallOptions,
): Promise<void> {
  const { rest, repo } = await openApi(github, options);
  const { name, value } = variable;
  const write = async () => {
    if (value === "") return rest.actions.deleteRepoVariable({ ...repo, name }).catch(ignoreStatus(404));

    const updated = await rest.actions.updateRepoVariable({ ...repo, name, value }).catch(ignoreStatus(404));
    return updated ?? rest.actions.createRepoVariable({ ...repo, name, value });
  };
  await awaitApi(write(), `write the variable ${name}`, "variables: write");
}
