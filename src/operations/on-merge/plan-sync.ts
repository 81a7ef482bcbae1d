import { clusterAt } from "../../desired/layouts/discover-nodes.ts";
import { errorsFirst, type GateFinding } from "../../health/gate.ts";
import { isUpgraderConflict } from "../../health/gates/gate-upgraders.ts";
import { isAboutFiles } from "../../shared/errors.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { requireLookups } from "../engine/planning/require-lookups.ts";
import { prepareOperation } from "../operate.ts";
import { recordedCommand } from "../recorded-command.ts";
import type { OnMergeContext } from "./merge-ports.ts";

/** Plans a sync at the context's commit. Manual changes are only warnings, because callers require confirmation. */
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

/** Turns a conflict with another upgrade tool into an error, because no user is there to read the warning. */
function asUnattended(finding: GateFinding): GateFinding {
  return isUpgraderConflict(finding) ? { ...finding, severity: "error" } : finding;
}

/**
 * Like `planSync`, but returns undefined for a UserError other than an outage or a GitHub failure.
 *
 * Use this for commits other than the default branch's head, which may not render with the current settings.
 */
export async function tryPlanSync(context: OnMergeContext, commandText?: string): Promise<OperationPlan | undefined> {
  return planSync(context, commandText).catch((error: unknown) => {
    if (isAboutFiles(error)) return undefined;
    throw error;
  });
}
