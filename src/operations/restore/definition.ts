import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { prepareRecovery } from "../engine/prepare-recovery.ts";
import { planRestore } from "./plan-restore.ts";

/** Restores etcd from a snapshot. */
export const restoreOperation: OperationDefinition<OperationCommandOf<"restore">> = {
  traits: { lock: "late", deploysRepository: true, keepsOldSnapshots: true, snapshotSuffix: "-before-restore" },
  plan: (spec, inputs, ports) => prepareRecovery(spec, inputs, ports, (source) => planRestore(spec.command, source)),
};
