/** Polls the cluster during long waits, using cheap status calls to avoid most full observations. */
import { isDeepStrictEqual } from "node:util";
import pMap from "p-map";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { isSettled } from "../../health/node-state.ts";
import type { ClusterObservation, KubernetesReading, ObservedNode } from "../../health/observation.ts";
import { hasSameStatus } from "../../health/observe-cluster.ts";
import type { Execution } from "./execution.ts";
import { poll } from "./poll.ts";

/**
 * The longest time between full observations.
 * Status calls can't show a broken pod, a closed window or a newer commit.
 */
const rereadMs = 60_000;
const concurrency = 8;

export interface ClusterPoll {
  readonly seconds: number;
  /** Default: every node and every pod. */
  readonly observe?: () => Promise<ClusterObservation>;
}

/** Polls with a new observation for each attempt. While a node is down, attempts are skipped until `isRereadDue`. */
export function pollCluster<T>(
  attempt: (observation: ClusterObservation) => Promise<T | undefined>,
  execution: Execution,
  { seconds, observe = () => execution.observer.all() }: ClusterPoll,
): Promise<T | undefined> {
  let last: ClusterObservation | undefined;
  let readAt = 0;

  const attemptIfDue = async () => {
    if (last && hasDownNode(last, execution) && !(await isRereadDue(last, readAt, execution))) return undefined;

    readAt = execution.clock.now();
    last = await observe();
    return attempt(last);
  };
  return poll(attemptIfDue, execution, seconds);
}

/** Checks whether any node is unexpectedly not ready. Skipped nodes and nodes that are being changed don't count. */
export function hasDownNode(observation: ClusterObservation, execution: Execution): boolean {
  return observation.nodes.some((observed) => isDown(observed, observation, execution));
}

function isDown(observed: ObservedNode, { kubernetes }: ClusterObservation, { intent, underWay }: Execution): boolean {
  const { name } = observed.node;
  if (intent.absent?.includes(name) || underWay.has(name)) return false;
  return !isSettled(observed.reading) || findKubernetesNode(observed, kubernetes)?.ready === false;
}

/**
 * Checks whether a new observation is needed, because a Node or a machine's status has changed, or a minute has passed.
 *
 * Changed nodes are checked too. For example, the new kubelet on m01 fails for ten seconds in every
 * minute while a check recovers. One observation a minute could miss that, and the change would spread to m02.
 * @param readAt when `last` was read, in Unix milliseconds
 */
export async function isRereadDue(last: ClusterObservation, readAt: number, execution: Execution): Promise<boolean> {
  const { journal, observer, ports, clock, signal } = execution;
  if (clock.now() - readAt >= rereadMs) return true;

  const changed = observer.watchedNodes(journal.nodes().flatMap(({ name, verified }) => (verified ? [name] : [])));
  const isWatched = (observed: ObservedNode) =>
    changed.includes(observed.node.name) || isDown(observed, last, execution);
  const [kubernetes, areSame] = await Promise.all([
    ports.probes.kubernetes.observe({ signal, podsOn: [] }),
    pMap(last.nodes.filter(isWatched), (one) => hasSameStatus(one, ports.probes, { signal }), { concurrency }),
  ]);
  return areSame.includes(false) || !isDeepStrictEqual(nodesIn(kubernetes), nodesIn(last.kubernetes));
}

function nodesIn(kubernetes: KubernetesReading) {
  return kubernetes.kind === "read" ? kubernetes.facts.nodes : undefined;
}
