import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../../operate/operation-definition.ts";
import { planRestore } from "../../operate/recovery/plan-restore.ts";
import { prepareRecovery } from "../../operate/recovery/prepare-recovery.ts";

/** Restores etcd from a snapshot. */
export const restoreOperation: OperationDefinition<OperationCommandOf<"restore">> = {
  traits: { lock: "late", deploysRepository: true, keepsOldSnapshots: true, snapshotSuffix: "-before-restore" },
  plan: (spec, inputs, ports) =>
    prepareRecovery(spec, inputs, ports, (source) => planRestore(spec.command.snapshot, source)),
};
