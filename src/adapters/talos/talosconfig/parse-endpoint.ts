import { isIPv6 } from "node:net";
import { UserError } from "../../../shared/errors.ts";

export interface Endpoint {
  /** A host name or an IP address, without brackets. */
  readonly host: string;
  readonly port: number;
  /** `host:port`, with brackets around an IPv6 address. */
  readonly label: string;
  /** The URL of the endpoint's proxy, which may contain a password. */
  readonly proxy?: string;
}

const talosPort = 50_000;
/** Captures `https` in `https://example.com`. */
const schemePattern = /^([a-z][a-z0-9+.-]*):\/\//i;
/** Matches `[fd00::1]:50000` or `cp-1:50000`. Captures the bracketed address or the name, and the optional port. */
const hostAndPortPattern = /^(?:\[([^\]]+)\]|([^:\s/@]+))(?::(\d{1,5}))?$/;

/**
 * Splits an endpoint into its host and port (default: 50000).
 * Accepts `host`, `host:port`, IPv6 with or without brackets, and URLs (`https` defaults to port 443).
 */
export function parseEndpoint(text: string): Endpoint {
  const trimmed = text.trim();
  if (isV6WithoutZone(trimmed)) return endpointOf(trimmed, talosPort);

  const scheme = schemePattern.exec(trimmed)?.[1]?.toLowerCase();
  const authority = scheme === undefined ? trimmed : trimmed.slice(`${scheme}://`.length).replace(/[/?#].*$/s, "");
  const [, bracketed, name, port] = hostAndPortPattern.exec(authority) ?? [];
  const host = bracketed ?? name;
  const hasInvalidBrackets = bracketed !== undefined && !isV6WithoutZone(bracketed);
  if (host === undefined || hasInvalidBrackets || !isAbsentOrValidPort(port)) {
    const message = `Cannot use the endpoint ${JSON.stringify(text)} of the talosconfig: expected host or host:port`;
    throw new UserError(message, { code: "talosconfig_invalid" });
  }

  const defaultPort = scheme === "https" ? 443 : talosPort;
  return endpointOf(host, Number(port ?? defaultPort));
}

function endpointOf(host: string, port: number): Endpoint {
  return { host, port, label: isV6(host) ? `[${host}]:${port}` : `${host}:${port}` };
}

const isAbsentOrValidPort = (text: string | undefined): boolean =>
  text === undefined || (Number(text) > 0 && Number(text) < 65_536);

/** Tells whether this is an IPv6 address without a zone (`%eth0`), which a URL cannot carry. */
const isV6WithoutZone = (text: string): boolean => isV6(text) && !text.includes("%");

/** Detects an IPv6 address. Counts colons first, because the first call of isIPv6 spends milliseconds on a pattern. */
const isV6 = (text: string): boolean => text.split(":").length > 2 && isIPv6(text);
