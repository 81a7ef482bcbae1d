/** Generates a machine config from a secrets bundle, like `talosctl gen config --with-secrets`. */

import { UserError } from "../../shared/errors.ts";
import { type Component, imageOf } from "../images/kubernetes-images.ts";
import { parseTalosVersion } from "../images/talos-version.ts";
import { type Feature, hasFeature, isNewerMinor, newestContract } from "../releases.ts";
import type { Role } from "../role.ts";
import { buildMap, type MapData } from "../tree/build-map.ts";
import { type Origin, type ScalarNode, withText } from "../tree/config-node.ts";
import { type MachineConfig, toDocument } from "../tree/machine-config.ts";
import type { SecretsBundle } from "./secrets-bundle.ts";

/** The generator's inputs. Values are YAML nodes, so that the config can point back to their source lines. */
export interface GeneratorInput {
  readonly role: Role;
  readonly bundle: SecretsBundle;
  /** The version whose defaults and document layout are generated. Talos calls this the version contract. */
  readonly talosVersion: ScalarNode;
  /** The setting that pins an older contract, for use in a hint. Default: `talosVersion`. */
  readonly contractSetting?: string;
  readonly kubernetesVersion: ScalarNode;
  readonly clusterName: ScalarNode;
  readonly endpoint: ScalarNode;
  readonly installImage: ScalarNode;
  readonly installDisk?: string;
  /** Extra subject alternative names for the Talos and Kubernetes API certificates. */
  readonly additionalSans?: readonly string[];
  /** The origin of all default values. */
  readonly origin: Origin;
}

/** Generates a node's config. Throws `config_invalid` if the Talos version is too old or too new. */
export function generateConfig(options: GeneratorInput): MachineConfig {
  // If the Talos version is only a guess, then so are its defaults.
  const input = { ...options, origin: { ...options.origin, basis: options.talosVersion.origin?.basis ?? "default" } };
  const has = contractOf(input);
  const [root, ...others] = has("kubernetes-documents") ? typedDocumentsForm(input, has) : rootFieldsForm(input, has);
  const documents = [
    { version: "v1alpha1", debug: false, persist: true, ...root },
    ...others.map((document) => ({ apiVersion: "v1alpha1", ...document })),
  ].map((data) => buildMap(data, input.origin));
  return { documents: documents.map(toDocument) };
}

/** Checks whether the version contract has a feature. */
type Contract = (feature: Feature) => boolean;

function contractOf({ talosVersion: { text, origin }, contractSetting = "talosVersion" }: GeneratorInput): Contract {
  if (isNewerMinor(text)) {
    throw new UserError(`Cannot generate a config for Talos ${text}: talos-chatops doesn't know its defaults`, {
      code: "config_invalid",
      hint: `Update talos-chatops. Or upgrade with the config that Talos ${newestContract} generates: set \`${contractSetting}: ${newestContract}\`.`,
      location: origin,
    });
  }

  const has: Contract = (feature) => hasFeature(text, feature);
  if (parseTalosVersion(text)?.major === 1 && has("generates-known-form")) return has;
  throw new UserError(`Cannot generate a config for Talos ${text}`, {
    code: "config_invalid",
    hint: "Use Talos v1.4 or a later v1 release.",
    location: origin,
  });
}

const hostDNS = { enabled: true, forwardKubeDNSToHost: true };
const hostnameDocument = { kind: "HostnameConfig", auto: "stable" };
const network = { dnsDomain: "cluster.local", podSubnets: ["10.244.0.0/16"], serviceSubnets: ["10.96.0.0/12"] };
const noLoadBalancers = { "node.kubernetes.io/exclude-from-external-load-balancers": "" };
const controlPlaneRole = "node-role.kubernetes.io/control-plane";
const auditPolicy = { apiVersion: "audit.k8s.io/v1", kind: "Policy", rules: [{ level: "Metadata" }] };
const podSecurity = {
  name: "PodSecurity",
  configuration: {
    apiVersion: "pod-security.admission.config.k8s.io/v1alpha1",
    defaults: {
      audit: "restricted",
      "audit-version": "latest",
      enforce: "baseline",
      "enforce-version": "latest",
      warn: "restricted",
      "warn-version": "latest",
    },
    exemptions: { namespaces: ["kube-system"], runtimeClasses: [], usernames: [] },
    kind: "PodSecurityConfiguration",
  },
};

