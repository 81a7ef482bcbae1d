/** Keeps a wait from reading the whole cluster again and again while a node is down. */
import pMap from "p-map";
import { findDownNodes } from "../../health/node-state.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { isStillDown } from "../../health/observe-cluster.ts";
import type { Execution } from "./execution.ts";
import { poll } from "./poll.ts";

/** During a long wait, another node may fail, the window may close, or a newer commit may arrive. */
const rereadMs = 60_000;
const concurrency = 8;

/** Polls with a new observation for each attempt. While nodes are down, it waits for them between two attempts. */
export function pollCluster<T>(
  attempt: (observation: ClusterObservation) => Promise<T | undefined>,
  execution: Execution,
  seconds: number,
): Promise<T | undefined> {
  const { observer, intent, clock } = execution;
  let down: readonly ObservedNode[] = [];
  let readAt = 0;

  const attemptIfDue = async () => {
    if (down.length > 0 && !(await isRereadDue(down, readAt, execution))) return undefined;

    readAt = clock.now();
    const observation = await observer.all();
    down = findDownNodes(observation.nodes, intent.absent);
    return attempt(observation);
  };
  return poll(attemptIfDue, execution, seconds);
}

/**
 * Checks whether a wait has to read the cluster again: its observation is a minute old, or an awaited node has moved on.
 * @param readAt Unix milliseconds
 */
export async function isRereadDue(awaited: readonly ObservedNode[], readAt: number, execution: Execution) {
  const { ports, clock } = execution;
  if (clock.now() - readAt >= rereadMs) return true;

  const areDown = await pMap(awaited, (observed) => isStillDown(observed, ports.probes, execution), { concurrency });
  return areDown.includes(false);
}
