import { type Absence, describeAbsence, presentIn } from "../absent-workers.ts";
import { asWarning, errorsFirst, type GateFinding } from "../gate.ts";
import type { DrainPolicy } from "../intent.ts";
import type { ClusterObservation } from "../observation.ts";
import { gateAccess } from "./gate-access.ts";
import { gateBudgets } from "./gate-budgets.ts";
import { gateEtcdHealth, gateRedundancy } from "./gate-etcd-health.ts";
import { gateFragmentation } from "./gate-fragmentation.ts";
import { gateKubernetesApi, gateSkew } from "./gate-kubernetes.ts";
import { gateDegraded, gateNodeHealth, gateUnlistedNodes } from "./gate-node-health.ts";
import { gateUpgraderWork } from "./gate-upgraders.ts";

/** Runs the gates for `health`, when nothing is planned. An error means that the cluster is unhealthy. */
export function gateCluster(
  observation: ClusterObservation,
  absent: readonly Absence[] = [],
  drain?: DrainPolicy,
): readonly GateFinding[] {
  const { nodes, access } = observation;
  const names = absent.map(({ name }) => name);
  return errorsFirst([
    ...gateNodeHealth(presentIn(nodes, names), observation),
    ...absent.map(describeAbsence),
    ...gateDegraded(presentIn(nodes, names), observation),
    ...gateUnlistedNodes(observation),
    ...gateEtcdHealth(nodes),
    ...gateRedundancy(nodes),
    ...gateFragmentation(nodes),
    ...gateKubernetesApi(observation, "error"),
    ...gateSkew(observation),
    ...gateUpgraderWork(observation).map(asWarning),
    ...nodes.flatMap((observed) => gateBudgets(observation, observed, drain).map(asWarning)),
    ...gateAccess(access, nodes),
  ]);
}
