/** Summarizes the plan of a sync for a pull request's comment: its work, its warnings, and the command to offer. */

import { errorsOf, type GateFinding } from "../../health/gate.ts";
import { gateTable } from "../../health/gate-codes/gate-table.ts";
import { isUpgraderConflict } from "../../health/gates/gate-upgraders.ts";
import { canBeAccepted, listNeededConsents } from "../../health/require-consent.ts";
import type { OperationPlan } from "../../operations/engine/planning/operation-spec.ts";
import type { LockState } from "../../operations/ports/cluster-lock.ts";
import { writeIds } from "../../operations/state/object-change.ts";
import { inComment, withConsents, withPlanId } from "../../report/complete-hint.ts";
import { completeFindings } from "../../report/operation/operation-plan.ts";
import { isFailedChange } from "../../report/render-failed-changes.ts";
import { isBlocking, isPlanLine } from "../../report/render-findings.ts";

interface ForecastContext {
  /** The sync command without flags, in canonical form. */
  readonly command: string;
  readonly lock?: LockState;
  /** The codes of the findings that another part of the comment reports, such as the notes of the diff. */
  readonly shownCodes?: readonly string[];
  /** The nodes in maintenance mode, for which the diff already gives the next step. */
  readonly advisedNodes?: readonly string[];
  /** A lookup of the plan has failed with an outage, which only a preview tolerates. See `requireLookups`. */
  readonly hasOutage?: boolean;
}

/** Describes a plan that a merge and a command would both run. */
export function describePlan(plan: OperationPlan, context: ForecastContext) {
  const { nodes, taskKinds = [], estimate, runCount, objects, undelayedNodes, redactor } = plan;
  const { command, lock, hasOutage } = context;
  const findings = completeFindings(
    plan,
    { command, cluster: plan.safe.cluster, hasNeighbors: plan.hasNeighbors },
    inComment,
  );
  const runningOperation = lock?.kind === "operation" && !lock.expired ? lock.holder.name : undefined;
  const delays = findings
    .filter((finding) => isDelay(finding) && isPlanLine(finding))
    .map(({ message }): string => message);
  if (runningOperation) delays.push(`${runningOperation} is running an operation`);
  const blockers = findings.filter(isBlocking).map(({ message }): string => message);
  if (hasOutage) blockers.push("The Image Factory or a registry is unavailable");
  const conflicts = findings.filter(isUpgraderConflict);

  for (const id of writeIds(objects)) redactor.allow(id);
  return redactor.data({
    // The comment asks to disable another upgrader first, which would outdate the ID.
    command: withPlanId(withConsents(command, plan.findings), conflicts.length === 0 ? plan : undefined),
    consents: listNeededConsents(findings),
    work: {
      nodes: nodes.filter(({ unchanged }) => !unchanged).map(({ node }) => node.name),
      undelayedNodes: runningOperation ? undefined : undelayedNodes,
      reboots: taskKinds.filter((kind) => kind === "reboot" || kind === "upgrade").length,
      estimate,
      runCount,
    },
    objects,
    conflicts,
    lacksKeys: findings.some(({ code }) => code === "key_in_use"),
    failedChanges: findings.filter(isFailedChange),
    losses: findings.filter(isLoss),
    warnings: listWarnings(findings, context),
    writeIds: writeIds(objects),
    blockers,
    faults: findings.filter(isFaultOfRepository).map(({ message }): string => message),
    delays,
  });
}

/**
 * Describes the plan of an automatic sync, and how the offered command differs from it.
 *
 * For example, m02 isn't ready. An automatic sync waits for it, but a command reboots it at once as a repair.
 */
export function describeAutomaticPlan(plan: OperationPlan, commandPlan: OperationPlan, context: ForecastContext) {
  const { command, consents, warnings } = describePlan(commandPlan, context);
  const forecast = describePlan(plan, context);

  const isRefused = !errorsOf(commandPlan.findings).every(canBeAccepted);
  const isShown = (warning: GateFinding) => forecast.warnings.some((shown) => saysTheSame(shown, warning));
  return {
    ...forecast,
    command,
    consents,
    ofCommand: { isRefused, warnings: warnings.filter((one) => !isShown(one)) },
  };
}

function saysTheSame(shown: GateFinding, { message, hint = "" }: GateFinding): boolean {
  return shown.message === message && (shown.hint ?? "").includes(hint);
}

/** Lists every error and warning that has no other place in the comment. */
function listWarnings(
  findings: readonly GateFinding[],
  { shownCodes = [], advisedNodes = [] }: ForecastContext,
): readonly GateFinding[] {
  const repeatsAdvice = ({ code, node = "" }: GateFinding) =>
    (code === "node_unreachable" || code === "node_left_out") && advisedNodes.includes(node);
  const isShownElsewhere = (finding: GateFinding) =>
    [isUpgraderConflict, isFailedChange, isLoss, repeatsAdvice].some((is) => is(finding)) ||
    shownCodes.includes(finding.code);

  return findings
    .filter((finding) => !isPlanLine(finding) && !isShownElsewhere(finding))
    .map((finding) => {
      // Such a warning says itself that a drain will be blocked, and waiting wouldn't change that.
      if (finding.code === "storage_blocks_drain") return { ...finding, isAwaited: undefined };
      if (finding.code.startsWith("storage_")) return finding;
      // The evidence of other warnings stays out of the comment, because it has values that were read from the cluster.
      return { ...finding, evidence: [] };
    });
}

/** Checks for an error that only another commit can fix, because no consent accepts it and no wait ends it. */
function isFaultOfRepository(finding: GateFinding): boolean {
  return isBlocking(finding) && !canBeAccepted(finding) && gateTable.get(finding.code)?.isInRepository === true;
}

const isDelay = (finding: GateFinding) => finding.isAwaited === true && !isBlocking(finding);

/** Checks whether a finding lists the pods that a drain deletes or skips. */
const isLoss = ({ code }: GateFinding) => ["drain_deletes_pods", "drain_loses_data", "drain_skipped"].includes(code);
