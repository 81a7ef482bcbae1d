import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { prepareKubernetes } from "./prepare-kubernetes.ts";
import { kubernetesTraits } from "./traits.ts";

/** Upgrades Kubernetes, component by component. */
export const kubernetesOperation: OperationDefinition<OperationCommandOf<"upgrade-k8s">> = {
  traits: kubernetesTraits,
  isTimed: () => true,
  plan: prepareKubernetes,
};
