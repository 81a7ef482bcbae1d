import {
  int,
  kept,
  list,
  map,
  merged,
  object,
  oneOf,
  pointer,
  replacedSince,
  required,
  requiredString,
  shown,
  since,
  uint8,
  uint16,
  uint32,
  zero,
} from "./field.ts";

const bgpImportRoute = object({ bgpInstance: requiredString, prefixes: required(kept(list("cidr"))) });

const bfd = object({ transmitInterval: "duration", receiveInterval: "duration", detectMultiplier: uint8 });

const bgpNeighbor = object({
  address: "ip",
  link: "string",
  peerASN: uint32,
  localASN: uint32,
  passive: "bool",
  holdTime: "duration",
  bfd: pointer(bfd),
  authPassword: since("1.15", shown("secret", "string")),
  ebgpMultiHop: since("1.15", uint8),
  gracefulRestart: since("1.15", pointer(object({ enabled: "bool", notification: pointer("bool") }))),
});

const address = object({
  address: required(kept("cidr")),
  routePriority: pointer(uint32),
  scope: since("1.15", pointer(oneOf("global", "link", "host"))),
});

const route = object({
  destination: "cidr",
  gateway: "ip",
  source: "ip",
  metric: uint32,
  mtu: uint32,
  table: "routing-table",
});

const linkSettings = {
  up: pointer("bool"),
  mtu: uint32,
  addresses: list(address),
  routes: list(route),
  multicast: pointer("bool"),
} as const;

const ethernetRings = object({
  rx: pointer(uint32),
  tx: pointer(uint32),
  "rx-mini": pointer(uint32),
  "rx-jumbo": pointer(uint32),
  "rx-buf-len": pointer(uint32),
  "cqe-size": pointer(uint32),
  "tx-push": pointer("bool"),
  "rx-push": pointer("bool"),
  "tx-push-buf-len": pointer(uint32),
  "tcp-data-split": pointer("bool"),
});

const ethernetChannels = object({
  rx: pointer(uint32),
  tx: pointer(uint32),
  other: pointer(uint32),
  combined: pointer(uint32),
});

const flowControl = object({ rx: pointer("bool"), tx: pointer("bool"), autoneg: pointer("bool") });

const kubeSpanFilters = object({
  endpoints: list("subnet-filter"),
  peerEndpoints: since("1.15", list("subnet-filter")),
  excludeAdvertisedNetworks: list("cidr"),
});

const rulePortSelector = object({
  ports: merged("replace", required(kept(list("port-range")))),
  protocol: kept(oneOf("icmp", "tcp", "udp", "icmpv6")),
});

const nameserver = object({
  address: kept("ip"),
  protocol: zero("Do53", since("1.14", oneOf("Do53", "DoT", "DoH"))),
  tlsServerName: since("1.14", "string"),
});

const hostDNS = object({
  enabled: pointer("bool"),
  forwardKubeDNSToHost: pointer("bool"),
  resolveMemberNames: pointer("bool"),
  logLevel: since("1.15", "string"),
});

const ntp = object({ servers: list("string"), useNTS: since("1.14", pointer("bool")) });

const wireguardPeer = object({
  publicKey: required("base64-32"),
  presharedKey: shown("secret", "base64-32"),
  endpoint: "ip-port",
  persistentKeepaliveInterval: "duration",
  allowedIPs: list("cidr"),
});

