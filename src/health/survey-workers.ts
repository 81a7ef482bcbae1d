/** Counts the workers that are down, and tells how many more may change at the same time. */

import type { WorkerLimit } from "../desired/cluster/cluster.ts";
import { errorsOf } from "./gate.ts";
import { gateNodeHealth } from "./gates/gate-node-health.ts";
import type { OperationIntent } from "./intent.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import type { ClusterObservation, ObservedNode } from "./observation.ts";

export interface WorkerSurvey {
  /** How many workers may be down: `maxUnavailable` minus the absent workers that are down, but at least 1. */
  readonly allowed: number;
  /** The workers that are down, except the *absent* ones, which the approved plan skips. */
  readonly down: readonly string[];
  /** The zone of each worker, by node name. Empty without a topology key. */
  readonly zones: ReadonlyMap<string, Zone>;
}

export interface Zone {
  readonly name: string;
  /** The Node lacks the label, so it is a zone of its own, with the node's name. */
  readonly isOwn: boolean;
}

/** Turns `maxUnavailable` into a number of nodes. A percentage is rounded down, but not below 1. */
export function countMaxUnavailable(
  { maxUnavailable = 1 }: WorkerLimit,
  nodes: readonly { readonly role: string }[],
): number {
  if (typeof maxUnavailable === "number") return maxUnavailable;

  const workers = nodes.filter(({ role }) => role === "worker").length;
  return Math.max(1, Math.floor((workers * Number.parseInt(maxUnavailable, 10)) / 100));
}

/** Finds the workers that are down, and the zone of each worker. */
export function surveyWorkers(
  observation: ClusterObservation,
  { workerLimit = {}, absent = [] }: Pick<OperationIntent, "workerLimit" | "absent">,
): WorkerSurvey {
  const workers = observation.nodes.filter(({ node }) => node.role === "worker");
  const unhealthy = new Set(errorsOf(gateNodeHealth(workers, observation)).flatMap(({ node }) => node ?? []));
  const down = [...unhealthy].filter((name) => !absent.includes(name));
  const absentAndDown = unhealthy.size - down.length;

  const limit = countMaxUnavailable(
    workerLimit,
    workers.map(({ node }) => node),
  );
  return { allowed: Math.max(1, limit - absentAndDown), down, zones: findZones(workers, observation, workerLimit) };
}

function findZones(workers: readonly ObservedNode[], { kubernetes }: ClusterObservation, { topologyKey }: WorkerLimit) {
  const zones = new Map<string, Zone>();
  if (topologyKey === undefined) return zones;

  for (const observed of workers) {
    const { labels = {} } = findKubernetesNode(observed, kubernetes) ?? {};
    const label = Object.hasOwn(labels, topologyKey) ? labels[topologyKey] : undefined;
    zones.set(observed.node.name, { name: label || observed.node.name, isOwn: !label });
  }
  return zones;
}

/** Checks whether two workers are in the same zone. Without a topology key, all are. */
export function sharesZone({ zones }: WorkerSurvey, name: string, otherName: string): boolean {
  const [zone, other] = [zones.get(name), zones.get(otherName)];
  return zone?.name === other?.name && zone?.isOwn === other?.isOwn;
}
