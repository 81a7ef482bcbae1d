/** Reboots one node. */
import type { Node, RebootMode } from "../../cluster/cluster.ts";
import { factsOf, type NodeTurn, type NodeWork, rebootedSince } from "../execution/node-work.ts";
import { disruptNode } from "./disrupt-node.ts";
import { waitUntilBack } from "./wait-for-node.ts";

/** Plans the work that drains and reboots a node. */
export function rebootNode(node: Node, mode: RebootMode): NodeWork {
  return {
    intent: { node, disrupts: true, drains: true, leavesEtcd: false },
    unchanged: false,
    summary: describeReboot(mode),
    status: async (view) => (rebootedSince(view) ? "done" : "pending"),
    run: (turn) => drainAndReboot(turn, mode),
  };
}

/** Describes a reboot for a node's line in the plan. */
export function describeReboot(mode: RebootMode): string {
  return mode === "powercycle" ? "reboots with a power cycle" : "reboots";
}

/**
 * Drains and reboots the node, waits until it is back, and uncordons it.
 *
 * @param prepare runs after the drain
 */
export async function drainAndReboot(turn: NodeTurn, mode: RebootMode, prepare?: () => Promise<void>): Promise<void> {
  const { node, ports, signal } = turn;
  const { bootTime: bootTimeBefore } = factsOf(node, turn.reading);
  await disruptNode(turn, {
    prepare,
    act: () => turn.write("reboot", () => ports.nodeControl.reboot(node, mode, { signal })),
    wait: () =>
      turn.step("wait", async (detail) => {
        await waitUntilBack(turn, { bootTimeBefore, detail });
        detail("up again");
      }),
  });
}
