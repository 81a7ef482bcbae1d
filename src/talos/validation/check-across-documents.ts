import { listLinkKinds } from "../fields/network-fields.ts";
import { documentKey } from "../tree/machine-config.ts";
import type { ConfigValue } from "./config-value.ts";
import { isTokenWebhookFlag } from "./kubernetes-rules.ts";
import { usesEncryptedDns } from "./network-rules.ts";
import { isControlPlane, isWorker, usesDiscoveryService } from "./root-rules.ts";
import { isUsed, requireUnique } from "./rule.ts";

/** Groups of document kinds that share a namespace, so a name must be unique within its group. */
const sharedNames = [
  listLinkKinds(),
  ["ExistingVolumeConfig", "UserVolumeConfig"],
  ["HCloudVIPConfig", "Layer2VIPConfig"],
];

const controlPlaneKinds =
  `APIServer AdmissionControl AggregatorCA AuditPolicy Authentication Authorizer ControllerManager
  AuthenticationWebhook CoreDNS EtcdEncryption FlannelCNI Proxy Scheduler ServiceAccount TalosAPIAccess`
    .split(/\s+/)
    .map((name) => `Kube${name}Config`)
    .concat("EtcdCAConfig", "EtcdMemberConfig");

/** Returns the documents of a kind. With path patterns, returns their matching values that are set and not false. */
type Find = (kind: string, ...patterns: string[]) => readonly ConfigValue[];

/** Checks documents that exclude or need each other. */
export function checkAcrossDocuments(documents: readonly ConfigValue[]): void {
  const find: Find = (kind, ...patterns) => {
    const found = documents.filter((document) => document.kind === kind);
    return patterns.length === 0 ? found : found.flatMap((document) => document.all(...patterns)).filter(isUsed);
  };

  checkNames(documents);
  checkDependencies(find);
  checkContainerOrder(find("ContainerConfig"));
  for (const root of find("v1alpha1")) {
    requireUntilReplaced(root.at("machine.install"), find("UnattendedInstallConfig"));
    requireUntilReplaced(root.at("cluster.controlPlane"), find("KubeClusterConfig"));
    if (root.at("cluster.etcd").isSet && find("EtcdCAConfig").length === 0) root.at("cluster.etcd.ca").require();
  }

  // A config without a root document has no machine.type, and so counts as a worker too.
  if (!find("v1alpha1").every(isWorker)) return;
  for (const document of controlPlaneKinds.flatMap((kind) => find(kind))) document.forbid("on a worker");
}

function checkNames(documents: readonly ConfigValue[]): void {
  for (const [first, second] of Map.groupBy(documents, ({ document }) => documentKey(document.id)).values()) {
    if (first && second) second.error("document_duplicate", `repeats ${first.reference}`, "Remove one of them.");
  }
  for (const kinds of sharedNames) {
    requireUnique(
      documents.filter(({ kind }) => kinds.includes(kind)).flatMap((document) => document.all("name", "peer.name")),
    );
  }
}

/**
 * Requires a root section before Talos 1.14, unless a document replaces it. Only warns if the version is unknown.
 * See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go.
 */
function requireUntilReplaced(section: ConfigValue, replacements: readonly ConfigValue[]): void {
  if (section.isSet || section.has("kubernetes-documents") || replacements.length > 0) return;
  if (section.lacks("kubernetes-documents")) section.require();
  else section.warn("value_missing", "is required before Talos 1.14");
}

/**
 * Checks settings that need another one. Each unmet need is reported once, and only for Talos 1.14 or later.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/container/validate.go.
 */
function checkDependencies(find: Find): void {
  const has = (kind: string, ...patterns: string[]) => find(kind, ...patterns).length > 0;
  const reportNeed = (need: string, ...values: ConfigValue[]) =>
    values.find((value) => value.has("kubernetes-documents"))?.error("value_missing", `needs ${need}`);

  const roots = find("v1alpha1");
  const hasIdAndSecret = find("v1alpha1", "cluster.id", "cluster.secret").length >= 2;
  if (!has("DiscoveryIdentityConfig") && !hasIdAndSecret) {
    reportNeed("a DiscoveryIdentityConfig", ...find("DiscoveryServiceConfig"));
  }

  if (!has("DiscoveryServiceConfig") && !roots.some(usesDiscoveryService)) {
    reportNeed(
      "a DiscoveryServiceConfig",
      ...find("KubeSpanConfig", "enabled"),
      ...find("v1alpha1", "machine.network.kubespan.enabled"),
    );
  }

  if (!has("ResolverConfig", "hostDNS.enabled") && !has("v1alpha1", "machine.features.hostDNS.enabled")) {
    reportNeed(
      "hostDNS.enabled for encrypted DNS",
      ...find("ResolverConfig", "nameservers.*").filter(usesEncryptedDns),
    );
  }

  if (!has("EtcdCAConfig")) reportNeed("an EtcdCAConfig", ...find("EtcdMemberConfig"));

  const hasSecret = has("v1alpha1", "cluster.secretboxEncryptionSecret", "cluster.aescbcEncryptionSecret");
  if (roots.some(isControlPlane) && !hasSecret && !has("KubeEtcdEncryptionConfig")) {
    reportNeed(
      "a KubeEtcdEncryptionConfig or cluster.secretboxEncryptionSecret",
      ...find("KubeAPIServerCAConfig"),
      ...find("v1alpha1", "cluster.ca", "cluster.acceptedCAs"),
    );
  }
}

