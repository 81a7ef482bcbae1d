/**
 * Warns before GitHub disables the schedules of an idle public repository, because no job can report that afterward.
 * See https://docs.github.com/en/actions/how-tos/manage-workflow-runs/disable-and-enable-workflows.
 */
import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { readLastPushTime } from "../../adapters/github/merges.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import { findClusters } from "../job/find-clusters.ts";
import type { Job } from "../job/open-job.ts";
import { tell } from "../job/tell.ts";

const dayMs = 86_400_000;
const disabledAfterDays = 60;
/** Leaves two weeks for a vacation, or for scheduled runs that GitHub drops. */
const warnAfterDays = 45;

const topic = "schedule";
const audience = { people: [] };

/**
 * Notifies users once if a public repository's default branch has had no push for 45 days, and resolves the notice
 * after the next push. GitHub doesn't define activity, so pushes to other branches aren't relied on.
 *
 * @throws UserError if GitHub can't be read. The notice then stays as it is.
 */
export async function checkInactivity(job: Job): Promise<void> {
  const { inputs, publisher, repository } = job;
  const { github, signal } = repository;
  const { name, sha, isPublic } = await readDefaultBranch(github, { signal });
  const pushedAt = isPublic ? await readLastPushTime(github, name, { signal }) : Date.now();
  if (pushedAt === undefined) return;

  const clusters = await findClusters(inputs.cluster, job, sha);
  const isIdle = Date.now() - pushedAt >= warnAfterDays * dayMs;
  const notice = isIdle ? describeInactivity(pushedAt, clusters) : resolved;
  await tell({ notice, incident: `idle ${pushedAt}`, audience, clusters }, publisher);
}

const resolved: Notice = { event: "resolved", topic, title: "The scheduled workflows are no longer at risk", text: "" };

function describeInactivity(pushedAt: number, clusters: readonly Cluster[]): Notice {
  const dateOf = (at: number) => new Date(at).toISOString().slice(0, 10);
  const disabledAt = pushedAt + disabledAfterDays * dayMs;
  const when = disabledAt > Date.now() ? `on ${dateOf(disabledAt)}` : "at any time";

  const usesArtifacts = clusters.some(({ snapshots }) => snapshots.artifact);
  const text = [
    `GitHub disables the schedules of a public repository after ${disabledAfterDays} days without activity, and the last push to the default branch was on ${dateOf(pushedAt)}.`,
    "Scheduled backups, drift checks and syncs would stop without another notification from talos-chatops.",
    ...(usesArtifacts ? ["Your backups are workflow artifacts, so all of them would then expire."] : []),
  ].join(" ");
  const hint =
    "Merge a pull request, or push a commit to the default branch: `git commit --allow-empty -m 'Keep the schedules enabled' && git push`. If a workflow is already disabled, enable it on the Actions tab.";
  return { event: "warning", topic, title: `GitHub may disable the scheduled workflows ${when}`, text, hint };
}
