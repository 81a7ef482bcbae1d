/** Maps each command to its operation. A missing or mismatched definition is a compile error. */

import type { OperationCommandOf, OperationName } from "../chatops/command.ts";
import { applyOperation } from "./apply/definition.ts";
import { bootstrapOperation } from "./bootstrap/definition.ts";
import type { OperationDefinition } from "./engine/planning/operation-definition.ts";
import { defragOperation } from "./etcd-defrag/definition.ts";
import { snapshotOperation } from "./etcd-snapshot/definition.ts";
import { joinOperation } from "./join/definition.ts";
import { rebootOperation } from "./reboot/definition.ts";
import { resetOperation } from "./reset/definition.ts";
import { resetClusterOperation } from "./reset-cluster/definition.ts";
import { restoreOperation } from "./restore/definition.ts";
import { rollbackOperation } from "./rollback/definition.ts";
import { shutdownOperation } from "./shutdown/definition.ts";
import { syncOperation } from "./sync/definition.ts";
import { upgradeOperation } from "./upgrade/definition.ts";
import { kubernetesOperation } from "./upgrade-kubernetes/definition.ts";

const operations: { readonly [Name in OperationName]: OperationDefinition<OperationCommandOf<Name>> } = {
  apply: applyOperation,
  bootstrap: bootstrapOperation,
  "etcd defrag": defragOperation,
  "etcd snapshot": snapshotOperation,
  join: joinOperation,
  reboot: rebootOperation,
  replace: joinOperation,
  reset: resetOperation,
  "reset-cluster": resetClusterOperation,
  restore: restoreOperation,
  rollback: rollbackOperation,
  shutdown: shutdownOperation,
  sync: syncOperation,
  upgrade: upgradeOperation,
  "upgrade-k8s": kubernetesOperation,
};

/** Finds the planner and the traits of a command. */
export function definitionOf({ name }: { readonly name: OperationName }): OperationDefinition {
  return operations[name];
}
