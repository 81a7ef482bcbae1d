/** Connects automatic sync (`operations/on-merge/`) to GitHub. */

import { listCheckRuns } from "../../adapters/github/check-run.ts";
import { awaitDefaultBranch, listPushers, readBranchHead } from "../../adapters/github/commits.ts";
import { readEnvironment } from "../../adapters/github/environment.ts";
import { listPushes } from "../../adapters/github/merges.ts";
import { actionsLogin } from "../../adapters/github/own-comments.ts";
import { connectPeople } from "../../adapters/github/people.ts";
import { listApprovingReviews } from "../../adapters/github/reviews.ts";
import { readThread } from "../../adapters/github/thread.ts";
import { authorizeCommand, resolvePermissions } from "../../chatops/authorize-command.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { watchedPaths } from "../../desired/layouts/watched-paths.ts";
import {
  checkedSha,
  type MergeHistory,
  type OnMergeContext,
  type Reviewers,
} from "../../operations/on-merge/merge-ports.ts";
import { memoize } from "../../shared/memoize.ts";
import type { Connector } from "../job/connector.ts";
import { planCheckName } from "../job/diff-names.ts";
import type { Publisher } from "../job/publisher.ts";
import { readMergedSources } from "../job/read-sources.ts";
import { branchOf, type JobRepository } from "../job/repository.ts";
import { environmentUnreadable } from "./approval-policy.ts";
import { postMergeNotice } from "./post-merge-notice.ts";
import { isOutcome, readShownState, showOutcome, syncCheckOf, withFailedChanges } from "./sync-check.ts";
import { verifyRun } from "./verify-command.ts";

/**
 * Reads the default branch and its settings, and checks that this run is a first attempt on that branch.
 *
 * @throws UserError `rerun_refused`, `ref_refused`, or for invalid settings
 */
export async function readBranch({ github, run, settingsAt, signal }: JobRepository) {
  const branch = await awaitDefaultBranch(github, run.sha, { signal });
  verifyRun(run, branch, "To sync the nodes, comment `/talos sync` on the dashboard or on a merged pull request.");
  return { ...branch, settings: await settingsAt(branch.sha) };
}

/** Opens the cluster for `work`, which gets the lock but nothing that can change a node. */
export function withMergeContext<T>(
  branch: Pick<OnMergeContext, "cluster" | "history" | "sha" | "readReport" | "signal">,
  connector: Connector,
  work: (context: OnMergeContext) => Promise<T>,
): Promise<T> {
  const files = branch.history.filesAt(branch.sha);
  return connector.withCluster(branch.cluster, files, ({ write: { lock }, ...ports }, { redactError }) =>
    work({ ...branch, lock, ports, redactError }),
  );
}

/** Gives access to the pushes and merges that affect a cluster. The run must be on the default branch. */
export function openMergeHistory(
  cluster: Cluster,
  repository: JobRepository,
  publisher: Publisher,
  { offersReview = false } = {},
): MergeHistory {
  const { github, teams, filesAt, run, signal } = repository;
  const syncCheck = syncCheckOf(cluster);
  // diff-event.ts posts this check, whose summary has the receipt of what reviewers saw.
  const planCheck = planCheckName(cluster.name);
  const listFrom = memoize((sha) => replayable(readPushes(sha, cluster, repository, publisher)));

  return {
    filesAt,
    readSources: (number) => readMergedSources(number, cluster, repository),
    list: (sha) => listFrom(sha)(),
    async showOutcome(push, state, offered) {
      const details = push.pull ? `the comments on #${push.pull.number}` : `[the run](${publisher.links.runUrl})`;
      const summary = withFailedChanges(`See ${details}. The check \`${planCheck}\` has the diff.`, offered, cluster);
      await showOutcome(
        github,
        { cluster, sha: checkedSha(push), state, summary },
        { signal: publisher.finalSignal() },
      );
    },
    async listOutcomes(sha) {
      const found = await listCheckRuns(github, { name: syncCheck, sha }, { signal });
      return found.flatMap(({ externalId, at, url }) =>
        isOutcome(externalId) ? [{ outcome: externalId, at, url }] : [],
      );
    },
    readShown: (push) => readShownState(github, cluster, push, { signal }),
    async listPlans({ headSha: sha }) {
      const found = await listCheckRuns(github, { name: planCheck, sha }, { signal });
      return found.map(({ summary }) => summary);
    },
    async listReviews({ number, headSha: sha }) {
      const reviews = await listApprovingReviews(github, { number, sha }, { signal });
      return reviews.map(({ by, at }) => ({ by, at: Date.parse(at) }));
    },
    async listPushers({ headRef: branch, headSha: sha }) {
      const pushers = await listPushers(github, { branch, sha }, { signal });
      // `undefined` stands for an unknown pusher. An incomplete history has at least one.
      if (pushers === undefined) return [undefined];

      // Any user with write access can push with a workflow's token, so such a pusher counts as unknown.
      return pushers.map((pusher) => (pusher && pusher.login !== actionsLogin ? pusher : undefined));
    },
    readReviewers: () => readReviewers(cluster, repository, publisher),
    async readHead(number) {
      const pull = number === undefined ? undefined : await readThread(github, number, { signal });
      const usesDefaultBranch = !pull || pull.defaultSince;
      if (usesDefaultBranch) return readBranchHead(github, branchOf(run), { signal });
      return pull.open && !pull.fork ? pull.headSha : undefined;
    },
    async mayRun(person, command) {
      const rights = await resolvePermissions(cluster.permissions, person, connectPeople(github, { teams }), {
        signal,
      });
      return authorizeCommand(command, cluster, rights).kind === "allowed";
    },
    notify: (to, notice, plan) => postMergeNotice({ cluster, to, notice, plan, offersReview }, repository, publisher),
  };
}

async function* readPushes(sha: string, cluster: Cluster, repository: JobRepository, { log }: Publisher) {
  const { github, filesAt, settingsPath, run, signal } = repository;
  const paths = await watchedPaths(cluster, filesAt(sha), settingsPath);
  yield* listPushes(github, { name: branchOf(run), sha, paths, warn: log.warn }, { signal });
}

async function readReviewers(
  { environment }: Cluster,
  repository: JobRepository,
  { log }: Publisher,
): Promise<Reviewers | undefined> {
  const { github, teams, signal } = repository;
  if (environment === undefined) return undefined;

  const protection = await readEnvironment(github, environment, { signal });
  if (protection.kind === "forbidden") throw environmentUnreadable(protection.reason);
  if (protection.kind === "missing") return undefined;

  // A workflow's own token can't read the members of a team.
  const readableTeams = teams ? protection.teams : [];
  if (readableTeams.length < protection.teams.length) {
    log.warn(`Members of ${protection.teams.join(", ")} can't approve a sync by merging. Add the secret TEAM_TOKEN.`);
  }

  const people = connectPeople(github, { teams });
  const includes: Reviewers["includes"] = async (person) => {
    if (protection.userIds.includes(person.id)) return true;
    for (const team of readableTeams) if (await people.isTeamMember(team, person, { signal })) return true;
    return false;
  };
  return { preventsSelfReview: protection.preventsSelfReview, includes };
}

/** Lets several loops iterate over one source from its start. Each item is read once. */
function replayable<T>(source: AsyncIterator<T>): () => AsyncIterable<T> {
  const results: Promise<IteratorResult<T>>[] = [];
  return async function* () {
    for (let index = 0; ; index++) {
      const next = results[index] ?? source.next();
      results[index] = next;

      const { done, value } = await next;
      if (done) return;
      yield value;
    }
  };
}
