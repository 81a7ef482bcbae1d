/** What matters in the progress of many nodes. The comment and the terminal only format it. */

import type { NodeProgress, NodeState, OperationProgress } from "../../operations/state/operation.ts";
import type { Safe } from "../../redaction/redact-data.ts";
import { durationText } from "../text/plain-text.ts";
import { totalMs } from "./progress-events.ts";

type Node = Safe<NodeProgress>;

/** What needs attention comes first. */
const stateOrder: readonly NodeState[] = [
  "failed",
  "running",
  "handed-over",
  "partly-done",
  "done",
  "waiting",
  "not-started",
  "unchanged",
];

/** Sorts the nodes by their state. Within a state they keep their order, so that rows don't jump. */
export function byUrgency(nodes: readonly Node[]): readonly Node[] {
  const rank = ({ state }: Node) => stateOrder.indexOf(state);
  return nodes.toSorted((a, b) => rank(a) - rank(b));
}

/** Checks whether the node is running or has failed. */
export function isActive({ state }: Node): boolean {
  return state === "running" || state === "failed";
}

/** Counts the nodes in each state that occurs, the most urgent state first. */
export function countStates(nodes: readonly Node[]): readonly { readonly state: NodeState; readonly count: number }[] {
  return [...Map.groupBy(byUrgency(nodes), ({ state }) => state)].map(([state, { length }]) => ({
    state,
    count: length,
  }));
}

/**
 * Estimates the time left from how long the finished workers took, and how many of them ran at once.
 *
 * Undefined while the batches still grow, after a failure, and if nodes need more than one round.
 */
export function timeLeftText({ state, nodes }: Safe<OperationProgress>, now: number): string | undefined {
  if (state !== "running" || nodes.some((node) => node.state === "failed" || node.state === "partly-done"))
    return undefined;

  const workers = nodes.filter(({ role }) => role === "worker");
  const measured = workers.filter((node) => node.state === "done" && node.steps.length > 0);
  const width = mostAtOnce(workers, now);
  // Batches that double have finished fewer workers than this.
  if (measured.length < 2 * width) return undefined;

  const nodeMs = measured.reduce((sum, { steps }) => sum + totalMs(steps), 0) / measured.length;
  const waiting = nodes.filter((node) => node.state === "waiting" && !node.expectsNoWork);
  const waitingWorkers = waiting.filter(({ role }) => role === "worker").length;
  const batches = Math.ceil(waitingWorkers / width) + waiting.length - waitingWorkers;

  const running = nodes.filter((node) => node.state === "running");
  const currentMs = Math.max(0, ...running.map(({ steps }) => nodeMs - totalMs(steps, now)));
  const minutes = Math.ceil((currentMs + batches * nodeMs) / 60_000);
  return minutes === 0 ? undefined : `about ${durationText(minutes * 60_000)} left`;
}

/** Finds the most nodes that were at a step together. Images are pulled on many more at once, so pulls don't count. */
function mostAtOnce(nodes: readonly Node[], now: number): number {
  const changes = nodes
    .flatMap(({ steps }) => steps.filter(({ name, state }) => name !== "pull" && state !== "skipped"))
    .flatMap(({ startedAt, endedAt = now }) => [
      { at: startedAt, by: 1 },
      { at: endedAt, by: -1 },
    ])
    .sort((a, b) => a.at - b.at || a.by - b.by);

  let [current, most] = [0, 1];
  for (const { by } of changes) {
    current += by;
    most = Math.max(most, current);
  }
  return most;
}
