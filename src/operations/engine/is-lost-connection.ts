import type { Node } from "../../desired/cluster/cluster.ts";
import { isRunnerCutOff } from "../../health/api-outage.ts";
import { isUnreachableSymptom } from "../../health/node-symptoms.ts";
import { UserError } from "../../shared/errors.ts";
import { checkStop, type Execution } from "../execution/execution.ts";
import { findUnhealthy } from "../execution/unhealthy-node.ts";
import { obstacleOf } from "../rules/obstacles.ts";

/** Checks whether an error only means that the connection was lost, so that the work can resume automatically. */
export async function isLostConnection(error: unknown, execution: Execution, node?: Node): Promise<boolean> {
  if (!(error instanceof UserError) || checkStop(execution)) return false;

  // In these operations, the node or the API may really be down.
  const { traits, nodes, repairs = [] } = execution.intent;
  const expectsOutage = traits.removesNode || nodes.some(({ staysAway, pausesEtcd }) => staysAway || pausesEtcd);
  if (expectsOutage || (node && repairs.includes(node.name))) return false;

  const symptoms = findUnhealthy(error)?.symptoms;
  // The lock expires if it can't be renewed. `reconnect` finds out whether another process has taken it since.
  const hasLostLock = error.code === "lock_held";
  if (symptoms === undefined && (isUnanswered(error) || hasLostLock)) return true;

  // An `elsewhere` symptom is a failure whose cause may not be on this node.
  const isNodeAtFault = symptoms?.some((symptom) => !isUnreachableSymptom(symptom) && symptom.kind !== "elsewhere");
  if (isNodeAtFault) return false;

  // An unreachable node may be broken. Only blame the connection if everything else is unreachable too.
  // `around` always reads Kubernetes and the control plane, so no further nodes are requested.
  return isRunnerCutOff(await execution.observer.around([]), node);
}

/** Checks whether a call failed because a node or the Kubernetes API was unreachable. */
export const isUnanswered = (error: UserError): boolean => obstacleOf(error) === "no_answer";
