import type { OperationCommandOf } from "../../chatops/command.ts";
import { planNodes } from "../engine/plan-nodes.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { gateReinstall, planWipe } from "../engine/planning/plan-wipe.ts";
import { resetNode } from "./reset-node.ts";

/** Takes a node out of the cluster and wipes it. */
export const resetOperation: OperationDefinition<OperationCommandOf<"reset">> = {
  traits: { lock: "optional", removesNode: true, nodesMayStayDown: true },

  async plan(spec, inputs, ports, abortable) {
    const [selected] = inputs.ordered;
    const wipe = selected && (await planWipe(selected, spec.command.partitions, ports.access.machines, abortable));
    // Show the partitions that will actually be wiped, which depend on the node.
    const command = { ...spec.command, partitions: wipe?.partitions ?? spec.command.partitions };

    return planNodes({ ...spec, command }, inputs, ports, abortable, {
      planNode: (node, { facts }) => resetNode(node, command, facts, wipe?.keptFolders),
      findings: [...(wipe?.findings ?? []), ...gateReinstall(spec.cluster)],
      ignoresRebootMode: command.reboot,
    });
  },
};
