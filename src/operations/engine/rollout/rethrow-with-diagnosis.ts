import { sha256 } from "../../../diff/digest-plan.ts";
import { damagedMemberHint } from "../../../health/etcd-repair.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeContext } from "../../execution/node-task.ts";
import { findUnhealthy } from "../../execution/unhealthy-node.ts";
import { obstacleOfSymptoms } from "../../rules/classify-failure.ts";
import { describePendingReboot, pendingReboot } from "../../state/pending-reboot.ts";
import { readFailureLog } from "../../steps/read-failure-log.ts";
import { findTimeOutage } from "./find-time-outage.ts";

const stillUnhealthyHint =
  "The node had this problem before the change. If other damaged nodes are the cause, run `<command>` to repair them. " +
  "To proceed without this node, at the risk of spreading a faulty config, run `<command> --allow unhealthy-nodes`.";

/** Rethrows the error. If the node is unhealthy, adds a hint and the log of the failed component. */
export async function rethrowWithDiagnosis(error: unknown, context: NodeContext, execution: Execution): Promise<never> {
  const { journal, isPublished } = execution;
  const symptoms = findUnhealthy(error)?.symptoms;
  if (symptoms === undefined || !(error instanceof UserError) || context.signal.aborted) throw error;

  const outage = await findTimeOutage(error, execution);
  if (outage !== undefined) throw outage;

  const log = await readFailureLog({ ...context, isPublished }, symptoms);
  const details = { code: error.code, log, cause: error };
  const reboot = await findPendingReboot(context);
  if (reboot !== undefined) {
    throw new UserError(`${error.message}. ${reboot.message}`, { ...details, hint: reboot.hint });
  }

  const isStillUnhealthy = obstacleOfSymptoms(symptoms, journal.entry(context.node.name)) === "damaged";
  const memberHint = context.task.intent.wipes
    ? undefined
    : damagedMemberHint(context.observation.nodes, context.node.name);
  const hint = isStillUnhealthy ? (memberHint ?? stillUnhealthyHint) : error.hint;
  throw new UserError(error.message, { ...details, hint });
}

/** Describes a revert of an earlier operation that isn't in effect yet. */
async function findPendingReboot({ node, task, before, reading, ports, signal }: NodeContext) {
  const pending = task.unchanged && reading.kind === "read" && pendingReboot(before, reading.facts);
  if (!pending) return undefined;

  const now = await ports.liveNodes.read(node, { signal });
  const isReverted = now.kind === "read" && sha256(now.live.config) === pending.config;
  return isReverted ? describePendingReboot(node.name, pending) : undefined;
}
