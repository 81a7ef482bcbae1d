import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { prepareRecovery } from "../engine/prepare-recovery.ts";
import { planJoin } from "./plan-join.ts";

/** Installs a machine and adds it to the cluster. `replace` first removes the node that it replaces. */
export const joinOperation: OperationDefinition<OperationCommandOf<"join" | "replace">> = {
  traits: { lock: "required", deploysRepository: true, bindsAllNodes: true },
  plan: (spec, inputs, ports) => prepareRecovery(spec, inputs, ports, (source) => planJoin(spec.command, source)),
};
