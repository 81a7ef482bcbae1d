/**
 * The schema of the root (v1alpha1) document, built from the leaves up. field.ts explains all builders:
 * `pointer` and `kept` (no `omitempty`) mirror Talos' Go structs, `shown` sets how a value is redacted, and `immediate`
 * marks what can change without a reboot.
 */
import { allowedRoles } from "./allowed-roles.ts";
import {
  immediate,
  kept,
  list,
  map,
  merged,
  object,
  offByDefault,
  oneOf,
  pointer,
  required,
  requiredString,
  shown,
  since,
  trimmed,
  uint,
  uint8,
  uint16,
  uint32,
  zero,
} from "./field.ts";

const certificateAndKey = object({
  crt: kept(shown("certificate", "base64-certificate")),
  key: kept(shown("secret", "base64-key")),
});

const machineControlPlane = object({
  controllerManager: pointer(object({ disabled: pointer("bool") })),
  scheduler: pointer(object({ disabled: pointer("bool") })),
});

const linuxIDMapping = object({ containerID: kept(uint32), hostID: kept(uint32), size: kept(uint32) });

const extraMount = object({
  destination: kept("string"),
  type: "string",
  source: "string",
  options: list("string"),
  uidMappings: list(linuxIDMapping),
  gidMappings: list(linuxIDMapping),
});

const kubelet = object({
  image: "string",
  clusterDNS: list("string"),
  extraArgs: shown("arguments", map("string-or-list")),
  extraMounts: list(extraMount),
  extraConfig: shown("arguments", map("any")),
  credentialProviderConfig: shown("opaque", map("any")),
  defaultRuntimeSeccompProfileEnabled: pointer("bool"),
  registerWithFQDN: pointer("bool"),
  nodeIP: pointer(object({ validSubnets: list("subnet-filter") })),
  skipNodeRegistration: pointer("bool"),
  disableManifestsDirectory: pointer("bool"),
});

const networkDeviceSelector = object({
  busPath: "string",
  hardwareAddr: "string",
  permanentAddr: "string",
  pciID: "string",
  driver: "string",
  physical: pointer("bool"),
});

const route = object({ network: kept("cidr"), gateway: kept("ip"), source: "ip", metric: uint32, mtu: uint32 });