/** Builds the documents for Talos up to 1.13. `buildMap` leaves out the undefined entries. */
function rootFieldsForm(input: GeneratorInput, has: Contract): readonly MapData[] {
  const { bundle, role } = input;
  const machine = {
    ...machineIdentity(input),
    kubelet: {
      image: image("kubelet", input),
      defaultRuntimeSeccompProfileEnabled: true,
      disableManifestsDirectory: true,
    },
    network: has("generates-no-network-section") ? undefined : {},
    install: {
      disk: input.installDisk,
      image: input.installImage,
      wipe: false,
      grubUseUKICmdline: has("uki-cmdline") ? true : undefined,
    },
    features: {
      ...(!has("generates-fewer-defaults") && { rbac: true, stableHostname: true, apidCheckExtKeyUsage: true }),
      diskQuotaSupport: has("generates-disk-quota") ? true : undefined,
      kubePrism: has("generates-kube-prism") ? { enabled: true, port: 7445 } : undefined,
      hostDNS: has("generates-host-dns")
        ? { ...hostDNS, forwardKubeDNSToHost: has("generates-dns-forwarding") || undefined }
        : undefined,
    },
    nodeLabels: role === "controlplane" && has("generates-load-balancer-label") ? noLoadBalancers : undefined,
  };

  const cluster = {
    id: bundle.clusterId,
    secret: bundle.clusterSecret,
    controlPlane: { endpoint: input.endpoint },
    clusterName: role === "controlplane" || has("generates-worker-cluster-name") ? input.clusterName : undefined,
    network,
    token: bundle.bootstrapToken,
    ca: authority(bundle.kubernetes, role),
    ...(role === "controlplane" && controlPlaneSections(input, has)),
    discovery: { enabled: true, registries: { kubernetes: { disabled: true }, service: {} } },
  };

  const root = { machine, cluster };
  return has("network-documents") ? [root, hostnameDocument] : [root];
}

function controlPlaneSections(input: GeneratorInput, has: Contract): MapData {
  const { bundle, additionalSans = [] } = input;
  const certSANs = has("generates-fewer-defaults") ? additionalSans : [endpointHost(input.endpoint), ...additionalSans];

  return {
    secretboxEncryptionSecret: bundle.secretbox,
    aggregatorCA: bundle.aggregator,
    serviceAccount: { key: bundle.serviceAccountKey },
    apiServer: {
      image: image("kube-apiserver", input),
      certSANs: certSANs.length > 0 ? certSANs : undefined,
      disablePodSecurityPolicy: has("generates-fewer-defaults") ? undefined : true,
      admissionControl: [podSecurity],
      auditPolicy,
    },
    controllerManager: { image: image("kube-controller-manager", input) },
    proxy: { image: image("kube-proxy", input) },
    scheduler: { image: image("kube-scheduler", input) },
    etcd: { ca: bundle.etcd },
  };
}

/** Captures the host of `https://[fd00::1]:6443` or of `https://HOST:6443`, which may have `ref+…+` references. */
const endpointPattern = /^https?:\/\/(?:\[([\da-f:.]+)\]|((?:ref\+\w+:\/\/[^+]*\+|[\w.-])+))(?::\d+)?(?:\/|$)/i;

function endpointHost(endpoint: ScalarNode): ScalarNode {
  const [, ipv6, name] = endpointPattern.exec(endpoint.text) ?? [];
  const host = ipv6 ?? name;
  if (host !== undefined) return withText(endpoint, host);
  throw new UserError("Cannot read the host name of the cluster's endpoint", {
    code: "config_invalid",
    hint: "Write it as https://HOST:6443. Before Talos 1.12, only HOST can be a secret.",
    location: endpoint.origin,
  });
}

/** Builds the documents from Talos 1.14 on. */
function typedDocumentsForm(input: GeneratorInput, has: Contract): readonly MapData[] {
  const { bundle, installDisk } = input;
  const isControlPlane = input.role === "controlplane";
  const provisioning = installDisk
    ? { diskSelector: { match: `disk.dev_path == ${JSON.stringify(installDisk)}` }, wipe: false }
    : {};
  const controlPlaneMetadata = {
    labels: { [controlPlaneRole]: "", ...noLoadBalancers },
    taints: { [controlPlaneRole]: "NoSchedule" },
  };
  const reserved = { memory: isControlPlane ? "512MiB" : "384MiB" };
  const install = { kind: "UnattendedInstallConfig", installer: { image: input.installImage }, provisioning };

  return [
    remainingRoot(input, has),
    { kind: "DiscoveryServiceConfig", name: "default", endpoint: "https://discovery.talos.dev/" },
    { kind: "DiscoveryIdentityConfig", clusterID: bundle.clusterId, clusterSecret: bundle.clusterSecret },
    ...(installDisk ? [install] : []),
    { kind: "ResolverConfig", hostDNS },
    { kind: "VolumeConfig", name: "EPHEMERAL", mount: { secure: true } },
    { kind: "FilesystemTrimConfig", interval: "168h0m0s" },
    ...(has("generates-health-checks") ? [{ kind: "DiskSMARTConfig", interval: "30m0s" }] : []),
    { kind: "SecurityProfileConfig", workloadIsolation: true },
    ...(has("generates-reserved-memory") ? [{ kind: "WorkloadResourceConfig", reserved }] : []),
    hostnameDocument,
    { kind: "KubeClusterConfig", clusterName: input.clusterName, endpoint: input.endpoint },
    { kind: "KubeNodeConfig", nodeIP: {}, ...(isControlPlane && controlPlaneMetadata) },
    { kind: "KubeletConfig", image: image("kubelet", input), config: {}, defaultRuntimeSeccompProfileEnabled: true },
    { kind: "KubeNetworkConfig", ...network },
    {
      kind: "KubeAPIServerCAConfig",
      ...(isControlPlane ? issuingCA(bundle.kubernetes) : { acceptedCAs: [pem(bundle.kubernetes.crt)] }),
    },
    { kind: "KubePrismConfig", port: 7445, readinessCheck: has("generates-health-checks") || undefined },
    ...(isControlPlane ? controlPlaneDocuments(input, has) : []),
    ...(isControlPlane && has("etcd-documents") ? etcdDocuments(bundle) : []),
    // Without a disk, talosctl leaves this document out, and topf appends it.
    // See Talos v1.14.0-rc.1, pkg/machinery/config/generate/init.go.
    ...(installDisk ? [] : [install]),
  ];
}

