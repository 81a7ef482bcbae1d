/** Plans the sync of a pull request's diff, to tell reviewers what it would do. Read-only. */

import { formatCommand } from "../../chatops/format-command.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { GateFinding } from "../../health/gate.ts";
import { isUpgraderConflict } from "../../health/gates/gate-upgraders.ts";
import { compareStates } from "../../operations/on-merge/compare-states.ts";
import { whyPlanNeedsConfirmation } from "../../operations/on-merge/decide-sync.ts";
import {
  type OperationPlan,
  type OperationSpec,
  type PreparePorts,
  prepareOperation,
} from "../../operations/operate.ts";
import type { LockState } from "../../operations/ports/cluster-lock.ts";
import { recordedCommand } from "../../operations/recorded-command.ts";
import { obstacleOf } from "../../operations/rules/obstacles.ts";
import { suspendedSince } from "../../operations/rules/suspension.ts";
import type { MergeState } from "../../operations/state/merge-schema.ts";
import { writeIds } from "../../operations/state/object-change.ts";
import { followsRunningVersion } from "../../plan/desire-for-running.ts";
import type { PlanResult } from "../../plan/plan-changes.ts";
import { withConsents, withPlanId } from "../../report/complete-hint.ts";
import type { SyncForecast } from "../../report/plan/compose-forecast.ts";
import { isBlocking } from "../../report/render-findings.ts";
import { UserError } from "../../shared/errors.ts";
import { listEarlier } from "../job/list-earlier.ts";
import type { Job } from "../job/open-job.ts";
import type { Selection } from "../job/repository.ts";
import { findUncompared } from "./add-receipt.ts";

export interface ForecastRequest extends Selection {
  readonly cluster: Cluster;
}

/** The time limit for a forecast. The diff is worth posting without one, especially if the cluster is unhealthy. */
const timeoutMs = 30_000;

/** Predicts what a sync of the diff would do, and what would block or delay it. It gives up after 30 seconds. */
export async function forecastSync(
  diff: PlanResult,
  { cluster, files, selectors, hasOthers, target }: ForecastRequest,
  job: Job,
): Promise<Safe<SyncForecast>> {
  const command = recordedCommand({ command: "sync" });
  const scopedCommand = hasOthers ? { ...command, cluster: cluster.name } : command;
  const commandText = formatCommand(scopedCommand);
  // `findUncompared` only lists a changed node if Talos would refuse its config.
  const blockers = findUncompared(diff.safe).map(
    ({ name, kind }) => `${name} is ${kind === "changed" ? "invalid" : kind}`,
  );
  const onMerge = predictOnMerge(cluster, target, { isIncomplete: blockers.length > 0 });
  const baseForecast = {
    command: commandText,
    onMerge,
    approver: describeApprover(cluster),
    blockers,
    delays: [],
    after: cluster.after,
    soakSeconds: cluster.soakSeconds,
  };
  if (blockers.length > 0) return diff.redactor.data(baseForecast);

  const canReuseDiff = !followsRunningVersion({ cluster, files, selectors, command: diff.plan.command });
  const defaultBranch = job.repository.filesAt(target.settingsSha);
  const spec = {
    cluster,
    files,
    defaultBranch,
    listEarlier: () => listEarlier(cluster, target.settingsSha, job.repository),
    command,
    commandText,
    requester: "",
    isReviewed: true,
    diff: canReuseDiff ? diff : undefined,
  };
  const planned = await planSync(spec, job, { isUnattended: onMerge === "sync" });
  for (const id of planned.writeIds ?? []) diff.redactor.allow(id);

  const forecast = { ...baseForecast, ...planned };
  // The planned command only differs if it needs a flag such as `--allow`. A merge can't give that consent.
  const needsConsent = planned.command !== undefined && planned.command !== commandText;
  if (needsConsent) forecast.onMerge = "plan";
  else if (onMerge === "sync" && planned.asksBecause) forecast.onMerge = "ask";
  return diff.redactor.data(forecast);
}

/** Predicts what merging does: `sync` starts automatically, `ask` requires confirmation, and `plan` starts nothing. */
function predictOnMerge(
  { onMerge, approvals }: Cluster,
  { otherBase }: Selection["target"],
  { isIncomplete }: { readonly isIncomplete: boolean },
): Cluster["onMerge"] {
  // Only merges into the default branch are synced.
  if (otherBase !== undefined) return "plan";
  // A merge can't approve an incomplete plan, which only matters if the cluster requires approval.
  if (onMerge === "sync" && isIncomplete && approvals.change !== "none") return "ask";
  return onMerge;
}

