/** Posts a diff for each cluster: on a push, a pull request, a schedule, or for `/talos diff`. */

import {
  listChangedFiles,
  readDefaultBranch,
  readDefaultHead,
  readKeptCommit,
  readMergeBase,
} from "../../adapters/github/commits.ts";
import { listBranchPulls } from "../../adapters/github/pull-request.ts";
import { removeStickyComment } from "../../adapters/github/sticky-comment.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/is-branch-approval.ts";
import { noteOtherBase } from "../../plan/note-other-base.ts";
import type { PlanResult } from "../../plan/plan-changes.ts";
import { aboutCluster, completeHints, inComment } from "../../report/complete-hint.ts";
import { differs } from "../../report/plan/plan-facts.ts";
import type { ReviewContext } from "../../report/plan/render-comment.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { driftCheckName, planCheckName, planCommentKey } from "../job/diff-names.ts";
import type { Job } from "../job/open-job.ts";
import { writeSummary } from "../job/outputs.ts";
import type { JobRepository, PullRequestCommits, Selection, Target } from "../job/repository.ts";
import { pullRequestTarget } from "../job/repository.ts";
import type { RunLog } from "../job/run-log.ts";
import { announceExpiry } from "./announce-expiry.ts";
import { blockOutdatedChecks } from "./block-outdated-checks.ts";
import type { CommandResult } from "./command-result.ts";
import { judgeBranch, outdatedCheck } from "./compare-branch.ts";
import { diffCluster } from "./diff-cluster.ts";
import type { ForecastRequest } from "./forecast-sync.ts";
import { limitDiff } from "./limit-diff.ts";
import { noteSettingsChange } from "./note-settings-change.ts";
import type { ClusterDiff } from "./present-diff.ts";
import { presentDiff, presentFailure } from "./present-diff.ts";
import type { DiffPlaces, Publication } from "./publish-diff.ts";
import { publishDiff } from "./publish-diff.ts";
import { asLivePlan, listLiveDiffs, requireLivePlan } from "./require-live-plan.ts";
import { type Screening, screenChanges } from "./screen-changes.ts";
import { writeDiffOutputs } from "./write-diff-outputs.ts";

export type DiffTask = CommitTask | (PullRequestCommits & { readonly kind: "pull-request" });

interface CommitTask {
  readonly kind: "commit";
  readonly trigger: "push" | "schedule" | "workflow_dispatch";
  readonly sha: string;
  /** Set for a push. */
  readonly branch?: string;
  /** The head of the branch before a push. */
  readonly before?: string;
  readonly onDefaultBranch: boolean;
}

/** What a diff is for. Only a pull request's `plan-comment` gets a forecast and a receipt. */
type Purpose = "plan-comment" | "drift" | "other";

interface DiffOptions extends Publication {
  readonly purpose: Purpose;
}

/**
 * Publishes the diffs for a commit or a pull request, and sets the step's outputs.
 *
 * @throws UserError `github_failed` if the commits can't be resolved. Later failures are posted like diffs.
 */
export function diffEvent(task: DiffTask, job: Job): Promise<void> {
  // A diff that exceeds the resource limit of `limitDiff` ends the job, and a planned sync would be lost. Planning
  // that sync has just rendered the same files, so they need no limit.
  if (hasPlannedSync(job)) return showDiffs(task, job);

  const pull = task.kind === "pull-request" ? { sha: task.headSha, pullRequest: task.number } : undefined;
  const places = pull ? planPlaces(pull, undefined, job.inputs) : {};
  return limitDiff(() => showDiffs(task, job), places, job.repository);
}

const hasPlannedSync = ({ publisher }: Job) => publisher.planned.length > 0;

async function showDiffs(task: DiffTask, job: Job): Promise<void> {
  // Neither waits for the other: an outdated check can be automerged at any moment, and GitHub can be slow.
  const work = [publishDiffs(task, job), blockChecksBehind(task, job)] as const;
  await Promise.allSettled(work);
  const [failures] = await Promise.all(work);

  // A failed plan job would skip the syncs that have passed their own gates.
  if (!hasPlannedSync(job)) job.publisher.conclude(failures);
}

