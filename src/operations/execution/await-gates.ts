import type { ClusterObservation } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import type { Verdict } from "../rules/judge-gates.ts";
import { describeWait } from "../rules/wait-or-pause.ts";
import { waitingCode } from "../state/operation-record.ts";
import type { Execution } from "./execution.ts";
import { type ClusterPoll, pollCluster } from "./poll-cluster.ts";
import type { Detail } from "./record-progress.ts";

/**
 * Asks for a verdict until it is no longer to wait. It is for the gates inside a step, which can't return to the loop.
 *
 * @throws UserError `gate_refused`, or `waiting` after the timeout
 */
export async function awaitGates(
  judge: (observation: ClusterObservation) => Verdict,
  execution: Execution,
  { detail, ...options }: Required<ClusterPoll> & { readonly detail: Detail },
) {
  const attempt = async (observation: ClusterObservation) => {
    const verdict = judge(observation);
    if (verdict.kind !== "wait") return verdict;
    detail(`waiting: ${verdict.waits[0]?.message}`);
    return undefined;
  };
  requireGo((await pollCluster(attempt, execution, options)) ?? judge(await options.observe()));
}

/** Throws unless the verdict is to go ahead. @throws UserError `gate_refused`, `waiting` */
export function requireGo(verdict: Verdict): void {
  if (verdict.kind === "refuse") {
    const { message, hint } = verdict.reason;
    throw new UserError(message, { code: "gate_refused", hint });
  }
  if (verdict.kind === "wait") {
    const { waits } = verdict;
    throw new UserError(waits.map(describeWait).join("; and "), { code: waitingCode, hint: waits[0]?.hint });
  }
}
