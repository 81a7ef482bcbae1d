/** Connects `holdApprovals` to GitHub and to the cluster. */

import { readEnvironment } from "../../adapters/github/environment.ts";
import { listPushes } from "../../adapters/github/merges.ts";
import { readRole } from "../../adapters/github/people.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { holdApprovals } from "../../operations/on-merge/hold-approvals.ts";
import type { ApprovalHistory } from "../../operations/on-merge/merge-ports.ts";
import { ignoreUserError, isAboutFiles, UserError } from "../../shared/errors.ts";
import { memoize } from "../../shared/memoize.ts";
import type { Job } from "../job/open-job.ts";
import { branchOf, type JobRepository } from "../job/repository.ts";
import { environmentUnreadable } from "./approval-policy.ts";

/**
 * Returns the cluster with the approval modes that it still holds against the settings at `sha`.
 *
 * A repair and a bootstrap have to get in, so a record that can't be read counts as missing.
 */
export function withHeldApprovals(
  cluster: Cluster,
  { sha, records }: { readonly sha: string; readonly records: boolean },
  { connector, repository }: Pick<Job, "connector" | "repository">,
): Promise<Cluster> {
  const { signal } = repository;
  const history = openApprovalHistory(cluster, repository);
  return connector.withCluster(cluster, repository.filesAt(sha), async ({ write: { lock } }) => {
    const stored = await lock.readMerges({ signal }).catch(ignoreUserError);
    return holdApprovals(stored, { cluster, sha, history, signal, lock: records ? lock : undefined });
  });
}

/** Reads how a cluster's approvals have changed. The run must be on the default branch. */
export function openApprovalHistory(cluster: Cluster, repository: JobRepository): ApprovalHistory {
  const { github, run, settingsPath, signal } = repository;
  const search = { name: branchOf(run), paths: [settingsPath], warn: refuseGap };
  const listFrom = memoize(async (sha) => {
    const pushes = [];
    for await (const push of listPushes(github, { ...search, sha }, { signal })) pushes.push(push);
    return pushes;
  });

  return {
    async *listSettings(sha) {
      for (const { before, by, pull } of await listFrom(sha)) {
        const earlier = before && (await readClusterAt(before, cluster, repository));
        const isByAdmin = async () => !pull?.isAutomatic && (await readRole(github, by, { signal })) === "admin";
        if (earlier) yield { before: earlier, isByAdmin };
      }
    },
    async hasReviewers(environment) {
      const protection = await readEnvironment(github, environment, { signal });
      if (protection.kind === "unknown") throw environmentUnreadable(environment);
      return protection.kind === "found" && protection.reviewers > 0;
    },
  };
}

/** The push that is missing may be the one that has weakened the approval. */
function refuseGap(): never {
  const message = "Cannot tell who has to approve: GitHub doesn't list the latest push of the default branch yet";
  throw new UserError(message, { code: "github_failed", hint: "Try again in a minute." });
}

/** A push can rename the cluster too, but not move its nodes. Undefined if that commit has no valid settings for it. */
async function readClusterAt(sha: string, { name, nodes }: Cluster, { settingsAt }: JobRepository) {
  try {
    const { clusters } = await settingsAt(sha);
    const sharesNode = (other: Cluster) => other.nodes.some((one) => nodes.some((own) => isSameNode(one, own)));
    return clusters.find((one) => one.name === name) ?? clusters.find(sharesNode);
  } catch (error) {
    if (isAboutFiles(error)) return undefined;
    throw error;
  }
}

function isSameNode(one: Cluster["nodes"][number], other: Cluster["nodes"][number]): boolean {
  return (one.address ?? one.name) === (other.address ?? other.name);
}
