/** A command can finish the sync of a push or a merge. The outcome is then recorded just as in the sync workflow. */

import { concludeCommand, concludeSync } from "../../operations/on-merge/on-merge.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { givenReports } from "../command/cluster-reports.ts";
import { openMergeHistory, withMergeContext } from "../command/merge-history.ts";
import { removeMergeNotice } from "../command/post-merge-notice.ts";
import type { Job } from "../job/open-job.ts";
import type { OperateOutcome } from "./report-outcome.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

/** Records the outcome of the sync. If recording fails, the next scheduled run records the outcome. */
export async function concludeMerge(
  { progress, origin }: OperateOutcome,
  { cluster, context }: VerifiedOperation,
  { connector, publisher, repository }: Job,
): Promise<void> {
  const sync = origin && origin.kind !== "command" ? origin : undefined;
  const mayHaveSynced =
    progress?.state === "succeeded" && /^sync\b/.test(progress.command) && cluster.onMerge !== "plan";
  if (progress === undefined || !(sync || mayHaveSynced)) return;

  await publisher.post(async () => {
    const history = openMergeHistory(cluster, repository, publisher);
    const { settingsSha: sha } = await context.target();
    const branch = { cluster, history, sha, readReport: givenReports(), signal: repository.signal };
    await withMergeContext(branch, connector, async (opened) => {
      if (sync) return void (await concludeSync({ origin: sync, resumes: progress.id }, progress, opened));

      // The push's notice may still ask for the confirmation that this command has made unnecessary.
      const push = await concludeCommand(opened).catch(ignoreUserError);
      if (push) await removeMergeNotice(push.pull?.number, cluster, publisher);
    });
  });
}