/** Publishes each cluster's diff, and returns the reasons for which the step has to fail. */
async function publishDiffs(task: DiffTask, job: Job): Promise<readonly string[]> {
  const { inputs, publisher, repository } = job;
  const screening = await screenTask(task, job);
  if (screening.kind === "answered") return [];

  const target = await pinCommits(task, repository, screening.defaultSha);
  const isScheduled = task.kind === "commit" && task.trigger === "schedule";
  const isDrift = inputs.mode === "drift" || (inputs.mode === "auto" && isScheduled);

  const optionsFor = (cluster?: string): DiffOptions => {
    if (isDrift) {
      const check = inputs.check ? { name: driftCheckName(cluster), sha: target.sha } : undefined;
      return { purpose: "drift", places: { check }, earlierCheck: "replace" };
    }
    const places = planPlaces(target, cluster, inputs);
    const purpose = places.comment ? "plan-comment" : "other";
    return { purpose, places, earlierCheck: earlierCheckRule(task, job), isUnasked: true };
  };

  let diffs: readonly ClusterDiff[];
  try {
    const mayDetect = task.kind === "pull-request" || isOfflinePush(task, job);
    const selection = await repository.select(target, inputs.selectors, { mayDetect, readsSettingsChange: !isDrift });
    if (isDrift) for (const cluster of selection.clusters) await announceExpiry(cluster, job);
    diffs = await diffClusters(selection, optionsFor, job);
    // The comment without a cluster's name only exists if an earlier run couldn't plan any cluster.
    const oldFailure = optionsFor().places.comment;
    if (oldFailure) await publisher.post((github, abortable) => removeStickyComment(github, oldFailure, abortable));
  } catch (error) {
    repository.signal.throwIfAborted();
    const failure = async () => presentFailure(error, publisher);
    diffs = [await publishDiff(failure, optionsFor(), repository, publisher)];
  }

  await writeSummary(summaryOf(diffs));
  writeDiffOutputs(diffs, publisher);
  return diffs.flatMap(({ failure }) => failure ?? []);
}

/** Blocks the checks that a head of the default branch outdates. */
async function blockChecksBehind(task: DiffTask, job: Job): Promise<void> {
  if (task.kind !== "commit" || !task.onDefaultBranch) return;

  const { before, sha } = task;
  const { github, signal } = job.repository;
  const kept = before && (await readKeptCommit(github, { before, after: sha }, { signal }));
  await blockOutdatedChecks({ before: kept, sha }, job);
}

function isOfflinePush(task: DiffTask, { connector }: Job): boolean {
  return task.kind === "commit" && task.trigger === "push" && !connector.hasTalosconfig;
}

function earlierCheckRule(task: DiffTask, job: Job): Publication["earlierCheck"] {
  // An offline diff shows less than a live diff of the same push.
  if (isOfflinePush(task, job)) return "keep-success-or-live";
  if (task.kind === "pull-request" || task.trigger === "push") return "replace";
  // A later diff of a pushed commit is empty once the commit has been synced.
  return "keep-success";
}

/** Checks cheaply whether the diff can be skipped. In a home repository, most commits only change apps. */
async function screenTask(task: DiffTask, job: Job): Promise<Screening> {
  if (task.kind === "pull-request") return screenChanges(task, job);
  if (!isOfflinePush(task, job)) return { kind: "needs-diff" };

  const { github, signal } = job.repository;
  const { branch = "", sha: headSha, onDefaultBranch } = task;
  const baseSha = onDefaultBranch ? task.before : (await readDefaultBranch(github, { signal })).sha;
  if (baseSha === undefined) {
    job.publisher.log.info("Nothing to do: the first push has no earlier commit to compare with");
    return { kind: "answered" };
  }

  const pulls = onDefaultBranch ? [] : await listBranchPulls(github, branch, { signal }).catch(ignoreUserError);
  if (pulls?.[0] !== undefined) return screenPushToPull(pulls[0], { baseSha, headSha }, job);

  // GitHub's comparison omits commits that a force push removed, so a force push needs a full diff with a warning.
  const keepsHistory =
    !onDefaultBranch || (await readMergeBase(github, { base: baseSha, head: headSha }, { signal })) === baseSha;
  return keepsHistory ? screenChanges({ baseSha, headSha }, job) : { kind: "needs-diff" };
}

