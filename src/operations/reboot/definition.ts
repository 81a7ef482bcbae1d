import type { OperationCommandOf } from "../../chatops/command.ts";
import { pendingInstall } from "../../diff/install-record.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { planNodes } from "../engine/plan-nodes.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { rebootNode } from "../steps/reboot-node.ts";

/** Drains and reboots nodes. */
export const rebootOperation: OperationDefinition<OperationCommandOf<"reboot">> = {
  traits: { lock: "optional", otherRoles: ["os:operator"] },
  isTimed: () => true,

  plan: (spec, inputs, ports, abortable) =>
    planNodes(spec, inputs, ports, abortable, {
      planNode: (node, { rebootMode, facts }) => ({
        ...rebootNode(node, rebootMode),
        changes: facts && listStaged(facts),
      }),
    }),
};

/** Lists the staged changes that the reboot activates: a config, an installed image, or both. */
function listStaged(facts: NodeFacts): readonly string[] {
  const install = pendingInstall(facts);
  const config = facts.stagedConfig ? ["config"] : [];
  return install ? [...config, install.imageHash] : config;
}
