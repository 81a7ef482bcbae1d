/**
 * The old config isn't always the old state. For example, a link takes `mtu: 9000` at once, but keeps it when the
 * config no longer has an MTU. The plan for that change had no reboot, so its revert has to ask for one.
 */

import type { Problem } from "../../shared/errors.ts";
import { type Baseline, shortBootId } from "./operation-record.ts";

export type PendingReboot = NonNullable<Baseline["keptUntilReboot"]>;

/**
 * Returns what a node would keep of its change even with its previous config. Undefined if it has rebooted since.
 * @param facts undefined if the node doesn't answer
 */
export function pendingReboot(
  before: Pick<Baseline, "keptUntilReboot"> | undefined,
  facts: { readonly bootId?: string } | undefined,
): PendingReboot | undefined {
  const kept = before?.keptUntilReboot;
  return facts === undefined || shortBootId(facts) === kept?.boot ? kept : undefined;
}

/** Says that a revert isn't in effect, and how to finish it. */
export function describePendingReboot(name: string, { reason }: PendingReboot): Required<Problem> {
  return {
    message: `The rollback of ${name} isn't in effect yet. ${reason}`,
    hint: `Run \`reboot ${name}\` to finish the rollback.`,
  };
}
