import type { ExpectedEffects } from "../../diff/effects.ts";
import type { NodeIntent } from "../../health/intent.ts";
import type { Component } from "../../talos/images/kubernetes-images.ts";

/** What a plan says about the work on one node. */
export interface PlannedTask {
  readonly intent: NodeIntent;
  /** One line for the approver. */
  readonly summary: string;
  /** The plan found nothing to do. */
  readonly unchanged: boolean;
  /** It activates a config or a Talos version. If the node fails with that, it is reverted. */
  readonly revertible?: boolean;
  /** It upgrades a part of Kubernetes. The node stays up, but the work waits for the same things as a reboot. */
  readonly restartsKubernetes?: boolean;
  /** The Kubernetes components that get another config or image with it. */
  readonly restarts?: readonly Component[];
  /** Those of `restarts` that keep their config and their minor version. */
  readonly patched?: readonly Component[];
  /** It changes nothing that runs, so a watch would prove nothing. */
  readonly isInert?: boolean;
  /** Set if it activates a new config. */
  readonly effects?: ExpectedEffects;
  /** What the summary leaves out, such as the changed fields. Workers that differ in it have their own canary. */
  readonly changes?: readonly string[];
}

/**
 * How far a task has come, as the node shows it.
 * - `pending`: the change isn't active, although the node may be drained, or have the image installed. The task starts over.
 * - `started`: the change was made, but the task has to finish it, such as by confirming a config, or by reporting that
 *   Talos has rolled an upgrade back.
 * - `done`: only the uncordon and the verification may be left.
 */
export type TaskStatus = "started" | "done" | "pending";

/**
 * Checks whether the work has a result that can be verified now.
 *
 * A staged change isn't active yet, and a node that stays off can't be healthy.
 */
export function takesEffect({ intent, revertible }: PlannedTask): boolean {
  return revertible === true || (intent.disrupts && !intent.staysAway);
}

/** Checks whether the work takes the node down, or restarts a part of Kubernetes. */
export function isDisruptive({ intent, unchanged, restartsKubernetes = false }: PlannedTask): boolean {
  return !unchanged && (intent.disrupts || restartsKubernetes);
}
