import { clusterAt } from "../../desired/layouts/discover-nodes.ts";
import { errorsFirst, type GateFinding } from "../../health/gate.ts";
import { isUpgraderConflict } from "../../health/gates/gate-upgraders.ts";
import { ignoreUserError, isAboutFiles } from "../../shared/errors.ts";
import type { OperationPlan, OperationSpec } from "../engine/planning/operation-spec.ts";
import { requireLookups } from "../engine/planning/require-lookups.ts";
import { prepareOperation } from "../operate.ts";
import { recordedCommand } from "../recorded-command.ts";
import { obstacleOf } from "../rules/obstacles.ts";
import type { OnMergeContext, Recipient } from "./merge-ports.ts";

/** Plans a sync at the context's commit. Manual changes are only warnings, because callers require confirmation. */
export async function planSync(context: OnMergeContext, commandText = "sync"): Promise<OperationPlan> {
  const plan = await planAt(context, commandText, { isUnattended: true });
  return { ...plan, findings: errorsFirst(plan.findings.map(asUnattended)) };
}

/** Checks whether a command could be planned differently: it repairs or refuses where an automatic sync waits. */
export function differsFromCommand({ findings }: OperationPlan): boolean {
  return findings.some(obstacleOf);
}

/**
 * Plans the `sync` command that a notice offers instead of an automatic sync.
 *
 * @returns undefined if its plan is the same, or can't be made. The command then still stops for any surprise.
 */
export async function planCommand(automatic: OperationPlan, { pull }: Recipient, context: OnMergeContext) {
  // Without a reviewer, the command also looks for changes that its pull request doesn't make.
  if (!differsFromCommand(automatic) && context.cluster.approvals.change !== "none") return undefined;

  const readPullRequest = async () => pull && context.history.readSources(pull.number);
  return planAt(context, "sync", { isUnattended: false, readPullRequest }).catch(ignoreUserError);
}

async function planAt(
  { cluster, history, ports, sha, signal }: OnMergeContext,
  commandText: string,
  { isUnattended, readPullRequest }: { readonly isUnattended: boolean } & Pick<OperationSpec, "readPullRequest">,
): Promise<OperationPlan> {
  const files = history.filesAt(sha);
  const command = recordedCommand({ command: commandText });
  const spec = { cluster: await clusterAt(cluster, files, { signal }), files, command, commandText, requester: "" };
  return requireLookups({ ...ports, isUnattended }, (watched) =>
    prepareOperation({ ...spec, isReviewed: true, readPullRequest }, watched, { signal }),
  );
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
