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
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { findChangedSources } from "../../desired/settings/read-settings-change.ts";
import type { PlanResult } from "../../plan/plan-request.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { planCheckName } from "../job/diff-names.ts";
import type { Job } from "../job/open-job.ts";
import type { JobRepository, Selection } from "../job/repository.ts";
import type { ClusterDiff } from "./present-diff.ts";

type DiffRequest = Selection & { readonly cluster: Cluster };

/** The external ID of a finished check run that shows a live plan, or why the commit can't have one. */
export const livePlanId = "live-plan";

const missingTitle = "The live plan is missing. Comment /talos diff to get it";
const missingNotice = `> [!IMPORTANT]
> The live plan is missing, so this check can't pass yet. It normally arrives shortly after you open or update a pull request. If it doesn't, make sure that the runner can reach the nodes that this pull request changes, and comment \`/talos diff\` on the pull request.
>
> Those nodes weren't compared for the result below.

`;

/** Lists the clusters that the workflows of a default branch's commit post live diffs for. `undefined` means all. */
export async function listLiveDiffs(sha: string, { filesAt, signal }: JobRepository) {
  return (await readWorkflows(filesAt(sha), { signal })).flatMap(({ liveDiffs }) => liveDiffs);
}

/**
 * Marks a diff's check as a live plan, or makes it wait for one if one is due.
 *
 * @throws UserError if the workflows or the check runs can't be read
 */
export async function requireLivePlan(
  diff: ClusterDiff,
  request: DiffRequest,
  { repository }: Job,
): Promise<ClusterDiff> {
  if (diff.kind !== "planned") return diff;

  const { mode } = diff.result.safe;
  if (mode === "live" && hasAnswer(diff.result)) return asLivePlan(diff);

  const { check } = diff;
  const isBlocked = check.conclusion === "failure" || check.conclusion === "action_required";
  if (isBlocked || !mayGetLivePlan(request)) return diff;

  const isDue =
    mode === "live" ? !(await hasPassedBefore(request, repository)) : await isLivePlanDue(diff, request, repository);
  if (!isDue) return diff;

  const summary = missingNotice + check.summary;
  return { ...diff, check: { ...check, conclusion: "action_required", title: missingTitle, summary } };
}

/** Checks that a live diff has reached a node that the pull request changes, or any node if it changes none. */
function hasAnswer({ plan, editedNodes = [] }: PlanResult): boolean {
  const edited = new Set(editedNodes);
  const awaited = plan.nodes.filter(({ node }) => edited.size === 0 || edited.has(node.name));
  // A machine in maintenance mode has answered. Its first config has to be merged before it can be installed.
  return awaited.some((diff) => diff.kind !== "unreachable" || diff.problem.kind === "maintenance");
}

/** Marks a diff as the result that the waiting checks get. */
export function asLivePlan(diff: ClusterDiff): ClusterDiff {
  return { ...diff, check: { ...diff.check, externalId: livePlanId } };
}

/** Only a pull request from one of our branches gets a live plan, and only with the default branch's settings. */
function mayGetLivePlan({ cluster, target, isDetected, settingsChange }: DiffRequest): boolean {
  const hasOwnSettings = isDetected || findChangedSources(settingsChange, cluster.name) !== undefined;
  return target.trusted && !hasOwnSettings && !target.isQueued && target.sha !== target.settingsSha;
}

/** Checks that the cluster has live diffs, and that the offline diff doesn't rule out a change to it. */
async function isLivePlanDue(
  { drift, check }: ClusterDiff,
  { cluster, target }: DiffRequest,
  repository: JobRepository,
) {
  // The offline diff of a stacked pull request leaves out the changes of its base branch.
  const isUnaffected = drift === "clean" && check.conclusion === "success" && target.otherBase === undefined;
  if (isUnaffected) return false;

  const clusters = await listLiveDiffs(target.settingsSha, repository);
  return clusters.includes(undefined) || clusters.includes(cluster.name);
}

/** A live diff without an answer can't tell whether the change affects the cluster, so the previous check decides. */
async function hasPassedBefore({ cluster, target }: DiffRequest, { github, signal }: JobRepository) {
  const checks = await readCheckRuns(github, { name: planCheckName(cluster.name), sha: target.sha }, { signal });
  const latest = checks.toSorted((a, b) => b.id - a.id).find(({ status }) => status === "completed");
  return latest?.conclusion === "success" || latest?.conclusion === "neutral";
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
  // A check that can't be updated keeps saying how to get a newer one.
  for (const { id } of waiting)
    if (id !== live.id) await copyCheckResult(github, live, id, options).catch(ignoreUserError);
  return true;
}
