/**
 * Describes how to verify that a config change has taken effect, based on the controllers in Talos' `machined`.
 *
 * The table covers every field. Fields without an observable effect are under `none`. If a setting exists in both the
 * root document and a typed document, `withBothForms` adds the other path. After editing the table, run `npm run
 * generate:docs`.
 */

import { listLinkKinds } from "../fields/network-fields.ts";
import { withBothForms } from "../forms/spellings.ts";

export interface Effect {
  /** What is checked, as a sentence for the generated reference docs. */
  readonly seen: string;
  /** The covered field paths, in the syntax of `DelayRule.fields`. */
  readonly fields: readonly string[];
  /** Matches the Talos controllers whose failure keeps all of these fields from taking effect. */
  readonly stoppedBy?: RegExp;
  /** Kubernetes won't start at the next boot while a `stoppedBy` controller is failing. */
  readonly isNeededToBoot?: true;
  /**
   * Set, even to `[]`, if the fields may need a new system extension. While the node waits for a new image, the effect
   * isn't verified, and the listed controllers may fail.
   */
  readonly needsImage?: readonly string[];
  /**
   * The effect isn't verified in a container, where Talos skips disks, kernel modules and extension config files.
   * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/block/devices.go, and kernel_module_spec.go and
   * extension_service_config_files.go in controllers/runtime.
   */
  readonly needsMachine?: true;
}

const below = (parent: string, keys: string) => keys.split(" ").map((key) => `${parent}.${key}`);
/** Expands `"Sysctl Sysfs"` to `["SysctlConfig", "SysfsConfig"]`. */
const kinds = (stems: string) => stems.split(/\s+/).map((stem) => `${stem}Config`);

