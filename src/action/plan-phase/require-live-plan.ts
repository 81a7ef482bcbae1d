/**
 * Keeps the check `talos plan` from passing without a live plan, in a repository that has live diffs.
 *
 * An offline diff ends its check with `action_required`, and the live diff replaces that result. Branch rules and
 * Renovate only accept `success`, `neutral` and `skipped`. The job itself succeeds, so GitHub sends no failure mail.
 * https://docs.github.com/repositories/configuring-branches-and-merges-in-your-repository/managing-protected-branches/about-protected-branches#require-status-checks-before-merging
 * https://github.com/renovatebot/renovate/blob/main/lib/modules/platform/github/index.ts (`getBranchStatus`)
 */

import { copyCheckResult, readCheckRuns } from "../../adapters/github/check-run.ts";
import type { GitHub, GitHubCallOptions } from "../../adapters/github/connect-github.ts";
import { readWorkflows } from "../../adapters/github/read-workflow.ts";
import type { Job } from "../job/open-job.ts";
import type { JobRepository, Selection } from "../job/repository.ts";
import type { ClusterDiff } from "./present-diff.ts";

/** The external ID of a finished check run that shows a live plan. */
export const livePlanId = "live-plan";

const missingTitle = "The live plan is missing. Comment /talos diff to get it";
const missingNotice = `> [!IMPORTANT]
> The live plan is missing, so this check can't pass yet. It normally arrives shortly after you open or update a pull request. If it doesn't, comment \`/talos diff\` on the pull request.
>
> The diff below only compares Git revisions, and not the nodes.

`;

/** Lists the clusters that the workflows of a default branch's commit post live diffs for. `undefined` means all. */
export async function listLiveDiffs(sha: string, { filesAt, signal }: JobRepository) {
  return (await readWorkflows(filesAt(sha), { signal })).flatMap(({ liveDiffs }) => liveDiffs);
}

/**
 * Makes the check of a branch's offline diff wait for the live plan, if one is due. Returns other diffs as they are.
 *
 * A fork gets no live plan, and neither does a branch before the default branch has settings.
 * @throws UserError if the workflows can't be read
 */
export async function requireLivePlan(
  diff: ClusterDiff,
  { target, isDetected }: Selection,
  { repository }: Job,
): Promise<ClusterDiff> {
  const { check } = diff;
  if (diff.kind !== "planned" || diff.result.safe.mode === "live" || check.conclusion === "failure") return diff;
  if (!target.trusted || isDetected || target.sha === target.settingsSha) return diff;

  const clusters = await listLiveDiffs(target.settingsSha, repository);
  if (!clusters.includes(undefined) && !clusters.includes(diff.result.safe.cluster)) return diff;

  const summary = missingNotice + check.summary;
  return { ...diff, check: { ...check, conclusion: "action_required", title: missingTitle, summary } };
}

/**
 * Gives the checks that wait for a live plan the result of the commit's latest live plan, if there is one.
 *
 * The runs of a push, its pull request and the live diff can end in any order. Each calls this function after it has
 * finished its own check, so the last one sees all the others.
 * @returns whether the commit has a live plan
 */
export async function settleWaitingChecks(
  github: GitHub,
  place: { readonly name: string; readonly sha: string },
  options: GitHubCallOptions,
): Promise<boolean> {
  const checks = (await readCheckRuns(github, place, options)).toSorted((a, b) => b.id - a.id);
  const live = checks.find(({ external_id: id }) => id === livePlanId);
  if (live === undefined) return false;

  // An App can only update its own check runs.
  const waiting = checks.filter(({ conclusion, app }) => conclusion === "action_required" && app?.id === live.app?.id);
  for (const { id } of waiting) await copyCheckResult(github, live, id, options);
  return true;
}
