/** Predicts which Kubernetes components restart when a config is applied without a reboot. */

import { withBothForms } from "../talos/forms/spellings.ts";
import { type Component, staticPods } from "../talos/images/kubernetes-images.ts";
import type { Role } from "../talos/role.ts";
import { touchedBy } from "./delayed-changes.ts";
import type { DocumentDiff } from "./node-diff.ts";

interface RestartRule {
  readonly restarts: readonly Component[];
  /** The fields that trigger the restart, in the syntax of `DelayRule.fields`. */
  readonly fields: readonly string[];
}

const listedRules: readonly RestartRule[] = [
  {
    restarts: ["kubelet"],
    fields: [
      "machine.kubelet",
      "KubeletConfig",
      "KubeCredentialProviderConfig",
      "WorkloadResourceConfig.kubepods",
      "WorkloadResourceConfig.reserved",
    ],
  },
  {
    restarts: ["kube-apiserver"],
    fields: [
      "cluster.apiServer",
      "KubeAPIServerConfig",
      "KubeAdmissionControlConfig",
      "KubeAuditPolicyConfig",
      "KubeAuthenticationConfig",
      "KubeAuthenticationWebhookConfig",
      "KubeAuthorizerConfig",
    ],
  },
  // The API server has an SELinux level of its own, and reads etcd's CAs when it starts.
  // See Talos v1.15.0, internal/app/machined/pkg/controllers/k8s/control_plane.go, and hack/release.toml.
  {
    restarts: ["kube-apiserver"],
    fields: ["SecurityProfileConfig.selinuxCategories", "EtcdCAConfig.acceptedCAs"],
  },
  {
    restarts: ["kube-controller-manager"],
    fields: ["cluster.controllerManager", "KubeControllerManagerConfig"],
  },
  // Talos writes these fields into flags.
  // See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/control_plane_final.go.
  {
    restarts: ["kube-controller-manager"],
    fields: ["podSubnets", "nodeCIDRMaskSizeIPv4", "nodeCIDRMaskSizeIPv6"].map((key) => `KubeNetworkConfig.${key}`),
  },
  // The API server's annotation `talos.dev/config-file-version` includes the version of the scheduler's config.
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/render_config_static_pods.go.
  {
    restarts: ["kube-apiserver", "kube-scheduler"],
    fields: ["cluster.scheduler", "KubeSchedulerConfig"],
  },
  // The static pods share one `talos.dev/secrets-version`, which also changes with the names in their certificates.
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/control_plane_static_pod.go.
  {
    restarts: staticPods,
    fields: [
      "cluster.ca",
      "cluster.acceptedCAs",
      "cluster.aggregatorCA",
      "cluster.serviceAccount",
      "cluster.aescbcEncryptionSecret",
      "cluster.secretboxEncryptionSecret",
      "cluster.apiServer.certSANs",
      "cluster.controlPlane",
      "cluster.network.dnsDomain",
      "cluster.network.serviceSubnets",
      "KubeAPIServerCAConfig",
      "KubeAggregatorCAConfig",
      "KubeServiceAccountConfig",
      "KubeEtcdEncryptionConfig",
    ],
  },
];

const restartRules = listedRules.map(withBothForms);

/** Lists the components on a node that restart because of these changes. */
export function forecastRestarts(documents: readonly DocumentDiff[], role: Role): readonly Component[] {
  const changes = documents.flatMap((document) => document.changes.map((change) => touchedBy(document, change)));
  const rules = restartRules.filter(({ fields }) => changes.some((touches) => fields.some(touches)));

  const components = new Set(rules.flatMap(({ restarts }) => restarts));
  return [...components].filter((component) => role === "controlplane" || component === "kubelet");
}
