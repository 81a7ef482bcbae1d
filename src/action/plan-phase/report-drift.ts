/** Reports drift and unreachable nodes, based on a live diff of the default branch. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { readDashboard } from "../../adapters/github/dashboard-issue.ts";
import { readThread } from "../../adapters/github/thread.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { SafeNodeDiff } from "../../diff/redaction/redacted.ts";
import { planSync } from "../../operations/on-merge/plan-sync.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import { describeFailedChanges } from "../../operations/rules/describe-failed-changes.ts";
import { aboutCluster } from "../../report/complete-hint.ts";
import { wasNotifiedAbout } from "../../report/dashboard/render-dashboard.ts";
import { type DriftReport, describeUnreachableNodes, renderDrift } from "../../report/notice/describe-drift.ts";
import { beforeChanges, listUnreachable } from "../../report/notice/read-aftermath.ts";
import { hasDrifted, isMatch, isMissing, isSettled, lacksOnlyInstaller } from "../../report/plan/plan-facts.ts";
import { type Difference, groupDifferences, resolvesWhenInSync } from "../../report/sync-state.ts";
import { link } from "../../report/text/markdown.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { lookUpReports } from "../command/cluster-reports.ts";
import { openMergeHistory, withMergeContext } from "../command/merge-history.ts";
import { readSyncState } from "../command/read-sync-state.ts";
import { showRemark } from "../command/sync-check.ts";
import { noteDiff, noteFailedDiff, noteNotifiedNodes } from "../dashboard/note-news.ts";
import type { Job } from "../job/open-job.ts";
import { postProblem } from "../job/post-problem.ts";
import { problemOf, tell } from "../job/tell.ts";
import { diffCluster, selectDefaultBranch } from "./diff-cluster.ts";
import { compareWithRecord, type Explanations, explainDifferences, findUnexplainedOutages } from "./judge-drift.ts";
import { type ClusterDiff, presentDiff } from "./present-diff.ts";

interface Comparison {
  readonly cluster: Cluster;
  readonly sha: string;
  /** The head of the default branch. */
  readonly settingsSha: string;
  /** Whether to notify users. Only the scheduled check does: otherwise a user is watching, or gets a sync's notice. */
  readonly notifiesUsers: boolean;
}

type PlannedDiff = Extract<ClusterDiff, { readonly kind: "planned" }>;

/** Shows the diff on the dashboard, resolves problems that no longer exist, and reports unexplained differences. */
export async function reportDrift(diff: ClusterDiff, comparison: Comparison, job: Job): Promise<void> {
  if (comparison.notifiesUsers && diff.failure)
    await markNotifiedIfPushIsBlocked(comparison, job).catch(ignoreUserError);

  if (diff.kind === "failed") {
    if (comparison.sha === comparison.settingsSha) noteFailedDiff(comparison.cluster, diff.error, job);
  } else if (diff.result.safe.mode === "live") await reportLiveDiff(diff, comparison, job);
}

