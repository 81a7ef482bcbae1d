/** Reboots one node. */
import type { Node, RebootMode } from "../../desired/cluster/cluster.ts";
import { factsOf, type NodeContext, type NodeTask, rebootedSince } from "../execution/node-task.ts";
import { disruptNode } from "./disrupt-node.ts";
import { waitUntilBack } from "./wait-for-node.ts";

/** Plans the work that drains and reboots a node. */
export function rebootNode(node: Node, mode: RebootMode): NodeTask {
  return {
    intent: { node, disrupts: true, drains: true, leavesEtcd: false },
    unchanged: false,
    summary: describeReboot(mode),
    status: async (view) => (rebootedSince(view) ? "done" : "pending"),
    run: (context) => drainAndReboot(context, mode),
  };
}

/** Describes a reboot for a node's line in the plan. */
export function describeReboot(mode: RebootMode): string {
  return mode === "powercycle" ? "reboots with a power cycle" : "reboots";
}

/** Drains and reboots the node, waits until it is back, and uncordons it. */
export async function drainAndReboot(
  context: NodeContext,
  mode: RebootMode,
  afterDrain?: () => Promise<void>,
): Promise<void> {
  const { node, signal } = context;
  const { bootTime: bootTimeBefore } = factsOf(node, context.reading);
  await disruptNode(context, {
    afterDrain,
    act: (power) => context.write("reboot", () => power.reboot(node, mode, { signal })),
    wait: () =>
      context.step("wait", async (detail) => {
        await waitUntilBack(context, { bootTimeBefore, detail });
        detail("up again");
      }),
  });
}
