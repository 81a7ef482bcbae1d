/** The one operation that is approved under a held mode says so in its plan, and records the new mode. */

import { riskOf, syncsAll } from "../../chatops/command-table.ts";
import { describeWeakening, modeOf } from "../../desired/cluster/approval-mode.ts";
import type { Abortable } from "../../health/probes.ts";
import type { ClusterLock } from "../ports/cluster-lock.ts";
import { bindParts } from "./planning/bind-plan.ts";
import { approvalsPart } from "./planning/compare-digests.ts";
import { type ExecutablePlan, replaceFindings } from "./planning/executable-plan.ts";
import type { OperationSpec } from "./planning/operation-spec.ts";

/** Adds a warning, and binds the approval to it. So the approval of an older plan can't confirm the new mode. */
export function withHeldApproval(plan: ExecutablePlan, spec: OperationSpec): ExecutablePlan {
  const risk = findHeldRisk(spec);
  if (risk === undefined) return plan;

  const message = describeWeakening(spec.cluster, risk);
  const hint =
    "An approval of this plan also accepts the new setting. If you don't want that, revert the setting first.";
  const prepared = bindParts(plan.prepared, [[approvalsPart, message]]);
  const warning = { code: "approval_weakened", severity: "warning", message, hint, evidence: [] } as const;
  return replaceFindings({ ...plan, prepared }, [warning, ...prepared.findings]);
}

/**
 * Records the mode of the settings, if the operation's plan has had that warning.
 *
 * A push that has asked may have been rejected. The approval of a `reboot` must not let the schedule apply that push,
 * so the earlier mode then holds until a sync of all nodes.
 *
 * @throws UserError `kubernetes_unreachable`
 */
export async function releaseApproval(spec: OperationSpec, lock: ClusterLock, abortable: Abortable): Promise<void> {
  const risk = findHeldRisk(spec);
  if (risk === undefined) return;

  const { approvals, handled } = await lock.readMerges(abortable);
  const hasAsked =
    risk === "change" && handled !== undefined && (handled.off === undefined || handled.refusedAt === handled.push.at);
  if (approvals === undefined || (hasAsked && !syncsAll(spec.command))) return;
  await lock.saveMerges({ approvals: { ...approvals, [risk]: modeOf(spec.cluster, risk) } }, abortable);
}

/** A resumed operation may run under an older approval. */
function findHeldRisk({ cluster, command, previous }: OperationSpec) {
  const risk = riskOf(command) === "destroy" ? "destroy" : "change";
  return cluster.heldApprovals?.[risk] && !previous ? risk : undefined;
}
