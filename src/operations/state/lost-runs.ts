/**
 * Detects an operation whose run was interrupted twice at the same step, which counts as a failure.
 *
 * For example, a network config cuts off a runner in the cluster, and try mode restores the old config after five
 * minutes. Without this rule, each scheduled run would take the network down again.
 */

import { sha256 } from "../../diff/digest-plan.ts";
import { isFinished, type OperationRecord, openChangeOf } from "./operation-record.ts";

const maxLostRuns = 20;

/** Returns `interruptedSteps`, plus the latest step if that run died. Only call this if no run is active. */
export function listLostRuns(record: OperationRecord): readonly string[] {
  if (!isLostAtStep(record)) return record.interruptedSteps;
  return [...record.interruptedSteps, positionOf(record)].slice(-maxLostRuns);
}

/** Checks whether the latest run died at the same step as an earlier run. Only call this if no run is active. */
export function isLostAgain(record: OperationRecord): boolean {
  return isLostAtStep(record) && record.interruptedSteps.includes(positionOf(record));
}

/** A run that dies leaves its status behind. A run that was still `recovering` hadn't written to any node. */
const isLostAtStep = ({ status }: OperationRecord) => status.kind === "running";

/** Hashes the operation's progress, so that two interruptions at the same step have the same hash. */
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
