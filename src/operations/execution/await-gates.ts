import type { ClusterObservation } from "../../health/observation.ts";
import { isRepair } from "../../health/repair.ts";
import { UserError } from "../../shared/errors.ts";
import { describeLateFailure } from "../rules/changed-nodes.ts";
import { evaluateGates, type GateResult } from "../rules/evaluate-gates.ts";
import type { Wait } from "../rules/rollout.ts";
import { isRevertOf } from "../rules/rollout-scope.ts";
import { findLateSymptom } from "../rules/unconfirmed-change.ts";
import { describeWait } from "../rules/wait-or-pause.ts";
import { listVerifiedNames, waitingCode } from "../state/operation-record.ts";
import type { Execution } from "./execution.ts";
import type { NodeView } from "./node-task.ts";
import { pollCluster } from "./poll-cluster.ts";
import type { Detail } from "./record-progress.ts";

/**
 * Evaluates a node's gates repeatedly until they pass or refuse the change.
 *
 * Use this inside a step. Between steps, the rollout loop evaluates the gates itself. Like that loop, it also waits for
 * the verified nodes, unless the node's work may be what fixes them.
 * @throws UserError `gate_refused`, or `waiting` after the timeout
 */
export async function awaitGates({ node, entry }: NodeView, execution: Execution, seconds: number, detail: Detail) {
  const { observer, intent, cluster, underWay, journal } = execution;
  const isGitRevert = isRevertOf(node.name, journal.current());
  const evaluate = (observation: ClusterObservation): GateResult => {
    const isRemedy = isGitRevert || isRepair(observation, node.name, intent);
    const waits = isRemedy ? [] : waitsForVerified(observation, execution);
    if (waits.length > 0) return { kind: "wait", waits };

    return evaluateGates(node, {
      cluster: observation,
      intent,
      settings: cluster.operations,
      underWay: [...underWay],
      formerPodHosts: journal.current().carryover.formerPodHosts,
      entries: [entry, journal.entry(node.name)],
      isGitRevert,
    });
  };
  const deadline = execution.clock.now() + seconds * 1000;
  const observe = () => observer.around([node]);

  const attempt = async (observation: ClusterObservation) => {
    const result = evaluate(observation);
    if (result.kind !== "wait") return result;
    detail(`waiting: ${result.waits[0]?.message}`, deadline);
    return undefined;
  };
  requirePassed((await pollCluster(attempt, execution, { seconds, observe })) ?? evaluate(await observe()));
}

function waitsForVerified(
  { nodes, kubernetes }: ClusterObservation,
  { journal, underWay }: Execution,
): readonly Wait[] {
  const verified = new Set(listVerifiedNames(journal.current()));
  return nodes.flatMap((observed): readonly Wait[] => {
    const { name } = observed.node;
    const symptom = verified.has(name) && !underWay.has(name) ? findLateSymptom(observed, kubernetes) : undefined;
    return symptom ? [{ obstacle: "others_down", message: describeLateFailure(name, symptom.text) }] : [];
  });
}

/** Throws unless the gates have passed. @throws UserError `gate_refused`, `waiting` */
export function requirePassed(result: GateResult): void {
  if (result.kind === "refuse") {
    const { message, hint } = result.reason;
    throw new UserError(message, { code: "gate_refused", hint });
  }
  if (result.kind === "wait") {
    const { waits } = result;
    throw new UserError(waits.map(describeWait).join("; and "), { code: waitingCode, hint: waits[0]?.hint });
  }
}
