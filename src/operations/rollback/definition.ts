import type { OperationCommandOf } from "../../chatops/command.ts";
import { rollbackNode } from "../../lifecycle/rollback-node.ts";
import { gateRollbacks } from "../../operate/gate-rollbacks.ts";
import type { OperationDefinition } from "../../operate/operation-definition.ts";
import { planNodes } from "../../operate/plan-nodes.ts";

/** Boots a node's previous Talos. */
export const rollbackOperation: OperationDefinition<OperationCommandOf<"rollback">> = {
  traits: { lock: "optional", choosesBootEntry: true },

  plan: async (spec, inputs, ports, waiting) =>
    planNodes(spec, inputs, ports, waiting, {
      planNode: (node, { facts }) => rollbackNode(node, facts),
      findings: await gateRollbacks(inputs, ports.access.liveNodes, waiting),
      ignoresRebootMode: true,
    }),
};
