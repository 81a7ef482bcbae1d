import { effectiveConfig } from "../../talos/forms/effective-config.ts";
import { defaultDhcp, linkForms } from "../../talos/forms/link-forms.ts";
import { flagOf, writtenAt } from "../../talos/forms/values.ts";
import { itemsAt, type MapNode, nodeAt } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { ConfigPair } from "./config-rule.ts";
import { linkKey, listLinks } from "./list-links.ts";
import { valuesAt } from "./watched-value.ts";

/**
 * Checks whether a node stops requesting its hostname from DHCP, in any form of the config.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/network/operator_config.go.
 *
 * A config doesn't say which link supplies the hostname, so we assume that the node's main link does. A static address
 * on a storage link therefore doesn't count.
 */
export function losesDhcpHostname({ live, desired, address }: ConfigPair): boolean {
  const [before, after] = [readDhcp(live, address), readDhcp(desired, address)];
  const mainLinkBecomesStatic = after.hasStaticMainLink && !before.hasStaticMainLink;

  const hadExplicitClient = before.requestsByV4 || before.requestsByV6;
  if (!hadExplicitClient) {
    const usedDefault = before.hasDefault && !before.hasStaticMainLink;
    const losesDhcpV4 = !after.hasDefault && !after.requestsByV4;
    return usedDefault && (mainLinkBecomesStatic || losesDhcpV4);
  }

  // Keeping all explicit clients is enough, unless default DHCP on another link may have supplied the hostname.
  const keepsClients = before.clients.every((client) => after.clients.includes(client));
  if (keepsClients && !before.hasDefault) return false;

  if (mainLinkBecomesStatic) return true;

  // The node has to keep its protocol, which is DHCPv4 if it used both. Default DHCP only replaces a DHCPv4 client.
  if (before.requestsByV4) return !after.requestsByV4 && !after.hasDefaultOnAllLinks;
  return !after.requestsByV6;
}

function readDhcp(config: MachineConfig, address: string | undefined) {
  const { documents } = effectiveConfig(config, linkForms);
  const ofKind = (kind: string) => documents.filter(({ id }) => id.kind === kind).map(({ root }) => root);
  const requesting = (kind: string) => ofKind(kind).filter((client) => !flagOf(client, "ignoreHostname"));
  const linksOf = (kind: string) => requesting(kind).map((client) => linkKey(nodeAt(client, "name")));
  const dhcpLinks = new Set(linksOf("DHCPv4Config"));
  const hasDefault = ofKind(defaultDhcp).length > 0;

  return {
    /** The explicitly configured DHCP clients that request a hostname. */
    clients: ["DHCPv4Config", "DHCPv6Config"].flatMap((kind) => linksOf(kind).map((link) => `${kind} ${link}`)),
    requestsByV4: dhcpLinks.size > 0,
    requestsByV6: requesting("DHCPv6Config").length > 0,
    /** Default DHCP is enabled: Talos runs DHCPv4 on the physical links that the config doesn't mention. */
    hasDefault,
    hasDefaultOnAllLinks: hasDefault && valuesAt(config, "machine.network.interfaces.*").length === 0,
    /** A main link is configured, and has no DHCPv4 client that requests a hostname. */
    hasStaticMainLink: [...listLinks(config)].some(([key, link]) => !dhcpLinks.has(key) && isMainLink(link, address)),
  };
}

/** Checks whether a link has the node's address or a default route. */
function isMainLink(link: MapNode, address: string | undefined): boolean {
  const hasAddress = itemsAt(link, "addresses").some((item) => writtenAt(item, "address").split("/")[0] === address);
  const routes = itemsAt(link, "routes").filter((route) => writtenAt(route, "table") === "main");
  return hasAddress || routes.some((route) => nodeAt(route, "destination") === undefined);
}
