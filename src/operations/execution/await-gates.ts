import type { ClusterObservation } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { evaluateGates, type GateResult } from "../rules/evaluate-gates.ts";
import { isRevertOf } from "../rules/rollout-scope.ts";
import { describeWait } from "../rules/wait-or-pause.ts";
import { waitingCode } from "../state/operation-record.ts";
import type { Execution } from "./execution.ts";
import type { NodeView } from "./node-task.ts";
import { pollCluster } from "./poll-cluster.ts";
import type { Detail } from "./record-progress.ts";

/**
 * Evaluates a node's gates repeatedly until they pass or refuse the change.
 *
 * Use this inside a step. Between steps, the rollout loop evaluates the gates itself.
 * @throws UserError `gate_refused`, or `waiting` after the timeout
 */
export async function awaitGates({ node, entry }: NodeView, execution: Execution, seconds: number, detail: Detail) {
  const { observer, intent, cluster, underWay, journal } = execution;
  const evaluate = (observation: ClusterObservation) =>
    evaluateGates(node, {
      cluster: observation,
      intent,
      settings: cluster.operations,
      underWay: [...underWay],
      formerPodHosts: journal.current().carryover.formerPodHosts,
      entries: [entry, journal.entry(node.name)],
      isGitRevert: isRevertOf(node.name, journal.current()),
    });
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
