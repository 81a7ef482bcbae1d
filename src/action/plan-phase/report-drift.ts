/** A live diff of the default branch says whether the nodes match Git. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { findWaiting } from "../dashboard/find-waiting.ts";
import { noteDiff, noteFailedDiff } from "../dashboard/note-news.ts";
import type { Job } from "../job/open-job.ts";
import { postProblem } from "../job/post-problem.ts";
import { diffCluster } from "./diff-cluster.ts";
import { type ClusterDiff, presentDiff } from "./present-diff.ts";

interface Comparison {
  readonly cluster: Cluster;
  readonly sha: string;
  /** It is the scheduled one. After any other, a person is looking, or gets the notice of a sync. */
  readonly callsPerson: boolean;
}

/** A diff has addresses, so a public comment only links to it. */
const driftLead =
  "The nodes don't run what the default branch says. The run's summary has the diff. Comment `/talos sync` to apply Git, or commit the change.";

/** Shows the diff on the dashboard, and reports drift or its end. What an approved sync is about to change isn't drift. */
export async function reportDrift(diff: ClusterDiff, { cluster, sha, callsPerson }: Comparison, job: Job) {
  const { publisher, repository } = job;
  if (diff.kind === "failed") return noteFailedDiff(cluster.name, diff.error, job);
  if (diff.result.safe.mode === "offline") return;
  if (diff.showsDetails) noteDiff(diff.result.safe, diff.drift, job);

  // An unreachable node neither begins nor ends it.
  if (diff.drift === "unknown") return;
  const farewell = "The nodes match the repository again.";
  const problem = { cluster, key: cluster.name, title: `Drift in ${cluster.name}`, farewell };
  if (diff.drift === "clean") {
    // Not every job that compares may write issues.
    const post = postProblem({ ...problem, body: undefined }, publisher);
    return void (await post(repository.github, repository).catch(ignoreUserError));
  }
  if (!callsPerson) return;

  const { hasOperation, push } = await findWaiting(cluster, sha, job);
  if (hasOperation || push) return publisher.log.info("No drift: the nodes wait for a sync that is under way");

  const overview = `${driftLead}\n\n${publisher.news.get(cluster.name)?.git ?? ""}`;
  const body = publisher.isPublished ? overview : diff.issue;
  const posted = await publisher.post(postProblem({ ...problem, body }, publisher));
  if (posted?.url) publisher.log.info(`Drift: ${posted.url}`);
}

/** Compares the clusters that a job has changed with the default branch, for their dashboards. */
export async function compareAgain(job: Job): Promise<void> {
  const { connector, inputs, publisher, repository } = job;
  const { sha } = await readDefaultBranch(repository.github, repository);
  const target = { sha, settingsSha: sha, trusted: true, readBase: async () => undefined };
  const selection = await repository.select(target, ["all"]);

  for (const cluster of selection.clusters.filter(({ name, dashboard }) => dashboard && connector.opened.has(name))) {
    const request = { ...selection, cluster, changedPaths: [], seeksDrift: true, onStarted: () => undefined };
    try {
      const diff = presentDiff(await diffCluster(request, repository, connector, publisher.log), inputs, publisher);
      await reportDrift(diff, { cluster, sha, callsPerson: false }, job);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      noteFailedDiff(cluster.name, error, job);
    }
  }
}