function remainingRoot(input: GeneratorInput, has: Contract): MapData {
  const { bundle, role } = input;
  const trustdCheckExtKeyUsage = (role === "worker" && has("trustd-key-usage")) || undefined;
  const etcd = role === "controlplane" && !has("etcd-documents") ? { ca: bundle.etcd } : undefined;
  return {
    machine: { ...machineIdentity(input), features: { trustdCheckExtKeyUsage, diskQuotaSupport: true } },
    cluster: { token: bundle.bootstrapToken, etcd },
  };
}

function etcdDocuments({ etcd }: SecretsBundle): readonly MapData[] {
  return [{ kind: "EtcdCAConfig", ...issuingCA(etcd) }, { kind: "EtcdMemberConfig" }];
}

function controlPlaneDocuments(input: GeneratorInput, has: Contract): readonly MapData[] {
  const { bundle, additionalSans: certExtraSANs = [] } = input;
  const conditions = ["/livez", "/readyz", "/healthz"].map((path) => ({ path }));
  // The provider and the key's name are part of every stored Secret, so both must match those of the root document.
  // See Talos v1.15.0, pkg/machinery/config/generate/kubernetes.go.
  const providers = [
    { provider: "secretbox", name: "key2", secret: bundle.secretbox },
    { provider: "aescbc", name: "key1", secret: bundle.aescbc },
  ].flatMap(({ provider, name, secret }) => (secret ? [{ [provider]: { keys: [{ name, secret }] } }] : []));

  return [
    { kind: "KubeAggregatorCAConfig", ...issuingCA(bundle.aggregator) },
    { kind: "KubeAdmissionControlConfig", ...podSecurity },
    { kind: "KubeAuditPolicyConfig", configuration: auditPolicy },
    { kind: "KubeAuthenticationConfig", configuration: { anonymous: { conditions, enabled: true }, jwt: [] } },
    { kind: "KubeAuthorizerConfig", name: "node", type: "Node" },
    { kind: "KubeAuthorizerConfig", name: "rbac", type: "RBAC" },
    { kind: "KubeEtcdEncryptionConfig", config: { resources: [{ providers, resources: ["secrets"] }] } },
    {
      kind: "KubeServiceAccountConfig",
      issuer: { privateKey: pem(bundle.serviceAccountKey), issuerURL: input.endpoint },
    },
    {
      kind: "KubeAPIServerConfig",
      image: image("kube-apiserver", input),
      certExtraSANs: certExtraSANs.length > 0 ? certExtraSANs : undefined,
    },
    { kind: "KubeControllerManagerConfig", image: image("kube-controller-manager", input) },
    { kind: "KubeSchedulerConfig", image: image("kube-scheduler", input), config: {} },
    { kind: "KubeProxyConfig", image: image("kube-proxy", input), config: {} },
    {
      kind: "KubeFlannelCNIConfig",
      backendType: "vxlan",
      backendPort: 4789,
      // Not every generator of Talos 1.15 writes this, so `fitToNode` only keeps it for a node that has it.
      healthzPort: has("generates-health-checks") ? 8081 : undefined,
    },
    { kind: "KubeCoreDNSConfig", enabled: true },
  ];
}

function machineIdentity({ role, bundle, additionalSans = [] }: GeneratorInput): MapData {
  return { type: role, token: bundle.machineToken, ca: authority(bundle.os, role), certSANs: additionalSans };
}

/** Returns a CA for the root document. Only control plane nodes get the private key. */
function authority({ crt, key }: SecretsBundle["os"], role: Role): MapData {
  return { crt, key: role === "controlplane" ? key : "" };
}

function issuingCA({ crt, key }: SecretsBundle["os"]): MapData {
  return { issuingCA: { cert: pem(crt), key: pem(key) } };
}

/** Decodes base64 to PEM. A secret reference gets a filter, which decodes it when it is resolved. */
function pem(node: ScalarNode): ScalarNode {
  const isBase64 = /^[A-Za-z\d+/=\s]*$/.test(node.text);
  return withText(node, isBase64 ? Buffer.from(node.text, "base64").toString() : `${node.text}|b64dec`);
}

function image(component: Component, { kubernetesVersion }: GeneratorInput): ScalarNode {
  return withText(kubernetesVersion, imageOf(component, `v${kubernetesVersion.text.replace(/^v/, "")}`));
}
