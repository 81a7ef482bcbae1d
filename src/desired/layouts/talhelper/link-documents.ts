/** Converts `networkInterfaces` to the documents that talhelper generates for Talos 1.12 and later. */

import type { MapData } from "../../../talos/tree/build-map.ts";
import { type ConfigNode, nodeAt, scalarAt, withText } from "../../../talos/tree/config-node.ts";
import { entriesOf, flagAt, type Talconfig, talconfigItemsAt, talconfigPlainAt } from "./talconfig.ts";
import { hasMark } from "./variables.ts";

interface Link {
  readonly name: string;
  readonly device: ConfigNode;
  readonly talconfig: Talconfig;
}

const ignoredKeys =
  "cidr dummy ignore bridgePort bond.primary bond.adActorSystem vip.hcloud vip.equinixMetal dhcpOptions.duidv6";

/** Converts network interfaces to link documents, and warns of the keys that talhelper ignores. */
export function linkDocuments(devices: readonly ConfigNode[], talconfig: Talconfig): readonly MapData[] {
  const used = new Set(devices.map((device) => scalarAt(device, "interface")?.text));
  const links = devices.map((device) => ({ name: allocateName(device, used), device, talconfig }));

  for (const path of ignoredKeys.split(" "))
    for (const node of devices.flatMap((device) => nodeAt(device, path) ?? []))
      talconfig.remarks.warn("key_ignored", node, `talhelper ignores ${path} from Talos 1.12 on, so it has no effect`);

  // This is the order of the documents in the config.
  const converters = [deviceAlias, memberAliases, bond, dhcp, vip, plainLink, vlans, wireguard, bridge];
  return converters.flatMap((convert) => links.flatMap(convert));
}

const prefixes = Object.entries({ bond: "bond", bridge: "br", wireguard: "wg" });
const logicalPrefix = (device: ConfigNode) => prefixes.find(([key]) => nodeAt(device, key))?.[1];

/** Returns a device's interface name. For a `deviceSelector`, adds a free name such as `ethSel0` to `used`. */
function allocateName(device: ConfigNode, used: Set<string | undefined>): string {
  const interfaceName = scalarAt(device, "interface")?.text;
  if (interfaceName !== undefined || !nodeAt(device, "deviceSelector")) return interfaceName ?? "";

  const prefix = logicalPrefix(device) ?? "ethSel";
  let index = 0;
  while (used.has(prefix + index)) index += 1;
  used.add(prefix + index);
  return prefix + index;
}

const selectorTerms = Object.entries({
  hardwareAddr: "mac(link.hardware_addr)",
  permanentAddr: "mac(link.permanent_addr)",
  busPath: "link.bus_path",
  driver: "link.driver",
  pciID: "link.pciid",
});

function alias(name: string, selector: ConfigNode | undefined): readonly MapData[] {
  const terms = selectorTerms.flatMap(([key, term]) => {
    const pattern = scalarAt(selector, key);
    return pattern ? `glob("${pattern.text}", ${term})` : [];
  });
  if (scalarAt(selector, "physical")) terms.push(`link.type ${flagAt(selector, "physical") ? "==" : "!="} 1`);
  return terms.length === 0 ? [] : [{ kind: "LinkAliasConfig", name, selector: { match: terms.join(" && ") } }];
}

function deviceAlias({ name, device }: Link): readonly MapData[] {
  return alias(name, nodeAt(device, "deviceSelector"));
}

const bondMemberName = (bondName: string, index: number) => `${bondName}-m${index}`;

function memberAliases({ name, device }: Link): readonly MapData[] {
  return talconfigItemsAt(device, "bond.deviceSelectors").flatMap((selector, index) =>
    alias(bondMemberName(name, index), selector),
  );
}

/** The bond options that have a different name in `BondConfig`. */
const bondNames: Readonly<Record<string, string>> = {
  mode: "bondMode",
  arpIPTarget: "arpIpTargets",
  resendIgmp: "resendIGMP",
  tlbDynamicLb: "tlbLogicalLb",
  peerNotifyDelay: "peerNotifDelay",
};

function bond(link: Link): readonly MapData[] {
  const { name, device } = link;
  const bondSettings = nodeAt(device, "bond");
  const members = talconfigItemsAt(bondSettings, "deviceSelectors").map((_, index) => bondMemberName(name, index));
  const options = Object.entries(entriesOf(bondSettings))
    .filter(([key]) => !["interfaces", "deviceSelectors", "primary", "adActorSystem"].includes(key))
    .map(([key, node]) => [bondNames[key] ?? key, node.kind === "list" ? node : nonZeroAt(bondSettings, key)]);

  const links = [...talconfigItemsAt(bondSettings, "interfaces"), ...members];
  return bondSettings ? [{ kind: "BondConfig", name, links, ...Object.fromEntries(options), ...addressing(link) }] : [];
}

