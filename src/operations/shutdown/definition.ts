import type { OperationCommandOf } from "../../chatops/command.ts";
import type { Node } from "../../cluster/cluster.ts";
import { disruptNode } from "../../lifecycle/disrupt-node.ts";
import type { NodeWork } from "../../lifecycle/node-work.ts";
import { factsOf, rebootedSince } from "../../lifecycle/node-work.ts";
import { hasStarted } from "../../lifecycle/operation-record.ts";
import { waitUntilGone } from "../../lifecycle/wait-for-node.ts";
import type { OperationDefinition } from "../../operate/operation-definition.ts";
import { planNodes } from "../../operate/plan-nodes.ts";

/** Powers a node off. */
export const shutdownOperation: OperationDefinition<OperationCommandOf<"shutdown">> = {
  traits: { lock: "optional", otherRoles: ["os:operator"], nodesMayStayDown: true },

  plan: (spec, inputs, ports, waiting) =>
    planNodes(spec, inputs, ports, waiting, {
      planNode: (node) => shutdownNode(node, spec.command),
    }),
};

function shutdownNode(node: Node, { force }: { readonly force: boolean }): NodeWork {
  return {
    intent: { node, disrupts: true, drains: !force, leavesEtcd: false, staysAway: true },
    unchanged: false,
    summary: force ? "shuts down without a drain" : "shuts down",
    status: async (view) => {
      // A node that was switched on again since isn't shut down twice.
      const isDone = view.reading.kind === "problem" || rebootedSince(view);
      return hasStarted(view.started, "shutdown") && isDone ? "done" : "pending";
    },
    run: async (turn) => {
      factsOf(node, turn.reading);
      await disruptNode(turn, {
        act: () =>
          turn.write("shutdown", () => turn.ports.nodeControl.shutdown(node, { force }, { signal: turn.signal })),
        wait: () => waitUntilGone(turn),
      });
    },
  };
}
