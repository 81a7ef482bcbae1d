/** At the end of a job, ensures that a waiting sync gets a run in its maintenance window. That never fails the job. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { dispatchWorkflow } from "../../adapters/github/dispatch-workflow.ts";
import { readWorkflows } from "../../adapters/github/read-workflow.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { isBetweenJobs } from "../../operations/state/operation-record.ts";
import { pauseReasonOf, pauseTimeOf } from "../../operations/state/operation-status.ts";
import { describeJournal } from "../../report/describe-journal.ts";
import { UserError } from "../../shared/errors.ts";
import { isHostedRunner } from "../job/inputs.ts";
import type { Job } from "../job/open-job.ts";
import { writeOutputs } from "../job/outputs.ts";
import { maxHostedWaitMs, maxWaitMs, nextStart } from "./next-start.ts";
import { tellMissedWindow, type WaitingSync } from "./tell-missed-window.ts";

/** Looks for waiting syncs in the clusters that the job has opened, and has the job `wait` start their next run. */
export async function followWindows(job: Job): Promise<void> {
  await follow(job).catch((error: unknown) => warn(error, job));
}

async function follow(job: Job): Promise<void> {
  const { inputs, repository } = job;
  const { name, sha } = await readDefaultBranch(repository.github, repository);
  if (repository.run.ref !== `refs/heads/${name}`) return;

  const { clusters } = await repository.settingsAt(sha);
  const waiting: Cluster[] = [];
  for (const cluster of clusters.filter((one) => mayWait(one, job))) {
    const record = await readWaitingSync(cluster, sha, job).catch((error: unknown) => warn(error, job));
    if (record === undefined) continue;

    waiting.push(cluster);
    await tellMissedWindow(record, cluster, job);
  }

  // A window may have opened since this job found it closed.
  const jobStartedAt = Date.now() - process.uptime() * 1000;
  const startsAt = nextStart(waiting, clusters, jobStartedAt, isHostedRunner() ? maxHostedWaitMs : maxWaitMs);
  if (startsAt === undefined) return;

  // The plan job has no permission to start a run, so it passes the time to its own run's job `wait`.
  const until = new Date(startsAt).toISOString();
  if (inputs.phase === "plan") writeOutputs({ until });
  else await startWaitingRun(until, sha, job);
}

/** Checks whether to look for a waiting sync in this cluster. If an operate job follows, that job looks instead. */
function mayWait({ name, windows }: Cluster, { connector, publisher }: Job): boolean {
  return (
    windows.length > 0 && connector.usedClusters.has(name) && !publisher.planned.some(({ cluster }) => cluster === name)
  );
}

async function readWaitingSync(cluster: Cluster, sha: string, job: Job): Promise<WaitingSync | undefined> {
  const { filesAt, signal } = job.repository;
  const state = await job.connector.withCluster(cluster, filesAt(sha), ({ write }) => write.lock.read({ signal }));
  if (state.kind !== "free") return undefined;

  const { record, unlockedAt = 0 } = state;
  // Between two jobs, an operation starts its next run itself.
  if (record === undefined || isBetweenJobs(record) || record.status.kind === "handed-over") return undefined;

  const { kind } = describeJournal(record, { cluster, now: Date.now(), isRunning: false });
  // A window doesn't count as missed while a user has the cluster locked.
  const pausedAt = Math.max(pauseTimeOf(record), unlockedAt);
  return kind === "waiting" ? { ...record, pausedFor: pauseReasonOf(record), pausedAt } : undefined;
}

async function startWaitingRun(until: string, sha: string, { publisher, repository }: Job): Promise<void> {
  const { github, run, signal } = repository;
  const workflows = await readWorkflows(repository.filesAt(sha), { signal });
  const found = workflows.find(({ tasks }) => tasks.has("wait"));
  const workflow = found?.path.split("/").at(-1);
  if (workflow === undefined)
    return publisher.log.warn("No workflow is set up to wait for the maintenance window. Run talos-chatops setup.");

  await dispatchWorkflow(github, { workflow, ref: run.ref, inputs: { until } }, { signal });
}

function warn(error: unknown, { publisher }: Job): undefined {
  if (!(error instanceof UserError)) throw error;
  publisher.log.warn(`A pending sync may be delayed until the next scheduled run. ${error.message}`);
}
