import type { Node } from "../../cluster/cluster.ts";
import { isApiDown } from "../../health/api-outage.ts";
import { errorsOf, type GateCode, type GateFinding } from "../../health/gate.ts";
import { gateNode } from "../../health/gates/gate-node.ts";
import type { OperationIntent } from "../../health/intent.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { excuseDamage, gateLastMembers, gateSpread, isRepair } from "../../health/repair.ts";
import { UserError } from "../../shared/errors.ts";
import { hasStarted } from "../state/operation-record.ts";
import type { Batch } from "./batch.ts";
import type { Execution } from "./execution.ts";
import { poll } from "./poll.ts";
import type { Detail } from "./record-progress.ts";

export interface GateOptions {
  /** Used for the first attempt. Default: a new observation. */
  readonly first?: ClusterObservation;
  /** How long to wait for transient errors to clear. */
  readonly waitSeconds: number;
  readonly detail: Detail;
}

/** Errors that clear by themselves after a node has returned. */
export const transientCodes: ReadonlySet<GateCode> = new Set([
  "etcd_lag",
  "etcd_learner",
  "etcd_members_differ",
  "etcd_no_leader",
  "etcd_not_bootstrapped",
  "etcd_quorum",
  "etcd_quorum_lost",
  "etcd_unreadable",
  "kubernetes_unreadable",
  "node_damaged",
  "node_not_ready",
  "node_unreachable",
  "services_unhealthy",
  "workers_unavailable",
]);

/**
 * Runs a node's gates, and repeats them while all their errors are transient.
 *
 * @returns the observation with which the node passed
 * @throws UserError `gate_refused`
 */
export async function awaitGates(execution: Execution, node: Node, options: GateOptions): Promise<ClusterObservation> {
  const { journal, observer } = execution;
  const { batch } = execution;
  let observation = options.first;
  const records = [journal.previous(node.name), journal.nodes().find(({ name }) => name === node.name)];
  const isRemoved = records.some((record) => hasStarted(record, "leave-etcd"));
  const intent = { ...execution.intent, workerLimit: execution.cluster.operations };
  if (isRemoved) intent.removedMember = node.name;

  let refusals: readonly GateFinding[] = [];
  const attempt = async () => {
    observation ??= await observer.around([node]);
    const checked = observation;
    refusals = errorsOf(gateCurrentNode(checked, node, { ...intent, underWay: batch.underWay(node) }, batch));
    const mayClear = refusals.length > 0 && refusals.every(({ code }) => transientCodes.has(code));
    if (!mayClear) return checked;

    options.detail(`waiting: ${refusals[0]?.message ?? ""}`);
    observation = undefined;
    return undefined;
  };

  const checked = await poll(attempt, execution, options.waitSeconds);
  throwGateErrors(refusals);
  if (checked === undefined) throw new Error("the gates timed out without an error");
  return checked;
}

/** Runs a node's gates once. A repair is excused for the damage, and other config changes must not spread it. */
function gateCurrentNode(
  observation: ClusterObservation,
  node: Node,
  intent: OperationIntent,
  batch: Batch,
): readonly GateFinding[] {
  const findings = gateNode(observation, node, intent);
  if (isRepair(observation, node.name, intent)) {
    const unanswered = findings.filter(({ code }) => code === "kubernetes_unreadable" && !isApiDown(observation));
    // A revert brings back a config that has worked. Any other one may be what broke the missing member.
    const isRevert = intent.nodes.some(({ repairs }) => repairs);
    const quorum = isRevert ? [] : gateLastMembers(observation, node, intent);
    return [...excuseDamage(findings, observation, [node.name]), ...unanswered, ...quorum];
  }

  if (intent.repairs === undefined || errorsOf(findings).length > 0) return findings;

  // The other nodes of the batch restart with their own change, and are verified on their own.
  const others = observation.nodes.filter(({ node: { name } }) => name !== node.name && !batch.has(name));
  return [...gateSpread({ ...observation, nodes: others }, intent), ...gateLastMembers(observation, node, intent)];
}

/** Throws the errors as one UserError `gate_refused`, if there are any. */
export function throwGateErrors(errors: readonly GateFinding[]): void {
  if (errors.length === 0) return;
  const message = errors.map((error) => error.message).join("; and ");
  throw new UserError(message, { code: "gate_refused", hint: errors[0]?.hint });
}
