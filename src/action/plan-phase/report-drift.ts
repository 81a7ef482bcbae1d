/** A live diff of the default branch says whether the nodes match Git. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { readDashboard } from "../../adapters/github/dashboard-issue.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { SafeNodeDiff } from "../../diff/redaction/redacted.ts";
import type { Service } from "../../health/judge-service.ts";
import { compareStates } from "../../operations/on-merge/compare-states.ts";
import { planSync } from "../../operations/on-merge/plan-sync.ts";
import { aboutCluster } from "../../report/complete-hint.ts";
import { isTold } from "../../report/dashboard/render-dashboard.ts";
import { describeSilence, renderDrift } from "../../report/notice/describe-drift.ts";
import { beforeChanges } from "../../report/notice/read-aftermath.ts";
import { hasDrifted, isMatch, isMissing, isSettled } from "../../report/plan/plan-facts.ts";
import { pendingOperation } from "../../report/sync-state.ts";
import { link } from "../../report/text/markdown.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { givenReports } from "../command/cluster-reports.ts";
import { openMergeHistory, withMergeContext } from "../command/merge-history.ts";
import { readSyncState } from "../command/read-sync-state.ts";
import { showRemark } from "../command/sync-check.ts";
import { noteDiff, noteFailedDiff, noteTold } from "../dashboard/note-news.ts";
import type { Job } from "../job/open-job.ts";
import { postProblem } from "../job/post-problem.ts";
import { tell } from "../job/tell.ts";
import { diffCluster } from "./diff-cluster.ts";
import { type Deviations, findUnexplained } from "./judge-drift.ts";
import { type ClusterDiff, presentDiff } from "./present-diff.ts";

interface Comparison {
  readonly cluster: Cluster;
  readonly sha: string;
  /** It is the scheduled one. After any other, a person is looking, or gets the notice of a sync. */
  readonly callsPerson: boolean;
}

type PlannedDiff = Extract<ClusterDiff, { readonly kind: "planned" }>;

/** Shows the diff on the dashboard, ends the problems that it disproves, and reports what nothing explains. */
export async function reportDrift(diff: ClusterDiff, comparison: Comparison, job: Job): Promise<void> {
  const { cluster, callsPerson } = comparison;
  const { publisher } = job;
  if (callsPerson && diff.failure) await excuseFailure(comparison, job).catch(ignoreUserError);
  if (diff.kind === "failed") return noteFailedDiff(cluster, diff.error, job);

  const { safe } = diff.result;
  if (safe.mode === "offline") return;
  if (diff.showsDetails) noteDiff(cluster, safe, diff.drift, job);

  // Not every job that compares may write issues and checks.
  await endProblems(safe.nodes, comparison, job).catch(ignoreUserError);

  const silent = namesOf(safe.nodes.filter(isMissing));
  const told = await listTold(namesOf(safe.nodes.filter(mayBeSilent)), cluster, job);
  const found = {
    differing: namesOf(safe.nodes.filter(hasDrifted)),
    silent: silent.filter((name) => !told.includes(name)),
  };
  if (callsPerson && found.differing.length + found.silent.length > 0) await reportNews(found, diff, comparison, job);

  // The notice of a failed or blocked sync tells of the silent nodes too.
  const hasCalled = publisher.called.has(cluster.name) && publisher.problems.length === 0;
  noteTold(cluster, hasCalled ? [...told, ...found.silent] : told, job);
}

const namesOf = (nodes: readonly SafeNodeDiff[]) => nodes.map(({ name }) => name);

/** A node whose config doesn't render may not have been asked. */
const mayBeSilent = (node: SafeNodeDiff) => isMissing(node) || node.kind === "invalid";

async function endProblems(nodes: readonly SafeNodeDiff[], comparison: Comparison, job: Job): Promise<void> {
  const { cluster } = comparison;
  const { publisher, repository } = job;
  if (!nodes.some(mayBeSilent)) await tellOfSilence([], cluster, undefined, job);

  const end = { ...driftProblem(cluster), nodes: namesOf(nodes.filter((node) => !isMatch(node))), body: undefined };
  await postProblem(end, publisher)(repository.github, repository);
  if (nodes.every(isSettled)) await settlePush(comparison, job);
}

