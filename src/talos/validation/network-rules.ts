import { hasHostBits, isInPrefix } from "../fields/ip-address.ts";
import { isGoIp } from "../fields/parse-scalar.ts";
import type { ConfigValue, Format } from "./config-value.ts";
import { matching, urlScheme, urlWithHost } from "./formats.ts";
import {
  atLeastOne,
  atMostOne,
  each,
  exactlyOne,
  expression,
  isUsed,
  needs,
  notNegative,
  onlyWith,
  type Rules,
  reportConflict,
  requireUnique,
  unique,
  when,
  withFeature,
} from "./rule.ts";

export const networkAddress: Format = { name: "a subnet without host bits", test: (text) => !hasHostBits(text) };

const specificAddress = matching(/^(?![0.:]+(\/|$))/, "an address other than 0.0.0.0 or ::");

const linkRules = [
  each("addresses.*.address routes.*.gateway routes.*.source", specificAddress),
  each("routes.*.destination", { ...specificAddress, hint: "Remove destination to get a default route." }),
];

const dhcpRules = [
  onlyWith("duidRaw", "clientIdentifier", "duid"),
  when((dhcp) => dhcp.at("clientIdentifier").is("duid"), needs("clientIdentifier", "duidRaw")),
];

const checkProbe = each("interval timeout failureThreshold", notNegative);

const vethName: Format = {
  name: "a link name of at most 15 bytes, without slashes, colons or spaces",
  test: (text) => Buffer.byteLength(text) <= 15 && !/^\.\.?$|[/:\s]/.test(text),
};

// Linux and KubeSpan reserve these. See Talos v1.14.0-rc.1, pkg/machinery/config/types/network/routing_rule.go.
const rulePriority: Format = {
  name: "a priority number other than 0, 32500, 32766 and 32767",
  test: (text) => /^\d+$/.test(text) && Number(text) < 2 ** 32 && ![0, 32500, 32766, 32767].includes(Number(text)),
};

/** The validation rules for network documents. rule.ts explains the builders. */
export const networkRules: Rules = {
  BGPInstanceConfig: [
    each("routerID", matching(/^[^:]*$/, "an IPv4 address")),
    each("neighbors.*", exactlyOne("address", "link"), each("holdTime bfd.*", notNegative)),
    unique("neighbors.*.address"),
    unique("neighbors.*.link"),
    each("importRoutes.*.prefixes.*", networkAddress),
    checkBgp,
  ],
  BondConfig: [...linkRules, checkLinkMonitoring, withFeature("bond-primary", checkPrimary)],
  BridgeConfig: linkRules,
  DHCPv4Config: dhcpRules,
  DHCPv6Config: dhcpRules,
  DummyLinkConfig: linkRules,
  HostnameConfig: [
    atLeastOne("auto", "hostname"),
    each(
      "hostname",
      matching(/^(?!.{254})([^.]{1,63}(\.|$)|$)/s, "at most 253 characters, 1 to 63 before the first dot"),
    ),
    checkAutoHostname,
  ],
  HTTPProbeConfig: [checkProbe, each("url", urlScheme("http", "https"), urlWithHost)],
  LinkAliasConfig: [
    each("selector.match", expression("linkSelector")),
    withFeature(
      "link-alias-patterns",
      each("name", matching(/^([^%]+(%d)?)?$/, "a name like net0, or a pattern like net%d")),
    ),
  ],
  LinkConfig: linkRules,
  MacVLANConfig: linkRules,
  NetworkRuleConfig: [each("portSelector.ports", checkPorts)],
  ResolverConfig: [
    each("hostDNS", needs("forwardKubeDNSToHost", "enabled"), needs("resolveMemberNames", "enabled")),
    each(
      "nameservers.*",
      withFeature("checks-nameservers", atLeastOne("address")),
      onlyWith("tlsServerName", "protocol", "dot", "doh"),
      when(usesEncryptedDns, needs("protocol", "tlsServerName")),
    ),
    each("nameservers", checkPlainFallback),
  ],
  RoutingRuleConfig: [each("name", rulePriority), needs("fwMask", "fwMark"), checkRuleTarget],
  TCPProbeConfig: [checkProbe],
  TimeSyncConfig: [
    atMostOne("ntp", "ptp"),
    withFeature("checks-ptp-devices", each("ptp.devices.*", matching(/^\/dev\/ptp[^/]*$/, "a device like /dev/ptp0"))),
    each("bootTimeout", notNegative),
    when(
      (time) => time.at("ntp.useNTS").flag,
      each("ntp.servers.*", { name: "a hostname with useNTS", test: (text) => !isGoIp(text) }),
    ),
  ],
  VethConfig: [...linkRules, each("peer", ...linkRules), each("name peer.name", vethName)],
  VLANConfig: linkRules,
  VRFConfig: [...linkRules, each("table", matching(/^\d+$/, "a number from 1 to 252"))],
  VXLANConfig: linkRules,
  WireguardConfig: [...linkRules, each("peers.*.persistentKeepaliveInterval", notNegative)],
};

