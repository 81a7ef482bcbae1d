import { clusterAt } from "../../desired/layouts/discover-nodes.ts";
import { errorsFirst, type GateFinding } from "../../health/gate.ts";
import { isUpgraderConflict } from "../../health/gates/gate-upgraders.ts";
import { isAboutFiles } from "../../shared/errors.ts";
import { recordedCommand } from "../continue-operation.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { requireLookups } from "../engine/planning/require-lookups.ts";
import { prepareOperation } from "../operate.ts";
import type { OnMergeContext } from "./merge-ports.ts";

/** Plans a sync at the context's commit. Read-only. A change by hand is only a warning, because the sync then asks. */
export async function planSync(
  { cluster, history, ports, sha, signal }: OnMergeContext,
  commandText = "sync",
): Promise<OperationPlan> {
  const files = history.filesAt(sha);
  const command = recordedCommand({ command: commandText });
  const spec = { cluster: await clusterAt(cluster, files, { signal }), files, command, commandText, requester: "" };
  const plan = await requireLookups({ ...ports, isUnattended: true }, (watched) =>
    prepareOperation({ ...spec, isReviewed: true }, watched, { signal }),
  );
  return { ...plan, findings: errorsFirst(plan.findings.map(asUnattended)) };
}

/** Only a person who has read the warning may upgrade beside another upgrader. */
function asUnattended(finding: GateFinding): GateFinding {
  return isUpgraderConflict(finding) ? { ...finding, severity: "error" } : finding;
}

/**
 * Plans a sync, and returns undefined after any UserError but an outage or a failure of GitHub.
 *
 * Use it for commits other than the default branch's head. They may not render with today's settings.
 */
export async function tryPlanSync(context: OnMergeContext, commandText?: string): Promise<OperationPlan | undefined> {
  return planSync(context, commandText).catch((error: unknown) => {
    if (isAboutFiles(error)) return undefined;
    throw error;
  });
}