async function reportLiveDiff(diff: PlannedDiff, comparison: Comparison, job: Job): Promise<void> {
  const { cluster } = comparison;
  const { safe, redactor } = diff.result;
  const isDefaultBranch = comparison.sha === comparison.settingsSha;
  const differing = namesOf(safe.nodes.filter(hasDrifted));
  const unreachable = namesOf(safe.nodes.filter(isMissing));
  const needsReasons = differing.length > 0 || (comparison.notifiesUsers && unreachable.length > 0);
  const found = needsReasons ? await readExplanations(diff, comparison, job).catch(ignoreUserError) : undefined;
  const explanations = found ?? noExplanations;
  const differences = explainDifferences(differing, explanations);
  const omitsNodeText = job.publisher.isPublished;
  const failedChanges = redactor.data(describeFailedChanges(explanations.failures ?? [], { redactor, omitsNodeText }));
  const unselected = listUnselected(safe.nodes, cluster);
  // A check of only some nodes can show that the cluster has drifted, but not that it is in sync.
  const isConclusive = differing.length > 0 || unselected.length === 0;
  if (isDefaultBranch && isConclusive && diff.showsDetails)
    noteDiff(cluster, { plan: safe, drift: diff.drift, differences, failedChanges }, job);

  const possiblyUnreachable = [...namesOf(safe.nodes.filter(mayBeUnreachable)), ...unselected];
  // Returns undefined if the dashboard is unreadable. Every outage then counts as new, and none as over.
  const readNotified = () => listNotifiedNodes(possiblyUnreachable, cluster, job).catch(ignoreUserError);
  const alreadyNotified = await readNotified();
  const isOutageOver = !safe.nodes.some(mayBeUnreachable) && alreadyNotified?.length === 0;
  if (isDefaultBranch) {
    // Ignore errors, because some jobs aren't allowed to write issues and checks.
    if (isOutageOver) await resolveUnreachableNotice(unselected, cluster, job).catch(ignoreUserError);
    await resolveDrift(safe.nodes, unselected, comparison, job).catch(ignoreUserError);
  }

  const newlyUnreachable = unreachable.filter((name) => !alreadyNotified?.includes(name));
  if (comparison.notifiesUsers) {
    await reportUnreachable(findUnexplainedOutages(newlyUnreachable, explanations), comparison, job);
    const keyRefusal = safe.nodes.flatMap(({ notes }) => notes).find(({ code }) => code === "key_in_use");
    await reportNewDrift(differences, { ...diff, push: explanations.push, failedChanges, keyRefusal }, cluster, job);
  }

  // This must follow the reports above, because posting them changes what `hasNotifiedUsers` returns.
  const newlyNotified = hasNotifiedUsers(cluster, job) ? newlyUnreachable : [];
  // The new list replaces the stored one, so it can't be written unless the stored one is known.
  const stored = alreadyNotified ?? (await readNotified());
  if (isDefaultBranch && stored) noteNotifiedNodes(cluster, [...new Set([...stored, ...newlyNotified])], job);
}

/** Checks whether this job has delivered a notice. That of a failed or blocked sync lists unreachable nodes too. */
function hasNotifiedUsers(cluster: Cluster, { publisher }: Job): boolean {
  const hasFailedPost = publisher.problems.length > 0;
  return publisher.notifiedClusters.has(cluster.name) && !hasFailedPost;
}

const noExplanations: Explanations = { conflicts: [], changes: new Map(), pulls: new Map() };

const namesOf = (nodes: readonly SafeNodeDiff[]) => nodes.map(({ name }) => name);

/** Lists the nodes that the diff left out. They may still have any problem that was reported earlier. */
function listUnselected(selected: readonly SafeNodeDiff[], { nodes }: Cluster): readonly string[] {
  const selectedNames = new Set<string>(namesOf(selected));
  return nodes.map(({ name }) => name).filter((name) => !selectedNames.has(name));
}

/** Checks whether a node may be unreachable. A node whose config doesn't render may not have been contacted. */
const mayBeUnreachable = (node: SafeNodeDiff) => isMissing(node) || node.kind === "invalid";

/** Resolves the drift report and the push's check, as far as the nodes allow. */
async function resolveDrift(
  nodes: readonly SafeNodeDiff[],
  unselected: readonly string[],
  comparison: Comparison,
  job: Job,
): Promise<void> {
  const { cluster } = comparison;
  const { publisher, repository } = job;

  // Without a body, the problem is resolved, unless it is about one of the `nodes` that still don't match.
  const resolution = {
    ...driftProblem(cluster),
    nodes: [...namesOf(nodes.filter((node) => !isMatch(node))), ...unselected],
    body: undefined,
  };
  await postProblem(resolution, publisher)(repository.github, repository);
  // Unlike `isMatch`, `isSettled` also accepts a worker that the settings allow to be off.
  if (unselected.length === 0 && nodes.every(isSettled)) await resolvePushCheck(comparison, job);
}

