/** Decides when a config in try mode is confirmed, how long a node is watched, and how a change is reverted. */

import { type Baseline, baselineOf, type NodeRecord } from "../state/operation-record.ts";
import type { PlannedTask } from "../state/planned-task.ts";

/**
 * Checks whether a config in try mode is confirmed before the node is verified, instead of afterward.
 *
 * This applies to a node that was already unhealthy. For example, a config fixes one of the two faults of m02. m02
 * would fail its verification, and the fix would expire with try mode. So the config is kept if m02 still accepts
 * connections.
 * @param hasOwnTime the command sets the duration of try mode, which disables the early confirmation
 */
export function confirmsFirst(before: Baseline | undefined, hasOwnTime: boolean): boolean {
  return !hasOwnTime && before !== undefined && before.symptoms.length > 0;
}

/**
 * Checks whether the node must stay healthy for the stabilization time before the rollout continues.
 * @param entry the journal entry from before the task. It has a baseline if an earlier change is still unverified.
 */
export function needsWatch(task: PlannedTask, isFirst: boolean, entry: NodeRecord | undefined): boolean {
  // An inert task affects nothing that is running, so only an earlier change can need the time.
  if (task.isInert) return baselineOf(entry) !== undefined;

  // A Kubernetes component is the same on all control plane nodes, so only the first node needs the time.
  const upgradesControlPlaneComponent = task.restartsKubernetes === true && task.intent.node.role === "controlplane";
  return isFirst || !upgradesControlPlaneComponent;
}

export interface RevertFacts {
  /** The change has rebooted the node. Only then does the plan cover another reboot. */
  readonly hasRebooted: boolean;
  readonly runsOldSystem: boolean;
  /** The previous config becomes active only with a reboot. */
  readonly needsReboot: boolean;
}

/**
 * Chooses how to revert a node: switch to the previous boot entry, apply the config and reboot, or only apply it.
 *
 * A node that already runs its old Talos isn't rolled back, because a second rollback would boot the broken version.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/bootloader/sdboot/sdboot.go.
 */
export function chooseRevertStrategy({
  hasRebooted,
  runsOldSystem,
  needsReboot,
}: RevertFacts): "rollback" | "reboot" | "apply" {
  if (!hasRebooted) return "apply";
  if (!runsOldSystem) return "rollback";
  return needsReboot ? "reboot" : "apply";
}
