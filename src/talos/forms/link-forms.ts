/** The form pairs (see form.ts) for `machine.network.interfaces`, based on the network controllers of Talos 1.14. */

import { createHash } from "node:crypto";
import { listLinkKinds } from "../fields/network-fields.ts";
import type { MapData } from "../tree/build-map.ts";
import { type ConfigNode, itemsAt, type MapNode, nodeAt, scalarAt, scalarsOf } from "../tree/config-node.ts";
import { type FormPair, implicitBehavior, moveFields, type Source, same } from "./form.ts";
import { linkSelectorToCel, normalizeCel } from "./selectors.ts";
import {
  asSet,
  build,
  derive,
  flagOf,
  nameComparedBy,
  overlay,
  revealText,
  update,
  updateItems,
  without,
  withoutRepeats,
  withSets,
  writtenAt,
} from "./values.ts";

const interfaces = "machine.network.interfaces";
/** The links that the root document can describe. `listLinkKinds` also has newer kinds, such as VRFConfig. */
const convertedLinkKinds = ["Link", "Bond", "Bridge", "VLAN", "Wireguard", "DummyLink"].map((name) => `${name}Config`);
const dhcpKinds = ["DHCPv4Config", "DHCPv6Config"];
const convertedKinds = [...convertedLinkKinds, ...dhcpKinds, "Layer2VIPConfig", "HCloudVIPConfig"];
const kindsDisablingDefaultDhcp = [...listLinkKinds(), ...dhcpKinds];

/**
 * The pseudo-document kind for Talos' default DHCP, which any link or DHCP document disables.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/container (`RunDefaultDHCPOperators`).
 */
export const defaultDhcp = "DHCP on the links that the config doesn't name";

export const linkForms: readonly FormPair[] = [
  { kinds: [...convertedKinds, "LinkAliasConfig"], fields: [interfaces], isLossy: true, read: readLinks },
  implicitBehavior(defaultDhcp, { affectedByKinds: kindsDisablingDefaultDhcp }, ({ documents }) =>
    kindsDisablingDefaultDhcp.every((kind) => documents(kind).length === 0),
  ),
];

/** Returns the links from both forms as normalized documents, followed by the aliases that none of them uses. */
function readLinks(source: Source): readonly MapNode[] {
  const devices = itemsAt(source.root, interfaces);
  const linkDocuments = convertedKinds.flatMap(source.documents);
  const links = [...devices.flatMap(convertDevice), ...linkDocuments.map((document) => resolveNames(document, source))];

  const possiblyUsedAliases = new Set(linkDocuments.flatMap(scalarsOf).flatMap(({ text }) => aliasNamesOf(text)));
  const unusedAliases = source.documents("LinkAliasConfig").filter((alias) => !possiblyUsedAliases.has(nameOf(alias)));
  return [...links.filter((link) => !hasOnlyDefaults(link)).map(normalizeLink), ...unusedAliases];
}

const nameOf = (document: MapNode) => writtenAt(document, "name");

/** Lists the alias names that could produce a link name: `net0` and `net%d` for `net0`. */
const aliasNamesOf = (link: string) => [link, link.replace(/(?<!\d)\d+$/, "%d")];

/**
 * Checks whether a LinkConfig only brings its link up, which Talos does for physical links by default.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/network/link_config.go.
 */
function hasOnlyDefaults(document: MapNode): boolean {
  if (writtenAt(document, "kind") !== "LinkConfig" || flagOf(document, "up") === false) return false;
  const hasItems = ["addresses", "routes"].some((key) => itemsAt(document, key).length > 0);
  return !hasItems && ["mtu", "multicast", "bridgePort", "ignore"].every((key) => nodeAt(document, key) === undefined);
}

const bySelector = (selector: ConfigNode) => nameComparedBy("(of a deviceSelector)", linkSelectorToCel(selector));

/** Converts one entry of `machine.network.interfaces` to the equivalent documents. */
function convertDevice(device: ConfigNode): readonly MapNode[] {
  const selector = nodeAt(device, "deviceSelector");
  const name = selector === undefined ? nodeAt(device, "interface") : bySelector(selector);
  if (flagOf(device, "ignore")) return [build({ kind: "LinkConfig", name, ignore: nodeAt(device, "ignore") })];

  const vlans = itemsAt(device, "vlans").flatMap((vlan) => {
    const vlanID = nodeAt(vlan, "vlanId");
    return convertLink(vlan, { kind: "VLANConfig", name: vlanName(name, vlanID), parent: name, vlanID });
  });
  return [...convertLink(device, { name, ...convertType(device) }), ...vlans];
}