const bond = object({
  interfaces: kept(list("string")),
  deviceSelectors: list(networkDeviceSelector),
  arpIPTarget: list("string"),
  mode: kept(oneOf("balance-rr", "active-backup", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb")),
  xmitHashPolicy: oneOf("layer2", "layer3+4", "layer2+3", "encap2+3", "encap3+4"),
  lacpRate: oneOf("slow", "fast"),
  adActorSystem: "string",
  arpValidate: oneOf("none", "active", "backup", "all", "filter", "filter-active", "filter-backup"),
  arpAllTargets: oneOf("any", "all"),
  primary: "string",
  primaryReselect: oneOf("always", "better", "failure"),
  failOverMac: oneOf("none", "active", "follow"),
  adSelect: oneOf("stable", "bandwidth", "count"),
  miimon: uint32,
  updelay: uint32,
  downdelay: uint32,
  arpInterval: uint32,
  resendIgmp: uint32,
  minLinks: uint32,
  lpInterval: uint32,
  packetsPerSlave: uint32,
  numPeerNotif: uint8,
  tlbDynamicLb: uint8,
  allSlavesActive: uint8,
  useCarrier: pointer("bool"),
  adActorSysPrio: uint16,
  adUserPortKey: uint16,
  peerNotifyDelay: uint32,
});

const bridge = object({
  interfaces: kept(list("string")),
  stp: pointer(object({ enabled: pointer("bool") })),
  vlan: pointer(object({ vlanFiltering: pointer("bool") })),
});

// Unlike an interface's routes and VIP, those of a VLAN are plain strings, because Talos doesn't validate them.
// See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go (`checkVlans`).
const vlanRoute = object({
  network: kept("string"),
  gateway: kept("string"),
  source: "string",
  metric: uint32,
  mtu: uint32,
});

const vlanVip = object({
  ip: "string",
  equinixMetal: shown("secret", pointer(object({ apiToken: kept("string") }))),
  hcloud: shown("secret", pointer(object({ apiToken: kept("string") }))),
});

const dhcpOptions = object({
  routeMetric: kept(uint32),
  ipv4: pointer("bool"),
  ipv6: pointer("bool"),
  duidv6: "string",
});

const vlan = object({
  addresses: list("ip-or-cidr"),
  cidr: "ip-or-cidr",
  routes: kept(list(vlanRoute)),
  dhcp: pointer("bool"),
  vlanId: kept(uint16),
  mtu: uint32,
  vip: pointer(vlanVip),
  dhcpOptions: pointer(dhcpOptions),
});

const deviceWireguardPeer = object({
  publicKey: required("base64-32"),
  endpoint: "host-port",
  persistentKeepaliveInterval: "duration",
  allowedIPs: list("cidr"),
});

const deviceWireguard = object({
  privateKey: shown("secret", required("base64-32")),
  listenPort: "int",
  firewallMark: "int",
  peers: list(deviceWireguardPeer),
});

const vip = object({
  ip: required("ip"),
  equinixMetal: shown("secret", pointer(object({ apiToken: kept("string") }))),
  hcloud: shown("secret", pointer(object({ apiToken: kept("string") }))),
});

const device = object({
  interface: "string",
  deviceSelector: pointer(networkDeviceSelector),
  addresses: list("ip-or-cidr"),
  cidr: "ip-or-cidr",
  routes: list(route),
  bond: pointer(bond),
  bridge: pointer(bridge),
  bridgePort: pointer(object({ master: "string" })),
  vlans: merged({ key: "vlanId" }, list(vlan)),
  mtu: "int",
  dhcp: pointer("bool"),
  ignore: pointer("bool"),
  dummy: pointer("bool"),
  dhcpOptions: pointer(dhcpOptions),
  wireguard: pointer(deviceWireguard),
  vip: pointer(vip),
});

const kubeSpanFilters = object({
  endpoints: list("subnet-filter"),
  excludeAdvertisedNetworks: since("1.12.4", list("cidr")),
});

const networkKubeSpan = object({
  enabled: pointer("bool"),
  advertiseKubernetesNetworks: pointer("bool"),
  allowDownPeerBypass: pointer("bool"),
  harvestExtraEndpoints: pointer("bool"),
  mtu: pointer(uint32),
  filters: pointer(kubeSpanFilters),
});

const network = object({
  hostname: "string",
  interfaces: merged("interfaces", list(device)),
  nameservers: list("string"),
  searchDomains: list("string"),
  extraHostEntries: list(object({ ip: kept("string"), aliases: kept(list("string")) })),
  kubespan: pointer(networkKubeSpan),
  disableSearchDomain: pointer("bool"),
});

const machineDisk = object({
  device: shown("public", "string"),
  partitions: list(object({ size: zero("0B", "byte-size"), mountpoint: "string" })),
});

const installDiskSelector = object({
  size: pointer("size-condition"),
  name: "string",
  model: "string",
  serial: "string",
  modalias: "string",
  uuid: "string",
  wwid: "string",
  type: oneOf("ssd", "hdd", "nvme", "sd"),
  busPath: "string",
});

const install = object({
  disk: shown("public", "string"),
  diskSelector: shown("public", pointer(installDiskSelector)),
  extraKernelArgs: shown("arguments", list("string")),
  image: "string",
  extensions: shown("public", list(object({ image: kept("string") }))),
  bootloader: pointer("bool"),
  wipe: offByDefault(kept(pointer("bool"))),
  legacyBIOSSupport: offByDefault(pointer("bool")),
  grubUseUKICmdline: since("1.12", pointer("bool")),
});

const machineFile = object({
  content: shown("text", kept("string")),
  permissions: kept("file-mode"),
  path: kept("string"),
  op: kept("string"),
});

const time = object({ disabled: pointer("bool"), servers: list("string"), bootTimeout: "duration" });

const registryMirror = object({
  endpoints: shown("url", kept(list("string"))),
  overridePath: pointer("bool"),
  skipFallback: pointer("bool"),
});

const registryTLS = object({
  clientIdentity: pointer(certificateAndKey),
  ca: shown("certificate", "base64"),
  insecureSkipVerify: pointer("bool"),
});

const registryAuth = object({
  username: shown("text", "string"),
  password: shown("secret", "string"),
  auth: shown("secret", "string"),
  identityToken: shown("secret", "string"),
});

const registries = object({
  mirrors: map(registryMirror),
  config: map(object({ tls: pointer(registryTLS), auth: pointer(registryAuth) })),
});

const encryptionKey = object({
  static: shown("secret", pointer(object({ passphrase: "string" }))),
  nodeID: pointer(object({})),
  kms: pointer(object({ endpoint: shown("url", kept("string")) })),
  slot: kept("int"),
  tpm: pointer(object({ checkSecurebootStatusOnEnroll: pointer("bool") })),
});

const encryption = object({
  provider: kept("string"),
  keys: required(kept(list(encryptionKey))),
  cipher: "string",
  keySize: uint,
  blockSize: uint,
  options: list("string"),
});

const kubernetesTalosAPIAccess = object({
  enabled: pointer("bool"),
  allowedRoles,
  allowedKubernetesNamespaces: list("string"),
});

const hostDNS = object({
  enabled: pointer("bool"),
  forwardKubeDNSToHost: pointer("bool"),
  resolveMemberNames: pointer("bool"),
});

const features = object({
  rbac: pointer("bool"),
  stableHostname: pointer("bool"),
  kubernetesTalosAPIAccess: immediate(pointer(kubernetesTalosAPIAccess)),
  apidCheckExtKeyUsage: pointer("bool"),
  trustdCheckExtKeyUsage: since("1.15", pointer("bool")),
  diskQuotaSupport: pointer("bool"),
  kubePrism: immediate(pointer(object({ enabled: pointer("bool"), port: "int" }))),
  hostDNS: immediate(pointer(hostDNS)),
  imageCache: immediate(pointer(object({ localEnabled: pointer("bool") }))),
  nodeAddressSortAlgorithm: immediate(oneOf("v1", "v2")),
});

const loggingDestination = object({
  endpoint: shown("url", required(kept(pointer("url")))),
  format: required(kept(oneOf("json_lines"))),
  extraTags: shown("text", map("string")),
});

const kernelModule = object({ name: kept("string"), parameters: shown("arguments", list("string")) });

const machine = object({
  type: kept(oneOf("controlplane", "worker", "init", "join")),
  token: shown("secret", kept("string")),
  ca: immediate(pointer(certificateAndKey)),
  acceptedCAs: immediate(shown("certificate", list(object({ crt: kept("base64-certificate") })))),
  certSANs: immediate(kept(list("string"))),
  controlPlane: immediate(pointer(machineControlPlane)),
  kubelet: immediate(pointer(kubelet)),
  pods: immediate(shown("opaque", list(map("any")))),
  network: immediate(offByDefault(pointer(network))),
  disks: list(machineDisk),
  install: immediate(pointer(install)),
  files: list(machineFile),
  env: shown("text", map("string")),
  time: immediate(offByDefault(pointer(time))),
  sysctls: immediate(map("string")),
  sysfs: immediate(map("string")),
  registries: immediate(registries),
  systemDiskEncryption: pointer(object({ state: pointer(encryption), ephemeral: pointer(encryption) })),
  features: pointer(features),
  udev: pointer(object({ rules: shown("public", list("string")) })),
  logging: immediate(pointer(object({ destinations: kept(list(loggingDestination)) }))),
  kernel: immediate(pointer(object({ modules: list(kernelModule) }))),
  seccompProfiles: immediate(list(object({ name: kept("string"), value: kept(map("any")) }))),
  baseRuntimeSpecOverrides: map("any"),
  nodeLabels: immediate(map("string")),
  nodeAnnotations: immediate(map("string")),
  nodeTaints: immediate(map("string")),
});

const controlPlane = object({ endpoint: shown("url", required(kept(pointer("url")))), localAPIServerPort: "int" });

const flannelCNI = object({
  extraArgs: shown("arguments", list("string")),
  kubeNetworkPoliciesEnabled: since("1.13", pointer("bool")),
});

const cni = object({
  name: oneOf("flannel", "custom", "none"),
  urls: shown("url", list("url")),
  flannel: pointer(flannelCNI),
});

const clusterNetwork = object({
  cni: pointer(cni),
  dnsDomain: kept("string"),
  podSubnets: merged("replace", kept(list("string"))),
  serviceSubnets: merged("replace", kept(list("string"))),
});

const volumeMount = object({ hostPath: kept("string"), mountPath: kept("string"), readonly: "bool" });

const admissionPlugin = object({ name: kept("string"), configuration: shown("arguments", kept(map("any"))) });

const resources = object({ requests: map("any"), limits: map("any") });

const authorizationConfigAuthorizer = object({
  type: required(kept(oneOf("Node", "RBAC", "Webhook"))),
  name: requiredString,
  webhook: shown("opaque", map("any")),
});

const apiServer = object({
  image: "string",
  extraArgs: shown("arguments", map("string-or-list")),
  extraVolumes: list(volumeMount),
  env: shown("text", map("string")),
  certSANs: list("string"),
  disablePodSecurityPolicy: pointer("bool"),
  admissionControl: merged({ key: "name" }, list(admissionPlugin)),
  auditPolicy: merged("replace", map("any")),
  resources: pointer(resources),
  authorizationConfig: list(authorizationConfigAuthorizer),
});

const controllerManager = object({
  image: "string",
  extraArgs: shown("arguments", map("string-or-list")),
  extraVolumes: list(volumeMount),
  env: shown("text", map("string")),
  resources: pointer(resources),
});

const proxy = object({
  disabled: pointer("bool"),
  image: "string",
  mode: "string",
  extraArgs: shown("arguments", map("string-or-list")),
});

const scheduler = object({
  image: "string",
  extraArgs: shown("arguments", map("string-or-list")),
  extraVolumes: list(volumeMount),
  env: shown("text", map("string")),
  resources: pointer(resources),
  config: shown("arguments", map("any")),
});

const discoveryRegistries = object({
  kubernetes: kept(object({ disabled: pointer("bool") })),
  service: kept(object({ disabled: pointer("bool"), endpoint: merged("replace", shown("url", "url")) })),
});

const clusterDiscovery = object({ enabled: pointer("bool"), registries: kept(discoveryRegistries) });

const etcd = object({
  image: "string",
  ca: kept(pointer(certificateAndKey)),
  extraArgs: shown("arguments", map("string-or-list")),
  subnet: "subnet-filter",
  advertisedSubnets: list("subnet-filter"),
  listenSubnets: list("subnet-filter"),
});

const externalCloudProvider = object({ enabled: pointer("bool"), manifests: shown("url", list("url")) });

const clusterInlineManifest = object({ name: requiredString, contents: trimmed(shown("text", kept("string"))) });

const cluster = object({
  id: shown("secret", "string"),
  secret: shown("secret", "string"),
  controlPlane: pointer(controlPlane),
  clusterName: "string",
  network: pointer(clusterNetwork),
  token: shown("secret", "string"),
  aescbcEncryptionSecret: shown("secret", "string"),
  secretboxEncryptionSecret: shown("secret", "string"),
  ca: pointer(certificateAndKey),
  acceptedCAs: shown("certificate", list(object({ crt: kept("base64-certificate") }))),
  aggregatorCA: pointer(certificateAndKey),
  serviceAccount: shown("secret", pointer(object({ key: kept("base64-key") }))),
  apiServer: pointer(apiServer),
  controllerManager: pointer(controllerManager),
  proxy: pointer(proxy),
  scheduler: pointer(scheduler),
  discovery: offByDefault(pointer(clusterDiscovery)),
  etcd: pointer(etcd),
  coreDNS: pointer(object({ disabled: pointer("bool"), image: "string" })),
  externalCloudProvider: pointer(externalCloudProvider),
  extraManifests: shown("url", list("string")),
  extraManifestHeaders: shown("text", map("string")),
  inlineManifests: list(clusterInlineManifest),
  adminKubeconfig: pointer(object({ certLifetime: "duration" })),
  allowSchedulingOnMasters: pointer("bool"),
  allowSchedulingOnControlPlanes: pointer("bool"),
});

export const rootFields = {
  v1alpha1: object({
    version: kept("string"),
    debug: immediate(offByDefault(pointer("bool"))),
    persist: pointer("bool"),
    machine: required(kept(pointer(machine))),
    cluster: immediate(required(kept(pointer(cluster)))),
  }),
};
