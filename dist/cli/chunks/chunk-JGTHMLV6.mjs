import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/config/images/talos-version.ts
var pattern = /^v?(\d{1,5})\.(\d{1,5})(?:\.(\d{1,5}))?(?:-([0-9A-Za-z.-]+))?(?:\+[0-9A-Za-z.-]+)?$/;
function parseTalosVersion(text) {
  const match = pattern.exec(text);
  if (match === null) return void 0;
  const [, major, minor, patch = "0", suffix = ""] = match;
  return { major: Number(major), minor: Number(minor), patch: Number(patch), suffix };
}
function formatTalosVersion(version) {
  const suffix = version.suffix === "" ? "" : `-${version.suffix}`;
  return `v${version.major}.${version.minor}.${version.patch}${suffix}`;
}
function compareTalosVersions(a, b) {
  return a.major - b.major || a.minor - b.minor || a.patch - b.patch || compareSuffixes(a.suffix, b.suffix);
}
function minorDistance(from, to) {
  return from.major === to.major ? to.minor - from.minor : void 0;
}
function atLeast(version, minimum) {
  const have = parseTalosVersion(version);
  const want = parseTalosVersion(minimum);
  if (have === void 0 || want === void 0) return true;
  return (have.major - want.major || have.minor - want.minor || have.patch - want.patch) >= 0;
}
function compareSuffixes(a, b) {
  if (a === b) return 0;
  if (a === "" || b === "") return a === "" ? 1 : -1;
  const left = a.split(".");
  const right = b.split(".");
  for (const [index, part] of left.entries()) {
    const other = right[index];
    if (other === void 0) return 1;
    const order = compareIdentifiers(part, other);
    if (order !== 0) return order;
  }
  return left.length - right.length;
}
function compareIdentifiers(a, b) {
  const [aNumeric, bNumeric] = [/^\d+$/.test(a), /^\d+$/.test(b)];
  if (aNumeric && bNumeric) return Number(a) - Number(b);
  if (aNumeric !== bNumeric) return aNumeric ? -1 : 1;
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
function checkVersionPath(from, to) {
  const [running, target] = [parseTalosVersion(from), parseTalosVersion(to)];
  if (running === void 0 || target === void 0) {
    const which = running === void 0 ? "The running Talos version" : "The target Talos version";
    return [note("error", "version_unknown", `${which} isn't valid`, "Write it as v1.13.8.")];
  }
  if (!isAccepted(running, target)) {
    const message2 = `The installer of ${formatTalosVersion(target)} refuses a node that runs ${formatTalosVersion(running)}`;
    return [note("error", "version_path_refused", message2, stepHint(running, target))];
  }
  const distance = minorDistance(running, target) ?? 0;
  if (distance > 1) {
    const message2 = `From ${formatTalosVersion(running)} to ${formatTalosVersion(target)} skips ${distance - 1} minor version`;
    return [note("error", "version_skips_minor", message2, stepHint(running, target))];
  }
  if (compareTalosVersions(target, running) >= 0) return [];
  const message = `${formatTalosVersion(target)} is older than the running ${formatTalosVersion(running)}`;
  const hint = "Check that the older version supports every field of the live config.";
  return [note("warning", "version_downgrade", message, hint)];
}
function isAccepted(running, target) {
  if (running.major !== target.major) return false;
  const oldest = target.minor === 9 ? 8 : target.minor - 2;
  return running.minor >= oldest && running.minor <= target.minor + 1;
}
function stepHint(running, target) {
  const step = target.minor > running.minor ? running.minor + 1 : running.minor - 1;
  return `Install the latest ${running.major}.${step} first.`;
}
function note(severity, code, message, hint) {
  return { code, severity, message, hint };
}

// src/config/fields/field.ts
function toField(spec) {
  if (typeof spec !== "string") return spec;
  return spec === "int" ? int(Number.NEGATIVE_INFINITY) : { kind: spec };
}
var mark = (spec, marks) => ({ ...toField(spec), ...marks });
var object = (fields) => ({
  kind: "object",
  fields: new Map(Object.entries(fields).map(([name, spec]) => [name, toField(spec)]))
});
var map = (item) => ({ kind: "map", item: toField(item) });
var list = (item) => ({ kind: "list", item: toField(item) });
var oneOf = (...values) => ({ kind: "enum", values });
var int = (min, max = Number.POSITIVE_INFINITY) => ({ kind: "int", min, max });
var uint = int(0);
var uint8 = int(0, 2 ** 8 - 1);
var uint16 = int(0, 2 ** 16 - 1);
var uint32 = int(0, 2 ** 32 - 1);
var since = (version, spec) => mark(spec, { since: version });
var required = (spec) => mark(spec, { required: true });
var pointer = (spec) => mark(spec, { pointer: true });
var kept = (spec) => mark(spec, { kept: true });
var shown = (visibility, spec) => mark(spec, { shown: visibility });
var zero = (text, spec) => mark(spec, { zero: text });
var offByDefault = (spec) => mark(spec, { offByDefault: true });
var trimmed = (spec) => mark(spec, { trimmed: true });
var merged = (merge, spec) => mark(spec, { merge });
var immediate = (spec) => mark(spec, { immediate: true });
var readAtBoot = (spec) => mark(spec, { readAtBoot: true });
var requiredString = required(kept("string"));

// src/config/fields/kubernetes-fields.ts
var certificateAndKey = object({
  cert: shown("certificate", required("pem-certificate")),
  key: shown("secret", required("pem-key"))
});
var resources = object({ requests: map("any"), limits: map("any") });
var issuerServiceAccount = object({
  privateKey: shown("secret", required(kept("pem-key"))),
  issuerURL: shown("url", required(kept("url")))
});
var acceptedServiceAccount = object({
  publicKeys: shown("certificate", list("string")),
  issuers: shown("url", list("url")),
  audiences: list("string")
});
var kubernetesFields = {
  DiscoveryIdentityConfig: since(
    "1.14",
    object({
      clusterID: shown("secret", requiredString),
      clusterSecret: shown("secret", required(kept("base64-32")))
    })
  ),
  DiscoveryServiceConfig: since(
    "1.14",
    object({ name: requiredString, endpoint: shown("url", required(kept("url"))) })
  ),
  KubeAdmissionControlConfig: since(
    "1.14",
    object({ name: requiredString, configuration: shown("arguments", kept(map("any"))) })
  ),
  KubeAggregatorCAConfig: since(
    "1.14",
    object({
      issuingCA: required(pointer(certificateAndKey)),
      acceptedCAs: shown("certificate", list("pem-certificate"))
    })
  ),
  KubeAPIServerCAConfig: since(
    "1.14",
    object({ issuingCA: pointer(certificateAndKey), acceptedCAs: shown("certificate", list("pem-certificate")) })
  ),
  KubeAPIServerConfig: since(
    "1.14",
    object({
      image: requiredString,
      extraArgs: shown("arguments", map("string-or-list")),
      env: shown("hidden", map("string")),
      resources,
      apiPort: pointer("int"),
      certExtraSANs: list("string"),
      startupProbes: pointer("bool")
    })
  ),
  KubeAuditPolicyConfig: since("1.14", object({ configuration: merged("replace", kept(map("any"))) })),
  KubeAuthenticationConfig: since(
    "1.14",
    object({ configuration: merged("replace", shown("opaque", kept(map("any")))) })
  ),
  KubeAuthorizerConfig: since(
    "1.14",
    object({
      name: requiredString,
      type: required(kept(oneOf("Node", "RBAC", "Webhook"))),
      webhook: shown("opaque", map("any"))
    })
  ),
  KubeClusterConfig: since(
    "1.14",
    object({ clusterName: requiredString, endpoint: shown("url", required(kept("url"))) })
  ),
  KubeControllerManagerConfig: since(
    "1.14",
    object({
      enabled: pointer("bool"),
      image: kept("string"),
      extraArgs: shown("arguments", map("string-or-list")),
      env: shown("hidden", map("string")),
      resources
    })
  ),
  KubeCoreDNSConfig: since("1.14", object({ enabled: pointer("bool"), image: "string" })),
  KubeCredentialProviderConfig: since(
    "1.14",
    object({ configuration: merged("replace", shown("opaque", kept(map("any")))) })
  ),
  KubeEtcdEncryptionConfig: since("1.14", object({ config: shown("opaque", required(kept(map("any")))) })),
  KubeExternalManifestConfig: since(
    "1.14",
    object({
      name: requiredString,
      headers: shown("hidden", map("string")),
      url: shown("url", required(kept("url")))
    })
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
      kubeNetworkPoliciesEnabled: pointer("bool")
    })
  ),
  KubeInlineManifestConfig: since("1.14", object({ name: requiredString, manifest: shown("hidden", kept("string")) })),
  KubeletConfig: since(
    "1.14",
    object({
      image: requiredString,
      config: shown("arguments", kept(map("any"))),
      extraArgs: shown("arguments", map("string-or-list")),
      clusterDNS: list("string"),
      defaultRuntimeSeccompProfileEnabled: pointer("bool")
    })
  ),
  KubeNetworkConfig: since(
    "1.14",
    object({
      dnsDomain: kept("string"),
      podSubnets: merged("replace", required(kept(list("cidr")))),
      serviceSubnets: merged("replace", required(kept(list("cidr")))),
      nodeCIDRMaskSizeIPv4: "int",
      nodeCIDRMaskSizeIPv6: "int"
    })
  ),
  KubeNodeConfig: since(
    "1.14",
    object({
      skipNodeRegistration: pointer("bool"),
      registerWithFQDN: pointer("bool"),
      nodeIP: kept(object({ validSubnets: list("subnet-filter") })),
      labels: map("string"),
      annotations: map("string"),
      taints: map("string")
    })
  ),
  KubePrismConfig: since("1.14", object({ port: required(kept(int(1, 65535))), tlsServerName: "string" })),
  KubeProxyConfig: since(
    "1.14",
    object({
      enabled: pointer("bool"),
      image: "string",
      mode: oneOf("iptables", "ipvs", "nftables"),
      config: shown("arguments", kept(map("any"))),
      extraArgs: shown("arguments", map("string-or-list")),
      resources
    })
  ),
  KubeSchedulerConfig: since(
    "1.14",
    object({
      enabled: pointer("bool"),
      image: kept("string"),
      config: shown("arguments", kept(map("any"))),
      extraArgs: shown("arguments", map("string-or-list")),
      env: shown("hidden", map("string")),
      resources
    })
  ),
  KubeServiceAccountConfig: since(
    "1.14",
    object({ issuer: required(kept(issuerServiceAccount)), accepted: acceptedServiceAccount })
  ),
  KubeStaticPodConfig: since(
    "1.14",
    object({ name: requiredString, pod: merged("replace", shown("opaque", required(kept(map("any"))))) })
  ),
  KubeTalosAPIAccessConfig: since(
    "1.14",
    object({
      allowedRoles: list(
        oneOf(
          "os:admin",
          "os:operator",
          "os:reader",
          "os:etcd:backup",
          "os:image:verifier",
          "os:meta:writer",
          "os:impersonator"
        )
      ),
      allowedKubernetesNamespaces: list("string")
    })
  )
};

