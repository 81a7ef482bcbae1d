/** Measures how long nodes take, so that later plans can estimate their duration. */
import type { NodeProgress, OperationProgress, StepName, StepProgress } from "./operation.ts";

/** What one node goes through. `kubernetes` is one version step. */
export type TaskKind = "config" | "reboot" | "upgrade" | "kubernetes";

/** Seconds per node, from the latest operation that did this kind of work. */
export type Durations = Readonly<Partial<Record<TaskKind, number>>>;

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

/**
 * Estimates how long the work takes.
 *
 * Undefined if some of the work was never measured. A config without a reboot is short in comparison.
 */
export function estimateMinutes(tasks: readonly TaskKind[], durations: Durations): number | undefined {
  const longer = tasks.filter((kind) => kind !== "config");
  const required = longer.length > 0 ? longer : tasks;
  if (required.some((kind) => durations[kind] === undefined)) return undefined;

  const seconds = sum(tasks.map((kind) => durations[kind] ?? 0));
  return Math.max(1, Math.round(seconds / 60));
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
