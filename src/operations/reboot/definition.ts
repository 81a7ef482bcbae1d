import type { OperationCommandOf } from "../../chatops/command.ts";
import { rebootNode } from "../../lifecycle/reboot-or-shutdown.ts";
import type { OperationDefinition } from "../../operate/operation-definition.ts";
import { planNodes } from "../../operate/plan-nodes.ts";

/** Drains and reboots nodes. */
export const rebootOperation: OperationDefinition<OperationCommandOf<"reboot">> = {
  traits: { lock: "optional", otherRoles: ["os:operator"] },
  isTimed: () => true,

  plan: (spec, inputs, ports, waiting) =>
    planNodes(spec, inputs, ports, waiting, {
      planNode: (node, { rebootMode }) => rebootNode(node, rebootMode),
    }),
};
