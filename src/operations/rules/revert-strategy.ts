/** Says how a change is protected while it is verified, and how it comes off again. */

import { type Baseline, baselineOf, type NodeRecord } from "../state/operation-record.ts";
import type { PlannedTask } from "../state/planned-task.ts";

/**
 * Checks whether a config in try mode is confirmed before the node is verified, instead of afterwards.
 *
 * That is so for a node that was unhealthy before, unless the command says how long the try lasts. For example, a
 * config fixes one of the two faults of m02. m02 would fail its verification, and Talos would take the fix away again.
 * So the config stays if m02 still accepts connections.
 * @param hasOwnTime the command has said how long the try lasts
 */
export function confirmsFirst(before: Baseline | undefined, hasOwnTime: boolean): boolean {
  return !hasOwnTime && before !== undefined && before.symptoms.length > 0;
}

/**
 * Checks whether a healthy node is held for the stabilization time.
 * @param entry from before the task. It has a baseline if an earlier change to the node has yet to be verified.
 */
export function needsWatch(task: PlannedTask, isFirst: boolean, entry: NodeRecord | undefined): boolean {
  if (task.isInert) return baselineOf(entry) !== undefined;
  return !isWatchedMeanwhile(task, isFirst);
}

/**
 * Checks whether the next node may start as soon as this one is healthy, while the rollout keeps looking at it.
 *
 * A Kubernetes component is the same on all control plane nodes, so the watch on the first one stands for the others.
 */
function isWatchedMeanwhile({ intent, restartsKubernetes }: PlannedTask, isFirst: boolean): boolean {
  return !isFirst && restartsKubernetes === true && intent.node.role === "controlplane";
}

export interface RevertFacts {
  /** The change has rebooted the node. Only then does the plan cover another reboot. */
  readonly hasRebooted: boolean;
  readonly runsOldSystem: boolean;
  /** The previous config becomes active only with a reboot. */
  readonly needsReboot: boolean;
}

/** Chooses how a node is reverted. A node that runs its old Talos isn't rolled back: that would start the broken one again. */
export function chooseRevertStrategy({
  hasRebooted,
  runsOldSystem,
  needsReboot,
}: RevertFacts): "rollback" | "reboot" | "apply" {
  if (!hasRebooted) return "apply";
  if (!runsOldSystem) return "rollback";
  return needsReboot ? "reboot" : "apply";
}