/**
 * Screens a push to a branch that has an open pull request.
 *
 * If the push takes back the last Talos change, the pull request no longer matches the workflow's `paths` filter, and
 * only the push starts a run. So this run withdraws the plan.
 * See "Git diff comparisons" in https://docs.github.com/actions/reference/workflow-syntax-for-github-actions
 */
async function screenPushToPull(
  pull: PullRequestCommits,
  push: Pick<PullRequestCommits, "baseSha" | "headSha">,
  job: Job,
): Promise<Screening> {
  // The run of an earlier push must not withdraw the plan of a later one.
  const isHead = pull.headSha === push.headSha;
  const baseSha = pull.otherBase === undefined ? push.baseSha : pull.baseSha;
  const screening = await screenChanges(isHead ? { ...pull, baseSha, isPush: true } : push, job);
  // Where a live plan is due, the push leaves its own check, because the pull request's run may leave none.
  if (screening.kind === "answered" || (await listLiveDiffs(push.baseSha, job.repository)).length > 0) return screening;

  job.publisher.log.info(`Nothing to do: this branch's diff is posted on #${pull.number}`);
  return { kind: "answered" };
}

/** Posts the diff of each open pull request from the branch, at the head that GitHub reports now. */
export async function diffBranch(branch: string, job: Job): Promise<void> {
  const { github, signal } = job.repository;
  const pulls = await listBranchPulls(github, branch, { signal });

  if (pulls.length === 0) job.publisher.log.info("Nothing to do: the branch has no open pull request");
  for (const pull of pulls) await diffEvent({ ...pull, kind: "pull-request" }, job);

  // A push may have taken the change back meanwhile. No later run would withdraw the plan that was just posted.
  const current = pulls.length === 0 ? [] : await listBranchPulls(github, branch, { signal }).catch(ignoreUserError);
  for (const pull of current ?? [])
    if (!pulls.some(({ headSha }) => headSha === pull.headSha)) await screenChanges({ ...pull, isPush: true }, job);
}

/** Answers `/talos diff`. A diff of only some nodes, or after the merge, gets a comment of its own. */
export async function diffCommand(selection: Selection, job: Job): Promise<CommandResult> {
  const { selectors, target } = selection;
  const optionsFor = (cluster: string): DiffOptions => {
    const places = planPlaces(target, cluster, { check: job.inputs.check, comment: true });
    if (target.isMerged || !selectsAllNodes(selectors)) {
      // Use a separate key and no check, so that this diff doesn't replace the diff of all nodes.
      const key = `diff ${cluster} ${selectors.toSorted().join(" ")}`;
      const comment = places.comment && { ...places.comment, key };
      return { purpose: "other", places: { comment }, earlierCheck: "replace" };
    }

    // Outside a pull request, this is a later diff of a pushed commit. See `earlierCheckRule`.
    if (target.pullRequest === undefined) return { purpose: "other", places, earlierCheck: "keep-success" };
    // A fork's head can be one of our own commits, whose result an offline diff must not replace.
    return { purpose: "plan-comment", places, earlierCheck: target.trusted ? "replace" : "keep-success-or-live" };
  };

  const diffs = await diffClusters(selection, optionsFor, job);
  return { diffs, summary: summaryOf(diffs) };
}

