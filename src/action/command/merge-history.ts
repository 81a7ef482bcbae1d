/** Connects the on-merge journey to GitHub. */

import { listCheckSummaries, recordCheckRun } from "../../adapters/github/check-run.ts";
import { readBranchHead, readDefaultBranch } from "../../adapters/github/commits.ts";
import { listMerges } from "../../adapters/github/merges.ts";
import { hasHiddenComment, listOwnComments } from "../../adapters/github/own-comments.ts";
import { connectPeople } from "../../adapters/github/people.ts";
import { readPullRequest } from "../../adapters/github/pull-request.ts";
import { appendToComment } from "../../adapters/github/sticky-comment.ts";
import { authorizeCommand, resolvePermissions } from "../../chatops/authorize-command.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { Merge, MergeHistory, MergeOutcome, OnMergeContext } from "../../on-merge/merge-ports.ts";
import { watchedPaths } from "../../on-merge/watched-paths.ts";
import type { ClusterSigner } from "../../operations/ports/cluster-signer.ts";
import { isAboutFiles } from "../../shared/errors.ts";
import { memoize } from "../../shared/memoize.ts";
import type { Connector } from "../job/connector.ts";
import type { Publisher } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";
import { postMergeNotice } from "./post-merge-notice.ts";
import { limitedLine, openLeftOut } from "./signed-left-out.ts";
import { hasSignedOutcome, outcomeLine, signOutcome } from "./signed-outcome.ts";
import { openSoaks } from "./signed-soak.ts";
import { verifyRun } from "./verify-command.ts";

/**
 * Reads the default branch and its settings, and checks that this run is a first attempt on that branch.
 *
 * @throws UserError `rerun_refused`, `ref_refused`, or for invalid settings
 */
