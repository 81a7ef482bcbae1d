import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../../operate/operation-definition.ts";
import { planResetCluster } from "../../operate/recovery/plan-reset-cluster.ts";
import { prepareRecovery } from "../../operate/recovery/prepare-recovery.ts";

/** Wipes all nodes. */
export const resetClusterOperation: OperationDefinition<OperationCommandOf<"reset-cluster">> = {
  traits: { lock: "late", keepsOldSnapshots: true },
  plan: (spec, inputs, ports) => prepareRecovery(spec, inputs, ports, planResetCluster),
};
