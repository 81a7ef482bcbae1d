import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";

export interface ActiveJob {
  readonly id: number;
  readonly name: string;
  readonly labels: readonly string[];
  /** True if the job is waiting for a runner, false if it is running. */
  readonly isQueued: boolean;
  /** Unix milliseconds. */
  readonly createdAt: number;
  readonly runId: number;
  /** Identifies the workflow's repository, branch and file. A fork can imitate only the branch and the file. */
  readonly source: string;
}

export interface ActiveJobs {
  readonly jobs: readonly ActiveJob[];
  /** The number of API calls that were needed to build the list. */
  readonly calls: number;
}

/**
 * How many runs to inspect per status, at one call each.
 * Runs can await a review for weeks, rarely with a queued job.
 */
const latestRuns = [
  { status: "queued", per_page: 10 },
  { status: "in_progress", per_page: 10 },
  { status: "waiting", per_page: 2 },
] as const;

/** Lists the queued and running jobs of the repository's latest runs. */
export function listActiveJobs(github: GitHub, options: GitHubCallOptions): Promise<ActiveJobs> {
  return awaitApi(list(github, options), "list the queued jobs", "actions: read");
}

async function list(github: GitHub, options: GitHubCallOptions): Promise<ActiveJobs> {
  const { rest, repo } = await openApi(github, options);
  const pages = await Promise.all(
    latestRuns.map((query) => rest.actions.listWorkflowRunsForRepo({ ...repo, ...query })),
  );
  const runs = pages.flatMap(({ data }) => data.workflow_runs);

  const jobs: ActiveJob[] = [];
  for (const run of runs) {
    const { data } = await rest.actions.listJobsForWorkflowRun({ ...repo, run_id: run.id, per_page: 100 });
    const place = { runId: run.id, source: `${run.head_repository?.id} ${run.head_branch} ${run.workflow_id}` };
    for (const { id, name, labels, status, created_at: created } of data.jobs) {
      if (status !== "queued" && status !== "in_progress") continue;
      jobs.push({ ...place, id, name, labels, isQueued: status === "queued", createdAt: Date.parse(created) });
    }
  }
  return { jobs, calls: pages.length + runs.length };
}