function dhcp({ name, device }: Link): readonly MapData[] {
  const isEnabledByDefault = (version: number) => version === 4;
  return [4, 6]
    .filter(
      (version) => flagAt(device, "dhcp") && flagAt(device, `dhcpOptions.ipv${version}`, isEnabledByDefault(version)),
    )
    .map((version) => ({
      kind: `DHCPv${version}Config`,
      name,
      routeMetric: nonZeroAt(device, "dhcpOptions.routeMetric"),
    }));
}

function vip({ name, device }: Link): readonly MapData[] {
  const address = scalarAt(device, "vip.ip");
  return address ? [{ kind: "Layer2VIPConfig", name: address, link: name }] : [];
}

function plainLink(link: Link): readonly MapData[] {
  const settings = addressing(link);
  const isNeeded = !logicalPrefix(link.device) && Object.values(settings).some(Boolean);
  return isNeeded ? [{ kind: "LinkConfig", name: link.name, ...settings }] : [];
}

function vlans({ name: parent, device, talconfig }: Link): readonly MapData[] {
  return talconfigItemsAt(device, "vlans").flatMap((vlan) => {
    const vlanID = nonZeroAt(vlan, "vlanId");
    if (!vlanID) return [];

    const link = { name: `${parent}.${vlanID.text}`, device: vlan, talconfig };
    return [{ kind: "VLANConfig", name: link.name, vlanID, parent, ...addressing(link) }, ...dhcp(link), ...vip(link)];
  });
}

/** Matches `192.0.2.1:51820` or `[fd00::1]:51820`. */
const ipWithPort = /^([\d.]+|\[.*\]):\d+$/;

function wireguard(link: Link): readonly MapData[] {
  const wireguardSettings = nodeAt(link.device, "wireguard");
  if (!wireguardSettings) return [];

  const peers = talconfigItemsAt(wireguardSettings, "peers").map((peer) => {
    const endpoint = talconfigPlainAt(peer, "endpoint", link.talconfig);
    if (endpoint === undefined || hasMark(endpoint.text) || ipWithPort.test(endpoint.text)) return peer;
    link.talconfig.remarks.warn(
      "key_ignored",
      endpoint,
      "talhelper ignores an endpoint with a host name, so it has no effect",
    );
    return { ...entriesOf(peer), endpoint: undefined };
  });
  return [{ kind: "WireguardConfig", name: link.name, ...entriesOf(wireguardSettings), peers, ...addressing(link) }];
}

function bridge(link: Link): readonly MapData[] {
  const bridgeSettings = nodeAt(link.device, "bridge");
  const { interfaces: links, stp } = entriesOf(bridgeSettings);
  const vlan = flagAt(bridgeSettings, "vlan.vlanFiltering") ? { filtering: true } : undefined;
  return bridgeSettings ? [{ kind: "BridgeConfig", name: link.name, links, stp, vlan, ...addressing(link) }] : [];
}

function addressing({ device, talconfig }: Link): MapData {
  const addresses = talconfigItemsAt(device, "addresses").map((node) => ({
    address: withPrefixLength(node, talconfig),
  }));
  const routes = talconfigItemsAt(device, "routes").map((route) => {
    const { network, ...rest } = entriesOf(route);
    const isDefault = ["0.0.0.0/0", "::/0", undefined].includes(scalarAt(route, "network")?.text);
    return { destination: isDefault ? undefined : network, ...rest };
  });

  const settings: Record<string, MapData[string]> = { mtu: nonZeroAt(device, "mtu") };
  if (addresses.length > 0) settings["addresses"] = addresses;
  if (routes.length > 0) settings["routes"] = routes;
  return settings;
}

/** Adds `/32` or `/128` to an address without a prefix length. For a secret address, warns instead. */
function withPrefixLength(node: ConfigNode, { remarks }: Talconfig): ConfigNode {
  if (node.kind !== "scalar" || node.text.includes("/")) return node;
  if (!hasMark(node.text)) return withText(node, `${node.text}/${node.text.includes(":") ? 128 : 32}`);

  remarks.warn(
    "address_unchecked",
    node,
    "This address is a secret, and Talos needs it with a prefix length",
    "If the secret has none, add /32 or /128 after it, as talhelper does.",
  );
  return node;
}

function nonZeroAt(map: ConfigNode | undefined, key: string) {
  const node = scalarAt(map, key);
  return node?.text === "0" ? undefined : node;
}