const vlanName = (parent: ConfigNode | undefined, id: ConfigNode | undefined) =>
  derive([parent, id], (link, number) => `${shorten(link)}.${number}`);

/**
 * Shortens a link name of more than 10 characters with a hash, as Talos does for the name of a VLAN.
 * See Talos v1.13.9, pkg/machinery/nethelpers/vlan.go.
 */
function shorten(link: string): string {
  if (!/^[\w.-]{11,}$/.test(link)) return link;
  return link.slice(0, 4) + createHash("sha256").update(link).digest("hex").slice(0, 6);
}

const renamedInBond = {
  mode: "bondMode",
  arpIPTarget: "arpIpTargets",
  resendIgmp: "resendIGMP",
  tlbDynamicLb: "tlbLogicalLb",
  peerNotifyDelay: "peerNotifDelay",
};

function convertType(device: ConfigNode): MapData {
  const [bond, bridge, wireguard] = ["bond", "bridge", "wireguard"].map((key) => nodeAt(device, key));
  if (bond?.kind === "map") {
    const options = without(bond, "interfaces", "deviceSelectors", ...Object.keys(renamedInBond));
    const renamed = moveFields(
      bond,
      Object.entries(renamedInBond).map(([from, to]) => same(from, to)),
    );
    const links = [...itemsAt(bond, "interfaces"), ...itemsAt(bond, "deviceSelectors").map(bySelector)];
    return { kind: "BondConfig", ...Object.fromEntries([...options.entries, ...renamed.entries]), links };
  }
  if (bridge !== undefined) {
    const vlan = { filtering: nodeAt(bridge, "vlan.vlanFiltering") };
    // The root form enables STP by default, even without an `stp` section.
    // See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_provider.go (`STP.Enabled`).
    const stp = { enabled: nodeAt(bridge, "stp.enabled") ?? true };
    return { kind: "BridgeConfig", links: itemsAt(bridge, "interfaces"), stp, vlan };
  }
  if (wireguard?.kind === "map") return { kind: "WireguardConfig", ...Object.fromEntries(wireguard.entries) };
  return { kind: flagOf(device, "dummy") ? "DummyLinkConfig" : "LinkConfig", bridgePort: nodeAt(device, "bridgePort") };
}

const routeMoves = [
  same("network", "destination"),
  ...["gateway", "source", "metric", "mtu"].map((key) => same(key, key)),
];

/** Converts the addresses, routes, MTU, DHCP and VIP of an interface or VLAN. `ownFields` include its kind and name. */
function convertLink(link: ConfigNode, ownFields: MapData): readonly MapNode[] {
  const addresses = [...itemsAt(link, "addresses"), scalarAt(link, "cidr") ?? []].flat().map(withPrefix);
  const routes = itemsAt(link, "routes").map((route) => moveFields(route, routeMoves));
  const document = build({ ...ownFields, mtu: nodeAt(link, "mtu"), addresses, routes });
  return [document, ...convertDhcp(link, ownFields).map(build), ...convertVip(link, ownFields).map(build)];
}

/** Completes a bare IPv4 address with `/32`, and a bare IPv6 address with `/128`. */
function withPrefix(address: ConfigNode): MapData {
  const complete = (text: string) => (/^[\d.]+$/.test(text) ? `${text}/32` : text.replace(/^[\da-f:]+$/i, "$&/128"));
  return { address: derive([address], complete) };
}

/**
 * Converts an interface's DHCP settings to documents.
 *
 * The root form sends no client identifier. A document sends the MAC address by default, so the server may lease a
 * different IP. See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/network/operator_config.go.
 */
function convertDhcp(link: ConfigNode, { name }: MapData): readonly MapData[] {
  if (!flagOf(link, "dhcp")) return [];

  const duidRaw = scalarAt(link, "dhcpOptions.duidv6");
  const common = { name, routeMetric: nodeAt(link, "dhcpOptions.routeMetric"), clientIdentifier: "none" };
  const ipv4 = { kind: "DHCPv4Config", ...common };
  const ipv6 = { kind: "DHCPv6Config", ...common, ...(duidRaw && { clientIdentifier: "duid", duidRaw }) };
  const usesIpv4 = flagOf(link, "dhcpOptions.ipv4") ?? true;
  const usesIpv6 = flagOf(link, "dhcpOptions.ipv6") ?? false;
  return [...(usesIpv4 ? [ipv4] : []), ...(usesIpv6 ? [ipv6] : [])];
}

function convertVip(link: ConfigNode, { name: linkName }: MapData): readonly MapData[] {
  const name = scalarAt(link, "vip.ip");
  if (name === undefined) return [];

  const [apiToken, equinixMetal] = ["vip.hcloud.apiToken", "vip.equinixMetal"].map((path) => nodeAt(link, path));
  return [{ kind: apiToken ? "HCloudVIPConfig" : "Layer2VIPConfig", name, link: linkName, apiToken, equinixMetal }];
}

