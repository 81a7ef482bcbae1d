import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { readPendingDeployments } from "./environment.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";
import { listJobs } from "./workflow-run.ts";

export interface WaitingJob {
  readonly name: string;
  readonly runUrl: string;
}

/** The number of runs to inspect. Each run costs up to two more calls. */
const maxRuns = 10;

/**
 * Lists the waiting jobs of the branch's latest runs that need a review in the environment.
 *
 * @returns undefined if the token can't read workflow runs
 */
export async function listWaitingJobs(
  github: GitHub,
  { branch, environment }: { readonly branch: string; readonly environment: string },
  options: GitHubCallOptions,
): Promise<readonly WaitingJob[] | undefined> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.listWorkflowRunsForRepo({ ...repo, branch, status: "waiting", per_page: maxRuns });
  const response = await awaitApi(call.catch(ignoreStatus(403, 404)), "list the waiting runs", "actions: read");
  if (response === undefined) return undefined;

  const waiting: WaitingJob[] = [];
  for (const { id, html_url: runUrl } of response.data.workflow_runs) {
    const pending = await readPendingDeployments(github, id, options);
    if (!pending.some((name) => name.toLowerCase() === environment.toLowerCase())) continue;

    const jobs = await listJobs(github, id, options);
    waiting.push(...jobs.filter(({ status }) => status === "waiting").map(({ name }) => ({ name, runUrl })));
  }
  return waiting;
}