function describeApprover({ approvals, environment = "the environment" }: Cluster): string | undefined {
  const approvers = { environment: `a reviewer of ${environment}`, comment: "a second person", none: undefined };
  return approvers[approvals.change];
}

/** Plans the sync. `isUnattended` matters: an unhealthy node delays an automatic sync, but blocks a command. */
async function planSync(
  spec: OperationSpec,
  { connector, repository }: Job,
  { isUnattended }: Pick<PreparePorts, "isUnattended">,
): Promise<Partial<SyncForecast>> {
  const abortable = { signal: AbortSignal.any([repository.signal, AbortSignal.timeout(timeoutMs)]) };
  try {
    return await connector.withCluster(spec.cluster, spec.files, async ({ write: { lock }, ...ports }) => {
      const initialPlan = await prepareOperation(spec, { ...ports, isUnattended }, abortable);
      // Without Kubernetes, the lock can't be read. The gates report that.
      const lockState = initialPlan.observation.kubernetes.kind === "read" ? await lock.read(abortable) : undefined;
      const stored = lockState && spec.cluster.onMerge === "sync" ? await lock.readMerges(abortable) : undefined;
      const asksBecause = stored && whyNeedsConfirmation(initialPlan, stored, lockState?.abortedAt);

      // If the sync needs a command after all, plan it again as a manual sync. Only an obstacle makes them differ.
      const needsCommand = asksBecause !== undefined || commandFor(initialPlan, spec) !== spec.commandText;
      const needsManualPlan = isUnattended && needsCommand && initialPlan.findings.some(obstacleOf);
      const plan = needsManualPlan ? await prepareOperation(spec, ports, abortable) : initialPlan;
      return { command: commandFor(plan, spec), asksBecause, ...describePlan(plan, lockState) };
    });
  } catch (error) {
    repository.signal.throwIfAborted();
    if (abortable.signal.aborted) return { unknown: `no response within ${timeoutMs / 1000} seconds` };
    if (error instanceof UserError) return { unknown: error.message };
    throw error;
  }
}

const isDelay = (finding: GateFinding) => finding.isAwaited === true && !isBlocking(finding);

/** Returns the sync command with the consent flags that it requires. Findings that only delay the sync need none. */
function commandFor(plan: OperationPlan, { commandText }: OperationSpec): string {
  const findings = plan.findings.filter((finding) => !isDelay(finding));
  const commandWithConsents = withConsents(commandText, findings);
  return commandWithConsents === commandText ? commandWithConsents : withPlanId(commandWithConsents, plan);
}

/** Returns why the automatic sync would require confirmation, or undefined if it wouldn't. */
function whyNeedsConfirmation(
  plan: OperationPlan,
  { applied }: MergeState,
  abortedAt: number | undefined,
): string | undefined {
  if (suspendedSince(applied, abortedAt) !== undefined) return "Automatic sync has been suspended since the last abort";
  return whyPlanNeedsConfirmation(plan, compareStates(plan, applied).conflicts);
}

/** Summarizes a sync's plan for the forecast: its work, and what blocks or delays it. */
export function describePlan(
  { nodes, taskKinds = [], estimate, runCount, objects, findings, redactor }: OperationPlan,
  lock: LockState | undefined,
) {
  const storage = findings.filter(({ code }) => code.startsWith("storage_"));
  // The evidence stays out of the comment, because it has the values that a check has read from the cluster.
  const delays = findings
    .filter((finding) => isDelay(finding) && !storage.includes(finding))
    .map(({ message }) => message);
  if (lock?.kind === "operation" && !lock.expired) delays.push(`${lock.holder.name} is running an operation`);

  for (const id of writeIds(objects)) redactor.allow(id);
  return redactor.data({
    work: {
      nodes: nodes.filter(({ unchanged }) => !unchanged).map(({ node }) => node.name),
      reboots: taskKinds.filter((kind) => kind === "reboot" || kind === "upgrade").length,
      estimate,
      runCount,
    },
    objects,
    conflicts: findings.filter(isUpgraderConflict),
    losses: findings.filter(({ code }) => code.startsWith("drain_")),
    storage,
    writeIds: writeIds(objects),
    blockers: findings.filter(isBlocking).map(({ message }) => message),
    delays,
  });
}
