/** Wipes partitions of one node, and removes its etcd member. */

import type { Node } from "../../cluster/cluster.ts";
import { etcdMembers } from "../../health/etcd-members.ts";
import { UserError } from "../../shared/errors.ts";
import {
  factsOf,
  type NodeTurn,
  type NodeView,
  type NodeWork,
  rebootedSince,
  type WorkStatus,
} from "../execution/node-work.ts";
import type { ResetRequest } from "../ports/node-control.ts";
import { hasStarted } from "../state/operation-record.ts";
import { disruptNode, uncordon } from "../steps/disrupt-node.ts";
import { memberOf, removeMember } from "../steps/remove-member.ts";
import { verifyWiped } from "../steps/verify-wiped.ts";
import { waitUntilBack, waitUntilGone } from "../steps/wait-for-node.ts";

/** Plans the work that drains and wipes one node. It comes back only if it reboots and keeps its STATE partition. */
export function resetNode(node: Node, request: ResetRequest): NodeWork {
  const comesBack = request.reboot && !request.partitions.includes("STATE");
  return {
    intent: {
      node,
      disrupts: true,
      drains: true,
      leavesEtcd: node.role === "controlplane",
      staysAway: !comesBack,
      wipes: request,
    },
    unchanged: false,
    summary: summarize(node, request, comesBack),
    status: async (view) => status(view, comesBack),
    run: async (turn) => {
      await reset(turn, request, comesBack);
      if (comesBack) return;
      if (request.reboot) return verifyWiped(turn, "Then run `continue`.");
      await turn.step("verify", async (detail) => detail("the wipe can't be confirmed: wait until it has powered off"));
    },
  };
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

/** Tells how far the reset has come. Relies on the journal, because a node that is off shows nothing. */
function status(view: NodeView, comesBack: boolean): WorkStatus {
  const { reading, started } = view;
  if (!hasStarted(started, "reset")) return "pending";
  // Includes a node that was switched on or set up again since: it must not be wiped twice.
  if (rebootedSince(view)) return "done";
  return comesBack || reading.kind === "read" ? "pending" : "started";
}

async function reset(turn: NodeTurn, request: ResetRequest, comesBack: boolean): Promise<void> {
  const { node, reading, observation, ports, signal } = turn;
  const isMember = node.role === "controlplane";

  if (status(turn, comesBack) === "started") {
    // The node is wiped. Only etcd and Kubernetes still need cleaning up.
    await waitUntilGone(turn);
    if (isMember && etcdMembers(observation.nodes).length === 0) throw membersUnknown(node);
    if (isMember) await removeMember(turn, memberOf(observation, node));
    return uncordon(turn);
  }

  const facts = factsOf(node, reading);
  checkRequest(node, request);
  const member = memberOf(observation, node);

  await disruptNode(turn, {
    act: async () => {
      // A node with an empty database can't join while its old member is listed.
      if (isMember && !request.graceful && comesBack) {
        await removeMember(turn, member);
        await turn.gate();
      }
      await turn.write("reset", () => ports.nodeControl.reset(node, request, { signal }));
    },
    wait: async () => {
      if (comesBack)
        return turn.step("wait", (detail) => waitUntilBack(turn, { bootTimeBefore: facts.bootTime, detail }));
      await waitUntilGone(turn);
      return isMember && removeMember(turn, member);
    },
  });
}

function membersUnknown({ name }: Node): UserError {
  return new UserError(`Cannot tell whether ${name} has left etcd: no member answers`, {
    code: "unreachable",
    hint: "Run `continue` when `etcd status` lists the members again.",
  });
}

function checkRequest({ name }: Node, { partitions }: ResetRequest): void {
  if (partitions.length > 0 && partitions.every((label) => label !== "")) return;
  throw new UserError(`Cannot reset ${name}: no partition is named, and that would wipe the whole disk`, {
    code: "operation_refused",
    hint: "Name the partitions: STATE, EPHEMERAL.",
  });
}
