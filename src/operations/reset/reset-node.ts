/**
 * Wipes partitions of one node, and removes its etcd member. The removal depends on the kind of reset:
 *
 * - Graceful: the node leaves etcd itself. If the node stays down, we check that afterward.
 * - Not graceful, and the node comes back: we remove the member before the wipe.
 * - Not graceful, and the node stays down: we remove the member once the node is gone.
 *
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go.
 */

import type { Node } from "../../desired/cluster/cluster.ts";
import { etcdMembers } from "../../health/etcd-members.ts";
import { isHealthy } from "../../health/etcd-state.ts";
import { memberOf } from "../../health/member-of.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { factsOf, type NodeContext, type NodeTask, type NodeView, rebootedSince } from "../execution/node-task.ts";
import type { PowerControl, ResetRequest } from "../ports/node-control.ts";
import type { TaskStatus } from "../state/planned-task.ts";
import { disruptNode, takeDown, uncordonCurrentNode } from "../steps/disrupt-node.ts";
import { removeMember } from "../steps/remove-member.ts";
import { verifyWiped } from "../steps/verify-wiped.ts";
import { waitUntilBack, waitUntilGone } from "../steps/wait-for-node.ts";

/**
 * Plans the work that drains and wipes one node. It comes back only if it reboots and keeps its STATE partition.
 *
 * @param keptFolders the folders that are known to survive the wipe
 */
export function resetNode(
  node: Node,
  requested: ResetRequest,
  facts: NodeFacts | undefined,
  keptFolders?: readonly string[],
): NodeTask {
  const request = facts ? { ...requested, graceful: isGraceful(node, requested, facts) } : requested;
  const comesBack = request.reboot && !request.partitions.includes("STATE");
  return {
    intent: {
      node,
      disrupts: true,
      drains: true,
      leavesEtcd: node.role === "controlplane",
      staysAway: !comesBack,
      wipes: { ...request, keptFolders },
    },
    unchanged: false,
    summary: summarize(node, request, comesBack),
    status: async (view) => status(view, comesBack),
    run: async (context) => {
      if (status(context, comesBack) === "started") await cleanUpAfterEarlierReset(context);
      else await reset(context, request, comesBack);

      if (comesBack) return;
      if (request.reboot) return verifyWiped(context, "Then run `continue`.");
      await context.step("verify", async (detail) =>
        detail("the wipe can't be confirmed: wait until it has powered off"),
      );
    },
  };
}

/**
 * Checks whether the reset can be graceful. On a control plane node, that requires a healthy etcd service.
 *
 * Talos only knows its member ID while etcd is healthy, and leaving etcd can fail without the ID.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/etcd/member.go.
 */
function isGraceful({ role }: Node, { graceful }: ResetRequest, { etcdState }: NodeFacts): boolean {
  return graceful && (role !== "controlplane" || isHealthy(etcdState));
}

function summarize({ role }: Node, { partitions, graceful, reboot }: ResetRequest, comesBack: boolean): string {
  const steps: string[] = [];
  if (role === "controlplane") steps.push(graceful ? "leaves etcd" : "is removed from etcd");
  steps.push(`wipes ${partitions.join(" and ")}`);

  if (comesBack) steps.push("comes back with its config");
  else if (reboot) steps.push("reboots into maintenance mode");
  else steps.push("halts");
  return steps.join(", ");
}

/**
 * Returns the reset's status based on the journal, because a powered-off node can't be inspected.
 *
 * `pending` sends the reset (again). `started` means that the node has gone down, so only the cleanup remains.
 */
function status(view: NodeView, comesBack: boolean): TaskStatus {
  const { reading, entry } = view;
  if (entry?.attempt?.disruption?.by !== "reset") return "pending";
  // This includes a node that has been powered on or reinstalled since, which must not be wiped again.
  if (rebootedSince(view)) return "done";
  // For a node that comes back, only a new boot proves the reset. While it is down, `awaitBoot` holds the task back.
  if (comesBack) return "pending";
  return reading.kind === "read" ? "pending" : "started";
}

async function cleanUpAfterEarlierReset(context: NodeContext): Promise<void> {
  const { node, observation } = context;
  await waitUntilGone(context);
  if (node.role === "controlplane") {
    if (etcdMembers(observation.nodes).length === 0) throw membersUnknownError(node);
    await removeMember(context, memberOf(observation, node));
  }
  await uncordonCurrentNode(context);
}

async function reset(context: NodeContext, request: ResetRequest, comesBack: boolean): Promise<void> {
  const { node, reading, observation, signal } = context;
  const isControlPlane = node.role === "controlplane";

  const facts = factsOf(node, reading);
  requirePartitions(node, request);
  const member = memberOf(observation, node);
  // etcd may have failed since the plan.
  const graceful = isGraceful(node, request, facts);

  const sendReset = (power: PowerControl) =>
    context.write("reset", () => power.reset(node, { ...request, graceful }, { signal }));

  await disruptNode(context, {
    act: async (power) => {
      if (!isControlPlane || graceful || !comesBack) return sendReset(power);

      // Remove the old member first, so that the node can rejoin with an empty database.
      await removeMember(context, member);
      await takeDown(context, sendReset);
    },
    wait: async () => {
      if (comesBack)
        return context.step("wait", (detail) => waitUntilBack(context, { bootTimeBefore: facts.bootTime, detail }));
      await waitUntilGone(context);
      if (isControlPlane) await removeMember(context, member);
    },
  });
}

function membersUnknownError({ name }: Node): UserError {
  return new UserError(`Cannot determine whether ${name} has left etcd: no member is reachable`, {
    code: "unreachable",
    hint: "Run `continue` when `etcd status` lists the members again.",
  });
}

function requirePartitions({ name }: Node, { partitions }: ResetRequest): void {
  if (partitions.length > 0 && partitions.every((label) => label !== "")) return;
  throw new UserError(`Cannot reset ${name}: no partition is specified, which would wipe the whole disk`, {
    code: "operation_refused",
    hint: "Specify the partitions: STATE, EPHEMERAL.",
  });
}
