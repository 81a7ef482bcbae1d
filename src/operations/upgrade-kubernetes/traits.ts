import { presentIn, withoutAbsent } from "../../health/absent-workers.ts";
import { gateAbsentSkew } from "../../health/gates/gate-absent-skew.ts";
import { gateEtcdHealth } from "../../health/gates/gate-etcd-health.ts";
import { gateNodeHealth } from "../../health/gates/gate-node-health.ts";
import { gateKubernetesVersion } from "../../health/gates/gate-versions.ts";
import type { OperationTraits } from "../../health/intent.ts";

/** The traits of a Kubernetes upgrade, also as a round of `sync`. */
export const kubernetesTraits: OperationTraits = {
  setsParts: ["kubernetes"],
  lock: "optional",
  keepsCordons: true,
  omitsUnreadableNodes: true,
  gate: (observation, { kubernetesVersion, absent }) => [
    ...gateEtcdHealth(observation.nodes),
    ...gateNodeHealth(presentIn(observation.nodes, absent), observation),
    ...gateKubernetesVersion(withoutAbsent(observation, absent), kubernetesVersion),
    ...(kubernetesVersion ? gateAbsentSkew(observation, absent, kubernetesVersion) : []),
  ],
};