function checkContainerOrder(containers: readonly ConfigValue[]): void {
  const byName = new Map(containers.map((container) => [container.at("name").text, container]));
  const states = new Map<ConfigValue, "visiting" | "done">();
  const visit = (container: ConfigValue) => {
    if (states.has(container)) return;
    states.set(container, "visiting");
    for (const entry of container.all("dependsOn.containers.*", "lifecycle.dependsOn.containers.*")) {
      const name = entry.node?.kind === "map" ? entry.at("name") : entry;
      const dependency = byName.get(name.text);
      if (dependency === undefined) name.invalid("the name of a ContainerConfig");
      else if (states.get(dependency) === "visiting") name.error("value_conflict", "creates a dependency cycle");
      else visit(dependency);
    }
    states.set(container, "done");
  };

  containers.forEach(visit);
}

/**
 * The root fields that conflict with each typed document. A `!` marks a flag that conflicts only when true.
 *
 * KubeAuthorizerConfig really does conflict with `admissionControl`. The etcd documents are from Talos 1.15.
 * See Talos v1.14.0-rc.1, the `V1Alpha1ConflictValidate` methods in pkg/machinery/config/types/.
 */
const replacedFields: ReadonlyMap<string, string> = new Map(
  Object.entries<string>({
    CRIBaseRuntimeSpecConfig: "machine.baseRuntimeSpecOverrides",
    DiscoveryIdentityConfig: "cluster.id cluster.secret",
    DiscoveryServiceConfig: "cluster.discovery",
    EtcdCAConfig: "cluster.etcd.ca",
    EtcdMemberConfig: "cluster.etcd",
    HostnameConfig: "machine.network.hostname machine.features.stableHostname!",
    ImageCacheConfig: "machine.features.imageCache",
    KubeAPIServerCAConfig: "cluster.ca",
    KubeAPIServerConfig: "cluster.apiServer cluster.controlPlane.localAPIServerPort",
    KubeAdmissionControlConfig: "cluster.apiServer.admissionControl",
    KubeAggregatorCAConfig: "cluster.aggregatorCA",
    KubeAuditPolicyConfig: "cluster.apiServer.auditPolicy",
    KubeAuthorizerConfig: "cluster.apiServer.admissionControl",
    KubeClusterConfig: "cluster.clusterName cluster.controlPlane.endpoint",
    KubeControllerManagerConfig: "cluster.controllerManager machine.controlPlane.controllerManager",
    KubeCoreDNSConfig: "cluster.coreDNS",
    KubeCredentialProviderConfig: "machine.kubelet",
    KubeEtcdEncryptionConfig: "cluster.secretboxEncryptionSecret cluster.aescbcEncryptionSecret",
    KubeFlannelCNIConfig: "cluster.network",
    KubeNetworkConfig: "cluster.network",
    KubeNodeConfig: `cluster.allowSchedulingOnControlPlanes cluster.allowSchedulingOnMasters
    machine.kubelet.skipNodeRegistration machine.kubelet.registerWithFQDN machine.kubelet.nodeIP
    machine.nodeLabels machine.nodeAnnotations machine.nodeTaints`,
    KubePrismConfig: "machine.features.kubePrism",
    KubeProxyConfig: "cluster.proxy",
    KubeSchedulerConfig: "cluster.scheduler machine.controlPlane.scheduler",
    KubeServiceAccountConfig: "cluster.serviceAccount",
    KubeSpanConfig: "machine.network.kubespan",
    KubeTalosAPIAccessConfig: "machine.features.kubernetesTalosAPIAccess",
    KubeletConfig: "machine.kubelet",
    ResolverConfig: "machine.network.searchDomains machine.network.nameservers machine.network.disableSearchDomain!",
    TimeSyncConfig: "machine.time.disabled! machine.time.servers machine.time.bootTimeout",
    UnattendedInstallConfig: "machine.install",
  }),
);

/** Checks that nothing is set both in the v1alpha1 document and in the document that replaces it. */
export function checkRootConflicts(root: ConfigValue, document: ConfigValue): void {
  for (const value of findReplaced(root, document)) {
    value.error(
      "value_conflict",
      `can't be used together with ${document.reference}`,
      `Move its settings to the ${document.kind}, and remove it from the v1alpha1 document.`,
    );
  }
}

function findReplaced(root: ConfigValue, document: ConfigValue): readonly ConfigValue[] {
  if (document.kind === "SeccompProfileConfig")
    return root.all("machine.seccompProfiles.*").filter((one) => one.at("name").text === document.at("name").text);
  if (document.kind === "KubeAuthenticationWebhookConfig")
    return root.all("cluster.apiServer.extraArgs.*").filter(({ key }) => isTokenWebhookFlag(key));

  return replacedPaths(document).flatMap((path) => {
    const value = root.at(path.replace("!", ""));
    const conflicts = path.endsWith("!") ? value.flag : value.isSet;
    return conflicts ? [value] : [];
  });
}

function replacedPaths(document: ConfigValue): readonly string[] {
  if (document.kind === "VolumeConfig" && document.at("encryption").isSet) {
    return [`machine.systemDiskEncryption.${document.at("name").text.toLowerCase()}`];
  }

  const paths = replacedFields.get(document.kind)?.split(/\s+/) ?? [];
  // A ResolverConfig conflicts with the root document's `hostDNS` only if it has that section too.
  return document.at("hostDNS").isSet ? [...paths, "machine.features.hostDNS"] : paths;
}
