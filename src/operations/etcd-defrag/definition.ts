import type { OperationCommandOf } from "../../chatops/command.ts";
import { isOutOfSpace } from "../../health/etcd-space.ts";
import type { GateFinding } from "../../health/gate.ts";
import { planNodes } from "../engine/plan-nodes.ts";
import { bindParts } from "../engine/planning/bind-plan.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { orderNodes } from "../engine/planning/order-nodes.ts";
import { defragmentMember } from "./defragment-member.ts";
import { disarmAlarm } from "./disarm-alarm.ts";

/** Defragments the etcd members one at a time, leader last. Then disarms the NOSPACE alarm if the plan lists it. */
export const defragOperation: OperationDefinition<OperationCommandOf<"etcd defrag">> = {
  traits: { lock: "optional", otherRoles: ["os:operator"], keepsCordons: true, needsHealthyMember: () => true },

  async plan(spec, inputs, ports, abortable) {
    const { nodes, observation } = inputs;
    const controlPlane = nodes.filter(({ role }) => role === "controlplane");
    // No node goes down, so the runner's node needn't be last.
    const ordered = orderNodes(controlPlane, observation, { kind: "outside" });
    const disarms = isOutOfSpace(observation.nodes);
    const bound = disarms ? bindParts(inputs.bound, [["alarm", "NOSPACE"]]) : inputs.bound;

    const plan = await planNodes(spec, { ...inputs, ordered, bound }, ports, abortable, {
      planNode: (node, { facts }) => defragmentMember(node, facts?.etcd),
      findings: disarms ? [disarmedAtEnd] : [],
    });

    return {
      ...plan,
      async changeNodes(execution) {
        const result = await plan.changeNodes(execution);
        if (disarms && result.state === "succeeded") await disarmAlarm(execution);
        return result;
      },
    };
  },
};

const disarmedAtEnd: GateFinding = {
  code: "etcd_alarm",
  severity: "warning",
  message: "etcd is out of space. This operation disarms the NOSPACE alarm after the last member",
  evidence: [],
};