// src/config/fields/network-fields.ts
var bgpImportRoute = object({ bgpInstance: requiredString, prefixes: required(kept(list("cidr"))) });
var bfd = object({ transmitInterval: "duration", receiveInterval: "duration", detectMultiplier: uint8 });
var bgpNeighbor = object({
  address: "ip",
  link: "string",
  peerASN: uint32,
  localASN: uint32,
  passive: "bool",
  holdTime: "duration",
  bfd: pointer(bfd)
});
var address = object({ address: required(kept("cidr")), routePriority: pointer(uint32) });
var route = object({
  destination: "cidr",
  gateway: "ip",
  source: "ip",
  metric: uint32,
  mtu: uint32,
  table: "routing-table"
});
var linkSettings = {
  up: pointer("bool"),
  mtu: uint32,
  addresses: list(address),
  routes: list(route),
  multicast: pointer("bool")
};
var ethernetRings = object({
  rx: pointer(uint32),
  tx: pointer(uint32),
  "rx-mini": pointer(uint32),
  "rx-jumbo": pointer(uint32),
  "rx-buf-len": pointer(uint32),
  "cqe-size": pointer(uint32),
  "tx-push": pointer("bool"),
  "rx-push": pointer("bool"),
  "tx-push-buf-len": pointer(uint32),
  "tcp-data-split": pointer("bool")
});
var ethernetChannels = object({
  rx: pointer(uint32),
  tx: pointer(uint32),
  other: pointer(uint32),
  combined: pointer(uint32)
});
var kubeSpanFilters = object({ endpoints: list("subnet-filter"), excludeAdvertisedNetworks: list("cidr") });
var rulePortSelector = object({
  ports: merged("replace", required(kept(list("port-range")))),
  protocol: kept(oneOf("icmp", "tcp", "udp", "icmpv6"))
});
var nameserver = object({
  address: kept("ip"),
  protocol: zero("Do53", since("1.14", oneOf("Do53", "DoT", "DoH"))),
  tlsServerName: since("1.14", "string")
});
var hostDNS = object({
  enabled: pointer("bool"),
  forwardKubeDNSToHost: pointer("bool"),
  resolveMemberNames: pointer("bool")
});
var ntp = object({ servers: list("string"), useNTS: since("1.14", pointer("bool")) });
var wireguardPeer = object({
  publicKey: required("base64-32"),
  presharedKey: shown("secret", "base64-32"),
  endpoint: "ip-port",
  persistentKeepaliveInterval: "duration",
  allowedIPs: list("cidr")
});
var networkFields = {
  BGPInstanceConfig: since(
    "1.14",
    object({
      name: requiredString,
      vrf: "string",
      localASN: required(kept(uint32)),
      routerID: "ip",
      routeSource: "ip",
      advertise: merged("replace", list("string")),
      multipath: pointer("bool"),
      maxPaths: uint8,
      installRoutes: pointer("bool"),
      importRoutes: merged("replace", list(bgpImportRoute)),
      neighbors: merged("replace", list(bgpNeighbor))
    })
  ),
  BlackholeRouteConfig: since("1.13", object({ name: required(kept("cidr")), metric: uint32 })),
  BondConfig: since(
    "1.12",
    object({
      name: requiredString,
      hardwareAddr: "mac",
      links: required(list("string")),
      bondMode: required(
        pointer(
          oneOf("balance-rr", "active-backup", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb")
        )
      ),
      miimon: pointer(uint32),
      updelay: pointer(uint32),
      downdelay: pointer(uint32),
      useCarrier: pointer("bool"),
      xmitHashPolicy: pointer(oneOf("layer2", "layer3+4", "layer2+3", "encap2+3", "encap3+4")),
      arpInterval: pointer(uint32),
      arpIpTargets: list("ip"),
      nsIp6Targets: list("ip"),
      arpValidate: pointer(oneOf("none", "active", "backup", "all", "filter", "filter-active", "filter-backup")),
      arpAllTargets: pointer(oneOf("any", "all")),
      lacpRate: pointer(oneOf("slow", "fast")),
      failOverMac: pointer(oneOf("none", "active", "follow")),
      adSelect: pointer(oneOf("stable", "bandwidth", "count")),
      adActorSysPrio: pointer(uint16),
      adUserPortKey: pointer(uint16),
      adLACPActive: pointer(oneOf("off", "on")),
      primaryReselect: pointer(oneOf("always", "better", "failure")),
      resendIGMP: pointer(uint32),
      minLinks: pointer(uint32),
      lpInterval: pointer(uint32),
      packetsPerSlave: pointer(uint32),
      numPeerNotif: pointer(uint8),
      tlbLogicalLb: pointer(uint8),
      allSlavesActive: pointer(uint8),
      peerNotifDelay: pointer(uint32),
      missedMax: pointer(uint8),
      ...linkSettings
    })
  ),
  BridgeConfig: since(
    "1.12",
    object({
      name: requiredString,
      hardwareAddr: "mac",
      links: list("string"),
      stp: object({ enabled: pointer("bool") }),
      vlan: object({ filtering: pointer("bool") }),
      ...linkSettings
    })
  ),
  DHCPv4Config: since(
    "1.12",
    object({
      name: requiredString,
      routeMetric: uint32,
      ignoreHostname: pointer("bool"),
      ignoreRoutes: since("1.14", pointer("bool")),
      clientIdentifier: pointer(oneOf("none", "mac", "duid")),
      duidRaw: "mac"
    })
  ),
  DHCPv6Config: since(
    "1.12",
    object({
      name: requiredString,
      routeMetric: uint32,
      ignoreHostname: pointer("bool"),
      clientIdentifier: pointer(oneOf("none", "mac", "duid")),
      duidRaw: "mac"
    })
  ),
  DummyLinkConfig: since("1.12", object({ name: requiredString, hardwareAddr: "mac", ...linkSettings })),
  EthernetConfig: since(
    "1.10",
    object({
      name: requiredString,
      features: map("bool"),
      rings: pointer(ethernetRings),
      channels: pointer(ethernetChannels),
      wakeOnLan: pointer(
        since("1.12", list(oneOf("phy", "unicast", "multicast", "broadcast", "magic", "magicsecure", "filter")))
      )
    })
  ),
  HCloudVIPConfig: since(
    "1.12",
    object({
      name: required(kept("ip")),
      link: requiredString,
      apiToken: shown("secret", requiredString)
    })
  ),
  HostnameConfig: since("1.12", object({ auto: pointer(oneOf("off", "stable")), hostname: "string" })),
  HTTPProbeConfig: since(
    "1.14",
    object({
      name: requiredString,
      interval: "duration",
      failureThreshold: "int",
      url: shown("url", required(kept("url"))),
      timeout: "duration"
    })
  ),
  KubeSpanConfig: since(
    "1.13",
    object({
      enabled: pointer("bool"),
      advertiseKubernetesNetworks: pointer("bool"),
      allowDownPeerBypass: pointer("bool"),
      harvestExtraEndpoints: pointer("bool"),
      mtu: pointer(int(1280, 4294967295)),
      filters: pointer(kubeSpanFilters)
    })
  ),
  KubeSpanEndpointsConfig: object({ extraAnnouncedEndpoints: kept(list("ip-port")) }),
  Layer2VIPConfig: since("1.12", object({ name: required(kept("ip")), link: requiredString })),
  LinkAliasConfig: since(
    "1.12",
    object({ name: requiredString, selector: required(object({ match: required("cel") })) })
  ),
  LinkConfig: since("1.12", object({ name: requiredString, ...linkSettings })),
  NetworkDefaultActionConfig: object({ ingress: zero("accept", kept(oneOf("accept", "block"))) }),
  NetworkRuleConfig: object({
    name: requiredString,
    portSelector: required(kept(rulePortSelector)),
    ingress: merged("replace", kept(list(object({ subnet: required(kept("cidr")), except: "cidr" }))))
  }),
  ResolverConfig: since(
    "1.12",
    object({
      nameservers: list(nameserver),
      searchDomains: object({ domains: pointer(list("string")), disableDefault: pointer("bool") }),
      hostDNS: since("1.14", hostDNS)
    })
  ),
  RoutingRuleConfig: since(
    "1.13",
    object({
      name: requiredString,
      src: "cidr",
      dst: "cidr",
      table: kept("routing-table"),
      action: zero("unspec", oneOf("unspec", "unicast", "blackhole", "unreachable", "prohibit")),
      iifName: "string",
      oifName: "string",
      fwMark: uint32,
      fwMask: uint32
    })
  ),
  StaticHostConfig: since("1.12", object({ name: required(kept("ip")), hostnames: required(kept(list("string"))) })),
  TCPProbeConfig: since(
    "1.13",
    object({
      name: requiredString,
      interval: "duration",
      failureThreshold: "int",
      endpoint: shown("url", requiredString),
      timeout: "duration"
    })
  ),
  TimeSyncConfig: since(
    "1.12",
    object({
      enabled: pointer("bool"),
      bootTimeout: "duration",
      ntp: pointer(ntp),
      ptp: pointer(object({ devices: list("string") }))
    })
  ),
  VethConfig: since(
    "1.14",
    object({
      name: requiredString,
      peer: required(kept(object({ name: requiredString, ...linkSettings }))),
      ...linkSettings
    })
  ),
  VLANConfig: since(
    "1.12",
    object({
      name: requiredString,
      vlanID: required(int(1, 4094)),
      vlanMode: pointer(oneOf("802.1q", "802.1ad")),
      parent: required("string"),
      ...linkSettings
    })
  ),
  VRFConfig: since(
    "1.13",
    object({
      name: requiredString,
      hardwareAddr: "mac",
      links: list("string"),
      table: required(kept("routing-table")),
      ...linkSettings
    })
  ),
  WireguardConfig: since(
    "1.12",
    object({
      name: requiredString,
      privateKey: shown("secret", required("base64-32")),
      listenPort: uint16,
      firewallMark: "int",
      peers: list(wireguardPeer),
      ...linkSettings
    })
  )
};

// src/config/fields/root-fields.ts
var certificateAndKey2 = object({
  crt: kept(shown("certificate", "base64-certificate")),
  key: kept(shown("secret", "base64-key"))
});
var machineControlPlane = object({
  controllerManager: pointer(object({ disabled: pointer("bool") })),
  scheduler: pointer(object({ disabled: pointer("bool") }))
});
var linuxIDMapping = object({ containerID: kept(uint32), hostID: kept(uint32), size: kept(uint32) });
var extraMount = object({
  destination: kept("string"),
  type: "string",
  source: "string",
  options: list("string"),
  uidMappings: list(linuxIDMapping),
  gidMappings: list(linuxIDMapping)
});
var kubelet = object({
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
  disableManifestsDirectory: pointer("bool")
});
var networkDeviceSelector = object({
  busPath: "string",
  hardwareAddr: "string",
  permanentAddr: "string",
  pciID: "string",
  driver: "string",
  physical: pointer("bool")
});
var route2 = object({ network: kept("cidr"), gateway: kept("ip"), source: "ip", metric: uint32, mtu: uint32 });
var bond = object({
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
  peerNotifyDelay: uint32
});
var bridge = object({
  interfaces: kept(list("string")),
  stp: pointer(object({ enabled: pointer("bool") })),
  vlan: pointer(object({ vlanFiltering: pointer("bool") }))
});
var vlanRoute = object({
  network: kept("string"),
  gateway: kept("string"),
  source: "string",
  metric: uint32,
  mtu: uint32
});
var vlanVip = object({
  ip: "string",
  equinixMetal: shown("secret", pointer(object({ apiToken: kept("string") }))),
  hcloud: shown("secret", pointer(object({ apiToken: kept("string") })))
});
var dhcpOptions = object({
  routeMetric: kept(uint32),
  ipv4: pointer("bool"),
  ipv6: pointer("bool"),
  duidv6: "string"
});
var vlan = object({
  addresses: list("ip-or-cidr"),
  cidr: "ip-or-cidr",
  routes: kept(list(vlanRoute)),
  dhcp: pointer("bool"),
  vlanId: kept(uint16),
  mtu: uint32,
  vip: pointer(vlanVip),
  dhcpOptions: pointer(dhcpOptions)
});
var deviceWireguardPeer = object({
  publicKey: required("base64-32"),
  endpoint: "host-port",
  persistentKeepaliveInterval: "duration",
  allowedIPs: list("cidr")
});
var deviceWireguard = object({
  privateKey: shown("secret", required("base64-32")),
  listenPort: "int",
  firewallMark: "int",
  peers: list(deviceWireguardPeer)
});
var vip = object({
  ip: required("ip"),
  equinixMetal: shown("secret", pointer(object({ apiToken: kept("string") }))),
  hcloud: shown("secret", pointer(object({ apiToken: kept("string") })))
});
var device = object({
  interface: "string",
  deviceSelector: pointer(networkDeviceSelector),
  addresses: list("ip-or-cidr"),
  cidr: "ip-or-cidr",
  routes: list(route2),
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
  vip: pointer(vip)
});
var kubeSpanFilters2 = object({
  endpoints: list("subnet-filter"),
  excludeAdvertisedNetworks: since("1.12.4", list("cidr"))
});
var networkKubeSpan = object({
  enabled: pointer("bool"),
  advertiseKubernetesNetworks: pointer("bool"),
  allowDownPeerBypass: pointer("bool"),
  harvestExtraEndpoints: pointer("bool"),
  mtu: pointer(uint32),
  filters: pointer(kubeSpanFilters2)
});
var network = object({
  hostname: "string",
  interfaces: merged("interfaces", list(device)),
  nameservers: list("string"),
  searchDomains: list("string"),
  extraHostEntries: list(object({ ip: kept("string"), aliases: kept(list("string")) })),
  kubespan: pointer(networkKubeSpan),
  disableSearchDomain: pointer("bool")
});
var machineDisk = object({
  device: shown("public", "string"),
  partitions: list(object({ size: zero("0B", "byte-size"), mountpoint: "string" }))
});
var installDiskSelector = object({
  size: pointer("size-condition"),
  name: "string",
  model: "string",
  serial: "string",
  modalias: "string",
  uuid: "string",
  wwid: "string",
  type: oneOf("ssd", "hdd", "nvme", "sd"),
  busPath: "string"
});
var install = object({
  disk: shown("public", "string"),
  diskSelector: shown("public", pointer(installDiskSelector)),
  extraKernelArgs: shown("arguments", list("string")),
  image: "string",
  extensions: shown("public", list(object({ image: kept("string") }))),
  bootloader: pointer("bool"),
  wipe: offByDefault(kept(pointer("bool"))),
  legacyBIOSSupport: offByDefault(pointer("bool")),
  grubUseUKICmdline: since("1.12", pointer("bool"))
});
var machineFile = object({
  content: shown("file", kept("string")),
  permissions: kept("file-mode"),
  path: kept("string"),
  op: kept("string")
});
var time = object({ disabled: pointer("bool"), servers: list("string"), bootTimeout: "duration" });
var registryMirror = object({
  endpoints: shown("url", kept(list("string"))),
  overridePath: pointer("bool"),
  skipFallback: pointer("bool")
});
var registryTLS = object({
  clientIdentity: pointer(certificateAndKey2),
  ca: shown("certificate", "base64"),
  insecureSkipVerify: pointer("bool")
});
var registryAuth = object({
  username: shown("hidden", "string"),
  password: shown("secret", "string"),
  auth: shown("secret", "string"),
  identityToken: shown("secret", "string")
});
var registries = object({
  mirrors: map(registryMirror),
  config: map(object({ tls: pointer(registryTLS), auth: pointer(registryAuth) }))
});
var encryptionKey = object({
  static: shown("secret", pointer(object({ passphrase: "string" }))),
  nodeID: pointer(object({})),
  kms: pointer(object({ endpoint: shown("url", kept("string")) })),
  slot: kept("int"),
  tpm: pointer(object({ checkSecurebootStatusOnEnroll: pointer("bool") }))
});
var encryption = object({
  provider: kept("string"),
  keys: required(kept(list(encryptionKey))),
  cipher: "string",
  keySize: uint,
  blockSize: uint,
  options: list("string")
});
var kubernetesTalosAPIAccess = object({
  enabled: pointer("bool"),
  allowedRoles: list(
    oneOf(
      "os:admin",
      "os:operator",
      "os:reader",
      "os:etcd:backup",
      "os:image:verifier",
      "os:meta:writer",
      "os:impersonator"
    )
  ),
  allowedKubernetesNamespaces: list("string")
});
var hostDNS2 = object({
  enabled: pointer("bool"),
  forwardKubeDNSToHost: pointer("bool"),
  resolveMemberNames: pointer("bool")
});
var features = object({
  rbac: pointer("bool"),
  stableHostname: pointer("bool"),
  kubernetesTalosAPIAccess: immediate(pointer(kubernetesTalosAPIAccess)),
  apidCheckExtKeyUsage: pointer("bool"),
  diskQuotaSupport: pointer("bool"),
  kubePrism: immediate(pointer(object({ enabled: pointer("bool"), port: "int" }))),
  hostDNS: immediate(pointer(hostDNS2)),
  imageCache: immediate(pointer(object({ localEnabled: pointer("bool") }))),
  nodeAddressSortAlgorithm: immediate(oneOf("v1", "v2"))
});
var loggingDestination = object({
  endpoint: shown("url", required(kept(pointer("url")))),
  format: required(kept(oneOf("json_lines"))),
  extraTags: shown("hidden", map("string"))
});
var kernelModule = object({ name: kept("string"), parameters: shown("arguments", list("string")) });
var machine = object({
  type: kept(oneOf("controlplane", "worker", "init", "join")),
  token: shown("secret", kept("string")),
  ca: immediate(pointer(certificateAndKey2)),
  acceptedCAs: immediate(shown("certificate", list(object({ crt: kept("base64-certificate") })))),
  certSANs: immediate(kept(list("string"))),
  controlPlane: immediate(pointer(machineControlPlane)),
  kubelet: immediate(pointer(kubelet)),
  pods: immediate(shown("opaque", list(map("any")))),
  network: immediate(offByDefault(pointer(network))),
  disks: list(machineDisk),
  install: immediate(pointer(install)),
  files: list(machineFile),
  env: readAtBoot(shown("hidden", map("string"))),
  time: immediate(offByDefault(pointer(time))),
  sysctls: immediate(map("string")),
  sysfs: immediate(map("string")),
  registries: immediate(registries),
  systemDiskEncryption: readAtBoot(pointer(object({ state: pointer(encryption), ephemeral: pointer(encryption) }))),
  features: pointer(features),
  udev: pointer(object({ rules: shown("public", list("string")) })),
  logging: immediate(pointer(object({ destinations: kept(list(loggingDestination)) }))),
  kernel: readAtBoot(immediate(pointer(object({ modules: list(kernelModule) })))),
  seccompProfiles: immediate(list(object({ name: kept("string"), value: kept(map("any")) }))),
  baseRuntimeSpecOverrides: map("any"),
  nodeLabels: immediate(map("string")),
  nodeAnnotations: immediate(map("string")),
  nodeTaints: immediate(map("string"))
});
var controlPlane = object({ endpoint: shown("url", required(kept(pointer("url")))), localAPIServerPort: "int" });
var flannelCNI = object({
  extraArgs: shown("arguments", list("string")),
  kubeNetworkPoliciesEnabled: since("1.13", pointer("bool"))
});
var cni = object({
  name: oneOf("flannel", "custom", "none"),
  urls: shown("url", list("url")),
  flannel: pointer(flannelCNI)
});
var clusterNetwork = object({
  cni: pointer(cni),
  dnsDomain: kept("string"),
  podSubnets: merged("replace", kept(list("string"))),
  serviceSubnets: merged("replace", kept(list("string")))
});
var volumeMount = object({ hostPath: kept("string"), mountPath: kept("string"), readonly: "bool" });
var admissionPlugin = object({ name: kept("string"), configuration: shown("arguments", kept(map("any"))) });
var resources2 = object({ requests: map("any"), limits: map("any") });
var authorizationConfigAuthorizer = object({
  type: required(kept(oneOf("Node", "RBAC", "Webhook"))),
  name: requiredString,
  webhook: shown("opaque", map("any"))
});
var apiServer = object({
  image: "string",
  extraArgs: shown("arguments", map("string-or-list")),
  extraVolumes: list(volumeMount),
  env: shown("hidden", map("string")),
  certSANs: list("string"),
  disablePodSecurityPolicy: pointer("bool"),
  admissionControl: merged({ key: "name" }, list(admissionPlugin)),
  auditPolicy: merged("replace", map("any")),
  resources: pointer(resources2),
  authorizationConfig: list(authorizationConfigAuthorizer)
});
var controllerManager = object({
  image: "string",
  extraArgs: shown("arguments", map("string-or-list")),
  extraVolumes: list(volumeMount),
  env: shown("hidden", map("string")),
  resources: pointer(resources2)
});
var proxy = object({
  disabled: pointer("bool"),
  image: "string",
  mode: "string",
  extraArgs: shown("arguments", map("string-or-list"))
});
var scheduler = object({
  image: "string",
  extraArgs: shown("arguments", map("string-or-list")),
  extraVolumes: list(volumeMount),
  env: shown("hidden", map("string")),
  resources: pointer(resources2),
  config: shown("arguments", map("any"))
});
var discoveryRegistries = object({
  kubernetes: kept(object({ disabled: pointer("bool") })),
  service: kept(object({ disabled: pointer("bool"), endpoint: merged("replace", shown("url", "url")) }))
});
var clusterDiscovery = object({ enabled: pointer("bool"), registries: kept(discoveryRegistries) });
var etcd = object({
  image: "string",
  ca: required(kept(pointer(certificateAndKey2))),
  extraArgs: shown("arguments", map("string-or-list")),
  subnet: "subnet-filter",
  advertisedSubnets: list("subnet-filter"),
  listenSubnets: list("subnet-filter")
});
var externalCloudProvider = object({ enabled: pointer("bool"), manifests: shown("url", list("url")) });
var clusterInlineManifest = object({ name: requiredString, contents: trimmed(shown("hidden", kept("string"))) });
var cluster = object({
  id: shown("secret", "string"),
  secret: shown("secret", "string"),
  controlPlane: pointer(controlPlane),
  clusterName: "string",
  network: pointer(clusterNetwork),
  token: shown("secret", "string"),
  aescbcEncryptionSecret: shown("secret", "string"),
  secretboxEncryptionSecret: shown("secret", "string"),
  ca: pointer(certificateAndKey2),
  acceptedCAs: shown("certificate", list(object({ crt: kept("base64-certificate") }))),
  aggregatorCA: pointer(certificateAndKey2),
  serviceAccount: shown("secret", pointer(object({ key: kept("base64-key") }))),
  apiServer: pointer(apiServer),
  controllerManager: pointer(controllerManager),
  proxy: pointer(proxy),
  scheduler: pointer(scheduler),
  discovery: offByDefault(pointer(clusterDiscovery)),
  etcd: readAtBoot(pointer(etcd)),
  coreDNS: pointer(object({ disabled: pointer("bool"), image: "string" })),
  externalCloudProvider: pointer(externalCloudProvider),
  extraManifests: shown("url", list("string")),
  extraManifestHeaders: shown("hidden", map("string")),
  inlineManifests: list(clusterInlineManifest),
  adminKubeconfig: pointer(object({ certLifetime: "duration" })),
  allowSchedulingOnMasters: pointer("bool"),
  allowSchedulingOnControlPlanes: pointer("bool")
});
var rootFields = {
  v1alpha1: object({
    version: kept("string"),
    debug: immediate(offByDefault(pointer("bool"))),
    persist: pointer("bool"),
    machine: required(kept(pointer(machine))),
    cluster: immediate(required(kept(pointer(cluster))))
  })
};

// src/config/fields/storage-fields.ts
var volumeDiscovery = object({ volumeSelector: required(object({ match: required("cel") })) });
var existingMount = object({
  readOnly: pointer("bool"),
  disableAccessTime: since("1.13", pointer("bool")),
  secure: since("1.13", pointer("bool"))
});
var schedule = object({ enabled: pointer("bool"), interval: "duration" });
var externalMount = object({
  readOnly: pointer("bool"),
  disableAccessTime: pointer("bool"),
  secure: pointer("bool"),
  virtiofs: required(pointer(object({ tag: requiredString })))
});
var lvmLogicalVolumeProvisioning = object({
  volumeGroup: requiredString,
  minSize: "byte-size",
  maxSize: required("byte-size-or-percent")
});
var raidProvisioning = object({ volumeSelector: required(kept(object({ match: required("cel") }))) });
var provisioning = object({
  diskSelector: required(object({ match: required("cel") })),
  grow: pointer("bool"),
  minSize: "byte-size",
  maxSize: "byte-size-or-percent"
});
var encryptionKeyTPM = object({
  options: since("1.12", pointer(object({ pcrs: list(int(0, 23)) }))),
  checkSecurebootStatusOnEnroll: pointer("bool")
});
var encryptionKey2 = object({
  slot: kept("int"),
  static: shown("secret", pointer(object({ passphrase: "string" }))),
  nodeID: pointer(object({})),
  kms: pointer(object({ endpoint: shown("url", kept("string")) })),
  tpm: pointer(encryptionKeyTPM),
  lockToState: since("1.11", pointer("bool"))
});
var encryption2 = readAtBoot(
  object({
    provider: zero("none", required(kept(oneOf("luks2")))),
    keys: required(kept(list(encryptionKey2))),
    cipher: "string",
    keySize: uint,
    blockSize: uint,
    options: list("string"),
    allowDiscards: since("1.14", pointer("bool"))
  })
);
var optionalProvisioning = object({
  diskSelector: object({ match: "cel" }),
  grow: pointer("bool"),
  minSize: "byte-size",
  maxSize: "byte-size-or-percent"
});
var xfs = object({ minAllocationGroupSize: "byte-size" });
var filesystem = object({
  type: zero("none", oneOf("none", "xfs", "ext4", "btrfs")),
  projectQuotaSupport: since("1.11", pointer("bool")),
  xfs: since("1.14", pointer(xfs))
});
var mount = object({ secure: pointer("bool"), disableAccessTime: since("1.14", pointer("bool")) });
var storageFields = {
  ExistingVolumeConfig: since(
    "1.11",
    object({
      name: requiredString,
      discovery: required(volumeDiscovery),
      mount: existingMount,
      trim: since("1.14", pointer(schedule)),
      scrub: since("1.14", pointer(schedule))
    })
  ),
  ExternalVolumeConfig: since(
    "1.13",
    object({
      name: requiredString,
      filesystemType: zero("none", required(kept(oneOf("virtiofs")))),
      mount: required(externalMount)
    })
  ),
  FilesystemScrubConfig: since("1.14", object({ interval: "duration" })),
  FilesystemTrimConfig: since("1.14", object({ interval: "duration" })),
  LVMLogicalVolumeConfig: since(
    "1.14",
    object({
      name: requiredString,
      type: zero("linear", kept(oneOf("linear", "raid1", "raid0", "raid10"))),
      mirrors: pointer(int(1)),
      stripes: pointer(int(2)),
      provisioning: required(kept(lvmLogicalVolumeProvisioning))
    })
  ),
  LVMVolumeGroupConfig: since("1.14", object({ name: requiredString, provisioning: required(kept(volumeDiscovery)) })),
  RAIDArrayConfig: since(
    "1.14",
    object({
      name: requiredString,
      level: zero("raid1", kept(oneOf("raid1"))),
      metadata: zero("1.0", oneOf("1.0", "1.2")),
      provisioning: required(kept(raidProvisioning))
    })
  ),
  RawVolumeConfig: since("1.11", object({ name: requiredString, provisioning: required(provisioning), encryption: encryption2 })),
  SwapVolumeConfig: since("1.11", object({ name: requiredString, provisioning: required(provisioning), encryption: encryption2 })),
  UserVolumeConfig: since(
    "1.10",
    object({
      name: requiredString,
      volumeType: since("1.12", pointer(oneOf("partition", "disk", "directory"))),
      provisioning: optionalProvisioning,
      filesystem,
      encryption: encryption2,
      mount: since("1.13", object({ disableAccessTime: pointer("bool"), secure: pointer("bool") })),
      trim: since("1.14", pointer(schedule)),
      scrub: since("1.14", pointer(schedule))
    })
  ),
  VolumeConfig: object({
    name: required(kept(oneOf("EPHEMERAL", "IMAGECACHE", "STATE", "ETCD", "CRI", "KUBELET", "LOG"))),
    provisioning: optionalProvisioning,
    filesystem: since("1.14", object({ xfs: pointer(xfs) })),
    encryption: since("1.11", encryption2),
    mount: since("1.13", mount),
    trim: since("1.14", pointer(schedule)),
    scrub: since("1.14", pointer(schedule))
  }),
  ZswapConfig: since("1.11", object({ maxPoolPercent: pointer(int(0, 100)), shrinkerEnabled: pointer("bool") }))
};

// src/config/fields/system-fields.ts
var containerRunAs = object({ uid: pointer(int(0, 2147483647)), gid: pointer(int(0, 2147483647)) });
var userVolumeMount = object({
  name: requiredString,
  destination: requiredString,
  options: list(oneOf("ro", "rw", "noexec", "nosuid", "nodev", "noatime", "rbind", "rshared"))
});
var tmpfsMount = object({
  destination: requiredString,
  size: "string",
  options: list(oneOf("ro", "rw", "noexec", "nosuid", "nodev", "noatime", "rbind", "rshared"))
});
var hostPathMount = object({
  source: requiredString,
  destination: requiredString,
  options: list(oneOf("ro", "rw", "noexec", "nosuid", "nodev", "noatime", "rbind", "rshared"))
});
var containerMount = object({
  userVolume: pointer(userVolumeMount),
  tmpfs: pointer(tmpfsMount),
  hostPath: pointer(hostPathMount)
});
var containerSecurity = object({
  profile: oneOf("restricted", "privileged"),
  capabilities: pointer(object({ add: list("string"), drop: list("string") })),
  machinedAccess: "bool"
});
var containerDependsOn = object({
  paths: list("string"),
  networks: list(oneOf("addresses", "connectivity", "hostname", "etcfiles")),
  time: pointer("bool"),
  containers: list("string")
});
var configFile = object({ content: shown("hidden", requiredString), mountPath: requiredString });
var registryEndpoint = object({ url: shown("url", required(kept("url"))), overridePath: pointer("bool") });
var certificateAndKey3 = object({
  cert: shown("certificate", required("pem-certificate")),
  key: shown("secret", required("pem-key"))
});
var provisioning2 = object({ diskSelector: required(object({ match: required("cel") })), wipe: pointer("bool") });
var systemFields = {
  ContainerConfig: since(
    "1.14",
    object({
      name: requiredString,
      image: requiredString,
      entrypoint: shown("hidden", list("string")),
      args: shown("hidden", list("string")),
      workingDir: "string",
      runAs: pointer(containerRunAs),
      environment: shown("hidden", list("string")),
      mounts: list(containerMount),
      security: pointer(containerSecurity),
      network: pointer(object({ mode: oneOf("none", "host") })),
      resources: pointer(
        object({ limits: pointer(object({ cpu: "string", memory: merged("replace", "byte-size") })) })
      ),
      dependsOn: pointer(containerDependsOn)
    })
  ),
  CRIBaseRuntimeSpecConfig: since("1.14", object({ overrides: merged("replace", shown("opaque", map("any"))) })),
  CRICustomizationConfig: since("1.14", object({ name: requiredString, content: shown("file", kept("string")) })),
  EnvironmentConfig: readAtBoot(since("1.13", object({ variables: shown("hidden", kept(map("string"))) }))),
  EtcFileConfig: since(
    "1.14",
    object({ name: requiredString, mode: kept("file-mode"), contents: shown("file", kept("string")) })
  ),
  EventSinkConfig: object({ endpoint: shown("url", required(kept("host-port"))) }),
  ExtensionServiceConfig: object({
    name: requiredString,
    configFiles: merged({ key: "mountPath" }, list(configFile)),
    environment: shown("hidden", list("string"))
  }),
  ImageCacheConfig: since("1.14", object({ local: kept(object({ enabled: pointer("bool") })) })),
  ImageVerificationConfig: since(
    "1.13",
    object({
      rules: merged(
        "images",
        list(
          object({
            image: required("string"),
            skip: pointer("bool"),
            deny: pointer("bool"),
            keyless: pointer(object({ issuer: required("string"), subject: "string", subjectRegex: "string" })),
            publicKey: shown("certificate", pointer(object({ certificate: required("string") })))
          })
        )
      )
    })
  ),
  KernelModuleConfig: readAtBoot(
    since("1.14", object({ name: requiredString, parameters: shown("arguments", list("string")) }))
  ),
  KmsgLogConfig: object({ name: requiredString, url: shown("url", required(kept("url"))) }),
  OOMConfig: since(
    "1.12",
    object({
      triggerExpression: "cel",
      cgroupRankingExpression: "cel",
      strictCgroupClassOrdering: since("1.12.9", pointer("bool")),
      sampleInterval: "duration"
    })
  ),
  PCIDriverRebindConfig: since("1.10", object({ name: kept("string"), targetDriver: kept("string") })),
  RegistryAuthConfig: since(
    "1.12",
    object({
      name: requiredString,
      username: shown("hidden", "string"),
      password: shown("secret", "string"),
      auth: shown("secret", "string"),
      identityToken: shown("secret", "string")
    })
  ),
  RegistryMirrorConfig: since(
    "1.12",
    object({ name: requiredString, endpoints: list(registryEndpoint), skipFallback: pointer("bool") })
  ),
  RegistryTLSConfig: since(
    "1.12",
    object({
      name: requiredString,
      clientIdentity: pointer(certificateAndKey3),
      ca: shown("certificate", "pem-certificate"),
      insecureSkipVerify: pointer("bool")
    })
  ),
  SecurityProfileConfig: since("1.14", object({ workloadIsolation: pointer("bool") })),
  SideroLinkConfig: object({
    apiUrl: shown("url", required(kept("url"))),
    uniqueToken: since("1.10", shown("secret", "string"))
  }),
  SysctlConfig: since("1.14", object({ params: kept(map("string")) })),
  SysfsConfig: since("1.14", object({ params: kept(map("string")) })),
  TrustedRootsConfig: object({ name: kept("string"), certificates: shown("certificate", kept("string")) }),
  UdevRulesConfig: since("1.14", object({ rules: shown("public", list("string")) })),
  UnattendedInstallConfig: since(
    "1.14",
    object({
      reboot: pointer("bool"),
      installer: kept(object({ image: "string" })),
      provisioning: required(kept(provisioning2))
    })
  ),
  WatchdogTimerConfig: object({ device: requiredString, timeout: "duration" })
};

// src/config/fields/find-field.ts
var firstUnknownVersion = "1.15";
var documentFields = new Map(
  Object.entries({ ...rootFields, ...kubernetesFields, ...networkFields, ...storageFields, ...systemFields })
);
function findField(kind, path = []) {
  return path.reduce(childField, documentFields.get(kind ?? "v1alpha1"));
}
function childField(parent, step) {
  if (parent?.kind === "object") return parent.fields.get(String(step));
  if (parent?.kind === "list" || parent?.kind === "map") return parent.item;
  if (parent?.kind === "string-or-list") return { kind: "string" };
  return parent?.kind === "any" ? parent : void 0;
}
function existsIn(field, talosVersion) {
  if (field.since === void 0 || talosVersion === void 0) return true;
  return atLeast(talosVersion.replace(/^v?\d+\.\d+$/, "$&.999"), field.since);
}

export {
  parseTalosVersion,
  formatTalosVersion,
  compareTalosVersions,
  minorDistance,
  atLeast,
  checkVersionPath,
  object,
  list,
  firstUnknownVersion,
  documentFields,
  findField,
  childField,
  existsIn
};
