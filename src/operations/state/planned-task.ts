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
  /** The task activates a config or a Talos version, and is reverted if the node fails. */
  readonly revertible?: boolean;
  /** The task upgrades a Kubernetes component. The node stays up, but the task has the same waits as a reboot. */
  readonly restartsKubernetes?: boolean;
  /** The Kubernetes components whose config or image the task changes. */
  readonly restarts?: readonly Component[];
  /** The task affects nothing that is running, so the stabilization time is skipped. */
  readonly isInert?: boolean;
  /** Set if the config can cut the node off. Only in try mode does Talos then restore the previous config. */
  readonly networkChange?: "tried" | "untried";
  /** The effects to verify, if the task activates a new config. */
  readonly effects?: ExpectedEffects;
  /** Details beyond the summary, such as the changed fields. Workers with different details get separate canaries. */
  readonly changes?: readonly string[];
}

/**
 * How far a task has come, as the node shows it.
 * - `pending`: the change isn't active, although the node may be drained, or have the image installed. The task starts
 *   over.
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

/** Checks whether the work reboots, shuts down or wipes the node. */
export function takesNodeDown(task: PlannedTask | undefined): boolean {
  return task !== undefined && isDisruptive(task) && !task.restartsKubernetes;
}
