import type { Probot } from "probot";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { awaitApi } from "../../adapters/github/github-error.ts";

export interface InstalledRepository {
  /** `owner/name` */
  readonly name: string;
  readonly installationId: number;
  readonly github: GitHub;
}

/** Lists the repositories that the App is installed on, except for archived ones and suspended installations. */
export async function listRepositories(
  probot: Pick<Probot, "auth">,
  signal: AbortSignal,
): Promise<readonly InstalledRepository[]> {
  const query = { per_page: 100, request: { signal } };
  const app = await probot.auth();
  const installations = await awaitApi(app.paginate("GET /app/installations", query), "list the App's installations");

  const repositories: InstalledRepository[] = [];
  for (const { id: installationId } of installations.filter((installation) => !installation.suspended_at)) {
    const octokit = await probot.auth(installationId);
    const call = octokit.paginate("GET /installation/repositories", query);
    const installed = await awaitApi(call, "list the App's repositories");

    for (const { full_name: name, name: repo, owner, archived } of installed) {
      const github = { octokit: async () => octokit, at: { owner: owner.login, repo } };
      if (!archived) repositories.push({ name, installationId, github });
    }
  }
  return repositories;
}
