/** Measures how long nodes take, so that later plans can estimate their duration. */
import type { NodeProgress, OperationProgress, StepName, StepProgress } from "./operation.ts";

/** What one node goes through. `kubernetes` is one version step. */
export type WorkKind = "config" | "reboot" | "upgrade" | "kubernetes";

/** Seconds per node, from the latest operation that did this kind of work. */
export type Durations = Readonly<Partial<Record<WorkKind, number>>>;

/** Averages the time that the nodes took for each kind of work. */
export function measureDurations({ nodes }: Pick<OperationProgress, "nodes">): Durations {
  const byKind = Map.groupBy(nodes.flatMap(measureNode), ({ kind }) => kind);
  return Object.fromEntries(
    [...byKind].map(([kind, all]) => [kind, Math.ceil(sum(all.map(({ ms }) => ms)) / all.length / 1000)]),
  );
}

/** Undefined if some of the work was never measured. A config without a reboot is short in comparison. */
export function estimateMinutes(works: readonly WorkKind[], durations: Durations): number | undefined {
  const longer = works.filter((kind) => kind !== "config");
  if ((longer.length > 0 ? longer : works).some((kind) => durations[kind] === undefined)) return undefined;
  return Math.max(1, Math.round(sum(works.map((kind) => durations[kind] ?? 0)) / 60));
}

const kubernetesSteps: readonly StepName[] = ["static-pods", "proxy", "kubelet"];

function measureNode(node: NodeProgress): readonly { readonly kind: WorkKind; readonly ms: number }[] {
  const steps = node.steps.filter(({ state }) => state === "done");
  const count = (name: StepName) => steps.filter((step) => step.name === name).length;
  const upgrades = count("upgrade") + count("install");
  const reboots = Math.max(count("reboot"), count("drain"));
  const kind = upgrades > 0 ? "upgrade" : reboots > 0 ? "reboot" : count("apply") > 0 ? "config" : "kubernetes";
  const times = { upgrade: upgrades, reboot: reboots, config: count("apply"), kubernetes: count("kubelet") };
  return [...Map.groupBy(steps, ({ name }): WorkKind => (kubernetesSteps.includes(name) ? "kubernetes" : kind))]
    .filter(([work]) => times[work] > 0)
    .map(([work, own]) => ({ kind: work, ms: sum(own.map(tookMs)) / times[work] }));
}

const tookMs = ({ startedAt, endedAt = startedAt }: StepProgress) => endedAt - startedAt;
const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);
