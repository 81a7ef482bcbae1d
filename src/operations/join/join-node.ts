/** Adds a machine to a running cluster. `replace` first removes the old machine's etcd member and Node. */
import type { Node } from "../../desired/cluster/cluster.ts";
import { memberOf } from "../../health/member-of.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { Execution } from "../execution/execution.ts";
import type { WaitContext } from "../execution/node-task.ts";
import { retryKubernetes } from "../execution/poll.ts";
import { openNodeContext, passGate, stopIfAsked, waitUntilJoined } from "../steps/recovery-steps.ts";
import { removeMember } from "../steps/remove-member.ts";
import { type Install, requireSameMachine, sendFirstConfig } from "../steps/send-first-config.ts";
import { snapshotOnce } from "../steps/take-snapshot.ts";
import { gateJoin, oldNodeObject } from "./gate-join.ts";

export interface JoinPlan {
  readonly node: Node;
  /** Undefined if the machine has its config already. */
  readonly install: Install | undefined;
  readonly replaces: boolean;
  readonly observation: ClusterObservation;
}

/** Sends the machine its first config if it needs one, and waits until it has joined. */
export async function joinNode(
  { node, install, replaces, observation }: JoinPlan,
  execution: Execution,
): Promise<void> {
  stopIfAsked(execution);
  const context = openNodeContext(node, observation, execution);

  if (install !== undefined) {
    if (replaces && node.role === "controlplane") await snapshotOnce(observation, execution);
    const freshObservation = await context.step("check", async () => {
      // Remove nothing unless the new machine is there.
      await requireSameMachine(install, execution);
      return passGate((now) => gateJoin(now, node, replaces), execution);
    });
    // Remove the old Node before the new machine starts, because the new machine can register the same name.
    if (replaces) await removeOldNode({ ...context, observation: freshObservation });
    await context.write("apply", () => sendFirstConfig(install, execution));
  }
  await waitUntilJoined(context);

  // The old machine may have died during an operation, leaving its Node cordoned.
  const oldNode = oldNodeObject(observation, node);
  if (oldNode?.cordon) {
    const uncordon = () => context.ports.kubernetesControl.uncordon(oldNode.name, context);
    await context.write("uncordon", (detail) => retryKubernetes(uncordon, { ...context, detail }));
  }
  execution.journal.note(node.name, { kind: "complete", hasWorked: true });
}

async function removeOldNode(context: WaitContext): Promise<void> {
  const { node, observation, ports } = context;
  if (node.role === "controlplane") await removeMember(context, memberOf(observation, node));

  const name = oldNodeObject(observation, node)?.name;
  if (name === undefined) return;
  const remove = () => ports.kubernetesControl.removeObject({ group: "", version: "v1", kind: "Node", name }, context);
  await context.write("delete-node", (detail) => retryKubernetes(remove, { ...context, detail }));
}
