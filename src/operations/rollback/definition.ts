import type { OperationCommandOf } from "../../chatops/command.ts";
import { planNodes } from "../engine/plan-nodes.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { rollbackNode } from "../steps/rollback-node.ts";
import { gateRollbacks } from "./gate-rollbacks.ts";

/** Boots a node's previous Talos. */
export const rollbackOperation: OperationDefinition<OperationCommandOf<"rollback">> = {
  traits: { lock: "optional", choosesBootEntry: true },

  plan: async (spec, inputs, ports, abortable) =>
    planNodes(spec, inputs, ports, abortable, {
      planNode: (node, { facts }) => rollbackNode(node, facts),
      findings: await gateRollbacks(inputs, spec, ports.access.liveNodes, abortable),
      ignoresRebootMode: true,
    }),
};
