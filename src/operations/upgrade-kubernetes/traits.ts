import { gateEtcdHealth } from "../../health/gates/gate-etcd-health.ts";
import { gateNodeHealth } from "../../health/gates/gate-node-health.ts";
import { gateKubernetesVersion } from "../../health/gates/gate-versions.ts";
import type { OperationTraits } from "../../health/intent.ts";

/** The traits of a Kubernetes upgrade, also as a round of `sync`. */
export const kubernetesTraits: OperationTraits = {
  lock: "optional",
  keepsCordons: true,
  omitsUnreadableNodes: true,
  gate: (observation, { kubernetesVersion }) => [
    ...gateEtcdHealth(observation.nodes),
    ...gateNodeHealth(observation.nodes, observation),
    ...gateKubernetesVersion(observation, kubernetesVersion),
  ],
};
