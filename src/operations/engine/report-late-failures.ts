import pMap from "p-map";
import { findOptionalWorkers } from "../../desired/cluster/optional-workers.ts";
import { isRunnerCutOff } from "../../health/api-outage.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { shortList } from "../../shared/plain-text.ts";
import { type Execution, type ExecutionResult, recordFault } from "../execution/execution.ts";
import { describeLateFailure } from "../rules/changed-nodes.ts";
import { mustBeOnline } from "../rules/endangered-nodes.ts";
import { findLateSymptom, graceSeconds } from "../rules/unconfirmed-change.ts";
import { hasActivated, hasBeenChanged } from "../state/node-attempt.ts";
import type { NodeRecord } from "../state/operation-record.ts";
import { readStatus, unreachable } from "./rollout/watch-changed-nodes.ts";

/**
 * Marks each verified node that is unhealthy at the end of the operation as failed, and adds the likely cause to the
 * result. An operation only succeeds while these nodes are healthy, so a success needs no check.
 */
export async function reportLateFailures(result: ExecutionResult, execution: Execution): Promise<ExecutionResult> {
  const { journal, observer, signal } = execution;
  const verified = new Set(journal.nodes().flatMap((entry) => (hasVerifiedChange(entry) ? entry.name : [])));
  if (result.reason === undefined || verified.size === 0 || signal.aborted) return result;

  const observation = await observer.current();
  const worker = execution.nodes.find(({ role }) => role === "worker");
  const isCutOff = isRunnerCutOff(observation, worker);
  // Only a network change can take all nodes offline. Otherwise their state is unknown, and the reason says so.
  if (isCutOff && journal.current().networkChangedNodes === undefined) return result;

  const { mayBeOff } = findOptionalWorkers(execution.cluster, execution.nodes);
  const symptoms = await findSymptomsAtEnd(observation, verified, execution);
  const failed = [...symptoms].flatMap(([name, symptom]) => {
    const isOffOnPurpose = symptom?.kind === "silent" && mayBeOff.includes(name);
    return symptom === undefined || isOffOnPurpose ? [] : [{ name, symptom }];
  });
  if (failed.length === 0) return result;

  for (const { name, symptom } of failed) {
    recordFault(name, "fail", { code: "node_failed", message: describeLateFailure(name, symptom.text) }, execution);
  }

  const names = shortList(
    failed.map(({ name }) => name),
    10,
  );
  const cause = describeCause({ isCutOff, hasOtherOutage: hasUnchangedOutage(observation, mayBeOff, execution) });
  const message = `${result.reason.message}. ${names} failed after passing verification, ${cause}`;
  return { ...result, reason: { ...result.reason, message } };
}

/** A node may also have failed before its work in a later round, or during that work without going down for it. */
function hasVerifiedChange(entry: NodeRecord): boolean {
  const hasFailedWhileIdle = entry.phase.kind === "failed" && !hasActivated(entry);
  return entry.verified !== undefined && (mustBeOnline(entry) || hasFailedWhileIdle);
}

/** An offline node delays an observation by half a minute, in which the next one may drop off. So ask the others again. */
async function findSymptomsAtEnd(
  { nodes, kubernetes }: ClusterObservation,
  verified: ReadonlySet<string>,
  execution: Execution,
): Promise<ReadonlyMap<string, Symptom | undefined>> {
  const changed = nodes.filter(({ node }) => verified.has(node.name));
  const mayBeOutdated = changed.some(({ reading }) => reading.kind === "problem");
  const read = async (observed: ObservedNode) => {
    const symptom = findLateSymptom(observed, kubernetes);
    const isGone = !symptom && mayBeOutdated && !(await readStatus(observed.node, graceSeconds, execution));
    return [observed.node.name, isGone ? unreachable : symptom] as const;
  };
  return new Map(await pMap(changed, read, { concurrency: 32 }));
}

function describeCause({ isCutOff, hasOtherOutage }: { readonly isCutOff: boolean; readonly hasOtherOutage: boolean }) {
  if (hasOtherOutage) return "but unchanged nodes are offline too";
  return `so the change is the likely cause${isCutOff ? ", unless this runner has lost its connection" : ""}`;
}

/** Checks whether a node that the operation hasn't changed is unexpectedly offline, as after a power cut. */
function hasUnchangedOutage(
  { nodes }: ClusterObservation,
  mayBeOff: readonly string[],
  { journal, intent }: Execution,
) {
  const changed = journal
    .nodes()
    .filter(hasBeenChanged)
    .map(({ name }) => name);
  const explained = new Set([...changed, ...mayBeOff, ...(intent.absent ?? [])]);
  return nodes.some(({ node, reading }) => reading.kind === "problem" && !explained.has(node.name));
}
