/** Which nameservers, time servers and registries answer a machine. That follows from its config. */
import { isIP } from "node:net";
import { type ConfigView, isMissing, objectsIn, textsIn, valueAt, viewConfig } from "../../config-view.ts";
import { asObject, asText } from "../../kubernetes/objects/json.ts";
import { isAtLeast, type VersionProfile } from "../version-profile.ts";
import type { MachineFaults } from "./machine-faults.ts";

/** What these rules read of a machine. */
interface Machine {
  readonly activeConfig: Uint8Array | undefined;
  readonly address: string;
  readonly platform: string;
  readonly profile: VersionProfile;
  readonly faults: MachineFaults;
  readonly cluster: { readonly deadHosts: ReadonlySet<string> };
}

/** Every other host answers, except those with `no-such` in their name, in 203.0.113.0/24, or at the discard port 9. */
function isDead({ cluster }: Machine, host: string, port = ""): boolean {
  return cluster.deadHosts.has(host) || isMissing(host) || host.startsWith("203.0.113.") || port === "9";
}

/** Returns Go's error if the machine can't resolve a name. Nothing exists below `example.com.`. */
export function whyUnresolved(machine: Machine, name: string): string | undefined {
  if (isIP(name) !== 0 || name === "localhost") return undefined;

  const config = viewConfig(machine.activeConfig);
  const servers = readNameservers(config);
  const hasHostDns = valueAt(config.section("ResolverConfig", "machine.features"), "hostDNS.enabled") === true;
  const asked = `${hasHostDns ? "127.0.0.53" : servers.at(-1)}:53`;
  if (servers.every((server) => isDead(machine, server))) {
    const reason = hasHostDns ? "server misbehaving" : `read udp ${machine.address}:40053->${asked}: i/o timeout`;
    return `lookup ${name} on ${asked}: ${reason}`;
  }
  return isMissing(name) || name.endsWith(".example.com.") ? `lookup ${name} on ${asked}: no such host` : undefined;
}

function readNameservers(config: ConfigView): readonly string[] {
  const entries = [config.section("ResolverConfig", "machine.network")["nameservers"] ?? []].flat();
  const servers = entries.map((entry) => asText(valueAt(entry, "address") ?? entry));
  return servers.length > 0 ? servers : ["1.1.1.1", "8.8.8.8"];
}

/** Lists the search domains of the config. If it has none, Talos takes those from DHCP, since 1.14. */
export function readSearchDomains({ activeConfig, profile }: Machine, fromDhcp: readonly string[]): readonly string[] {
  const { searchDomains } = viewConfig(activeConfig).section("ResolverConfig", "machine.network");
  const domains = Array.isArray(searchDomains) ? searchDomains : valueAt(searchDomains, "domains");
  return domains === undefined && isAtLeast(profile, "1.14") ? fromDhcp : textsIn(domains);
}

export interface TimeSettings {
  readonly servers: readonly string[];
  readonly usesNts: boolean;
  readonly isDisabled: boolean;
}

/** Since 1.14, Talos asks its default server with NTS. */
export function readTimeSettings({ activeConfig, platform, profile }: Machine): TimeSettings {
  const settings = viewConfig(activeConfig).section("TimeSyncConfig", "machine.time");
  const servers = ["servers", "ntp.servers", "ptp.devices"].flatMap((path) => textsIn(valueAt(settings, path)));
  return {
    servers: servers.length > 0 ? servers : ["time.cloudflare.com"],
    usesNts: servers.length > 0 ? valueAt(settings, "ntp.useNTS") === true : isAtLeast(profile, "1.14"),
    isDisabled: platform === "container" || settings["disabled"] === true || settings["enabled"] === false,
  };
}

/** Returns Go's error if a time server doesn't answer the machine. */
export function whyNoTime(machine: Machine, server: string): string | undefined {
  const isSilent = isDead(machine, server) || machine.faults.has("time-not-synced");
  const timeout = `read udp ${machine.address}:40123->${server}:123: i/o timeout`;
  return whyUnresolved(machine, server) ?? (isSilent ? timeout : undefined);
}

/** Returns Go's error if neither a mirror nor the registry of an image answers the machine. */
export function whyNoRegistry(machine: Machine, reference: string): string | undefined {
  if (machine.faults.has("pull-fails")) return "connection reset by peer";
  if (machine.faults.has("pull-denied")) return "403 Forbidden";

  const registry = /^([^/]*[.:][^/]*|localhost)\//.exec(reference)?.[1] ?? "docker.io";
  const errors = listEndpoints(viewConfig(machine.activeConfig), registry).map((url) => whyUndialled(machine, url));
  return errors.includes(undefined) ? undefined : errors[0];
}

function listEndpoints(config: ConfigView, registry: string): readonly string[] {
  const find = (name: string) =>
    config.ofKind("RegistryMirrorConfig").find((document) => document["name"] === name) ??
    asObject(config.at("machine.registries.mirrors"))[name];
  const { endpoints, skipFallback } = asObject(find(registry) ?? find("*"));

  const documents = objectsIn(endpoints).map(({ url }) => asText(url));
  const mirrors = documents.length > 0 ? documents : textsIn(endpoints);
  return skipFallback === true && mirrors.length > 0 ? mirrors : [...mirrors, `https://${registry}`];
}

function whyUndialled(machine: Machine, url: string): string | undefined {
  const { hostname = "", host, port } = URL.parse(url) ?? {};
  const unresolved = whyUnresolved(machine, hostname.replace(/^\[|\]$/g, ""));
  if (unresolved !== undefined) return `dial tcp: ${unresolved}`;
  return isDead(machine, hostname, port) ? `dial tcp ${host}: connect: connection refused` : undefined;
}
