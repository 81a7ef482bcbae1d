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

const ignored =
  "cidr dummy ignore bridgePort bond.primary bond.adActorSystem vip.hcloud vip.equinixMetal dhcpOptions.duidv6";

/** Converts network interfaces to link documents, and warns of the keys that talhelper ignores. */
export function linkDocuments(devices: readonly ConfigNode[], talconfig: Talconfig): readonly MapData[] {
  const used = new Set(devices.map((device) => scalarAt(device, "interface")?.text));
  const links = devices.map((device) => ({ name: nameOf(device, used), device, talconfig }));

  for (const path of ignored.split(" "))
    for (const node of devices.flatMap((device) => nodeAt(device, path) ?? []))
      talconfig.remarks.warn("key_ignored", node, `talhelper ignores ${path} from Talos 1.12 on, so it has no effect`);

  const steps = [deviceAlias, memberAliases, bond, dhcp, vip, plainLink, vlans, wireguard, bridge];
  return steps.flatMap((step) => links.flatMap(step));
}

const prefixes = Object.entries({ bond: "bond", bridge: "br", wireguard: "wg" });
const logicalPrefix = (device: ConfigNode) => prefixes.find(([key]) => nodeAt(device, key))?.[1];

/** Returns a device's interface name. For a `deviceSelector`, picks a free name like `ethSel0` and adds it to `used`. */
function nameOf(device: ConfigNode, used: Set<string | undefined>): string {
  const given = scalarAt(device, "interface")?.text;
  if (given !== undefined || !nodeAt(device, "deviceSelector")) return given ?? "";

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

function memberAliases({ name, device }: Link): readonly MapData[] {
  return talconfigItemsAt(device, "bond.deviceSelectors").flatMap((selector, index) =>
    alias(`${name}-m${index}`, selector),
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
  const written = nodeAt(device, "bond");
  const members = talconfigItemsAt(written, "deviceSelectors").map((_, index) => `${name}-m${index}`);
  const options = Object.entries(entriesOf(written))
    .filter(([key]) => !["interfaces", "deviceSelectors", "primary", "adActorSystem"].includes(key))
    .map(([key, node]) => [bondNames[key] ?? key, node.kind === "list" ? node : nonZero(written, key)]);

  const links = [...talconfigItemsAt(written, "interfaces"), ...members];
  return written ? [{ kind: "BondConfig", name, links, ...Object.fromEntries(options), ...addressing(link) }] : [];
}

function dhcp({ name, device }: Link): readonly MapData[] {
  return [4, 6]
    .filter((version) => flagAt(device, "dhcp") && flagAt(device, `dhcpOptions.ipv${version}`, version === 4))
    .map((version) => ({
      kind: `DHCPv${version}Config`,
      name,
      routeMetric: nonZero(device, "dhcpOptions.routeMetric"),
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
    const vlanID = nonZero(vlan, "vlanId");
    if (!vlanID) return [];

    const link = { name: `${parent}.${vlanID.text}`, device: vlan, talconfig };
    return [{ kind: "VLANConfig", name: link.name, vlanID, parent, ...addressing(link) }, ...dhcp(link), ...vip(link)];
  });
}

function wireguard(link: Link): readonly MapData[] {
  const written = nodeAt(link.device, "wireguard");
  if (!written) return [];

  const peers = talconfigItemsAt(written, "peers").map((peer) => {
    const endpoint = talconfigPlainAt(peer, "endpoint", link.talconfig);
    if (endpoint === undefined || hasMark(endpoint.text) || /^([\d.]+|\[.*\]):\d+$/.test(endpoint.text)) return peer;
    link.talconfig.remarks.warn(
      "key_ignored",
      endpoint,
      "talhelper ignores an endpoint with a host name, so it has no effect",
    );
    return { ...entriesOf(peer), endpoint: undefined };
  });
  return [{ kind: "WireguardConfig", name: link.name, ...entriesOf(written), peers, ...addressing(link) }];
}

function bridge(link: Link): readonly MapData[] {
  const written = nodeAt(link.device, "bridge");
  const { interfaces: links, stp } = entriesOf(written);
  const vlan = flagAt(written, "vlan.vlanFiltering") ? { filtering: true } : undefined;
  return written ? [{ kind: "BridgeConfig", name: link.name, links, stp, vlan, ...addressing(link) }] : [];
}

function addressing({ device, talconfig }: Link): MapData {
  const addresses = talconfigItemsAt(device, "addresses").map((node) => ({ address: withLength(node, talconfig) }));
  const routes = talconfigItemsAt(device, "routes").map((route) => {
    const { network, ...rest } = entriesOf(route);
    const isDefault = ["0.0.0.0/0", "::/0", undefined].includes(scalarAt(route, "network")?.text);
    return { destination: isDefault ? undefined : network, ...rest };
  });

  const settings: Record<string, MapData[string]> = { mtu: nonZero(device, "mtu") };
  if (addresses.length > 0) settings["addresses"] = addresses;
  if (routes.length > 0) settings["routes"] = routes;
  return settings;
}

/** Adds `/32` or `/128` to an address without a prefix length. For a secret address, warns instead. */
function withLength(node: ConfigNode, { remarks }: Talconfig): ConfigNode {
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

function nonZero(map: ConfigNode | undefined, key: string) {
  const node = scalarAt(map, key);
  return node?.text === "0" ? undefined : node;
}
