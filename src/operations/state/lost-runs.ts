/**
 * An operation that loses its runner twice at the same step has failed.
 *
 * For example, a network config cuts off a runner in the cluster, and Talos restores the old config after five minutes.
 * Without this rule, each scheduled run would take the network down again.
 */

import { sha256 } from "../../diff/digest-plan.ts";
import { isFinished, type OperationRecord, openChangeOf } from "./operation-record.ts";

const maxLostRuns = 20;

/** Lists where an operation has lost its runner, up to and including this journal, which no process is writing. */
export function listLostRuns(record: OperationRecord): readonly string[] {
  if (!isLostAtStep(record)) return record.interruptedSteps;
  return [...record.interruptedSteps, positionOf(record)].slice(-maxLostRuns);
}

/** Checks whether a journal that no process is writing has stopped at the step of an earlier loss. */
export function isLostAgain(record: OperationRecord): boolean {
  return isLostAtStep(record) && record.interruptedSteps.includes(positionOf(record));
}

const isLostAtStep = ({ status }: OperationRecord) => status.kind === "running";

function positionOf({ rounds, nodes }: OperationRecord): string {
  const begun = nodes.filter((node) => node.attempt);
  const steps = begun.map((node) => [
    node.name,
    node.attempt?.step,
    isFinished(node),
    openChangeOf(node)?.changeKind,
    node.sentConfigs,
  ]);
  return sha256(JSON.stringify([rounds?.length, steps])).slice(0, 8);
}
