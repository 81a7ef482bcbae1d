/** The objects of tuppr and system-upgrade-controller. No controller acts on them, so a test sets their status. */
import type { JsonObject } from "./objects/json.ts";
import type { SimulatedKubernetes } from "./simulated-kubernetes.ts";

export const upgraderNamespace = "system-upgrade";

const tools = {
  tuppr: {
    image: "ghcr.io/home-operations/tuppr:0.1.0",
    group: "tuppr.home-operations.com",
    version: "v1alpha1",
    scope: "Cluster",
    kinds: ["TalosUpgrade", "KubernetesUpgrade"],
  },
  "system-upgrade-controller": {
    image: "rancher/system-upgrade-controller:v0.14.0",
    group: "upgrade.cattle.io",
    version: "v1",
    scope: "Namespaced",
    kinds: ["Plan"],
  },
} as const;

/** Applies a tool's CustomResourceDefinitions and its Deployment, `controller`. Call it again to scale that. */
export function installUpgrader(kubernetes: SimulatedKubernetes, tool: keyof typeof tools, { replicas = 1 } = {}) {
  const { image, group, version, scope, kinds } = tools[tool];
  const versions = [{ name: version, served: true, storage: true, subresources: { status: {} } }];
  for (const kind of kinds) {
    const plural = `${kind.toLowerCase()}s`;
    kubernetes.apply({
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: `${plural}.${group}` },
      spec: { group, names: { kind, plural }, scope, versions },
    });
  }

  const labels = { app: "controller" };
  const template = { metadata: { labels }, spec: { containers: [{ name: "manager", image }] } };
  kubernetes.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: upgraderNamespace } });
  kubernetes.apply({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { namespace: upgraderNamespace, name: "controller" },
    spec: { replicas, selector: { matchLabels: labels }, template },
  });
  kubernetes.settle();
}

type Fields = Partial<Record<"metadata" | "spec" | "status", JsonObject>>;

/** Builds tuppr's object for a product, with the name `cluster`. */
export function tupprObject(product: "Talos" | "Kubernetes", version: string, fields: Fields = {}): JsonObject {
  return {
    apiVersion: "tuppr.home-operations.com/v1alpha1",
    kind: `${product}Upgrade`,
    metadata: { name: "cluster", ...fields.metadata },
    spec: { [product.toLowerCase()]: { version }, ...fields.spec },
    status: fields.status ?? { phase: "Completed" },
  };
}

/** Builds a Plan with the name `os`, which selects all nodes. */
export function upgradePlan(version: string, upgrade: JsonObject, fields: Fields = {}): JsonObject {
  return {
    apiVersion: "upgrade.cattle.io/v1",
    kind: "Plan",
    metadata: { namespace: upgraderNamespace, name: "os" },
    spec: { version, upgrade, nodeSelector: {}, ...fields.spec },
    status: fields.status ?? { latestVersion: version },
  };
}
