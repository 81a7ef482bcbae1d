import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readWithReferences
} from "./chunk-USO4Y6NQ.mjs";
import {
  documentId
} from "./chunk-FU67CD5M.mjs";
import {
  scalarAt,
  withText
} from "./chunk-GXZPFVKY.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  parseTalosVersion
} from "./chunk-EDCMZW7G.mjs";

// src/config/tree/build-map.ts
function buildMap(data, origin) {
  const entries = Object.entries(data).flatMap(
    ([key, value]) => value === void 0 ? [] : [[key, build(value, origin)]]
  );
  return { kind: "map", entries: new Map(entries), origin };
}
function buildScalar(value, origin) {
  return { kind: "scalar", value, text: String(value), quoted: typeof value === "string", origin };
}
function build(data, origin) {
  if (typeof data !== "object") return buildScalar(data, origin);
  if (isList(data)) return { kind: "list", items: data.map((item) => build(item, origin)), origin };
  return isNode(data) ? data : buildMap(data, origin);
}
var isList = (data) => Array.isArray(data);
var isNode = (data) => data.kind === "scalar" || data.kind === "list" || data.kind === "map";

// src/config/generate/generate-config.ts
function generateConfig(input) {
  const minor = contractOf(input.talosVersion);
  const [root, ...others] = minor < 14 ? singleDocumentForm(input, minor) : multiDocumentForm(input);
  const documents = [
    { version: "v1alpha1", debug: false, persist: true, ...root },
    ...others.map((document) => ({ apiVersion: "v1alpha1", ...document }))
  ].map((data) => buildMap(data, input.origin));
  return { documents: documents.map((map) => ({ id: documentId(map), root: map, origin: input.origin })) };
}
function contractOf({ text, origin }) {
  const version = parseTalosVersion(text);
  if (version?.major === 1 && version.minor >= 8 && version.minor <= 14) return version.minor;
  throw new UserError(`Cannot generate a config for Talos ${text}`, {
    code: "config_invalid",
    hint: "Use a version from v1.8 to v1.14. For a newer one, update talos-chatops.",
    location: origin
  });
}
var hostDNS = { enabled: true, forwardKubeDNSToHost: true };
var hostname = { kind: "HostnameConfig", auto: "stable" };
var network = { dnsDomain: "cluster.local", podSubnets: ["10.244.0.0/16"], serviceSubnets: ["10.96.0.0/12"] };
var noLoadBalancers = { "node.kubernetes.io/exclude-from-external-load-balancers": "" };
var controlPlaneRole = "node-role.kubernetes.io/control-plane";
var auditPolicy = { apiVersion: "audit.k8s.io/v1", kind: "Policy", rules: [{ level: "Metadata" }] };
var podSecurity = {
  name: "PodSecurity",
  configuration: {
    apiVersion: "pod-security.admission.config.k8s.io/v1alpha1",
    defaults: {
      audit: "restricted",
      "audit-version": "latest",
      enforce: "baseline",
      "enforce-version": "latest",
      warn: "restricted",
      "warn-version": "latest"
    },
    exemptions: { namespaces: ["kube-system"], runtimeClasses: [], usernames: [] },
    kind: "PodSecurityConfiguration"
  }
};
function singleDocumentForm(input, minor) {
  const { bundle, role } = input;
  const machine = {
    ...machineIdentity(input),
    kubelet: {
      image: image("kubelet", input),
      defaultRuntimeSeccompProfileEnabled: true,
      disableManifestsDirectory: true
    },
    ...minor < 13 && { network: {} },
    install: {
      disk: input.installDisk,
      image: input.installImage,
      wipe: false,
      ...minor >= 12 && { grubUseUKICmdline: true }
    },
    features: {
      ...minor < 12 && { rbac: true, stableHostname: true, apidCheckExtKeyUsage: true },
      diskQuotaSupport: true,
      kubePrism: { enabled: true, port: 7445 },
      hostDNS
    },
    ...role === "controlplane" && { nodeLabels: noLoadBalancers }
  };
  const cluster = {
    id: bundle.clusterId,
    secret: bundle.clusterSecret,
    controlPlane: { endpoint: input.endpoint },
    clusterName: input.clusterName,
    network,
    token: bundle.bootstrapToken,
    ca: authority(bundle.kubernetes, role),
    ...role === "controlplane" && controlPlaneSections(input, minor),
    discovery: { enabled: true, registries: { kubernetes: { disabled: true }, service: {} } }
  };
  return [{ machine, cluster }, ...minor >= 12 ? [hostname] : []];
}
function controlPlaneSections(input, minor) {
  const { bundle, additionalSans = [] } = input;
  const certSANs = [...minor < 12 ? [endpointHost(input.endpoint)] : [], ...additionalSans];
  return {
    secretboxEncryptionSecret: bundle.secretbox,
    aggregatorCA: bundle.aggregator,
    serviceAccount: { key: bundle.serviceAccountKey },
    apiServer: {
      image: image("kube-apiserver", input),
      ...certSANs.length > 0 && { certSANs },
      ...minor < 12 && { disablePodSecurityPolicy: true },
      admissionControl: [podSecurity],
      auditPolicy
    },
    controllerManager: { image: image("kube-controller-manager", input) },
    proxy: { image: image("kube-proxy", input) },
    scheduler: { image: image("kube-scheduler", input) },
    etcd: { ca: bundle.etcd }
  };
}
function endpointHost(endpoint) {
  const [, ipv6, name] = /^https?:\/\/(?:\[([\da-f:.]+)\]|((?:ref\+\w+:\/\/[^+]*\+|[\w.-])+))(?::\d+)?(?:\/|$)/i.exec(endpoint.text) ?? [];
  const host = ipv6 ?? name;
  if (host !== void 0) return withText(endpoint, host);
  throw new UserError("Cannot read the host name of the cluster's endpoint", {
    code: "config_invalid",
    hint: "Write it as https://HOST:6443. Before Talos 1.12, only HOST can be a secret.",
    location: endpoint.origin
  });
}
function multiDocumentForm(input) {
  const { bundle, installDisk } = input;
  const isControlPlane = input.role === "controlplane";
  const provisioning = installDisk ? { diskSelector: { match: `disk.dev_path == ${JSON.stringify(installDisk)}` }, wipe: false } : {};
  const marks = {
    labels: { [controlPlaneRole]: "", ...noLoadBalancers },
    taints: { [controlPlaneRole]: "NoSchedule" }
  };
  const install = { kind: "UnattendedInstallConfig", installer: { image: input.installImage }, provisioning };
  return [
    {
      machine: { ...machineIdentity(input), features: { diskQuotaSupport: true } },
      cluster: { token: bundle.bootstrapToken, ...isControlPlane && { etcd: { ca: bundle.etcd } } }
    },
    { kind: "DiscoveryServiceConfig", name: "default", endpoint: "https://discovery.talos.dev/" },
    { kind: "DiscoveryIdentityConfig", clusterID: bundle.clusterId, clusterSecret: bundle.clusterSecret },
    ...installDisk ? [install] : [],
    { kind: "ResolverConfig", hostDNS },
    { kind: "VolumeConfig", name: "EPHEMERAL", mount: { secure: true } },
    { kind: "FilesystemTrimConfig", interval: "168h0m0s" },
    { kind: "SecurityProfileConfig", workloadIsolation: true },
    hostname,
    { kind: "KubeClusterConfig", clusterName: input.clusterName, endpoint: input.endpoint },
    { kind: "KubeNodeConfig", nodeIP: {}, ...isControlPlane && marks },
    { kind: "KubeletConfig", image: image("kubelet", input), config: {}, defaultRuntimeSeccompProfileEnabled: true },
    { kind: "KubeNetworkConfig", ...network },
    {
      kind: "KubeAPIServerCAConfig",
      ...isControlPlane ? issuingCA(bundle.kubernetes) : { acceptedCAs: [pem(bundle.kubernetes.crt)] }
    },
    { kind: "KubePrismConfig", port: 7445 },
    ...isControlPlane ? controlPlaneDocuments(input) : [],
    // Without a disk, talosctl leaves this document out, and topf appends it.
    ...installDisk ? [] : [install]
  ];
}
function controlPlaneDocuments(input) {
  const { bundle, additionalSans: certExtraSANs = [] } = input;
  const conditions = ["/livez", "/readyz", "/healthz"].map((path) => ({ path }));
  const providers = Object.entries({ key2: bundle.secretbox, key1: bundle.aescbc }).flatMap(
    ([name, secret]) => secret ? [{ secretbox: { keys: [{ name, secret }] } }] : []
  );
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
      issuer: { privateKey: pem(bundle.serviceAccountKey), issuerURL: input.endpoint }
    },
    {
      kind: "KubeAPIServerConfig",
      image: image("kube-apiserver", input),
      ...certExtraSANs.length > 0 && { certExtraSANs }
    },
    { kind: "KubeControllerManagerConfig", image: image("kube-controller-manager", input) },
    { kind: "KubeSchedulerConfig", image: image("kube-scheduler", input), config: {} },
    { kind: "KubeProxyConfig", image: image("kube-proxy", input), config: {} },
    { kind: "KubeFlannelCNIConfig", backendType: "vxlan", backendPort: 4789 },
    { kind: "KubeCoreDNSConfig", enabled: true }
  ];
}
function machineIdentity({ role, bundle, additionalSans = [] }) {
  return { type: role, token: bundle.machineToken, ca: authority(bundle.os, role), certSANs: additionalSans };
}
function authority({ crt, key }, role) {
  return { crt, key: role === "controlplane" ? key : "" };
}
function issuingCA({ crt, key }) {
  return { issuingCA: { cert: pem(crt), key: pem(key) } };
}
function pem(node) {
  const isBase64 = /^[A-Za-z\d+/=\s]*$/.test(node.text);
  return withText(node, isBase64 ? Buffer.from(node.text, "base64").toString() : `${node.text}|b64dec`);
}
function image(name, { kubernetesVersion }) {
  const registry = name === "kubelet" ? "ghcr.io/siderolabs" : "registry.k8s.io";
  return withText(kubernetesVersion, `${registry}/${name}:v${kubernetesVersion.text.replace(/^v/, "")}`);
}

