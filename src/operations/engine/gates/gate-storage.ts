/** Warns of the replicated storage that a plan's reboots put at risk, or that will block its drains. */

import { type Cluster, checkJobsOf, type HealthCheck } from "../../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { listObjectsOf } from "../../../health/gates/run-checks.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { StorageRules } from "../../../health/operators/operator.ts";
import { storageSystems } from "../../../health/operators/table.ts";
import type { Abortable, KubernetesProbe } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import { type ExecutablePlan, listDisruptions } from "../planning/executable-plan.ts";

interface StorageSource extends Abortable {
  readonly kubernetes: Pick<KubernetesProbe, "resources">;
}

/** Looks for each known storage system in the cluster, if the plan takes a node down. Never blocks the plan. */
export async function gateStorage(
  plan: ExecutablePlan,
  cluster: Cluster,
  source: StorageSource,
): Promise<readonly GateFinding[]> {
  // Another gate reports that Kubernetes is unreachable.
  if (plan.prepared.observation.kubernetes.kind !== "read") return [];

  const reboots = listDisruptions(plan).some(({ staysAway }) => !staysAway);
  const drainedNodes = listDrainedNodes(plan);
  const gateOne = (storage: StorageRules) => {
    const risks = { lacksCheck: reboots && !isCovered(storage, cluster), drainedNodes };
    return gateSystem(storage, risks, source).catch((error) => [unreadableWarning(storage, error)]);
  };
  return (await Promise.all(storageSystems.map(gateOne))).flat();
}

/** Lists the names of the Kubernetes Nodes that the plan drains. */
function listDrainedNodes(plan: ExecutablePlan): readonly string[] {
  if (plan.intent.consents.drain?.skip) return [];

  const { nodes, kubernetes } = plan.prepared.observation;
  const drained = new Set(listDisruptions(plan).flatMap(({ node, drains }) => (drains ? node.name : [])));
  return nodes
    .filter(({ node }) => drained.has(node.name))
    .flatMap((observed) => findKubernetesNode(observed, kubernetes)?.name ?? []);
}

/** Checks whether the settings have a check for the storage. A check Job counts if its manifest names the storage. */
function isCovered({ name, isCoveredBy }: StorageRules, cluster: Cluster): boolean {
  const hasJob = checkJobsOf(cluster).some(({ text = "" }) => text.toLowerCase().includes(name.toLowerCase()));
  return hasJob || cluster.checks.some(isCoveredBy);
}

async function gateSystem(
  storage: StorageRules,
  { lacksCheck, drainedNodes }: { readonly lacksCheck: boolean; readonly drainedNodes: readonly string[] },
  { kubernetes, signal }: StorageSource,
): Promise<readonly GateFinding[]> {
  const gateDrains = drainedNodes.length > 0 ? storage.gateDrains : undefined;
  if (!lacksCheck && gateDrains === undefined) return [];

  const list = listObjectsOf(storage, kubernetes, { signal });
  const objects = (await list(storage.check.kind)).filter(storage.usesNodes);
  if (objects.length === 0) return [];

  const drainFindings = (await gateDrains?.(objects, drainedNodes, list)) ?? [];
  return lacksCheck ? [uncheckedWarning(storage), ...drainFindings] : drainFindings;
}

function uncheckedWarning({ name, check }: StorageRules): GateFinding {
  return {
    code: "storage_unchecked",
    severity: "warning",
    message: `The cluster runs ${name}, but no health check covers it, so a node can reboot before ${name} has recovered`,
    evidence: [],
    hint: `Add this entry to the cluster's \`checks\` in the settings: \`${formatCheck(check)}\``,
  };
}

/** Formats a check as a YAML mapping on one line. */
function formatCheck({ expr, ...fields }: HealthCheck): string {
  const entries = Object.entries({ ...fields, expr: `'${expr}'` });
  return `{ ${entries.map(([key, value]) => `${key}: ${value}`).join(", ")} }`;
}

/** @throws the error, unless it is a UserError */
function unreadableWarning({ name }: StorageRules, error: unknown): GateFinding {
  if (!(error instanceof UserError)) throw error;

  const message = `Cannot determine whether the plan affects data in ${name}`;
  const hint = `If the cluster runs ${name}, make sure that it is healthy and that a health check covers it.`;
  return { code: "storage_unreadable", severity: "warning", message, evidence: [error.message], hint };
}
