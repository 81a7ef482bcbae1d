/**
 * Tracks reverts that only take effect after a reboot.
 *
 * For example, `mtu: 9000` applies immediately, but the link keeps that MTU when the field is removed. The approved
 * plan had no reboot, so the revert asks the user to reboot the node.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/link_spec.go.
 */

import type { GateFinding } from "../../health/gate.ts";
import type { Problem } from "../../shared/errors.ts";
import { type Baseline, shortBootId } from "./operation-record.ts";

export type PendingReboot = NonNullable<Baseline["keptUntilReboot"]>;

/**
 * Returns why reverting the node's change needs a reboot. Undefined if it doesn't, or the node has rebooted since.
 * @param facts undefined if the node is unreachable, in which case the reboot counts as still pending
 */
export function pendingReboot(
  before: Pick<Baseline, "keptUntilReboot"> | undefined,
  facts: { readonly bootId?: string } | undefined,
): PendingReboot | undefined {
  const kept = before?.keptUntilReboot;
  const hasRebooted = facts !== undefined && shortBootId(facts) !== kept?.boot;
  return hasRebooted ? undefined : kept;
}

/** Builds the message and the hint for a revert that still needs a reboot. */
export function describePendingReboot(name: string, { reason }: PendingReboot): Required<Problem> {
  return {
    message: `The rollback of ${name} isn't in effect yet. ${reason}`,
    hint: `Run \`reboot ${name}\` to finish the rollback.`,
  };
}

/** Builds the error for a revert that still needs a reboot. A plan lowers it to a warning. */
export function pendingRebootFinding(
  node: string,
  pending: PendingReboot,
  evidence: readonly string[] = [],
): GateFinding {
  return { code: "revert_needs_reboot", severity: "error", node, evidence, ...describePendingReboot(node, pending) };
}
