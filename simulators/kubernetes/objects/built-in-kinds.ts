import { defaultNamespace, defaultSecret, defaultService, defaultWorkload, podDefaults } from "./defaults.ts";
import { asObject } from "./json.ts";
import type { KubeObject } from "./kube-object.ts";
import { describeKind, type KindDescription, type ResourceKind } from "./resource-kind.ts";
import {
  asJson,
  budgetSchema,
  definitionSchema,
  leaseSchema,
  nodeSchema,
  podSchema,
  viewAs,
  workloadSchema,
} from "./shapes.ts";

const core = { group: "", version: "v1" } as const;
const apps = {
  group: "apps",
  version: "v1",
  schema: workloadSchema,
  defaults: defaultWorkload,
} as const;
const rbac = { group: "rbac.authorization.k8s.io", version: "v1", hasStatus: false, hasGeneration: false } as const;
const plain = { hasStatus: false, hasGeneration: false } as const;
const cluster = { namespaced: false } as const;

export const podKind = describeKind({
  ...core,
  kind: "Pod",
  plural: "pods",
  schema: podSchema,
  complete: completePod,
  graceSeconds: podGrace,
  returnsDeleted: true,
});

export const nodeKind = describeKind({
  ...core,
  ...cluster,
  kind: "Node",
  plural: "nodes",
  hasGeneration: false,
  schema: nodeSchema,
});

export const namespaceKind = describeKind({
  ...core,
  ...cluster,
  kind: "Namespace",
  plural: "namespaces",
  hasGeneration: false,
  naming: "label",
  defaults: defaultNamespace,
  complete: (object) => ({ ...object, status: { phase: "Active" } }),
});

export const quotaKind = describeKind({
  ...core,
  kind: "ResourceQuota",
  plural: "resourcequotas",
  hasGeneration: false,
});

export const eventKind = describeKind({ ...core, ...plain, kind: "Event", plural: "events" });
export const serviceKind = describeKind({
  ...core,
  hasGeneration: false,
  kind: "Service",
  plural: "services",
  defaults: defaultService,
});

export const endpointSliceKind = describeKind({
  group: "discovery.k8s.io",
  version: "v1",
  kind: "EndpointSlice",
  plural: "endpointslices",
  hasStatus: false,
});

export const deploymentKind = describeKind({
  ...apps,
  kind: "Deployment",
  plural: "deployments",
});

export const replicaSetKind = describeKind({
  ...apps,
  kind: "ReplicaSet",
  plural: "replicasets",
});

export const statefulSetKind = describeKind({
  ...apps,
  kind: "StatefulSet",
  plural: "statefulsets",
});

export const daemonSetKind = describeKind({ ...apps, kind: "DaemonSet", plural: "daemonsets" });

export const jobKind = describeKind({ group: "batch", version: "v1", kind: "Job", plural: "jobs" });

export const budgetKind = describeKind({
  group: "policy",
  version: "v1",
  kind: "PodDisruptionBudget",
  plural: "poddisruptionbudgets",
  schema: budgetSchema,
  complete: (object) => ({
    ...object,
    status: { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 },
  }),
  unconditionalUpdate: false,
});

export const leaseKind = describeKind({
  group: "coordination.k8s.io",
  version: "v1",
  kind: "Lease",
  plural: "leases",
  ...plain,
  schema: leaseSchema,
  unconditionalUpdate: false,
  createOnUpdate: true,
});

export const definitionKind = describeKind({
  group: "apiextensions.k8s.io",
  version: "v1",
  ...cluster,
  kind: "CustomResourceDefinition",
  plural: "customresourcedefinitions",
  schema: definitionSchema,
  complete: (object) => ({
    ...object,
    status: { conditions: ["NamesAccepted", "Established"].map((type) => ({ type, status: "True" })) },
  }),
  unconditionalUpdate: false,
});

export const networkPolicyKind = describeKind({
  group: "networking.k8s.io",
  version: "v1",
  kind: "NetworkPolicy",
  plural: "networkpolicies",
  hasStatus: false,
});

export const webhookKind = describeKind({
  group: "admissionregistration.k8s.io",
  version: "v1",
  ...cluster,
  kind: "ValidatingWebhookConfiguration",
  plural: "validatingwebhookconfigurations",
  hasStatus: false,
});

const others: readonly KindDescription[] = [
  { ...core, ...plain, kind: "ConfigMap", plural: "configmaps" },
  { ...core, ...plain, kind: "Secret", plural: "secrets", defaults: defaultSecret },
  { ...core, ...plain, kind: "ServiceAccount", plural: "serviceaccounts" },
  {
    ...core,
    ...cluster,
    hasGeneration: false,
    kind: "PersistentVolume",
    plural: "persistentvolumes",
  },
  {
    ...core,
    hasGeneration: false,
    kind: "PersistentVolumeClaim",
    plural: "persistentvolumeclaims",
  },
  { group: "batch", version: "v1", kind: "CronJob", plural: "cronjobs" },
  { ...rbac, kind: "Role", plural: "roles" },
  { ...rbac, kind: "RoleBinding", plural: "rolebindings" },
  { ...rbac, ...cluster, kind: "ClusterRole", plural: "clusterroles" },
  { ...rbac, ...cluster, kind: "ClusterRoleBinding", plural: "clusterrolebindings" },
  {
    group: "storage.k8s.io",
    version: "v1",
    ...cluster,
    hasGeneration: false,
    kind: "VolumeAttachment",
    plural: "volumeattachments",
  },
  {
    group: "storage.k8s.io",
    version: "v1",
    ...cluster,
    ...plain,
    kind: "StorageClass",
    plural: "storageclasses",
  },
];

export const builtInKinds: readonly ResourceKind[] = [
  podKind,
  nodeKind,
  namespaceKind,
  quotaKind,
  serviceKind,
  endpointSliceKind,
  eventKind,
  deploymentKind,
  replicaSetKind,
  statefulSetKind,
  daemonSetKind,
  jobKind,
  budgetKind,
  leaseKind,
  definitionKind,
  networkPolicyKind,
  webhookKind,
  ...others.map(describeKind),
];

const defaultTolerations = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"].map((key) => ({
  key,
  operator: "Exists",
  effect: "NoExecute",
  tolerationSeconds: 300,
}));

function completePod(object: KubeObject): KubeObject {
  const { spec } = viewAs(podSchema, object);
  const tolerated = (key: string) =>
    spec.tolerations.some((toleration) => toleration.key === key || toleration.key === undefined);
  const tolerations = [...spec.tolerations, ...defaultTolerations.filter(({ key }) => !tolerated(key))];
  const defaults = { ...podDefaults, serviceAccountName: "default", enableServiceLinks: true };
  return {
    ...object,
    spec: { ...defaults, ...asObject(object["spec"]), tolerations: asJson(tolerations) },
    status: { phase: "Pending", qosClass: "BestEffort" },
  };
}

/** A pod that no kubelet has to stop is deleted immediately. */
function podGrace(object: KubeObject, requested: number | undefined): number {
  const { spec, status } = viewAs(podSchema, object);
  if (spec.nodeName === undefined || ["Succeeded", "Failed"].includes(status.phase)) return 0;
  return requested ?? spec.terminationGracePeriodSeconds;
}