export async function readBranch({ github, run, settingsAt, signal }: JobRepository) {
  const branch = await readDefaultBranch(github, { signal });
  verifyRun(run, branch);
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

const checks = {
  succeeded: { conclusion: "success", title: "The nodes match the default branch" },
  "not-active": { conclusion: "neutral", title: "Applied, but not all changes are active yet" },
  partial: { conclusion: "neutral", title: "Some workers were left out" },
  asked: { conclusion: "neutral", title: "The merge didn't approve the sync" },
  failed: { conclusion: "failure", title: "The sync failed" },
  cancelled: { conclusion: "cancelled", title: "The sync was stopped" },
  superseded: { conclusion: "neutral", title: "Part of a later merge" },
} as const satisfies Record<MergeOutcome, unknown>;

/**
 * Gives access to the merges that affect a cluster, with their plan comments and outcomes.
 *
 * The run must be on the default branch. An outcome is a signed line in a check run.
 * The plan comment gets it too, because GitHub deletes old check runs.
 */
export function openMergeHistory(
  cluster: Cluster,
  repository: JobRepository,
  publisher: Publisher,
  signer: ClusterSigner,
): MergeHistory {
  const { github, teams, filesAt, run, signal } = repository;
  const checkOf = ({ headSha }: Merge) => ({ name: `talos sync / ${cluster.name}`, sha: headSha });
  const planOf = ({ number }: Pick<Merge, "number">) => ({ number, key: `plan ${cluster.name}` });
  const listChanging = (pathsAt: PathsAt) =>
    memoize((sha) => replayable(readMerges(sha, pathsAt, repository, publisher)));
  const listFrom = listChanging((sha) => watchedPaths(cluster, filesAt(sha), repository.settingsPath));
  const listAllFrom = listChanging(async () => ["."]);
  const leftOut = openLeftOut(cluster, repository, publisher, signer);

  return {
    ...openSoaks(cluster.name, repository, publisher, signer),
    filesAt,
    list: (sha) => listFrom(sha)(),
    listAll: (sha) => listAllFrom(sha)(),
    expectsSync: (merge) => expectsSync(merge, cluster, repository),
    async hasOutcome(merge) {
      const isSigned = (text: string) => hasSignedOutcome(text, { ...merge, cluster: cluster.name }, signer);
      if ((await listCheckSummaries(github, checkOf(merge), { signal })).some(isSigned)) return true;
      return (await listOwnComments(github, planOf(merge), { signal })).some(({ body }) => isSigned(body));
    },
    async saveOutcome(merge, outcome) {
      const abortable = { signal: publisher.finalSignal() };
      const line = signOutcome({ ...merge, cluster: cluster.name }, signer);
      if (outcome !== "superseded") {
        await leftOut.remove(merge);
        await appendToComment(github, planOf(merge), line, abortable);
      }

      const summary = `See the comments on #${merge.number}.${line}`;
      await recordCheckRun(github, { ...checkOf(merge), ...checks[outcome], summary }, abortable);
    },
    readLeftOut: leftOut.read,
    async saveLeftOut(merge, names) {
      const abortable = { signal: publisher.finalSignal() };
      // In this order, a kill can only end the approval.
      await appendToComment(github, planOf(merge), limitedLine, abortable);
      await leftOut.replace(merge, names);

      const summary = `See the comments on #${merge.number}.`;
      await recordCheckRun(github, { ...checkOf(merge), ...checks.partial, summary }, abortable);
    },
    async readPlanComment(merge) {
      const comments = await listOwnComments(github, planOf(merge), { signal });
      if (comments.length === 0) return undefined;

      const isTouched = comments.some(({ createdAt, updatedAt }) => createdAt !== updatedAt);
      // The list was signed while the plan was unedited.
      const isLimited = isTouched && (await leftOut.read(merge)) !== undefined;
      const bodies = comments.toSorted((a, b) => a.part - b.part).map(({ body }) => body);
      return {
        parts: bodies.map((body) => body.slice(body.indexOf("-->") + 3).replace(limitedLine, "")),
        postedAt: Math.max(...comments.map(({ createdAt }) => Date.parse(createdAt))),
        isEdited: (isTouched && !isLimited) || bodies.some((body) => outcomeLine.test(body)),
      };
    },
    async isPlanHidden(merge) {
      return hasHiddenComment(github, await listOwnComments(github, planOf(merge), { signal }), { signal });
    },
    readSettings: (sha) => filesAt(sha).read(repository.settingsPath, { signal }),
    async readHead(number) {
      const pull = number === undefined ? undefined : await readPullRequest(github, number, { signal });
      if (pull && !pull.merged) return pull.open && !pull.fork ? pull.headSha : undefined;
      return readBranchHead(github, run.ref.replace("refs/heads/", ""), { signal });
    },
    async mayRun(person, command) {
      const rights = await resolvePermissions(cluster.permissions, person, connectPeople(github, { teams }), {
        signal,
      });
      return authorizeCommand(command, cluster, rights).kind === "allowed";
    },
    notify: (pull, notice, plan) => postMergeNotice({ cluster, pull, notice, plan, signer }, repository, publisher),
  };
}

type PathsAt = (sha: string) => Promise<readonly string[]>;

async function* readMerges(sha: string, pathsAt: PathsAt, { github, signal }: JobRepository, { log }: Publisher) {
  const paths = await pathsAt(sha);

  for await (const merge of listMerges(github, { sha, paths, warn: log.warn }, { signal })) {
    const { headSha, merged } = await readPullRequest(github, merge.number, { signal });
    if (merged) yield { ...merge, headSha, by: merged.by };
  }
}

async function expectsSync({ sha }: Merge, { name }: Cluster, { settingsAt }: JobRepository): Promise<boolean> {
  try {
    return (await settingsAt(sha)).clusters.some((cluster) => cluster.name === name && cluster.onMerge !== "plan");
  } catch (error) {
    if (isAboutFiles(error)) return false;
    throw error;
  }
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
