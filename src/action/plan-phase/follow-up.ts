/** The part of the nightly run that keeps the issue and the alert about a cluster's last operation up to date. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import { type Review, reviewLastOperation } from "../../report/announce/review-last-operation.ts";
import { inComment } from "../../report/complete-hint.ts";
import { describeEnding } from "../../report/notice/describe-ending.ts";
import type { DefaultBranchState } from "../../report/sync-state.ts";
import { UserError } from "../../shared/errors.ts";
import { checkDefaultBranch } from "../command/check-default-branch.ts";
import { correctComments } from "../dashboard/correct-comments.ts";
import type { Job } from "../job/open-job.ts";
import { tell } from "../job/tell.ts";

/**
 * Reports an operation whose CLI was killed, renews an unfinished operation's alert, or resolves an outdated notice.
 *
 * @param matchesGit the drift check read every node and found no difference
 */
export async function followUp(cluster: Cluster, matchesGit: boolean, job: Job): Promise<void> {
  const { connector, publisher, repository } = job;
  if (!connector.hasTalosconfig) return;

  try {
    await connector.withCluster(
      cluster,
      repository.filesAt(repository.run.sha),
      async ({ write: { lock }, audit, clock }) => {
        await updateNotice(await reviewLastOperation({ lock, audit, clock }, repository), { cluster, matchesGit }, job);
        // With a dashboard, every run does this when it reads the history.
        if (!cluster.dashboard) await correctComments(await audit.readHistory(repository), cluster, job);
      },
    );
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    publisher.log.warn(`Cannot check the last operation of ${cluster.name}. ${error.message}`);
  }
}

const hints: Readonly<Record<DefaultBranchState["kind"], string>> = {
  unchanged: "Run `status` to see the nodes, and `continue` to resume.",
  changed:
    "The default branch has changed the cluster's files since the operation began. Run `status` to see the nodes, and `sync` to apply the default branch.",
  unknown:
    "The default branch couldn't be checked for newer changes. Run `status` to see the nodes. Then run `sync` if the cluster's files have changed since the operation began, and `continue` otherwise.",
};

async function updateNotice(
  review: Review,
  { cluster, matchesGit }: { cluster: Cluster; matchesGit: boolean },
  { publisher, repository }: Job,
) {
  const { redactor, links } = publisher;
  const message = { audience: { people: [] }, clusters: [cluster] };

  if (review.kind === "over" && matchesGit) {
    const text = "There are no unfinished operations, and the nodes have the desired configs and versions.";
    const subject = { topic: "operation", cluster: cluster.name, url: links.runUrl } as const;
    const notice = { ...subject, event: "resolved", title: `${cluster.name} is in sync again`, text } as const;
    await tell({ ...message, notice, incident: "" }, publisher);
  }
  if (review.kind !== "unfinished") return;

  const { id, command, state, reason } = review.operation;
  const defaultBranch = await checkDefaultBranch(review.operation, { cluster, sha: repository.run.sha }, repository);
  const hint = hints[defaultBranch.kind];
  const safe = redactor.data({ command, cluster: cluster.name, reason: { code: "unfinished", message: reason, hint } });
  const notice = describeEnding(
    { ...safe, state, hasNeighbors: hasNeighbors(cluster) },
    { reader: inComment, url: links.runUrl },
  );
  if (notice === undefined) return;

  if (review.isNews) await tell({ ...message, notice, incident: id }, publisher);
  else await publisher.notify({ ...notice, isRepeat: true }, [cluster]);
}
