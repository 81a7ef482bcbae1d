/** `continue` can finish the sync of a merge. That merge then gets its outcome, as it does from the sync workflow. */

import { concludeSync } from "../../operations/on-merge/on-merge.ts";
import { givenReports } from "../command/cluster-reports.ts";
import { openMergeHistory, withMergeContext } from "../command/merge-history.ts";
import type { Job } from "../job/open-job.ts";
import type { OperateOutcome } from "./report-outcome.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

/** Tells the merged pull request how its sync has ended. If that fails, the next scheduled run does it. */
export async function concludeMerge(
  { progress, origin }: OperateOutcome,
  { cluster, context }: VerifiedOperation,
  { connector, publisher, repository }: Job,
): Promise<void> {
  if (progress === undefined || origin === undefined || origin.kind === "command") return;

  await publisher.post(async () => {
    const history = openMergeHistory(cluster, repository, publisher);
    const { settingsSha: sha } = await context.target();
    const branch = { cluster, history, sha, readReport: givenReports(), signal: repository.signal };
    await withMergeContext(branch, connector, (opened) =>
      concludeSync({ origin, resumes: progress.id }, progress, opened),
    );
  });
}
