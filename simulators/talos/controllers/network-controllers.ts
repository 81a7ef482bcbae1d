/** Links, addresses and routes. If a link doesn't exist, nothing fails: its specs just get no status. */
import { asText, type JsonObject } from "../../kubernetes/objects/json.ts";
import type { Controller, ControllerContext } from "./controller.ts";
import type { Output } from "./outputs.ts";
import { type Link, readLinks } from "./read-links.ts";

const defaultRouteMetric = 1024;

export const operatorSpecs = "OperatorSpecs.net.talos.dev";

export const networkControllers: readonly Controller[] = [
  publish("Link", "Specs", "Merge", (link) => [describeLinkSpec(link)]),
  publish("Link", "Statuses", "Status", (link, context) => [describeLinkStatus(withKeptMtu(link, context))]),
  publish("Address", "Specs", "Merge", describeAddresses),
  publish("Address", "Statuses", "Status", describeAddresses),
  publish("Route", "Specs", "Merge", describeRoutes),
  publish("Route", "Statuses", "Status", describeRoutes),
  { name: "network.OperatorMergeController", run: writeOperators },
];

/** Only the operators of virtual IPs. A document doesn't create the link that it names. */
function writeOperators(context: ControllerContext): undefined {
  const links = listLinks(context);
  const ofDocuments = context.config.ofKind("Layer2VIPConfig", "HCloudVIPConfig").map(({ name, link }) => {
    const linkName = links.find(({ alias }) => alias === link)?.name ?? asText(link);
    return describeOperator(linkName, asText(name));
  });
  const ofLinks = links.flatMap(({ name, virtualIps }) => virtualIps.map((ip) => describeOperator(name, ip)));
  context.replace(operatorSpecs, [...ofLinks, ...ofDocuments]);
}

function describeOperator(linkName: string, ip: string): Output {
  const spec = { operator: "vip", linkName, requireUp: true, vip: { ip, gratuitousARP: true }, layer: "configuration" };
  return { id: `vip/${linkName}/${ip}`, spec };
}

function publish(
  noun: string,
  plural: "Specs" | "Statuses",
  job: string,
  describe: (link: Link, context: ControllerContext) => readonly Output[],
): Controller {
  const withLayer = ({ id, spec }: Output) => ({ id, spec: { ...spec, layer: "configuration" } });
  return {
    name: `network.${noun}${job}Controller`,
    run: (context) => {
      const links = listLinks(context);
      const existing = links.filter(({ exists }) => exists);
      const outputsOf = (link: Link) => describe(link, context);
      const outputs = plural === "Specs" ? links.flatMap(outputsOf).map(withLayer) : existing.flatMap(outputsOf);
      context.replace(`${noun}${plural}.net.talos.dev`, outputs);
    },
  };
}

/** Unless the config assigns the machine's address to a link, DHCP gives it to `eth0`. */
function listLinks({ config, machine: { address } }: ControllerContext): readonly Link[] {
  const links = readLinks(config);
  if (links.some(({ addresses }) => addresses.some((prefix) => prefix.startsWith(`${address}/`)))) return links;

  const first = links.find(({ name }) => name === "eth0") ?? bareLink;
  const leased = { ...first, addresses: [`${address}/${address.includes(":") ? 64 : 24}`, ...first.addresses] };
  return [leased, ...links.filter((link) => link !== first)];
}

const bareLink: Link = {
  name: "eth0",
  kind: "",
  exists: true,
  up: true,
  mtu: 0,
  addresses: [],
  routes: [],
  virtualIps: [],
};

function describeLinkSpec({ name, kind, up, mtu }: Link): Output {
  return { id: name, spec: { name, logical: kind !== "", up, mtu, kind, type: kind === "" ? "netrom" : "ether" } };
}

/** Talos leaves the MTU alone if the config has none. A boot starts without any status. */
function withKeptMtu(link: Link, { outputs }: ControllerContext): Link {
  return { ...link, mtu: link.mtu || Number(outputs.get("LinkStatuses.net.talos.dev", link.name)?.spec["mtu"] ?? 0) };
}

function describeLinkStatus({ name, alias, kind, up, mtu }: Link): Output {
  const spec = {
    ...(alias !== undefined && { alias }),
    type: "ether",
    flags: up ? "UP,BROADCAST,RUNNING,MULTICAST,LOWER_UP" : "BROADCAST,MULTICAST",
    mtu: mtu || 1500,
    operationalState: up ? "up" : "down",
    kind,
    linkState: up,
  };
  return { id: name, spec };
}

function describeAddresses({ name, addresses }: Link): readonly Output[] {
  return addresses.map((address) => ({
    id: `${name}/${address}`,
    spec: { address, linkName: name, family: familyOf(address), scope: "global", flags: "permanent" },
  }));
}

function describeRoutes({ name, routes }: Link): readonly Output[] {
  return routes.map((route) => describeRoute(name, route));
}

function describeRoute(outLinkName: string, route: JsonObject): Output {
  const [destination, gateway] = [asText(route["destination"] ?? route["network"]), asText(route["gateway"])];
  const family = familyOf(gateway || destination);
  // Talos writes the destination of a default route as an empty text.
  const dst = destination.endsWith("/0") ? "" : destination;
  const table = String(route["table"] ?? "main");
  const priority = Number(route["metric"] ?? 0) || defaultRouteMetric;

  const scope = [...(table === "main" ? [] : [table]), ...(family === "inet6" ? [outLinkName] : [])];
  const spec = { family, dst, src: asText(route["source"]), gateway, outLinkName, table, priority, protocol: "static" };
  return { id: [...scope, family, gateway, dst, priority].join("/"), spec };
}

const familyOf = (address: string): string => (address.includes(":") ? "inet6" : "inet4");
