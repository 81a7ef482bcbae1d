/** Decides from the environment whether a connection uses a proxy, and which. */
import { BlockList, isIP } from "node:net";

export type Environment = Readonly<Record<string, string | undefined>>;

export interface ProxyTarget {
  /** The hostname or IP address. IPv6 addresses have no brackets. */
  readonly host: string;
  readonly port: number;
}

/** Returns the proxy for a request to a web service. Lowercase variables come first, as in GitHub's runner. */
export function chooseWebProxy(protocol: string, target: ProxyTarget, environment: Environment): string | undefined {
  const read = (name: string) => environment[name] || environment[name.toUpperCase()] || undefined;
  return isExempt(target, read("no_proxy")) ? undefined : read(protocol === "https:" ? "https_proxy" : "http_proxy");
}

/** How to reach a cluster's APIs. */
export interface ClusterRoute {
  /** The talosconfig's `proxy-url`: a URL, or `direct`. It overrides the environment. */
  readonly proxyUrl?: string;
  readonly environment?: Environment;
}

/**
 * Returns the proxy for the Talos or Kubernetes API. Uppercase variables come first, as in talosctl and kubectl.
 * See Talos v1.13.9, pkg/machinery/client/dialer/proxy.go.
 */
export function chooseClusterProxy(
  target: ProxyTarget,
  { proxyUrl, environment = {} }: ClusterRoute,
): string | undefined {
  if (proxyUrl !== undefined) return proxyUrl === "direct" ? undefined : proxyUrl;

  const read = (name: string) => environment[name] || environment[name.toLowerCase()] || undefined;
  const proxy = read("HTTPS_PROXY");
  return proxy === undefined || isExempt(target, read("NO_PROXY")) ? undefined : proxy;
}

const loopback = "localhost,127.0.0.0/8,::1";

/** Captures the host and the optional port in `[fd00::1]:443` or `example.com:443`. A bare IPv6 address won't match. */
const hostAndPortPattern = /^(?:\[(.+)\]|([^:]+))(?::(\d+))?$/;

/** Checks a target against loopback and `no_proxy`, as in https://pkg.go.dev/golang.org/x/net/http/httpproxy#Config */
function isExempt({ host, port }: ProxyTarget, noProxy = ""): boolean {
  const entries = `${loopback},${noProxy}`.toLowerCase().split(/[\s,]+/);
  return entries.some((entry) => {
    const [, bracketed, name, onlyPort] = hostAndPortPattern.exec(entry) ?? [];
    if (onlyPort !== undefined && Number(onlyPort) !== port) return false;
    return matches(host.toLowerCase(), bracketed ?? name ?? entry);
  });
}

function matches(host: string, pattern: string): boolean {
  if (pattern === "*") return true;
  if (pattern === "") return false;
  if (isIP(host) !== 0) return isInRange(host, pattern);

  const domain = pattern.replace(/^\*\./, ".");
  return domain.startsWith(".") ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}

/** Checks whether an address matches `range`, which is an address or a CIDR. False if `range` is invalid. */
function isInRange(address: string, range: string): boolean {
  const [, network = "", prefix] = /^([^/]+)(?:\/(\d+))?$/.exec(range) ?? [];
  if (isIP(network) !== isIP(address)) return false;

  const [family, bits] = isIP(address) === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
  const length = Number(prefix ?? bits);
  if (length > bits) return false;

  const list = new BlockList();
  list.addSubnet(network, length, family);
  return list.check(address, family);
}
