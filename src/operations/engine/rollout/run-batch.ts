/** Finds the next batch in the cluster as it is now, and works on its nodes at the same time. */

import type { Node } from "../../../cluster/cluster.ts";
import { countEvictions } from "../../../health/gates/gate-budgets.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import { surveyWorkers } from "../../../health/survey-workers.ts";
import { Batch, HeldBack } from "../../execution/batch.ts";
import { checkStop, type Execution, type ExecutionResult, fail, setState } from "../../execution/execution.ts";
import { isFinal } from "../../state/operation.ts";
import { type Candidate, chooseBatch, isOneByOne, isOwnBatch, type Situation, shortlist } from "./choose-batch.ts";

const nodeOf = ({ task }: Candidate): Node => task.intent.node;

export interface NextBatch<Chosen extends Candidate> {
  readonly members: readonly Chosen[];
  /** The nodes after this batch. */
  readonly later: readonly Chosen[];
}

export interface BatchEnd {
  readonly result: ExecutionResult;
  /** The nodes whose work hasn't started. */
  readonly unreached: readonly Candidate[];
}

/**
 * Goes through the nodes batch by batch, until the operation is stopped or a batch ends it. Never rejects.
 *
 * @param roll returns nothing to go on
 */
export async function rollBatches<Chosen extends Candidate>(
  candidates: readonly Chosen[],
  execution: Execution,
  roll: (batch: NextBatch<Chosen>) => Promise<BatchEnd | undefined>,
): Promise<BatchEnd> {
  let pending = candidates;
  while (pending.length > 0) {
    const stopped = checkStop(execution);
    if (stopped !== undefined) return { result: stopped, unreached: pending };

    let members = pending.slice(0, 1);
    try {
      members = await findNextBatch(pending, execution);
      const later = pending.filter((candidate) => !members.includes(candidate));
      const end = await roll({ members, later });
      if (end !== undefined) return { result: end.result, unreached: [...end.unreached, ...later] };
      pending = later;
    } catch (error) {
      const [first] = members;
      const unreached = pending.filter((candidate) => candidate !== first);
      return { result: fail(error, execution, first && nodeOf(first)), unreached };
    }
  }
  return { result: { state: "succeeded" }, unreached: [] };
}

/** Chooses the next batch from a new observation. */
async function findNextBatch<Chosen extends Candidate>(
  pending: readonly Chosen[],
  execution: Execution,
): Promise<Chosen[]> {
  const { cluster, intent, journal, observer } = execution;
  const [head] = pending;
  if (head === undefined || isOneByOne(cluster.operations) || isOwnBatch(head)) return pending.slice(0, 1);

  const observation = await observer.around([]);
  const situation: Situation = {
    hasKubernetes: observation.kubernetes.kind === "read",
    survey: surveyWorkers(observation, { ...intent, workerLimit: cluster.operations }),
    verified: journal.current().verifiedKinds ?? {},
    evictions: new Map(),
  };
  const withPods = await readPods(shortlist(pending, situation), observation, execution);
  const evictions = countEvictions(withPods, intent.consents.drain);
  return chooseBatch(pending, { ...situation, evictions, hasKubernetes: withPods.kubernetes.kind === "read" });
}

/** Adds the pods of these nodes to the observation, if a budget can keep the nodes apart. */
async function readPods(
  candidates: readonly Candidate[],
  observation: ClusterObservation,
  { ports, signal }: Execution,
): Promise<ClusterObservation> {
  const { nodes, kubernetes } = observation;
  const drained = new Set(candidates.filter(({ task }) => task.intent.drains).map(({ name }) => name));
  if (drained.size < 2 || kubernetes.kind !== "read" || kubernetes.facts.budgets.length === 0) return observation;

  const podsOn = nodes
    .filter(({ node }) => drained.has(node.name))
    .flatMap((observed) => findKubernetesNode(observed, kubernetes)?.name ?? []);
  return { ...observation, kubernetes: await ports.probes.kubernetes.observe({ signal, podsOn }) };
}

/**
 * Runs the work on all nodes of a batch, and waits for each of them, also after a failure. Never rejects.
 *
 * @param work resolves to false if it has paused, or the node has no part in this step
 * @returns a result only if a node has failed
 */
export async function runBatch<Chosen extends Candidate>(
  { members, later }: NextBatch<Chosen>,
  execution: Execution,
  work: (member: Chosen) => Promise<boolean>,
): Promise<ExecutionResult | undefined> {
  const { journal } = execution;
  const counted = members.filter((member) => isCounted(member, execution));
  for (const { name, kind } of counted) journal.note(name, { kind });

  const batch = new Batch({
    nodes: members.map(nodeOf),
    leftovers: later.filter(({ interrupted }) => interrupted).map(nodeOf),
    isFirstOfKind: counted.some(({ kind }) => !journal.current().verifiedKinds?.[kind]),
  });

  const failures: Failure[] = [];
  const changed: string[] = [];
  const run = async (member: Chosen) => {
    const node = nodeOf(member);
    try {
      const isFinished = await work(member);
      if (isFinished) changed.push(member.name);
      if (!counted.includes(member)) return;

      journal.note(member.name, { kind: undefined });
      if (isFinished) journal.countVerified(member.kind);
    } catch (error) {
      batch.hasFailure = true;
      failures.push({ node, error });
    } finally {
      batch.pass(node, "ended");
    }
  };

  execution.batch = batch;
  const endBatch = execution.progress.startBatch(members.map(({ name }) => name));
  await Promise.all(members.map(run));
  endBatch(changed);
  execution.batch = new Batch();
  return reportFailures(failures, execution);
}

/** Checks for a worker whose change lets the batches grow. A resumed one may have that change already. */
function isCounted({ name, task, interrupted }: Candidate, { cluster, journal }: Execution): boolean {
  if (isOneByOne(cluster.operations) || task.intent.node.role !== "worker") return false;
  return interrupted === "resumed" ? journal.previous(name)?.kind !== undefined : !task.unchanged;
}

interface Failure {
  readonly node: Node;
  readonly error: unknown;
}

/** Marks each node, and sums the failures up in one result. */
function reportFailures(failures: readonly Failure[], execution: Execution): ExecutionResult | undefined {
  const failed: { readonly node: Node; readonly result: ExecutionResult }[] = [];
  for (const [index, { node, error }] of failures.entries()) {
    // What runs once for the whole batch, such as the checks before it, gives all nodes the same error.
    const isRepeated = failures.slice(0, index).some((earlier) => earlier.error === error);
    const wasHeldBack = error instanceof HeldBack || (isRepeated && !execution.signal.aborted);
    if (wasHeldBack) setState(node, "not-started", execution);
    else failed.push({ node, result: fail(error, execution, node) });
  }

  // A failure that has left work behind decides, because the journal has to stay for it.
  const main = failed.find(({ result }) => !isFinal(result.reason)) ?? failed[0];
  const others = failed.filter((failure) => failure !== main).map(({ node }) => node.name);
  if (main?.result.reason === undefined || others.length === 0) return main?.result;

  const { reason } = main.result;
  const message = `${reason.message}. In the same batch, ${others.join(", ")} failed too`;
  const bug = failed.find(({ result }) => result.bug !== undefined)?.result.bug;
  return { ...main.result, reason: { ...reason, message }, bug };
}
