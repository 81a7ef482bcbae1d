import type { OperationCommandOf } from "../../chatops/command.ts";
import { planNodes } from "../engine/plan-nodes.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { rebootNode } from "../steps/reboot-node.ts";

/** Drains and reboots nodes. */
export const rebootOperation: OperationDefinition<OperationCommandOf<"reboot">> = {
  traits: { lock: "optional", otherRoles: ["os:operator"] },
  isTimed: () => true,

  plan: (spec, inputs, ports, abortable) =>
    planNodes(spec, inputs, ports, abortable, {
      planNode: (node, { rebootMode }) => rebootNode(node, rebootMode),
    }),
};
