import { allowedRoles } from "./allowed-roles.ts";
import {
  int,
  kept,
  list,
  map,
  merged,
  object,
  oneOf,
  pointer,
  required,
  requiredString,
  shown,
  since,
  uint16,
  uint32,
} from "./field.ts";

/**
 * The paths that the API server's probes request. Generated configs also allow anonymous access to `/healthz`.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/internal/k8stemplates/apiserver.go.
 */
export const probePaths = ["/livez", "/readyz"];

const certificateAndKey = object({
  cert: shown("certificate", required("pem-certificate")),
  key: shown("secret", required("pem-key")),
});

const resources = object({ requests: map("any"), limits: map("any") });

const issuerServiceAccount = object({
  privateKey: shown("secret", required(kept("pem-key"))),
  issuerURL: shown("url", required(kept("url"))),
});

const acceptedServiceAccount = object({
  publicKeys: shown("certificate", list("string")),
  issuers: shown("url", list("url")),
  audiences: list("string"),
});

const providerFile = object({ name: requiredString, content: shown("text", kept("string")) });

/** The schemas of the Kubernetes, etcd and discovery documents, by kind. field.ts explains the builders. */
export const kubernetesFields = {
  DiscoveryIdentityConfig: since(
    "1.14",
    object({
      clusterID: shown("secret", requiredString),
      clusterSecret: shown("secret", required(kept("base64-32"))),
    }),
  ),
  DiscoveryServiceConfig: since(
    "1.14",
    object({ name: requiredString, endpoint: shown("url", required(kept("url"))) }),
  ),
  EtcdCAConfig: since(
    "1.15",
    object({
      issuingCA: required(kept(pointer(certificateAndKey))),
      acceptedCAs: shown("certificate", list("pem-certificate")),
    }),
  ),
  EtcdMemberConfig: since(
    "1.15",
    object({
      image: "string",
      extraArgs: shown("arguments", map("string-or-list")),
      advertisedSubnets: list("subnet-filter"),
      listenSubnets: list("subnet-filter"),
    }),
  ),
  KubeAdmissionControlConfig: since(
    "1.14",
    object({ name: requiredString, configuration: shown("arguments", kept(map("any"))) }),
  ),
  KubeAggregatorCAConfig: since(
    "1.14",
    object({
      issuingCA: required(pointer(certificateAndKey)),
      acceptedCAs: shown("certificate", list("pem-certificate")),
    }),
  ),
  KubeAPIServerCAConfig: since(
    "1.14",
    object({ issuingCA: pointer(certificateAndKey), acceptedCAs: shown("certificate", list("pem-certificate")) }),
  ),
  KubeAPIServerConfig: since(
    "1.14",
    object({
      image: requiredString,
      extraArgs: shown("arguments", map("string-or-list")),
      env: shown("text", map("string")),
      resources,
      apiPort: pointer("int"),
      certExtraSANs: list("string"),
      startupProbes: pointer("bool"),
    }),
  ),
  KubeAuditPolicyConfig: since("1.14", object({ configuration: merged("replace", kept(map("any"))) })),
  KubeAuthenticationConfig: since(
    "1.14",
    object({ configuration: merged("replace", shown("opaque", kept(map("any")))) }),
  ),
  KubeAuthenticationWebhookConfig: since(
    "1.15",
    object({
      kubeconfig: shown("text", requiredString),
      version: oneOf("v1", "v1beta1"),
      cacheTTL: pointer("duration"),
    }),
  ),
  KubeAuthorizerConfig: since(
    "1.14",
    object({
      name: requiredString,
      type: required(kept(oneOf("Node", "RBAC", "Webhook"))),
      webhook: shown("opaque", map("any")),
      kubeconfig: since("1.15", shown("text", "string")),
    }),
  ),
  KubeClusterConfig: since(
    "1.14",
    object({ clusterName: requiredString, endpoint: shown("url", required(kept("url"))) }),
  ),
  KubeControllerManagerConfig: since(
    "1.14",
    object({
      enabled: pointer("bool"),
      image: kept("string"),
      extraArgs: shown("arguments", map("string-or-list")),
      env: shown("text", map("string")),
      resources,
    }),
  ),
  KubeCoreDNSConfig: since("1.14", object({ enabled: pointer("bool"), image: "string" })),
  KubeCredentialProviderConfig: since(
    "1.14",
    object({
      configuration: merged("replace", shown("opaque", kept(map("any")))),
      configFiles: since("1.15", merged("replace", list(providerFile))),
    }),
  ),
  KubeEtcdEncryptionConfig: since("1.14", object({ config: shown("opaque", required(kept(map("any")))) })),
  KubeExternalManifestConfig: since(
    "1.14",
    object({
      name: requiredString,
      headers: shown("text", map("string")),
      url: shown("url", required(kept("url"))),
    }),
  ),
  KubeFlannelCNIConfig: since(
    "1.14",
    object({
      backendType: requiredString,
      backendPort: uint16,
      backendMTU: uint32,
      backendExtraConfig: shown("arguments", map("any")),
      resources,
      extraArgs: shown("arguments", list("string")),
      kubeNetworkPoliciesEnabled: pointer("bool"),
      kubeNetworkPoliciesArgs: since("1.15", shown("arguments", list("string"))),
      healthzPort: since("1.15", uint16),
    }),
  ),
  KubeInlineManifestConfig: since("1.14", object({ name: requiredString, manifest: shown("text", kept("string")) })),
  KubeletConfig: since(
    "1.14",
    object({
      image: requiredString,
      config: shown("arguments", kept(map("any"))),
      extraArgs: shown("arguments", map("string-or-list")),
      clusterDNS: list("string"),
      defaultRuntimeSeccompProfileEnabled: pointer("bool"),
    }),
  ),
  KubeNetworkConfig: since(
    "1.14",
    object({
      dnsDomain: kept("string"),
      podSubnets: merged("replace", required(kept(list("cidr")))),
      serviceSubnets: merged("replace", required(kept(list("cidr")))),
      nodeCIDRMaskSizeIPv4: "int",
      nodeCIDRMaskSizeIPv6: "int",
    }),
  ),
  KubeNodeConfig: since(
    "1.14",
    object({
      skipNodeRegistration: pointer("bool"),
      registerWithFQDN: pointer("bool"),
      nodeIP: kept(object({ validSubnets: list("subnet-filter") })),
      labels: map("string"),
      annotations: map("string"),
      taints: map("string"),
    }),
  ),
  KubePrismConfig: since(
    "1.14",
    object({
      port: required(kept(int(1, 65535))),
      tlsServerName: "string",
      readinessCheck: since("1.15", pointer("bool")),
    }),
  ),
  KubeProxyConfig: since(
    "1.14",
    object({
      enabled: pointer("bool"),
      image: "string",
      mode: oneOf("iptables", "ipvs", "nftables"),
      config: shown("arguments", kept(map("any"))),
      extraArgs: shown("arguments", map("string-or-list")),
      resources,
    }),
  ),
  KubeSchedulerConfig: since(
    "1.14",
    object({
      enabled: pointer("bool"),
      image: kept("string"),
      config: shown("arguments", kept(map("any"))),
      extraArgs: shown("arguments", map("string-or-list")),
      env: shown("text", map("string")),
      resources,
    }),
  ),
  KubeServiceAccountConfig: since(
    "1.14",
    object({ issuer: required(kept(issuerServiceAccount)), accepted: acceptedServiceAccount }),
  ),
  KubeStaticPodConfig: since(
    "1.14",
    object({ name: requiredString, pod: merged("replace", shown("opaque", required(kept(map("any"))))) }),
  ),
  KubeTalosAPIAccessConfig: since(
    "1.14",
    object({
      allowedRoles,
      allowedKubernetesNamespaces: list("string"),
    }),
  ),
};