// src/config/generate/secrets-bundle.ts
async function readSecretsBundle(file, base) {
  const hint = "Commit the cluster's secrets bundle, encrypted with SOPS or with secret references as its values.";
  const [root] = await readWithReferences(file, base, hint);
  return parseSecretsBundle(root, file);
}
function parseSecretsBundle(root, file) {
  const need = (path) => {
    const node = scalarAt(root, path);
    if (node !== void 0) return node;
    throw new UserError(`Cannot use the secrets bundle ${file}: it has no ${path}`, {
      code: "config_invalid",
      hint: "Recover it with talosctl gen secrets --from-controlplane-config.",
      location: { file }
    });
  };
  const authority2 = (name) => ({ crt: need(`certs.${name}.crt`), key: need(`certs.${name}.key`) });
  const aescbc = scalarAt(root, "secrets.aescbcencryptionsecret");
  const secretbox = "secrets.secretboxencryptionsecret";
  return {
    clusterId: need("cluster.id"),
    clusterSecret: need("cluster.secret"),
    bootstrapToken: need("secrets.bootstraptoken"),
    secretbox: aescbc === void 0 ? need(secretbox) : scalarAt(root, secretbox),
    aescbc,
    machineToken: need("trustdinfo.token"),
    os: authority2("os"),
    etcd: authority2("etcd"),
    kubernetes: authority2("k8s"),
    aggregator: authority2("k8saggregator"),
    serviceAccountKey: need("certs.k8sserviceaccount.key")
  };
}

export {
  buildScalar,
  generateConfig,
  readSecretsBundle
};