const table = {
  kubelet: {
    seen: "The kubelet has started with its latest config, and has an address in `validSubnets`",
    fields: [
      "machine.kubelet",
      ...kinds("Kubelet KubeCredentialProvider"),
      "WorkloadResourceConfig.kubepods",
      "WorkloadResourceConfig.reserved",
    ],
    stoppedBy: /^k8s\.Kubelet(Config|Spec|Service)Controller$/,
    isNeededToBoot: true,
  },
  "control-plane": {
    seen: "Each static pod's manifest matches the current config version, and its mirror pod matches the manifest",
    fields: [
      ...below("cluster", "apiServer controllerManager scheduler controlPlane ca acceptedCAs aggregatorCA"),
      ...below("cluster", "serviceAccount aescbcEncryptionSecret secretboxEncryptionSecret"),
      "cluster.externalCloudProvider.enabled",
      "SecurityProfileConfig.selinuxCategories",
      ...kinds(`KubeAPIServer KubeControllerManager KubeScheduler KubeAdmissionControl KubeAuditPolicy KubeAuthentication
        KubeAuthorizer KubeAPIServerCA KubeAggregatorCA KubeServiceAccount KubeEtcdEncryption KubeNetwork
        KubeAuthenticationWebhook`),
    ],
    stoppedBy: /^k8s\.(ControlPlane(?!\w+Manifests)|Render)\w+Controller$/,
    isNeededToBoot: true,
  },
  etcd: {
    seen: "etcd has restarted with its latest settings, and is a healthy member. Before Talos 1.15, that takes a reboot",
    fields: ["cluster.etcd", ...kinds("EtcdCA EtcdMember")],
    stoppedBy: /^etcd\.(Config|PKI|Service|Spec)Controller$/,
    isNeededToBoot: true,
  },
  "static-pods": {
    seen: "Each of your own static pods has started with its latest manifest, and is ready",
    fields: ["machine.pods", "KubeStaticPodConfig"],
    stoppedBy: /^k8s\.StaticPodConfigController$/,
  },
  node: {
    seen: "The Kubernetes Node has the configured labels, annotations and taints, and none of the removed ones",
    fields: [
      ...below("machine", "nodeLabels nodeAnnotations nodeTaints"),
      ...below("cluster", "allowSchedulingOnControlPlanes allowSchedulingOnMasters"),
    ],
    stoppedBy: /^k8s\.NodeApplyController$/,
  },
  manifests: {
    seen: "Talos has downloaded and applied each manifest",
    fields: [
      ...below("cluster", "inlineManifests extraManifests extraManifestHeaders externalCloudProvider.manifests"),
      ...kinds("KubeInlineManifest KubeExternalManifest"),
    ],
  },
  network: {
    seen: "All links, addresses and routes exist in the kernel, and each link has the configured state and MTU",
    fields: ["machine.network.interfaces", ...listLinkKinds(), ...kinds("LinkAlias BlackholeRoute")],
  },
  volumes: {
    seen: "Each volume is ready",
    fields: kinds("UserVolume RawVolume SwapVolume ExistingVolume ExternalVolume"),
    needsMachine: true,
  },
  files: {
    seen: "Talos has written the latest version of each file",
    fields: ["EtcFileConfig"],
  },
  "extension-services": {
    seen: "The service exists, has restarted with its latest config, and keeps running",
    fields: ["ExtensionServiceConfig"],
    needsImage: [],
    needsMachine: true,
  },
  "kernel-parameters": {
    seen: "The kernel has accepted each value",
    fields: kinds("Sysctl Sysfs"),
    needsImage: ["runtime.KernelParamSpecController"],
  },
  "kernel-modules": {
    seen: "The kernel module controller reports no errors",
    fields: ["machine.kernel", "KernelModuleConfig"],
    needsImage: ["runtime.KernelModuleSpecController"],
    needsMachine: true,
  },
  controllers: {
    seen: "The responsible Talos controller reports no errors",
    fields: [
      ...below("machine", "network.extraHostEntries network.disableSearchDomain"),
      ...below("machine.features", "kubePrism kubernetesTalosAPIAccess nodeAddressSortAlgorithm stableHostname"),
      ...kinds(`Hostname StaticHost Ethernet RoutingRule WatchdogTimer PCIDriverRebind Zswap OOM KubePrism
        KubeTalosAPIAccess`),
    ],
  },
  probes: {
    seen: "The node passes the probes that it passed before, and accepts a new connection",
    fields: [
      ...below("machine", "ca acceptedCAs features.rbac features.apidCheckExtKeyUsage"),
      ...below("machine", "registries.mirrors features.hostDNS network.nameservers"),
      ...below("machine.network.interfaces.*", "vip vlans.*.vip"),
      ...kinds("NetworkDefaultAction NetworkRule NetworkLinkIngress TimeSync Layer2VIP HCloudVIP RegistryMirror"),
    ],
  },
  boot: {
    seen: "The node is healthy after the reboot or the upgrade that activates the change",
    fields: [
      ...["version", "debug", "persist"],
      ...below("machine", "type install files disks systemDiskEncryption features.diskQuotaSupport"),
      ...kinds("CPUPartition Environment SecurityProfile Volume UnattendedInstall"),
    ],
  },
  none: {
    seen: "Nothing. The report says “applied, not verified”",
    fields: [
      ...below("machine", "token certSANs logging seccompProfiles registries.config"),
      // The kubelet reads these only when it registers its Node.
      ...below(
        "machine.kubelet",
        "extraConfig.registerWithTaints extraArgs.register-with-taints extraArgs.node-labels",
      ),
      ...["machine.network.searchDomains", "machine.features.trustdCheckExtKeyUsage", "DiskSMARTConfig"],
      ...below("machine.network.interfaces.*", "dhcp dhcpOptions wireguard.peers vlans.*.dhcp"),
      ...below("cluster", "token clusterName discovery network.cni adminKubeconfig proxy"),
      ...below("SecurityProfileConfig", "ignoreCtrlAltDelete selinuxCategories"),
      ...below("WorkloadResourceConfig", "taloscontainers virtualMachines"),
      ...kinds("VirtualMachine VirtualMachineProfile ContentLibrary StoragePool InlineDataVolume"),
      ...kinds("CPUScaling SeccompProfile StaticEndpoints"),
      "WireguardConfig.peers",
      ...kinds(`DHCPv4 DHCPv6 KubeSpan KubeSpanEndpoints BGPInstance TCPProbe HTTPProbe
        RegistryAuth RegistryTLS TrustedRoots ImageCache ImageVerification CRIBaseRuntimeSpec
        CRICustomization Container EventSink KmsgLog SideroLink UdevRules DiscoveryIdentity DiscoveryService KubeProxy
        KubeCoreDNS KubeFlannelCNI FilesystemScrub FilesystemTrim LVMLogicalVolume LVMVolumeGroup RAIDArray`),
    ],
  },
} as const satisfies Record<string, Effect>;

export type EffectName = keyof typeof table;
// `Object.fromEntries` doesn't keep the type of the keys.
export const effectTable = Object.fromEntries(
  Object.entries<Effect>(table).map(([name, effect]) => [name, withBothForms(effect)]),
) as Readonly<Record<EffectName, Effect>>;
// `Object.keys` doesn't keep the type of the keys.
export const effectNames = Object.keys(table) as readonly EffectName[];