/** Keeps `reportTask` from reporting a failure, such as a broken template, that a blocked push has already reported. */
async function markNotifiedIfPushIsBlocked({ cluster, sha }: Comparison, job: Job): Promise<void> {
  const { push } = await readSyncState(cluster, sha, job);
  if (push?.state === "blocked") job.publisher.notifiedClusters.add(cluster.name);
}

/**
 * Returns the unreachable nodes that users were already notified about.
 *
 * The dashboard stores this list, because the journal is unavailable when the only control plane node is down, and no
 * longer applies after `abort`.
 */
async function listNotifiedNodes(
  unreachable: readonly string[],
  cluster: Cluster,
  { repository }: Job,
): Promise<readonly string[]> {
  if (unreachable.length === 0 || !cluster.dashboard) return [];

  const body = await readDashboard(repository.github, cluster.name, repository);
  return unreachable.filter((name) => wasNotifiedAbout(name, body));
}

function driftProblem(cluster: Cluster) {
  return {
    cluster,
    key: cluster.name,
    title: `Drift in ${cluster.name}`,
    closingMessage: "These nodes match the repository again.",
  };
}

/** Marks the check of a failed or unapproved push as resolved, regardless of how its change reached the nodes. */
async function resolvePushCheck({ cluster, sha }: Comparison, job: Job): Promise<void> {
  const { publisher, repository } = job;
  if (cluster.onMerge === "plan") return;

  const state = await readSyncState(cluster, sha, job);
  const { push } = state;
  if (!push || !resolvesWhenInSync(state)) return;

  const summary = `See ${link("the drift check", publisher.links.runUrl)}.`;
  await showRemark(repository.github, { cluster, sha: push.sha, state: "resolved", summary }, repository);
}

/** Posts the drift report for abandoned trials, and for differences that no notice or pending sync covers. */
async function reportNewDrift(
  differences: readonly Difference[],
  {
    issue: diffText,
    push,
    failedChanges,
    keyRefusal,
  }: Pick<PlannedDiff, "issue"> & Pick<Explanations, "push"> & Pick<DriftReport, "failedChanges" | "keyRefusal">,
  cluster: Cluster,
  { publisher }: Job,
): Promise<void> {
  if (differences.length === 0) return;

  // A trial is an unmerged pull request that was applied to nodes. It becomes drift when the pull request is closed.
  const newDifferences = differences.filter((one) => ("trial" in one ? one.status === "abandoned" : one.isNews));
  const differing = [...new Set(newDifferences.map(({ node }) => node))];
  if (differing.length === 0)
    return publisher.log.info(
      "No new drift: all differences from Git are explained by a sync, a user's decision or a reported failure",
    );

  const stuckPush = push?.state === "asks" || push?.state === "blocked" ? push.name : undefined;
  const abandoned = groupDifferences(newDifferences).flatMap(({ first, nodes }) =>
    "trial" in first ? { ...first.trial, nodes } : [],
  );
  const requesters = abandoned.map(({ requester }) => requester);
  // A stuck push has sent its own notice, but not to the requesters of trials.
  const wasNotifiedByPush = stuckPush && abandoned.length === 0;
  const people = wasNotifiedByPush ? [] : await publisher.usersToMention(requesters);
  const diff = publisher.isPublished ? undefined : diffText; // left out where anyone can read the report
  const report = { nodes: differing, abandoned, people, stuckPush, keyRefusal, failedChanges, diff };
  // A new incident ID gets a new comment, so the requester of each newly abandoned trial is notified.
  const incident = abandoned.map(({ pullRequest }) => pullRequest).join() || undefined;
  const body = renderDrift(report, { ...aboutCluster(cluster), ...publisher.links });
  const posted = await publisher.post(
    postProblem({ ...driftProblem(cluster), nodes: differing, body, incident }, publisher),
  );
  if (posted?.url) publisher.log.info(`Drift: ${posted.url}`);
}

