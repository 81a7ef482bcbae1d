/**
 * Blocks the check `talos plan` of the open pull requests that a push to the default branch has left behind.
 *
 * GitHub starts no run for a pull request when its base moves, so its check would keep passing. A branch that gets a
 * diff after the push is blocked by that diff. See compare-branch.ts.
 */

import { listCheckRuns, recordCheckRun } from "../../adapters/github/check-run.ts";
import { compareCommits } from "../../adapters/github/commits.ts";
import { listOpenPulls, type OpenPull } from "../../adapters/github/open-pulls.ts";
import { hasCallsToSpare } from "../../adapters/github/rate-limit.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { clusterNamed, hasSameSources, tryReadSettings } from "../../desired/settings/read-settings-change.ts";
import { escapeMarkdown } from "../../report/text/escape-markdown.ts";
import { ignoreUserError, isAboutFiles } from "../../shared/errors.ts";
import { compareWithDefaultBranch, type DefaultBranchComparison } from "../command/refuse-outdated.ts";
import { planCheckName } from "../job/diff-names.ts";
import type { Job } from "../job/open-job.ts";
import type { JobRepository } from "../job/repository.ts";
import { describeMissing, hasClusterFile, outdatedCheck } from "./compare-branch.ts";

/** Two heads of the default branch. Without `before`, any of the cluster's files may have changed. */
interface Push {
  readonly before: string | undefined;
  readonly sha: string;
}

interface ChangedCluster {
  readonly name: string;
  readonly files: DefaultBranchComparison;
  /** The push changes how the settings build the configs, so every earlier diff has used other settings. */
  readonly hasNewSources: boolean;
}

/** Blocks the outdated checks. A failure is recorded like a failed post, and doesn't stop the other pull requests. */
export async function blockOutdatedChecks(push: Push, job: Job): Promise<void> {
  const { inputs, publisher, repository } = job;
  if (!inputs.check || push.before === push.sha) return;

  await publisher.post(async (github, abortable) => {
    const pulls = await listOpenPulls(github, abortable);
    const clusters = pulls.length === 0 ? [] : await listChangedClusters(push, job);
    const affected = (pull: OpenPull) =>
      clusters.filter(({ files }) => pull.paths === undefined || hasClusterFile(pull.paths, files, repository));
    const blockChecks = async (pull: OpenPull) => {
      for (const cluster of affected(pull)) await blockIfOutdated(pull, cluster, push.sha, job);
    };

    const candidates = pulls.filter((pull) => affected(pull).length > 0);
    for (const pull of candidates.filter(({ fork }) => !fork)) {
      const hasPosted = await publisher.post(() => blockChecks(pull).then(() => true));
      // During an outage, each pull request would delay the sync by minutes.
      if (!hasPosted && publisher.planned.length > 0) return;
    }

    // Anyone can open pull requests from a fork. They must not delay a sync, fail this job or use up its API calls.
    if (publisher.planned.length > 0) return;
    for (const pull of candidates.filter(({ fork }) => fork)) {
      if (!(await hasCallsToSpare(github, abortable))) return;
      await blockChecks(pull).catch(ignoreUserError);
    }
  });
}

/** Lists the job's clusters whose files or settings the push changes. */
async function listChangedClusters({ before, sha }: Push, { inputs, repository }: Job) {
  // An untrusted target never uses the workspace, which may hold a pull request's checkout.
  const target = { sha, settingsSha: sha, trusted: false, readBase: async () => before };
  // The diff reports invalid settings, and the push that repairs them counts as a change to every cluster.
  const selection = await repository.select(target, inputs.selectors, { mayDetect: true }).catch((error: unknown) => {
    if (!isAboutFiles(error)) throw error;
  });

  const changed: ChangedCluster[] = [];
  for (const cluster of selection?.clusters ?? []) {
    const files = await compareWithDefaultBranch(cluster, sha, repository, { sha: before ?? sha });
    const hasNewSources = before !== undefined && (await hadOtherSources(cluster, before, repository));
    const isChanged = before === undefined || hasNewSources || (await files.listDifferences(before)).length > 0;
    if (isChanged) changed.push({ name: cluster.name, files, hasNewSources });
  }
  return changed;
}

async function hadOtherSources(cluster: Cluster, sha: string, { filesAt, settingsPath: path, signal }: JobRepository) {
  if (cluster.detected) return false;

  const settings = await tryReadSettings(filesAt(sha), { path, signal });
  const earlier = settings instanceof Error ? undefined : clusterNamed(cluster.name, settings);
  return earlier === undefined || !hasSameSources(earlier, cluster);
}

async function blockIfOutdated(pull: OpenPull, cluster: ChangedCluster, defaultSha: string, job: Job): Promise<void> {
  const { github, signal } = job.repository;
  const place = { name: planCheckName(cluster.name), sha: pull.headSha };
  // A diff that was running can end after a newer check.
  const [latest] = (await listCheckRuns(github, place, { signal })).toSorted((a, b) => b.at - a.at);
  const isBlocked = latest?.conclusion === outdatedCheck.conclusion && latest.externalId === outdatedCheck.externalId;
  if (isBlocked || latest?.conclusion === "failure") return;

  const missing = await listMissing(pull, cluster, defaultSha, job.repository);
  if (missing.length === 0) return;

  job.publisher.log.info(`${cluster.name}: #${pull.number} is now behind the default branch`);
  const { message, hint } = job.publisher.redactor.data(describeMissing(missing));
  const result = { ...outdatedCheck, summary: `${escapeMarkdown(message)}. ${hint}` };
  await recordCheckRun(github, { ...place, ...result }, { signal });
}

/** Lists the changes that a pull request lacks, if it changes the cluster. None of its files is read. */
async function listMissing(
  { headSha: sha, fork }: OpenPull,
  { files, hasNewSources }: ChangedCluster,
  defaultSha: string,
  repository: JobRepository,
): Promise<readonly string[]> {
  const { mergeBase: base, changed } = await compareCommits(
    repository.github,
    { base: defaultSha, head: sha },
    repository,
  );
  if (base === defaultSha) return [];

  // A fork's tree can be large enough to end this job, so it is never listed.
  const listOwnChanges = async () => (fork ? [repository.settingsPath] : files.listDifferences(base, sha));
  const ownChanges = changed ? [...changed.before, ...changed.after] : await listOwnChanges();
  if (!hasClusterFile(ownChanges, files, repository)) return [];

  const missing = await (fork ? files.listDifferences(base) : files.listMissing({ base, sha }));
  return hasNewSources ? [...missing, repository.settingsPath] : missing;
}