/** Limits the overlap check, which takes quadratic time. The node checks any further prefixes. */
const maxComparedPrefixes = 200;

function checkBgp(instance: ConfigValue): void {
  const vrf = instance.at("vrf");
  if (!instance.at("neighbors").isSet) instance.warn("value_doubtful", "has no neighbors");
  if (isUsed(vrf)) for (const bfd of instance.all("neighbors.*.bfd")) reportConflict(bfd, vrf);
  // An instance can't import from itself, or twice from the same instance.
  requireUnique(instance.all("name", "importRoutes.*.bgpInstance"));

  const prefixes = instance.all("importRoutes.*.prefixes.*").slice(0, maxComparedPrefixes);
  for (const prefix of prefixes) {
    const outer = prefixes.find((other) => other !== prefix && isInPrefix(prefix.text.replace(/\/.*/, ""), other.text));
    if (outer) prefix.error("value_conflict", `overlaps ${outer.reference}`);
  }
}

function checkLinkMonitoring(bond: ConfigValue): void {
  const missing = ["miimon", "updelay", "downdelay"].filter((key) => !bond.at(key).isSet);
  if (bond.at("bondMode").is("802.3ad") && missing.length > 0)
    bond.warn("value_doubtful", `uses 802.3ad without ${missing.join(", ")}`);
}

function checkPrimary(bond: ConfigValue): void {
  const modes = ["active-backup", "balance-tlb", "balance-alb"];
  const [primary, reselect, links] = [bond.at("primary"), bond.at("primaryReselect"), bond.all("links.*")];
  onlyWith("primary", "bondMode", ...modes)(bond);

  const mayBeLink = primary.isSecret || links.some((link) => link.isSecret || link.text === primary.text);
  if (primary.isSet && !mayBeLink) primary.invalid("one of the bond's links");
  if (reselect.isSet && !primary.isSet && bond.at("bondMode").is(...modes))
    reselect.warn("value_doubtful", "has no effect without primary");
}

function checkAutoHostname(document: ConfigValue): void {
  const [auto, hostname] = [document.at("auto"), document.at("hostname")];
  if (auto.is("stable") && hostname.isSet)
    hostname.error("value_conflict", `can't be used together with ${auto.reference}`, "Set auto to off.");

  if (auto.is("off") && document.lacks("hostname-optional")) hostname.require("if auto is off");
}

function checkPorts(ports: ConfigValue): void {
  const ranges = ports.all("*").map((value) => {
    const [low = 0, high = low] = value.text.split("-").map(Number);
    return { value, low, high };
  });
  ranges.sort((a, b) => a.low - b.low);

  for (const [index, { value, low, high }] of ranges.entries()) {
    const previous = ranges[index - 1];
    const isQuotedNumber = value.node?.kind === "scalar" && value.node.quoted && /^\d+$/.test(value.text);
    if (isQuotedNumber) value.invalid("written without quotes");
    if (low > high) value.invalid("a range that starts with the lower port");
    if (previous && low <= previous.high) value.error("value_conflict", `overlaps ${previous.value.reference}`);
  }
}

/** Checks whether a nameserver uses DNS over TLS or HTTPS. */
export function usesEncryptedDns(nameserver: ConfigValue): boolean {
  return nameserver.at("protocol").is("dot", "doh");
}

function checkPlainFallback(nameservers: ConfigValue): void {
  if (!nameservers.isSet || !nameservers.all("*").every(usesEncryptedDns)) return;
  nameservers.warn(
    "value_doubtful",
    "are all encrypted, so a wrong clock can stall the boot",
    "Add a plain DNS server.",
  );
}

function checkRuleTarget(rule: ConfigValue): void {
  if (rule.at("table").is("", "unspec") && rule.at("action").is("", "unspec", "unicast"))
    rule.error("value_missing", "needs a table, or an action other than unicast");
}
