/** Reports in the plan whether the cluster lock or an unfinished operation would block the new operation. */

import { findCredentialHint } from "../../../health/etcd-outage.ts";
import { defragmentHint, isOutOfSpace } from "../../../health/etcd-space.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { OperationTraits } from "../../../health/intent.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import type { Abortable } from "../../../health/probes.ts";
import { revertHint } from "../../../health/repair.ts";
import { UserError } from "../../../shared/errors.ts";
import type { ExecutablePlan, LockReading } from "../planning/executable-plan.ts";
import type { ReadAccess } from "../planning/operation-spec.ts";
import { repairsApi } from "../planning/plan-repair.ts";
import { gateUnfinished } from "./gate-unfinished.ts";

/** Reads the lock. Skips the call if the observation shows that the Kubernetes API is unreachable. */
export async function readLock(
  { kubernetes }: ClusterObservation,
  { lock }: ReadAccess,
  abortable: Abortable,
): Promise<LockReading> {
  if (kubernetes.kind === "problem") return { kind: "unreadable", cause: kubernetes.problem.message };

  try {
    return await lock.read(abortable);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { kind: "unreadable", cause: error.message, error };
  }
}

/** The finding for a journal that fails verification. It only warns, so that a forged journal can't block a repair. */
export const invalidJournal = {
  code: "journal_invalid",
  severity: "warning",
  message:
    "The progress that the last operation stored in the lock's Lease is ignored: it was edited or deleted, is out of date, or was signed under another Talos CA",
  evidence: [],
  hint: "Check `status` for cordoned nodes. Unless you have rotated the CA, find out who wrote to the Lease.",
} as const satisfies GateFinding;

/** Reports a lock that can't be acquired, and an unfinished operation. A running operation only delays the start. */
export function gateLock(plan: ExecutablePlan, lock: LockReading): readonly GateFinding[] {
  if (plan.intent.traits.lock === "none") return [];
  if (lock.kind === "unreadable") return gateUnreadable(plan, lock.cause);
  if (lock.kind === "person") return [gateManualLock(plan, lock.holder.name)];
  if (isOutOfSpace(plan.prepared.observation.nodes)) return gateUnwritable(plan);
  if (lock.kind === "operation" && !lock.expired) return [];
  return lock.hasInvalidJournal ? [invalidJournal] : gateUnfinished(plan, lock.record);
}

/** Checks whether the plan may run despite a manual lock, which is the case if `gateManualLock` has only warned. */
export function mayIgnoreManualLock({ prepared }: ExecutablePlan): boolean {
  return prepared.findings.some(({ code, severity }) => code === "lock_held" && severity === "warning");
}

/**
 * Reports a manual lock as an error.
 * The exception is `etcd defrag --without-lock` while etcd is out of space, because `unlock` can't write in that state.
 */
function gateManualLock({ prepared: { command, observation } }: ExecutablePlan, name: string): GateFinding {
  const finding = { code: "lock_held", message: `${name} has locked the cluster`, evidence: [] } as const;
  if (!isOutOfSpace(observation.nodes))
    return { ...finding, severity: "error", hint: "Contact the lock holder, or run `unlock`." };

  const stuck = { ...finding, evidence: ["The lock can't be released while etcd has the NOSPACE alarm"] };
  const isRepair = command.name === "etcd defrag" && command.withoutLock;
  if (!isRepair) return { ...stuck, severity: "error", hint: defragmentHint(observation.nodes) };
  // This severity is what lets the operation start. See `mayIgnoreManualLock`.
  return {
    ...stuck,
    severity: "warning",
    hint: "Contact the lock holder first. This operation runs anyway, and their lock stays.",
  };
}

const runsWithoutLock = { severity: "warning", message: "This operation runs without the cluster lock" } as const;

function gateUnreadable(plan: ExecutablePlan, cause: string): readonly GateFinding[] {
  const { command, observation } = plan.prepared;
  const finding = { code: "lock_unavailable", evidence: [cause] } as const;
  if (plan.intent.traits.lock === "late") return [];

  if (command.withoutLock) return [{ ...finding, ...runsWithoutLock }];
  if (repairsApi(plan)) {
    const message = "No Kubernetes API server is running, so the repair starts without the cluster lock";
    const hint = "The repair waits a minute for the API first, and acquires the lock as soon as the API is back.";
    return [{ ...finding, severity: "warning", message, hint }];
  }

  const message = "The cluster lock requires the Kubernetes API, which is unreachable";
  const hint = findCredentialHint(observation.nodes) ?? unavailableHint(plan.intent.traits);
  return [{ ...finding, severity: "error", message, hint }];
}

/**
 * Reports that the lock can't be acquired because etcd is out of space.
 * An unfinished operation keeps its journal in that case, so it doesn't block the repair.
 */
function gateUnwritable({ prepared: { command, observation } }: ExecutablePlan): readonly GateFinding[] {
  const finding = { code: "lock_unavailable", evidence: ["etcd has raised the NOSPACE alarm"] } as const;
  if (command.withoutLock) return [{ ...finding, ...runsWithoutLock }];

  const message = "The cluster lock can't be acquired, because etcd is out of space";
  return [{ ...finding, severity: "error", message, hint: defragmentHint(observation.nodes) }];
}

/** Returns the hint for a command that can't reach the lock. */
export function unavailableHint({ lock }: OperationTraits): string {
  const check = "Check that this machine can reach the Kubernetes API.";
  if (lock !== "optional") return check;
  return `${check} ${revertHint} If no one else is changing the cluster, you can run \`<command> --without-lock\`, but a reboot without a drain and without your checks can lose data.`;
}
