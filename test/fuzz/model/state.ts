/** A cluster and an operation that are small enough to visit each of their states. */
import type { HealthCheck } from "../../../src/desired/cluster/cluster.ts";
import { toOperations } from "../../../src/desired/cluster/operation-settings.ts";
import type { ClusterObservation } from "../../../src/health/observation.ts";
import type { Action, FailedCheck, Failure, Rollout } from "../../../src/operations/rules/rollout.ts";
import type { RolloutJournal } from "../../../src/operations/rules/rollout-scope.ts";
import { intent, node, nodeIntent, observedCluster, silent, silentKubernetes } from "../../support/observed-cluster.ts";

export interface Model {
  /** Names with `-m` are control plane nodes. They are in the order of the plan. */
  readonly names: readonly string[];
  readonly reboots: boolean;
  readonly maxUnavailable: number;
  readonly onFailure: NonNullable<HealthCheck["onFailure"]> | "no check";
  readonly faults: number;
}

/** A fault of one node is followed by its name: `off c-m1`. `bad` and `breaks-check` come with the change, and stay. */
export type Fault =
  `${"off" | "sick" | "blocked" | "bad"} ${string}` | "bad" | "check" | "breaks-check" | "api" | "hold";

export interface Machine {
  isRebooting?: true;
  isCordoned?: true;
  hasChange?: true;
  /** It has got the change, whether or not it still has it. */
  wasChanged?: true;
}

export interface Process {
  /** By node: the action, and its remaining steps. */
  actions: Record<string, Action & { readonly steps: readonly string[] }>;
  failures: Record<string, Failure>;
  /** The nodes that had the change already when this process planned. */
  unchanged: readonly string[];
  isAborted?: true;
}

/** States share their read-only parts. See `copyState` in explore.ts. */
export interface State {
  machines: Record<string, Machine>;
  faults: readonly Fault[];
  faultsLeft: number;
  mayBeKilled: boolean;
  /** A fault has looked like harm, so a revert is no mistake. */
  mayRevert: boolean;
  journal: RolloutJournal;
  /** What a kill leaves of the journal. */
  stored: RolloutJournal;
  process: Process;
}

export const isControlPlane = (name: string) => node(name).role === "controlplane";

export function isUp({ machines, faults }: State, name: string): boolean {
  return !machines[name]?.isRebooting && !faults.includes(`off ${name}`);
}

export function isHarmed({ machines, faults }: State, name: string): boolean {
  return machines[name]?.hasChange === true && (faults.includes("bad") || faults.includes(`bad ${name}`));
}

export function hasQuorum({ names }: Model, state: State): boolean {
  const members = names.filter(isControlPlane);
  return members.filter((name) => isUp(state, name)).length > members.length / 2;
}

export const hasApi = (model: Model, state: State) => hasQuorum(model, state) && !state.faults.includes("api");

export function isCheckFalse({ machines, faults }: State): boolean {
  const isBroken = faults.includes("breaks-check") && Object.values(machines).some(({ hasChange }) => hasChange);
  return isBroken || faults.includes("check");
}

const observations = new Map<string, ClusterObservation>();
const mark = { operation: "model", at: "" };

/** Builds what the probes would report. */
export function observe(model: Model, state: State): ClusterObservation {
  const describe = (name: string) => {
    const isSick = state.faults.includes(`sick ${name}`) || isHarmed(state, name);
    return { name, isUp: isUp(state, name), isSick, isCordoned: state.machines[name]?.isCordoned === true };
  };
  const nodes = model.names.map(describe);
  const key = JSON.stringify([nodes, hasApi(model, state)]);

  const byName = <Value>(list: typeof nodes, value: (one: (typeof nodes)[number]) => Value) =>
    Object.fromEntries(list.map((one) => [one.name, value(one)]));
  const build = () => {
    const cluster = observedCluster(model.names, {
      facts: byName(hasQuorum(model, state) ? [] : nodes, () => ({ etcd: undefined })),
      readings: byName(
        nodes.filter(({ isUp }) => !isUp),
        () => silent,
      ),
      kubernetesNodes: byName(nodes, ({ isUp, isSick, isCordoned }) => ({
        ready: isUp && !isSick,
        unschedulable: isCordoned,
        cordon: isCordoned ? mark : undefined,
      })),
    });
    return hasApi(model, state) ? cluster : { ...cluster, kubernetes: silentKubernetes };
  };

  const observation = observations.get(key) ?? build();
  observations.set(key, observation);
  return observation;
}

export function failedChecks({ onFailure }: Model, state: State): readonly FailedCheck[] {
  if (onFailure === "no check" || !isCheckFalse(state)) return [];
  const check = { apiVersion: "v1", kind: "Storage", expr: "status.ok", onFailure };
  const finding = { code: "check_false", severity: "error", message: "Storage is unwell", evidence: ["ok"] } as const;
  return [{ check, finding, objects: ["store"], seconds: 600 }];
}

const rollouts = new Map<string, Rollout>();

/** Plans as a process does at its start: a node that has the change has nothing left to do. */
export function rolloutOf(model: Model, { unchanged }: Process): Rollout {
  const build = () => {
    const tasks = model.names.map((name) => {
      const disrupts = model.reboots && !unchanged.includes(name);
      const planned = nodeIntent(name, { disrupts, drains: disrupts });
      return { intent: planned, summary: "changes", unchanged: unchanged.includes(name), revertible: true };
    });
    const nodes = tasks.map((task) => task.intent);
    const sync = { ...intent("sync", nodes, { acceptDowntime: true }), repairs: [] };
    const settings = toOperations({ maxUnavailable: model.maxUnavailable });
    return { tasks, intent: sync, settings, owned: new Set(model.names) };
  };

  const key = JSON.stringify([model, unchanged]);
  const rollout = rollouts.get(key) ?? build();
  rollouts.set(key, rollout);
  return rollout;
}
