/** Shared steps of join, replace, restore and reset-cluster. They can't use `rollOut`, which needs healthy nodes. */

import type { Node } from "../../desired/cluster/cluster.ts";
import { errorsOf, type GateFinding } from "../../health/gate.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { createStepContext } from "../execution/create-step-context.ts";
import { checkStop, type Execution, type ExecutionResult, fail } from "../execution/execution.ts";
import type { WaitContext } from "../execution/node-task.ts";
import { retry } from "../execution/poll.ts";
import { waitUntilStable } from "./verify-node.ts";
import { waitUntilBack } from "./wait-for-node.ts";

/** Runs the steps, and marks the nodes that they leave unfinished as failed. Never rejects. */
export async function runRecovery(execution: Execution, steps: () => Promise<void>): Promise<ExecutionResult> {
  const result = await steps().then(
    (): ExecutionResult => ({ state: "succeeded" }),
    (error: unknown) => fail(error, execution),
  );

  const { journal } = execution;
  for (const { name, phase } of journal.nodes()) if (phase.kind === "changing") journal.note(name, { kind: "fail" });

  if (result.reason?.code !== "cancelled") return result;
  // Drop the hint, because the report explains how to resume.
  return { state: "cancelled", reason: { code: "cancelled", message: result.reason.message, by: journal.abortedBy() } };
}

/** Throws a UserError `cancelled` if the operation was asked to stop. */
export function stopIfAsked(execution: Execution): void {
  const reason = checkStop(execution)?.reason;
  if (reason) throw new UserError(reason.message, { code: "cancelled" });
}

/** Marks a node as changing in the journal, and returns a step context that works without a healthy cluster. */
export function openNodeContext(node: Node, observation: ClusterObservation, execution: Execution): WaitContext {
  execution.journal.note(node.name, { kind: "begin" });
  return { ...createStepContext(node, execution), observation, kubernetesName: node.name };
}

const gateSeconds = 60;

/**
 * Observes the cluster until the gate passes.
 *
 * @throws UserError `gate_refused`
 */
export function passGate(gate: (observation: ClusterObservation) => readonly GateFinding[], execution: Execution) {
  const attempt = async () => {
    const observation = await observeCluster(execution.nodes, execution.ports.probes, execution);
    const [error] = errorsOf(gate(observation));
    if (error) throw new UserError(error.message, { code: "gate_refused", hint: error.hint });
    return observation;
  };
  return retry(attempt, execution, gateSeconds);
}

/** Returns the time that a machine gets to install Talos and boot. */
export const setupSeconds = ({ limits }: WaitContext): number => limits.installSeconds + limits.rebootSeconds;

/** Waits until the node is Ready and stable. A control plane node must also be a voting etcd member. */
export function waitUntilJoined(context: WaitContext): Promise<void> {
  return context.step("wait", async (detail) => {
    const facts = await waitUntilBack(context, { seconds: setupSeconds(context), detail });
    await waitUntilStable(context, detail);
    detail(`Ready with ${facts.version}`);
  });
}