/** The schemas of the network documents, by kind. field.ts explains the builders. */
export const networkFields = {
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
      neighbors: merged("replace", list(bgpNeighbor)),
    }),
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
          oneOf("balance-rr", "active-backup", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb"),
        ),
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
      primary: since("1.15", pointer("string")),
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
      ...linkSettings,
    }),
  ),
  BridgeConfig: since(
    "1.12",
    object({
      name: requiredString,
      hardwareAddr: "mac",
      links: list("string"),
      stp: object({ enabled: pointer("bool") }),
      vlan: object({ filtering: pointer("bool") }),
      ...linkSettings,
    }),
  ),
  DHCPv4Config: since(
    "1.12",
    object({
      name: requiredString,
      routeMetric: uint32,
      ignoreHostname: pointer("bool"),
      ignoreRoutes: since("1.14", pointer("bool")),
      clientIdentifier: pointer(oneOf("none", "mac", "duid")),
      duidRaw: "mac",
    }),
  ),
  DHCPv6Config: since(
    "1.12",
    object({
      name: requiredString,
      routeMetric: uint32,
      ignoreHostname: pointer("bool"),
      clientIdentifier: pointer(oneOf("none", "mac", "duid")),
      duidRaw: "mac",
    }),
  ),
  DummyLinkConfig: since("1.12", object({ name: requiredString, hardwareAddr: "mac", ...linkSettings })),
  EthernetConfig: since(
    "1.10",
    object({
      name: requiredString,
      selector: since("1.15", object({ match: "cel" })),
      features: map("bool"),
      rings: pointer(ethernetRings),
      channels: pointer(ethernetChannels),
      wakeOnLan: pointer(
        since("1.12", list(oneOf("phy", "unicast", "multicast", "broadcast", "magic", "magicsecure", "filter"))),
      ),
      flowControl: since("1.15", pointer(flowControl)),
    }),
  ),
  HCloudVIPConfig: since(
    "1.12",
    object({
      name: required(kept("ip")),
      link: requiredString,
      apiToken: shown("secret", requiredString),
    }),
  ),
  HostnameConfig: since("1.12", object({ auto: pointer(oneOf("off", "stable")), hostname: "string" })),
  HTTPProbeConfig: since(
    "1.14",
    object({
      name: requiredString,
      interval: "duration",
      failureThreshold: "int",
      url: shown("url", required(kept("url"))),
      timeout: "duration",
    }),
  ),
  KubeSpanConfig: since(
    "1.13",
    object({
      enabled: pointer("bool"),
      advertiseKubernetesNetworks: pointer("bool"),
      allowDownPeerBypass: pointer("bool"),
      harvestExtraEndpoints: pointer("bool"),
      mtu: pointer(int(1280, 4294967295)),
      filters: pointer(kubeSpanFilters),
    }),
  ),
  KubeSpanEndpointsConfig: object({ extraAnnouncedEndpoints: kept(list("ip-port")) }),
  Layer2VIPConfig: since("1.12", object({ name: required(kept("ip")), link: requiredString })),
  LinkAliasConfig: since(
    "1.12",
    object({ name: requiredString, selector: required(object({ match: required("cel") })) }),
  ),
  LinkConfig: since("1.12", object({ name: requiredString, ...linkSettings })),
  MacVLANConfig: since(
    "1.15",
    object({
      name: requiredString,
      mode: pointer(oneOf("private", "vepa", "bridge", "passthru", "source")),
      parent: required("string"),
      hardwareAddr: "mac",
      ...linkSettings,
    }),
  ),
  NetworkDefaultActionConfig: object({ ingress: zero("accept", kept(oneOf("accept", "block"))) }),
  NetworkLinkIngressConfig: since(
    "1.15",
    object({ name: requiredString, destinationAddresses: merged("replace", pointer(list("cidr"))) }),
  ),
  NetworkRuleConfig: object({
    name: requiredString,
    portSelector: required(kept(rulePortSelector)),
    ingress: merged("replace", kept(list(object({ subnet: required(kept("cidr")), except: "cidr" })))),
  }),
  ResolverConfig: since(
    "1.12",
    object({
      nameservers: list(nameserver),
      searchDomains: object({
        domains: replacedSince("1.14.1", pointer(list("string"))),
        disableDefault: pointer("bool"),
      }),
      hostDNS: since("1.14", hostDNS),
    }),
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
      fwMask: uint32,
    }),
  ),
  StaticHostConfig: since("1.12", object({ name: required(kept("ip")), hostnames: required(kept(list("string"))) })),
  TCPProbeConfig: since(
    "1.13",
    object({
      name: requiredString,
      interval: "duration",
      failureThreshold: "int",
      endpoint: shown("url", requiredString),
      timeout: "duration",
    }),
  ),
  TimeSyncConfig: since(
    "1.12",
    object({
      enabled: pointer("bool"),
      bootTimeout: "duration",
      ntp: pointer(ntp),
      ptp: pointer(object({ devices: list("string") })),
    }),
  ),
  VethConfig: since(
    "1.14",
    object({
      name: requiredString,
      peer: required(kept(object({ name: requiredString, ...linkSettings }))),
      ...linkSettings,
    }),
  ),
  VLANConfig: since(
    "1.12",
    object({
      name: requiredString,
      vlanID: required(int(1, 4094)),
      vlanMode: pointer(oneOf("802.1q", "802.1ad")),
      parent: required("string"),
      ...linkSettings,
    }),
  ),
  VRFConfig: since(
    "1.13",
    object({
      name: requiredString,
      hardwareAddr: "mac",
      links: list("string"),
      table: required(kept("routing-table")),
      ...linkSettings,
    }),
  ),
  VXLANConfig: since(
    "1.15",
    object({
      name: requiredString,
      id: required(int(1, 2 ** 24 - 1)),
      local: "ip",
      group: "ip",
      parent: required("string"),
      port: pointer(uint16),
      learning: pointer("bool"),
      hardwareAddr: "mac",
      ...linkSettings,
    }),
  ),
  WireguardConfig: since(
    "1.12",
    object({
      name: requiredString,
      privateKey: shown("secret", required("base64-32")),
      listenPort: uint16,
      firewallMark: "int",
      peers: list(wireguardPeer),
      ...linkSettings,
    }),
  ),
};

/** Lists the document kinds that configure a network link. With `key`, lists only the kinds that have that field. */
export function listLinkKinds(key = "name"): readonly string[] {
  const keys = [key, ...Object.keys(linkSettings)];
  return Object.entries(networkFields)
    .filter(([, field]) => field.kind === "object" && keys.every((name) => field.fields.has(name)))
    .map(([kind]) => kind);
}
