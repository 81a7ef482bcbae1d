/** Measures how long nodes take, so that later plans can estimate their duration. */
import type { Role } from "../../talos/role.ts";
import type { NodeProgress, OperationProgress, StepName, StepProgress } from "./operation.ts";

/** What one node goes through. `kubernetes` is one version step. */
export type TaskKind = "config" | "reboot" | "upgrade" | "kubernetes";

/** Seconds per node, from the latest operation that did this kind of work. */
export type Durations = Readonly<Partial<Record<TaskKind, number>>>;

/** For work that no operation has measured on this cluster yet. */
const assumedSeconds: Required<Durations> = { config: 45, reboot: 240, upgrade: 240, kubernetes: 60 };
/** A control plane node restarts three static pods as well as its kubelet. */
const controlPlaneRestarts = 4;

export interface ExpectedBatch {
  readonly nodes: readonly string[];
  readonly role: Role;
  readonly work: TaskKind;
}

/** The batches that a plan expects, and what earlier operations have measured. A node that goes alone is a batch too. */
export interface ExpectedWork {
  readonly batches: readonly ExpectedBatch[];
  readonly durations: Durations;
}

/** It is part of the result JSON, so don't rename a field. */
export interface TimeEstimate {
  readonly minutes: number;
  /** Some of the work was never measured on this cluster. */
  readonly isAssumed: boolean;
}

/** Averages the time that the nodes took for each kind of work. */
export function measureDurations({ nodes }: Pick<OperationProgress, "nodes">): Durations {
  const byKind = Map.groupBy(nodes.flatMap(measureNode), ({ kind }) => kind);

  const durations: Partial<Record<TaskKind, number>> = {};
  for (const [kind, measurements] of byKind) {
    const averageMs = sum(measurements.map(({ ms }) => ms)) / measurements.length;
    durations[kind] = Math.ceil(averageMs / 1000);
  }
  return durations;
}

/** Returns the time for one batch: as it was measured, or else as it is assumed. */
export function secondsOf({ work, role }: ExpectedBatch, durations: Durations): number {
  const times = work === "kubernetes" && role === "controlplane" ? controlPlaneRestarts : 1;
  return durations[work] ?? times * assumedSeconds[work];
}

/** Estimates how long the batches take. */
export function estimateTime({ batches, durations }: ExpectedWork): TimeEstimate {
  const seconds = sum(batches.map((batch) => secondsOf(batch, durations)));
  const isAssumed = batches.some(({ work }) => durations[work] === undefined);
  return { minutes: Math.max(1, Math.round(seconds / 60)), isAssumed };
}

const kubernetesSteps: readonly StepName[] = ["static-pods", "proxy", "kubelet"];

/** Measures the average time of each kind of work on one node. A sync can do the same kind several times. */
function measureNode(node: NodeProgress): readonly { readonly kind: TaskKind; readonly ms: number }[] {
  const steps = node.steps.filter(({ state }) => state === "done");
  const count = (name: StepName) => steps.filter((step) => step.name === name).length;
  const upgrades = count("upgrade") + count("install");
  const reboots = Math.max(count("reboot"), count("drain"));
  const times = { upgrade: upgrades, reboot: reboots, config: count("apply"), kubernetes: count("kubelet") };

  const kindOf = ({ name }: StepProgress): TaskKind =>
    kubernetesSteps.includes(name) ? "kubernetes" : mainKind(times);
  return [...Map.groupBy(steps, kindOf)]
    .filter(([kind]) => times[kind] > 0)
    .map(([kind, group]) => ({ kind, ms: sum(group.map(tookMs)) / times[kind] }));
}

/** Chooses the kind of work that the shared steps count for, such as the drain and the waits. */
function mainKind(times: Readonly<Record<TaskKind, number>>): TaskKind {
  if (times.upgrade > 0) return "upgrade";
  if (times.reboot > 0) return "reboot";
  if (times.config > 0) return "config";
  return "kubernetes";
}

const tookMs = ({ startedAt, endedAt = startedAt }: StepProgress) => endedAt - startedAt;
const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);
