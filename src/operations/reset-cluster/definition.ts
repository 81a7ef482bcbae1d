import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { prepareRecovery } from "../engine/prepare-recovery.ts";
import { planResetCluster } from "./plan-reset-cluster.ts";

/** Wipes all nodes. */
export const resetClusterOperation: OperationDefinition<OperationCommandOf<"reset-cluster">> = {
  traits: { lock: "late", keepsOldSnapshots: true },
  plan: (spec, inputs, ports) => prepareRecovery(spec, inputs, ports, planResetCluster),
};