async function pinCommits(task: DiffTask, repository: JobRepository, defaultSha?: string): Promise<Target> {
  const { github, signal } = repository;
  const isDefaultHead = task.kind === "commit" && task.onDefaultBranch;
  const settingsSha = isDefaultHead ? task.sha : (defaultSha ?? (await readDefaultBranch(github, { signal })).sha);
  if (task.kind === "pull-request") return pullRequestTarget(task, settingsSha, repository);

  const { sha, before } = task;
  // The commit is on a branch of this repository, so it can't be from a fork.
  const target = { sha, settingsSha, trusted: true };
  if (!isDefaultHead) {
    // Give a branch the same diff as its pull request, because either check can satisfy a branch protection rule.
    const readBase = () => readMergeBase(github, { base: settingsSha, head: sha }, { signal });
    return { ...target, isQueued: task.branch?.startsWith("gh-readonly-queue/"), readBase };
  }

  // A force push may remove a password that was committed by mistake, so the commits that it removes aren't read.
  const base = before && (await readKeptCommit(github, { before, after: sha }, { signal }));
  return { ...target, isForcePush: base !== before, readBase: async () => base };
}

/** Chooses where to show a plan. Without a cluster: where to report that no cluster could be planned. */
function planPlaces(
  { sha, pullRequest: number }: Pick<Target, "sha" | "pullRequest">,
  cluster: string | undefined,
  enabled: Readonly<Record<"check" | "comment", boolean>>,
): DiffPlaces {
  return {
    check: enabled.check ? { name: planCheckName(cluster), sha } : undefined,
    comment: enabled.comment && number ? { number, key: planCommentKey(cluster) } : undefined,
  };
}

/** Computes a cluster's diff for its plan comment, and posts nothing. */
export async function diffForComment(cluster: Cluster, selection: Selection, job: Job) {
  const diff = await openDiffs(selection, job);
  return diff(cluster, "plan-comment", () => undefined);
}

/** Reads the data that all clusters' diffs share, and returns a function that computes one cluster's diff. */
async function openDiffs(selection: Selection, job: Job) {
  const { connector, inputs, publisher, repository } = job;
  const changedPaths = await listChanges(selection, repository, publisher.log);
  const notes = selection.isDetected ? noteDetectedSettings(selection, repository, publisher.log) : [];

  return async (cluster: Cluster, purpose: Purpose, onStarted: () => void): Promise<ClusterDiff> => {
    try {
      const request = { ...selection, cluster, changedPaths, seeksDrift: purpose === "drift", onStarted };
      const result = await diffCluster(request, repository, connector, publisher.log);
      const baseNotes = publisher.redactor.data(noteOtherBase(selection.target.otherBase, result.safe.mode));
      const forcePushNotes = noteForcePush(selection.target, result, publisher.log);
      const settingsNotes = publisher.redactor.data(
        noteSettingsChange(selection.settingsChange, cluster.name, repository.settingsPath),
      );
      const { isBehind, outdated } = await judgeBranch(request, job);
      const planWithNotes = {
        ...result.safe,
        notes: [...outdated, ...baseNotes, ...forcePushNotes, ...result.safe.notes, ...notes, ...settingsNotes],
      };
      const safe = completeHints(planWithNotes, aboutCluster(cluster), inComment);

      const isPlanComment = purpose === "plan-comment";
      const review = isPlanComment ? await prepareReview(result, { ...request, isBehind }, job) : {};
      const presented = presentDiff({ ...result, safe, review }, inputs, publisher);
      const check = outdated.length > 0 ? { ...presented.check, ...outdatedCheck } : presented.check;
      const renderedDiff = await requireLivePlan({ ...presented, check }, request, job);
      const mergeApprovesPlan = cluster.onMerge === "sync" && !isBranchApproval(cluster);
      if (!mergeApprovesPlan || !isPlanComment) return renderedDiff;

      // The receipt is a signed list of the changes that reviewers saw, which limits what the merge approves.
      const { addReceipt, readMergedJobs } = await import("./add-receipt.ts");
      const jobs = await readMergedJobs(cluster.jobs ?? [], request, repository.signal);
      return addReceipt(renderedDiff, selection.target, jobs, review.forecast?.writeIds);
    } catch (error) {
      repository.signal.throwIfAborted();
      const failure = presentFailure(error, publisher, cluster.name);
      return connector.hasTalosconfig && selection.target.trusted ? asLivePlan(failure) : failure;
    }
  };
}