/** A push that breaks a template has called a person already, so the nightly run only turns red. */
async function excuseFailure({ cluster, sha }: Comparison, job: Job): Promise<void> {
  const { push } = await readSyncState(cluster, sha, job);
  if (push?.state === "blocked") job.publisher.called.add(cluster.name);
}

/** The dashboard remembers them, because the journal is gone with the only control plane node, and void after `abort`. */
async function listTold(silent: readonly string[], cluster: Cluster, { repository }: Job): Promise<readonly string[]> {
  if (silent.length === 0 || !cluster.dashboard) return [];

  const body = await readDashboard(repository.github, cluster.name, repository).catch(ignoreUserError);
  return silent.filter((name) => isTold(name, body ?? ""));
}

function driftProblem(cluster: Cluster) {
  return {
    cluster,
    key: cluster.name,
    title: `Drift in ${cluster.name}`,
    farewell: "These nodes match the repository again.",
  };
}

/** A push that has asked or failed is settled, however the nodes have got its change. */
async function settlePush({ cluster, sha }: Comparison, job: Job): Promise<void> {
  const { publisher, repository } = job;
  if (cluster.onMerge === "plan") return;

  const { push, lock } = await readSyncState(cluster, sha, job);
  // An operation can fail after its last node has got the change.
  const isIdle = lock?.kind === "free" && (lock.record === undefined || lock.record.givenUpBy !== undefined);
  if (!isIdle || (push?.state !== "asks" && push?.state !== "failed")) return;

  const summary = `See ${link("the comparison", publisher.links.runUrl)}.`;
  await showRemark(repository.github, { cluster, sha: push.sha, state: "resolved", summary }, repository);
}

async function reportNews(found: Deviations, diff: PlannedDiff, comparison: Comparison, job: Job): Promise<void> {
  const { cluster } = comparison;
  const { publisher } = job;
  const known = await readExplanations(comparison, job).catch(ignoreUserError);
  const { differing, silent } = known ? findUnexplained(found, known) : found;

  if (silent.length > 0) await tellOfSilence(silent, cluster, known?.service, job);
  if (differing.length === 0)
    return publisher.log.info("A sync or a reported failure explains any difference from Git");

  const stuckPush = known?.push?.state === "asks" || known?.push?.state === "blocked" ? known.push.name : undefined;
  const people = stuckPush ? [] : await publisher.whomToCall();
  const report = { nodes: differing, people, stuckPush, diff: publisher.isPublished ? undefined : diff.issue };
  const body = renderDrift(report, { ...aboutCluster(cluster), ...publisher.links });
  const posted = await publisher.post(postProblem({ ...driftProblem(cluster), nodes: differing, body }, publisher));
  if (posted?.url) publisher.log.info(`Drift: ${posted.url}`);
}

/** Plans the sync, to tell a change by hand from one in Git as the sync itself does. */
async function readExplanations({ cluster, sha }: Comparison, job: Job) {
  const { connector, publisher, repository } = job;
  const state = await readSyncState(cluster, sha, job);
  const operation = pendingOperation(state, { cluster, now: Date.now() });

  const history = openMergeHistory(cluster, repository, publisher);
  const branch = { cluster, sha, history, readReport: givenReports(), signal: repository.signal };
  return withMergeContext(branch, connector, async (context) => {
    const plan = await planSync(context);
    const stored = state.lock && cluster.onMerge === "sync" ? await context.lock.readMerges(context) : undefined;
    const { conflicts } = compareStates(plan, stored?.applied);
    return { push: state.push, operation, conflicts, service: beforeChanges(plan, cluster).service };
  });
}

async function tellOfSilence(
  nodes: readonly string[],
  cluster: Cluster,
  service: Service | undefined,
  { publisher }: Job,
) {
  const notice = { ...describeSilence(nodes, cluster, service ?? { kind: "unknown" }), url: publisher.links.runUrl };
  const incident = shortList(nodes, 10);
  await tell({ notice, audience: { people: [] }, incident, clusters: [cluster] }, publisher);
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
      noteFailedDiff(cluster, error, job);
    }
  }
}