/** Replaces each link alias with its selector, because the root document has no aliases. */
function resolveNames(document: MapNode, source: Source): MapNode {
  const resolve = (name: ConfigNode) => resolveName(name, source);
  const resolved = ["name", "parent", "link"].reduce((map, key) => update(map, key, resolve), document);
  return overlay(resolved, nodeAt(document, "links") && build({ links: itemsAt(document, "links").map(resolve) }));
}

/** Makes an alias compare by its selector, and a VLAN on an alias by `<selector>.<id>`. Other names are unchanged. */
function resolveName(name: ConfigNode, { documents }: Source): ConfigNode {
  const writtenName = name.kind === "scalar" ? name.text : "";
  const selectorOf = (link: string) => {
    const alias = documents("LinkAliasConfig").find((one) => aliasNamesOf(link).includes(nameOf(one)));
    return alias && normalizeCel(nodeAt(alias, "selector.match"));
  };

  // The root form names a VLAN after its parent. A selected parent's real name is unknown, so use its selector.
  const vlan = documents("VLANConfig").find((one) => nameOf(one) === writtenName);
  const parentSelector = selectorOf(writtenAt(vlan, "parent"));
  const key = parentSelector === undefined ? selectorOf(writtenName) : vlanName(parentSelector, nodeAt(vlan, "vlanID"));
  return key === undefined ? name : nameComparedBy(writtenName, key);
}

const dhcpDefaults = { routeMetric: 1024, ignoreHostname: false, clientIdentifier: "mac" };

const defaults: Readonly<Record<string, MapData>> = {
  BondConfig: {
    bondMode: "balance-rr",
    xmitHashPolicy: "layer2",
    lacpRate: "slow",
    adSelect: "stable",
    arpValidate: "none",
    arpAllTargets: "any",
    failOverMac: "none",
    primaryReselect: "always",
    resendIGMP: 1,
    lpInterval: 1,
    packetsPerSlave: 1,
    numPeerNotif: 1,
    miimon: 0,
    updelay: 0,
    downdelay: 0,
  },
  BridgeConfig: { stp: { enabled: false }, vlan: { filtering: false } },
  VLANConfig: { vlanMode: "802.1q" },
  DHCPv4Config: { ...dhcpDefaults, ignoreRoutes: false },
  DHCPv6Config: dhcpDefaults,
};

/** Normalizes a link document by filling in defaults and sorting the lists whose order doesn't matter. */
function normalizeLink(document: MapNode): MapNode {
  const kind = writtenAt(document, "kind");
  // A DHCP route metric of 0 stands for the default. See operator_config.go, as cited at `convertDhcp`.
  const written = revealText(nodeAt(document, "routeMetric")) === "0" ? without(document, "routeMetric") : document;
  const up = convertedLinkKinds.includes(kind) ? true : undefined;
  const settings = overlay(build({ ...defaults[kind], up }), written);
  const sorted = withSets("addresses")(withSortedRoutes(updateItems(settings, "routes", normalizeRoute)));
  return kind === "BondConfig" ? normalizeBond(sorted) : withSets("links")(sorted);
}

/**
 * Normalizes a bond. The links keep their order, because a bond takes the MAC address of its first link. `useCarrier`
 * is dropped, because it is always true.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/adapters/network/bond_master_spec.go.
 */
function normalizeBond(bond: MapNode): MapNode {
  return overlay(without(bond, "useCarrier"), build({ links: withoutRepeats(itemsAt(bond, "links")) }));
}

/** Fills in a route's defaults. A default route with a gateway loses its destination, which the gateway implies. */
function normalizeRoute(route: MapNode): MapNode {
  const isDefault = /^(0\.0\.0\.0|::)\/0$/.test(revealText(nodeAt(route, "destination")));
  const hasGateway = scalarAt(route, "gateway") !== undefined;
  return overlay(
    build({ metric: 1024, table: "main" }),
    isDefault && hasGateway ? without(route, "destination") : route,
  );
}

/** Sorts the routes. Their keys get a fixed order first, because `asSet` compares them as JSON. */
function withSortedRoutes(settings: MapNode): MapNode {
  const keys = ["destination", "gateway", "source", "metric", "mtu", "table"];
  const ordered = (route: ConfigNode) => build(Object.fromEntries(keys.map((key) => [key, nodeAt(route, key)])));
  const routes = asSet(itemsAt(settings, "routes").map(ordered));
  return routes.length === 0 ? settings : overlay(settings, build({ routes }));
}
