import { isInPrefix } from "../../talos/fields/ip-address.ts";
import { type ConfigNode, itemsAt, nodeAt, scalarAt } from "../../talos/tree/config-node.ts";

export type AddressFinding =
  | { readonly kind: "found"; readonly address: string }
  | { readonly kind: "none" }
  | { readonly kind: "ambiguous"; readonly addresses: readonly string[] };

/**
 * Finds a static address in the node's own patches, within the kubelet's `validSubnets`.
 * Prefers the link with the default route, then the one with the VIP, then one with DHCP.
 */
export function findAddress(nodeDocuments: readonly ConfigNode[], shared: readonly ConfigNode[]): AddressFinding {
  const subnets = [...nodeDocuments, ...shared].flatMap(readValidSubnets);
  const nodeAddresses = new Set(readLinks(nodeDocuments).flatMap((link) => link.addresses));
  const links = readLinks([...shared, ...nodeDocuments]);
  const usableAddresses = (link: Link) =>
    link.addresses.filter(
      (address) => nodeAddresses.has(address) && isInSubnets(withoutPrefixLength(address), subnets),
    );

  for (const isMainLink of mainLinkTests) {
    const [address] = links.filter(isMainLink).flatMap(usableAddresses);
    if (address !== undefined) return { kind: "found", address: withoutPrefixLength(address) };
  }

  const rest = links.flatMap(usableAddresses).map(withoutPrefixLength);
  if (rest.length > 1) return { kind: "ambiguous", addresses: rest };

  // Any main link has no usable address at this point, for example because it uses DHCP. An address on another link
  // then counts only if `validSubnets` selects it.
  const hasMainLink = mainLinkTests.some((isMainLink) => links.some(isMainLink));
  const [only] = rest;
  if (only === undefined || (hasMainLink && subnets.length === 0)) return { kind: "none" };
  return { kind: "found", address: only };
}

function readValidSubnets(document: ConfigNode): readonly string[] {
  const section = textAt(document, "kind") === "KubeNodeConfig" ? "nodeIP" : "machine.kubelet.nodeIP";
  return textsAt(document, `${section}.validSubnets`);
}

/** The signs that a link carries the node's main address, in order of preference. */
const mainLinkTests: readonly ((link: Link) => boolean)[] = [
  (link) => link.hasDefaultRoute,
  (link) => link.hasVip,
  (link) => link.usesDhcp,
];

/**
 * Checks an address against the kubelet's `validSubnets`. If no subnet is included, any address that isn't excluded
 * matches.
 *
 * A leading `!` excludes a subnet. See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_types.go.
 */
function isInSubnets(address: string, subnets: readonly string[]): boolean {
  const excluded = subnets.filter((subnet) => subnet.startsWith("!")).map((subnet) => subnet.slice(1));
  const included = subnets.filter((subnet) => !subnet.startsWith("!"));
  if (excluded.some((subnet) => isInPrefix(address, subnet))) return false;
  return included.length === 0 || included.some((subnet) => isInPrefix(address, subnet));
}

function withoutPrefixLength(address: string): string {
  return address.split("/", 1)[0] ?? address;
}

interface Link {
  /** Interface name, or its selector as text. */
  readonly name: string;
  /** Static addresses with their prefix length. */
  readonly addresses: readonly string[];
  readonly hasDefaultRoute: boolean;
  readonly hasVip: boolean;
  readonly usesDhcp: boolean;
}

/**
 * Reads the network links from `machine.network.interfaces` and from documents such as `LinkConfig`, merged by name.
 *
 * Talos has those documents since 1.12. See Talos v1.14.0-rc.1, pkg/machinery/config/contract.go.
 */
function readLinks(documents: readonly ConfigNode[]): readonly Link[] {
  const links = documents.flatMap((document) => [
    ...itemsAt(document, "machine.network.interfaces").flatMap(readInterface),
    ...readTypedDocument(document),
  ]);
  return [...Map.groupBy(links, (link) => link.name)].map(([name, parts]) => mergeLinks(name, parts));
}

function mergeLinks(name: string, parts: readonly Link[]): Link {
  return {
    name,
    addresses: parts.flatMap((part) => part.addresses),
    hasDefaultRoute: parts.some((part) => part.hasDefaultRoute),
    hasVip: parts.some((part) => part.hasVip),
    usesDhcp: parts.some((part) => part.usesDhcp),
  };
}

function readInterface(entry: ConfigNode): readonly Link[] {
  const name = textAt(entry, "interface") ?? selectorName(nodeAt(entry, "deviceSelector"));
  if (name === undefined) return [];
  const vlans = itemsAt(entry, "vlans").map((vlan) =>
    readInterfaceLink(`${name}.${textAt(vlan, "vlanId") ?? ""}`, vlan),
  );
  return [readInterfaceLink(name, entry), ...vlans];
}

function readInterfaceLink(name: string, entry: ConfigNode): Link {
  const legacyAddress = textAt(entry, "cidr");
  return {
    name,
    addresses: [...textsAt(entry, "addresses"), ...(legacyAddress === undefined ? [] : [legacyAddress])],
    hasDefaultRoute: itemsAt(entry, "routes").some((route) => isDefaultRoute(route, "network")),
    hasVip: textAt(entry, "vip.ip") !== undefined,
    usesDhcp: textAt(entry, "dhcp") === "true",
  };
}

const linkKinds = new Set(["LinkConfig", "BondConfig", "VLANConfig", "BridgeConfig"]);

function readTypedDocument(document: ConfigNode): readonly Link[] {
  const kind = textAt(document, "kind") ?? "";
  const name = textAt(document, "name") ?? "";
  const empty = { addresses: [], hasDefaultRoute: false, hasVip: false, usesDhcp: false };
  if (kind === "DHCPv4Config" || kind === "DHCPv6Config") return [{ ...empty, name, usesDhcp: true }];
  if (kind === "Layer2VIPConfig") return [{ ...empty, name: textAt(document, "link") ?? "", hasVip: true }];
  if (!linkKinds.has(kind)) return [];

  const addresses = itemsAt(document, "addresses").flatMap((entry) => textAt(entry, "address") ?? []);
  const hasDefaultRoute = itemsAt(document, "routes").some((route) => isDefaultRoute(route, "destination"));
  return [{ ...empty, name, addresses, hasDefaultRoute }];
}

/** Checks for a default route in the main table. Routes in other tables don't carry the node's own traffic. */
function isDefaultRoute(route: ConfigNode, destinationKey: string): boolean {
  const destination = textAt(route, destinationKey) ?? "";
  const table = textAt(route, "table") ?? "main";
  const isDefault = ["", "0.0.0.0/0", "::/0"].includes(destination);
  return isDefault && ["main", "254"].includes(table) && textAt(route, "gateway") !== undefined;
}

function selectorName(selector: ConfigNode | undefined): string | undefined {
  if (selector?.kind !== "map") return undefined;
  const parts = [...selector.entries.keys()].map((key) => `${key}=${textAt(selector, key) ?? ""}`);
  return parts.sort().join(",");
}

const textAt = (node: ConfigNode, path: string) => scalarAt(node, path)?.text;

function textsAt(node: ConfigNode, path: string): readonly string[] {
  return itemsAt(node, path).flatMap((item) => (item.kind === "scalar" && item.value ? item.text : []));
}
