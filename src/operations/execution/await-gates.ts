import type { ClusterObservation } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import type { GateResult } from "../rules/evaluate-gates.ts";
import { describeWait } from "../rules/wait-or-pause.ts";
import { waitingCode } from "../state/operation-record.ts";
import type { Execution } from "./execution.ts";
import { type ClusterPoll, pollCluster } from "./poll-cluster.ts";
import type { Detail } from "./record-progress.ts";

/**
 * Evaluates gates repeatedly until they pass or refuse the change.
 *
 * Use this inside a step. Between steps, the rollout loop evaluates the gates itself.
 * @throws UserError `gate_refused`, or `waiting` after the timeout
 */
export async function awaitGates(
  evaluate: (observation: ClusterObservation) => GateResult,
  execution: Execution,
  { detail, ...options }: Required<ClusterPoll> & { readonly detail: Detail },
) {
  const attempt = async (observation: ClusterObservation) => {
    const result = evaluate(observation);
    if (result.kind !== "wait") return result;
    detail(`waiting: ${result.waits[0]?.message}`);
    return undefined;
  };
  requirePassed((await pollCluster(attempt, execution, options)) ?? evaluate(await options.observe()));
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
