/** Starts, reviews and follows workflow runs. */
import { type Trial, waitUntil } from "./trial.ts";

/** Starts a workflow. GitHub knows a new one only some seconds after its commit. */
export async function dispatch(trial: Trial, workflow_id: string, inputs: Record<string, string> = {}): Promise<void> {
  const { api, repo, main } = trial;
  await waitUntil(`GitHub knows ${workflow_id}`, () => api.actions.getWorkflow({ ...repo, workflow_id }), trial);
  await api.actions.createWorkflowDispatch({ ...repo, workflow_id, ref: main.name, inputs });
}

/** Reviews the next run that waits, and waits for its end. */
export async function review(trial: Trial, state: "approved" | "rejected"): Promise<void> {
  const { api, repo } = trial;
  const run = { ...repo, run_id: await findWaitingRun(trial) };
  const listEnvironments = async () => {
    const { data } = await api.actions.getPendingDeploymentsForRun(run);
    return data.length > 0 && data.map(({ environment }) => environment.id ?? 0);
  };

  const environment_ids = await waitUntil("the run names its environment", listEnvironments, trial);
  await api.actions.reviewPendingDeploymentsForRun({ ...run, environment_ids, state, comment: state });
  await waitForRun(trial, run.run_id, state === "approved" ? "success" : "failure");
}

/** Returns the id of the next run that waits for a review. */
export function findWaitingRun(trial: Trial): Promise<number> {
  const { api, repo, endedRuns } = trial;
  const find = async () => {
    const { data } = await api.actions.listWorkflowRunsForRepo(repo);
    return data.workflow_runs.find(({ id, status }) => status === "waiting" && !endedRuns.has(id))?.id;
  };
  return waitUntil("a run waits for a review", find, trial);
}

/** Waits until an event has started the workflow for the commit, and the newest such run has succeeded. */
export async function waitForWorkflow(
  trial: Trial,
  workflow_id: string,
  event: string,
  head_sha = trial.main.sha,
): Promise<void> {
  const { api, repo } = trial;
  const find = async () =>
    (await api.actions.listWorkflowRuns({ ...repo, workflow_id, event, head_sha })).data.workflow_runs[0];

  const { id } = await waitUntil(`the ${event} event has started ${workflow_id}`, find, trial);
  await waitForRun(trial, id, "success");
}

/** Waits until a job has succeeded in any run of the workflow for the head of the default branch. */
export async function waitForJob(trial: Trial, workflow_id: string, job: string): Promise<void> {
  const { api, repo, main } = trial;
  const listJobs = async (run_id: number) => (await api.actions.listJobsForWorkflowRun({ ...repo, run_id })).data.jobs;
  const hasSucceeded = async () => {
    const { data } = await api.actions.listWorkflowRuns({ ...repo, workflow_id, head_sha: main.sha });
    const jobs = await Promise.all(data.workflow_runs.map(({ id }) => listJobs(id)));
    return jobs.flat().some(({ name, conclusion }) => name === job && conclusion === "success");
  };
  await waitUntil(`the job ${job} of ${workflow_id} has succeeded`, hasSucceeded, trial);
}

/** @throws if the run ends with another conclusion */
export async function waitForRun(trial: Trial, run_id: number, expected: string): Promise<void> {
  const { api, repo, endedRuns } = trial;
  const readEnded = async () => {
    const { data } = await api.actions.getWorkflowRun({ ...repo, run_id });
    return data.status === "completed" && data;
  };

  const { conclusion, html_url } = await waitUntil("the run has ended", readEnded, trial);
  endedRuns.add(run_id);
  if (conclusion !== expected) throw new Error(`${html_url} ended with ${conclusion} instead of ${expected}`);
}

/** Describes the last runs, with the errors of their failed jobs. */
export async function describeRuns({ api, repo }: Trial): Promise<readonly string[]> {
  const { data } = await api.actions.listWorkflowRunsForRepo({ ...repo, per_page: 3 });
  const lines: string[] = [];

  for (const { id, name, event, status, conclusion, html_url } of data.workflow_runs) {
    lines.push(`run: ${name} (${event}), ${conclusion ?? status}: ${html_url}`);
    const { jobs } = (await api.actions.listJobsForWorkflowRun({ ...repo, run_id: id })).data;
    for (const job of jobs.filter((one) => one.conclusion === "failure")) {
      const { data: notes } = await api.checks.listAnnotations({ ...repo, check_run_id: job.id });
      lines.push(`  job ${job.name} failed: ${notes.map(({ message }) => message).join(" ")}`);
    }
  }
  return lines;
}
