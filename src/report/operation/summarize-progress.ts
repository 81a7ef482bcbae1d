/** Sorts and counts the progress of many nodes, for both the comment and the terminal. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { NodeProgress, NodeState, OperationProgress } from "../../operations/state/operation.ts";
import { durationText } from "../../shared/plain-text.ts";

type Node = Safe<NodeProgress>;

/** The node states, most urgent first. */
const stateOrder: readonly NodeState[] = [
  "failed",
  "keeps-bad-change",
  "running",
  "reverted",
  "handed-over",
  "partly-done",
  "done",
  "waiting",
  "not-started",
  "unchanged",
];

/** Marks nodes without planned work as `unchanged` for display, although they haven't been checked again yet. */
export function withIdleNodes(progress: Safe<OperationProgress>): Safe<OperationProgress> {
  return { ...progress, nodes: progress.nodes.map((node) => (isIdle(node) ? { ...node, state: "unchanged" } : node)) };
}

/** Checks whether a node has no planned work, and wasn't changed by an earlier run of the operation either. */
export function isIdle({ state, expectsNoWork }: Pick<NodeProgress, "state" | "expectsNoWork">): boolean {
  return (state === "waiting" || state === "not-started") && expectsNoWork === true;
}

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

/** Formats the estimated time left. Undefined after a failure, or once the estimate has run out. */
export function timeLeftText({ state, nodes, timeLeft }: Safe<OperationProgress>, now: number): string | undefined {
  if (timeLeft === undefined || state !== "running" || nodes.some((node) => node.state === "failed")) return undefined;

  const minutes = Math.ceil((Math.max(0, timeLeft.batchEndsAt - now) + timeLeft.laterMs) / 60_000);
  return minutes > 0 ? `about ${durationText(minutes * 60_000)} left` : undefined;
}
