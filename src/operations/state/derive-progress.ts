/** Derives the states that a report shows. Only this module sets them. */

import { once } from "../../shared/memoize.ts";
import { components } from "../../talos/images/kubernetes-images.ts";
import { hasBeenChanged, isUnsettled } from "./node-attempt.ts";
import { newEntry } from "./node-lifecycle.ts";
import type { NodeState, OperationProgress, StepProgress } from "./operation.ts";
import {
  isDone,
  isFinished,
  type NodeRecord,
  type OperationRecord,
  openChangeOf,
  type Round,
} from "./operation-record.ts";
import { type FinalState, stateOf } from "./operation-status.ts";

export type DisplayedJournal = Pick<OperationRecord, "status" | "nodes" | "rounds" | "workedMs">;

/** Caches lookups, because every progress update would otherwise search the lists once for every node. */
const entriesByName = new WeakMap<readonly NodeRecord[], ReadonlyMap<string, NodeRecord>>();
const namesInRound = new WeakMap<Round, ReadonlySet<string>>();

/**
 * Returns the progress with the states of the operation and its nodes as the journal has them.
 *
 * @param log the steps and messages of this run. Its states are ignored, but a node whose state is the same keeps its
 * identity, so that reporters can skip it.
 */
export function deriveProgress(log: OperationProgress, journal: DisplayedJournal): OperationProgress {
  const entries = once(entriesByName, journal.nodes, () => new Map(journal.nodes.map((entry) => [entry.name, entry])));
  const nodes = log.nodes.map((node) => {
    const state = nodeStateOf(entries.get(node.name) ?? newEntry(node.name, "command"), journal, node.steps);
    return state === node.state ? node : { ...node, state };
  });
  const state = stateOf(journal);
  return { ...log, state, nodes, unsettledNodes: state === "cancelled" ? listUnsettled(journal) : undefined };
}

/**
 * Ends the last known progress of a run whose journal is out of reach, such as after its process was killed.
 * The nodes and steps that were running count as failed.
 */
export function endWithoutJournal<Progress extends OperationProgress>(
  progress: Progress,
  ending: { readonly state: FinalState; readonly reason: Progress["reason"]; readonly endedAt: number },
): Progress & { readonly state: FinalState } {
  // Repeating `state` only narrows its type.
  if (progress.state !== "running") return { ...progress, state: progress.state };

  const finalStates: Partial<Record<NodeState, NodeState>> = { running: "failed", waiting: "not-started" };
  const endStep = (step: StepProgress) =>
    step.state === "running" ? { ...step, state: "failed", endedAt: ending.endedAt } : step;
  const nodes = progress.nodes.map((node) => ({
    ...node,
    state: finalStates[node.state] ?? node.state,
    steps: node.steps.map(endStep),
  }));
  return { ...progress, ...ending, nodes, steps: progress.steps.map(endStep) };
}

/** Lists the nodes that an operation has failed on, or has left in the middle of a change. */
export function listUnsettled({ nodes }: DisplayedJournal): readonly string[] {
  return nodes.filter((entry) => entry.fault === "failed" || isUnsettled(entry)).map(({ name }) => name);
}

/**
 * Returns the state of a node across all rounds of the operation.
 *
 * @param steps the steps that the current run has started on the node
 */
export function nodeStateOf(
  entry: NodeRecord,
  journal: DisplayedJournal,
  steps: readonly StepProgress[] = [],
): NodeState {
  const operation = stateOf(journal);
  if (entry.fault !== "none") return entry.fault;
  if (entry.phase.kind === "reverted" && operation !== "succeeded") return "reverted";
  // Nothing has failed on a node that an earlier run left unfinished, and that this run didn't reach.
  if (operation === "cancelled" && isUnsettled(entry)) return steps.length > 0 ? "failed" : "partly-done";
  if (operation === "running" && isInProgress(entry, steps)) return "running";

  const isChanged = isDone(entry) || hasBeenChanged(entry);
  if (operation === "succeeded" || !hasWorkLeft(entry, journal)) return isChanged ? "done" : "unchanged";
  if (operation === "handed-over") return "handed-over";
  if (isChanged) return "partly-done";
  return operation === "running" ? "waiting" : "not-started";
}

/** Checks whether this run is working on the node. A change from an earlier run may still be waiting for its turn. */
function isInProgress(entry: NodeRecord, steps: readonly StepProgress[]): boolean {
  if (steps.length === 0 || isFinished(entry)) return false;
  return openChangeOf(entry) !== undefined || steps.at(-1)?.state === "running";
}

function hasWorkLeft(entry: NodeRecord, { rounds }: DisplayedJournal): boolean {
  const isOver = hasFinishedRound(entry);
  if (rounds === undefined) return !isOver;

  const includesNode = (round: Round) => once(namesInRound, round, () => new Set(round.nodes)).has(entry.name);
  // The list starts with the current round.
  const remainingRounds = isOver ? rounds.slice(1) : rounds;
  return remainingRounds.some(includesNode);
}

/**
 * Checks whether the node has finished the current round. In a Kubernetes round, the work starts as `kubernetes`, then
 * names each component in turn, and ends as `manifests`, which changes no node.
 */
function hasFinishedRound(entry: NodeRecord): boolean {
  const { work } = entry.phase;
  const hasLaterComponent = work === "kubernetes" || components.slice(0, -1).some((component) => component === work);
  return work === "manifests" || (isFinished(entry) && !hasLaterComponent);
}
