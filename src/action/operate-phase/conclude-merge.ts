/** A command can finish the sync of a push or a merge. The outcome is then recorded just as in the sync workflow. */

import { syncsAll } from "../../chatops/command-table.ts";
import { concludeCommand, concludeSync } from "../../operations/on-merge/on-merge.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { lookUpReports } from "../command/cluster-reports.ts";
import { openMergeHistory, withMergeContext } from "../command/merge-history.ts";
import { removeMergeNotice } from "../command/post-merge-notice.ts";
import type { Job } from "../job/open-job.ts";
import type { OperateOutcome } from "./report-outcome.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

/** Records the outcome of the sync. If recording fails, the next scheduled run records the outcome. */
export async function concludeMerge(
  { progress, origin }: OperateOutcome,
  { cluster, command, context }: VerifiedOperation,
  { connector, publisher, repository }: Job,
): Promise<void> {
  if (progress === undefined) return;

  // Either `continue` has resumed the push's own sync, or a separate `sync` command may have applied the same changes.
  const pushOrigin = origin?.kind === "command" ? undefined : origin;
  const isSuccessfulSync = progress.state === "succeeded" && /^sync\b/.test(progress.command);
  const mayHaveSynced = isSuccessfulSync && cluster.onMerge !== "plan";
  if (!pushOrigin && !mayHaveSynced) return;

  await publisher.post(async () => {
    const history = openMergeHistory(cluster, repository, publisher);
    const { settingsSha: sha, isMerged } = await context.target();
    const branch = { cluster, history, sha, readReport: lookUpReports(), signal: repository.signal };
    await withMergeContext(branch, connector, async (opened) => {
      if (pushOrigin) await concludeSync({ origin: pushOrigin, resumes: progress.id }, progress, opened);
      else await concludeCommand(opened).catch(ignoreUserError);
    });

    // A full sync on a merged pull request also settles the dashboard's notice, unless a newer push may have posted it.
    const hasSyncedAll = mayHaveSynced && isMerged && syncsAll(command);
    if (hasSyncedAll && (await history.readHead()) === progress.revision) {
      await removeMergeNotice(undefined, cluster, publisher);
    }
  });
}