/** Separates manual changes from changes in Git, as a sync does, and looks up the pull requests of the trials. */
async function readExplanations(
  { result }: PlannedDiff,
  { cluster, sha }: Comparison,
  job: Job,
): Promise<Explanations> {
  const { repository } = job;
  const explanations = compareWithRecord(result.configs, await readSyncState(cluster, sha, job), {
    cluster,
    now: Date.now(),
  });

  const pulls = new Map<number, "trial" | "abandoned">();
  for (const number of new Set(explanations.conflicts.flatMap(({ trial }) => trial?.pullRequest ?? []))) {
    const { open, defaultSince: mergedAt } = await readThread(repository.github, number, repository);
    if (!mergedAt) pulls.set(number, open ? "trial" : "abandoned");
  }
  return { ...explanations, pulls, upgraded: namesOf(result.safe.nodes.filter(lacksOnlyInstaller)) };
}

/** Reports unreachable nodes. Plans a sync first, because only that plan shows whether the cluster is available. */
async function reportUnreachable(nodes: readonly string[], { cluster, sha }: Comparison, job: Job): Promise<void> {
  const { connector, publisher, repository } = job;
  if (nodes.length === 0) return;

  const history = openMergeHistory(cluster, repository, publisher);
  const branch = { cluster, sha, history, readReport: lookUpReports(), signal: repository.signal };
  const plan = await withMergeContext(branch, connector, planSync).catch(ignoreUserError);
  // The notice must describe one observation, and a node may have recovered since the diff.
  const unreachable = plan ? listUnreachable(plan) : nodes;
  const stillUnreachable = nodes.filter((name) => unreachable.includes(name));
  if (stillUnreachable.length === 0) return;

  const availability = plan && beforeChanges(plan, cluster).service;
  const notice = describeUnreachableNodes(stillUnreachable, cluster, availability ?? { kind: "unknown" });
  const incident = shortList(stillUnreachable, 10);
  await tell({ ...clusterMessage(notice, cluster, job), incident, nodes: stillUnreachable }, publisher);
}

/** Resolves the notice about unreachable nodes and its alert, unless the notice on GitHub lists an unselected node. */
async function resolveUnreachableNotice(unselected: readonly string[], cluster: Cluster, job: Job): Promise<void> {
  const { publisher, repository } = job;
  const notice = describeUnreachableNodes([], cluster, { kind: "unknown" });
  if (unselected.length > 0) {
    const problem = problemOf(notice, [cluster]);
    const resolution = { ...problem, nodes: unselected, body: undefined, closingMessage: notice.title };
    const { action } = await postProblem(resolution, publisher)(repository.github, repository);
    if (action !== "closed") return;
  }
  await tell({ ...clusterMessage(notice, cluster, job), incident: "" }, publisher);
}

function clusterMessage(notice: Notice, cluster: Cluster, { publisher }: Job) {
  return { notice: { ...notice, url: publisher.links.runUrl }, audience: { people: [] }, clusters: [cluster] };
}

/** Compares the clusters that a job has changed with the default branch, for their dashboards. */
export async function compareAgain(job: Job): Promise<void> {
  const { connector, inputs, publisher, repository } = job;
  const { sha } = await readDefaultBranch(repository.github, repository);
  const selection = await selectDefaultBranch(sha, repository);

  const { usedClusters } = connector;
  for (const cluster of selection.clusters.filter(({ name, dashboard }) => dashboard && usedClusters.has(name))) {
    const request = { ...selection, cluster, seeksDrift: true };
    try {
      const diff = presentDiff(await diffCluster(request, repository, connector, publisher.log), inputs, publisher);
      await reportDrift(diff, { ...selection.target, cluster, notifiesUsers: false }, job);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      noteFailedDiff(cluster, error, job);
    }
  }
}
