/**
 * A database of CloudNativePG v1.30.0, with the labels, budgets and switchover of a real cluster.
 * Its volumes can move between nodes, as on Ceph.
 */
import { asObject, type JsonObject } from "./objects/json.ts";
import type { KubeObject } from "./objects/kube-object.ts";
import { isReady, type Pod, podSchema, viewAs } from "./objects/shapes.ts";
import type { SimulatedKubernetes } from "./simulated-kubernetes.ts";

type Role = "primary" | "replica";

const group = "postgresql.cnpg.io";
const definition: JsonObject = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: `clusters.${group}` },
  spec: {
    group,
    names: { kind: "Cluster", plural: "clusters" },
    scope: "Namespaced",
    versions: [{ name: "v1", served: true, storage: true }],
  },
};

/** Creates a database in the default namespace, with an instance on each listed node. The first is the primary. */
export function installPostgres(kubernetes: SimulatedKubernetes, name: string, nodes: readonly string[]): void {
  kubernetes.apply(definition);
  const spec = { instances: nodes.length };
  const cluster = kubernetes.apply({ apiVersion: `${group}/v1`, kind: "Cluster", metadata: { name }, spec });
  kubernetes.apply(budget(`${name}-primary`, labelsOf(name, "primary"), 1));
  if (nodes.length > 2) kubernetes.apply(budget(name, labelsOf(name, "replica"), nodes.length - 2));

  const podNames = nodes.map((_, index) => `${name}-${index + 1}`);
  for (const [index, podName] of podNames.entries()) {
    kubernetes.apply(instance(cluster, podName, index === 0 ? "primary" : "replica", nodes[index]));
  }
  kubernetes.settle();
  kubernetes.api.store.onChange(() => queueMicrotask(() => reconcile(kubernetes, cluster, podNames)));
}

/** Replaces missing pods, and moves the primary off a cordoned node once all replicas are ready on other nodes. */
function reconcile(kubernetes: SimulatedKubernetes, cluster: KubeObject, podNames: readonly string[]): void {
  const pods = podNames
    .map((name) => kubernetes.get("pods", name, "default") ?? kubernetes.apply(instance(cluster, name, "replica")))
    .map((object) => viewAs(podSchema, object));
  const isOnCordonedNode = ({ spec }: Pod) =>
    asObject(kubernetes.get("nodes", spec.nodeName ?? "")?.["spec"])["unschedulable"] === true;

  const primary = pods.find(({ metadata }) => metadata.labels["cnpg.io/instanceRole"] === "primary");
  if (primary === undefined || !isOnCordonedNode(primary)) return;

  const replicas = pods.filter((pod) => pod !== primary);
  const areReadyElsewhere = replicas.every((pod) => isReady(pod) && pod.spec.nodeName !== primary.spec.nodeName);
  const successor = replicas.find((pod) => !isOnCordonedNode(pod));
  if (!areReadyElsewhere || successor === undefined) return;

  kubernetes.apply(instance(cluster, primary.metadata.name, "replica", primary.spec.nodeName));
  kubernetes.apply(instance(cluster, successor.metadata.name, "primary", successor.spec.nodeName));
}

const labelsOf = (database: string, role: Role) => ({ "cnpg.io/cluster": database, "cnpg.io/instanceRole": role });

function budget(name: string, matchLabels: JsonObject, minAvailable: number): JsonObject {
  const spec = { minAvailable, selector: { matchLabels } };
  return { apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata: { name }, spec };
}

function instance({ metadata }: KubeObject, name: string, role: Role, nodeName?: string): JsonObject {
  const owner = {
    apiVersion: `${group}/v1`,
    kind: "Cluster",
    name: metadata.name,
    uid: metadata.uid,
    controller: true,
  };
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, labels: labelsOf(metadata.name, role), ownerReferences: [owner] },
    spec: { ...(nodeName && { nodeName }), containers: [{ name: "postgres", image: "example.org/postgresql:18" }] },
  };
}