async function diffClusters(selection: Selection, optionsFor: (cluster: string) => DiffOptions, job: Job) {
  const { connector, publisher, repository } = job;
  const { target, selectors } = selection;
  const isWholeDefaultBranch = target.sha === target.settingsSha && selectsAllNodes(selectors);
  const diffOf = await openDiffs(selection, job);
  const diffs: ClusterDiff[] = [];

  for (const cluster of selection.clusters) {
    const options = optionsFor(cluster.name);
    const diff = (onStarted: () => void) => diffOf(cluster, options.purpose, onStarted);
    const published = await publishDiff(diff, options, repository, publisher);
    diffs.push(published);

    // Any live diff of the whole default branch updates the dashboard, but only a drift check notifies users.
    const isDrift = options.purpose === "drift";
    if ((isDrift || isWholeDefaultBranch) && connector.hasTalosconfig) {
      const { reportDrift } = await import("./report-drift.ts");
      await reportDrift(published, { ...target, cluster, notifiesUsers: isDrift }, job);
    }
    if (isDrift && published.kind === "planned") {
      const { followUp } = await import("./follow-up.ts");
      await followUp(cluster, isWholeDefaultBranch && published.drift === "clean", job);
    }
  }

  // A push to the default branch may have looked for outdated checks before these were posted.
  if (target.trusted && target.sha !== target.settingsSha && job.inputs.check) {
    const sha = await publisher.post(readDefaultHead);
    if (sha) await blockOutdatedChecks({ before: target.settingsSha, sha }, job);
  }
  return diffs;
}

const selectsAllNodes = (selectors: readonly string[]) => selectors.every((selector) => selector === "all");

async function prepareReview(
  diff: PlanResult,
  { isBehind, ...request }: ForecastRequest & { readonly isBehind: boolean },
  job: Job,
): Promise<ReviewContext> {
  if (diff.safe.mode === "offline" || !selectsAllNodes(request.selectors) || !diff.safe.nodes.some(differs)) return {};

  const { forecastSync } = await import("./forecast-sync.ts");
  return { forecast: await forecastSync(diff, request, job), isBehind };
}

function noteForcePush({ isForcePush }: Target, { safe }: PlanResult, { redactor }: RunLog) {
  if (!isForcePush || safe.mode === "live") return [];

  const message =
    "This diff doesn't include the commits that were removed by the force push. The nodes may still have their changes.";
  return [{ code: "force_push", severity: "warning", message: redactor.text(message) } as const];
}

function noteDetectedSettings({ baseClusters }: Selection, { settingsPath }: JobRepository, log: RunLog) {
  // `baseClusters` is only set if this branch has no settings either.
  if (baseClusters) return [];

  const message = `The default branch has no ${settingsPath}, so this diff uses the one in this branch.`;
  return [{ code: "settings_detected", severity: "info", message: log.redactor.text(message) } as const];
}

/** Lists the files that an open pull request changes, if its diff uses the default branch's settings. */
async function listChanges(
  { target, isDetected }: Pick<Selection, "target" | "isDetected">,
  { github, signal }: JobRepository,
  log: RunLog,
) {
  const { pullRequest, isMerged } = target;
  if (pullRequest === undefined || isMerged || isDetected) return [];

  try {
    return await listChangedFiles(github, pullRequest, { signal });
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    // The diff is correct without the notes.
    log.info(`Cannot check which files changed: ${error.message}`);
    return [];
  }
}

function summaryOf(diffs: readonly ClusterDiff[]): string {
  return diffs.map(({ summary }) => summary).join("\n\n");
}
