/** Estimates how long an operation takes, from typical times. The estimate is only shown, and decides nothing. */
import type { Role } from "../../talos/role.ts";

/** The kind of work on one node. `kubernetes` is one version step. */
export type TaskKind = "config" | "reboot" | "upgrade" | "kubernetes";

/** The nodes that are expected to change together. A single node is a batch too. */
export interface ExpectedBatch {
  readonly nodes: readonly string[];
  readonly role: Role;
  readonly work: TaskKind;
  /** The batch includes leader elections to test a changed controller manager or scheduler. */
  readonly hasElections?: boolean;
  /** The typical wait for a new status of the cluster's storage after the batch. */
  readonly refreshSeconds?: number;
}

/** Part of the result JSON, so don't rename its fields. */
export interface TimeEstimate {
  readonly minutes: number;
}

const typicalSeconds: Readonly<Record<TaskKind, number>> = { config: 45, reboot: 240, upgrade: 240, kubernetes: 60 };
/** A control plane node restarts three static pods as well as its kubelet. */
const controlPlaneRestarts = 4;
/** The typical time for leader elections, measured with three control plane nodes. It varies, as winners are random. */
const electionSeconds = 140;

/** Estimates how long the batches take. */
export function estimateTime(batches: readonly ExpectedBatch[]): TimeEstimate {
  const seconds = batches.reduce((sum, batch) => sum + secondsOf(batch), 0);
  return { minutes: Math.max(1, Math.round(seconds / 60)) };
}

/** Returns the typical time for one batch. */
export function secondsOf({ work, role, hasElections, refreshSeconds = 0 }: ExpectedBatch): number {
  const times = work === "kubernetes" && role === "controlplane" ? controlPlaneRestarts : 1;
  return times * typicalSeconds[work] + (hasElections ? electionSeconds : 0) + refreshSeconds;
}
