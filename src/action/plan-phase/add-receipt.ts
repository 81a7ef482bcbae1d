import type { JobSetting } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { absentCode } from "../../diff/note-absent.ts";
import type { SafeNodeDiff, SafePlan } from "../../diff/redaction/redacted.ts";
import { formatReceipt, jobsId, listShown, openSigner } from "../../operations/on-merge/signatures.ts";
import { isInvalid } from "../../report/plan/plan-facts.ts";
import { isCutOff } from "../../report/text/pack-pieces.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Target } from "../job/repository.ts";
import type { ClusterDiff } from "./present-diff.ts";

/**
 * Adds a receipt to a diff's check run, provided that the diff shows every node's changes.
 *
 * A receipt is a signed list of the changes that reviewers were shown. Merging approves only those changes.
 */
export function addReceipt(
  diff: ClusterDiff,
  target: Target,
  jobs: readonly JobSetting[],
  writeIds: readonly string[] = [],
): ClusterDiff {
  const { pullRequest, sha: headSha } = target;
  if (diff.kind !== "planned" || pullRequest === undefined) return diff;

  const { safe, configs } = diff.result;
  const isComplete = findUncompared(safe).length === 0 && diff.showsDetails && !isCutOff([diff.summary]);
  if (!isComplete) return diff;

  const signer = openSigner(configs);
  if (!signer) return diff;

  const subject = { cluster: safe.cluster, pullRequest, headSha };
  const shown = { at: Date.now(), ids: [...listShown(configs, signer), ...writeIds, jobsId(jobs, signer)] };
  const receipt = formatReceipt(shown, subject, signer);
  return { ...diff, check: { ...diff.check, summary: `${diff.check.summary}\n${receipt}` } };
}

/** Returns the default branch's Jobs with the pull request's changes to their manifests, as shown in the plan. */
export function readMergedJobs(
  jobs: readonly JobSetting[],
  { files, changedPaths }: { readonly files: RepositoryFiles; readonly changedPaths: readonly string[] },
  signal: AbortSignal,
): Promise<readonly JobSetting[]> {
  const withChange = async (job: JobSetting) => ({
    ...job,
    text: await files.read(job.file, { signal }).catch(ignoreUserError),
  });
  return Promise.all(jobs.map((job) => (changedPaths.includes(job.file) ? withChange(job) : job)));
}

/**
 * Lists the nodes whose changes a plan doesn't show reliably: invalid, unreachable or withheld ones.
 *
 * An absent worker doesn't count: the merge approves nothing for it, and the sync leaves it out.
 */
export function findUncompared({ nodes }: SafePlan): SafePlan["nodes"] {
  const isUnseen = ({ kind, notes }: SafeNodeDiff) =>
    kind === "unreachable" && !notes.some(({ code }) => code === absentCode);
  return nodes.filter((node) => isInvalid(node) || isUnseen(node) || node.kind === "withheld");
}
