/** Detects that `continue` would apply a commit that the default branch has left behind, for example with a revert. */

import { listPushes } from "../../adapters/github/merges.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { appliesDesiredState } from "../../operations/applies-desired-state.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import type { DefaultBranchState } from "../../report/sync-state.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { branchOf, type JobRepository } from "../job/repository.ts";
import { compareWithDefaultBranch } from "./refuse-outdated.ts";

export type StartedOperation = Pick<OperationRecord, "command" | "revision" | "startedAt">;

/** The time limit for the check, so that an outage of GitHub can't hold up a repair or a report. */
const timeoutMs = 30_000;

/**
 * Checks whether the default branch has changed the cluster's files since an operation began, and now differs from
 * the operation's revision. `sha` is the head of the default branch, which the run must be on.
 *
 * For example, a sync of the open pull request #12 has paused. The result is `unchanged` while #12 is open, and also
 * after #12 is merged. It is `changed` once #12 is reverted, although the files are then the same as at the start.
 *
 * A command that applies nothing from Git, such as `reboot`, always gets `unchanged`. A failed read gives `unknown`.
 */
export async function checkDefaultBranch(
  operation: StartedOperation,
  { cluster, sha }: { readonly cluster: Cluster; readonly sha: string },
  repository: JobRepository,
): Promise<DefaultBranchState> {
  const timeout = AbortSignal.timeout(timeoutMs);
  const signal = AbortSignal.any([repository.signal, timeout]);
  try {
    if (operation.revision === sha || !appliesDesiredState(operation)) return { kind: "unchanged" };
    return await findChange(operation, cluster, sha, { ...repository, signal });
  } catch (error) {
    if (error instanceof UserError) return { kind: "unknown", reason: error.message };
    if (timeout.aborted) return { kind: "unknown", reason: `GitHub didn't respond within ${timeoutMs / 1000} seconds` };
    throw error;
  }
}

async function findChange(
  { revision, startedAt }: StartedOperation,
  cluster: Cluster,
  sha: string,
  repository: JobRepository,
): Promise<DefaultBranchState> {
  const { paths, listDifferences } = await compareWithDefaultBranch(cluster, sha, repository);
  // GitHub may not have the revision of an operation from the CLI. In that case, the pushes alone decide.
  const differences = await listDifferences(revision).catch(ignoreUserError);
  if (differences?.length === 0) return { kind: "unchanged" };

  // A push's time has no milliseconds, so a push in the same second counts as later.
  const isBeforeStart = (time: number) => time + 1000 <= startedAt;
  const search = { name: branchOf(repository.run), sha, paths, warn: () => undefined };
  const pushes = listPushes(repository.github, search, repository);
  let next = await pushes.next();
  for (; !next.done; next = await pushes.next()) {
    const { at, before, sha: pushed } = next.value;
    if (isBeforeStart(at)) return { kind: "unchanged" };
    // The push may only have changed the settings or a README.
    if (before === undefined || (await listDifferences(before)).length > 0) return { kind: "changed", sha: pushed };
  }

  const searchedSince = next.value;
  if (searchedSince !== undefined && isBeforeStart(searchedSince)) return { kind: "unchanged" };
  return { kind: "unknown", reason: "GitHub didn't list all pushes since the operation began" };
}
