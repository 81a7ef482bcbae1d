/**
 * Parses scalars by Go's rules. The `parse` functions return undefined for text that Go rejects.
 *
 * They use no library, because they have to accept exactly the durations, sizes and addresses that Talos accepts.
 */

import { isIpAddress } from "./ip-address.ts";

/** Parses a YAML 1.1 boolean, such as `true`, `yes` or `off`. */
export function parseBoolean(text: string): boolean | undefined {
  if (/^([Tt]rue|TRUE|[Yy]es|YES|[Oo]n|ON|[Yy])$/.test(text)) return true;
  return /^([Ff]alse|FALSE|[Nn]o|NO|[Oo]ff|OFF|[Nn])$/.test(text) ? false : undefined;
}

/** Parses a number. It may contain `_`, and `0644` is octal. */
export function parseNumber(text: string): number | undefined {
  const [, sign, digits] = /^([-+]?)([\d.]\S*)$/.exec(text) ?? [];
  const number = Number(digits?.replaceAll("_", "").replace(/^0(?=[0-7]+$)/, "0o"));
  if (Number.isNaN(number)) return undefined;
  return sign === "-" ? -number : number;
}

const unitSeconds: Readonly<Record<string, number>> = {
  ns: 1e-9,
  us: 1e-6,
  µs: 1e-6, // U+00B5, the micro sign
  μs: 1e-6, // U+03BC, the Greek letter mu
  ms: 1e-3,
  s: 1,
  m: 60,
  h: 3600,
};

/** Parses a Go duration such as `1h30m` into seconds. */
export function parseDuration(text: string): number | undefined {
  const unsigned = text.replace(/^[-+]/, "");
  if (unsigned === "0") return 0;

  const parts = [...unsigned.matchAll(/(\d+(?:\.\d*)?|\.\d+)([nuµμm]?s|m|h)/gy)];
  if (unsigned === "" || parts.map(([part]) => part).join("") !== unsigned) return undefined;

  const seconds = parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (unitSeconds[unit] ?? 0), 0);
  return text.startsWith("-") ? -seconds : seconds;
}

/** The constants for sizes in a CEL selector, such as `disk.size > 100u * GB`. */
export const sizeConstants = ["kB", "MB", "GB", "TB", "PB", "EB", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"];

const prefixExponents: Readonly<Record<string, number>> = { k: 1, m: 2, g: 3, t: 4, p: 5, e: 6 };

/** Parses a size such as `10GB` or `1.5 GiB` into bytes. */
export function parseByteSize(text: string): number | undefined {
  const [, digits, prefix = "", binary] =
    /^([\d.,]+)\s*(?:([kmgtpe])(i)?)?b?$/.exec(text.trimEnd().toLowerCase()) ?? [];
  const base = binary ? 1024 : 1000;
  const exponent = prefixExponents[prefix] ?? 0;

  const bytes = Number(digits?.replaceAll(",", "")) * base ** exponent;
  return bytes < 2 ** 64 ? bytes : undefined;
}

/** Checks whether Go accepts an IP address. IPv4 has no leading zeros. IPv6 may end in an IPv4 address and a zone. */
export function isGoIp(text: string): boolean {
  if (!text.includes(":")) return isIpAddress(text) && !/\b0\d/.test(text);
  const withoutZone = text.replace(/%[^%/]+$/, "");
  // The IPv4 ending of `::ffff:192.0.2.1` takes the space of two groups.
  return isIpAddress(withoutZone.replace(/(?<=:)[\d.]{7,15}$/, (tail) => (isGoIp(tail) ? "0:0" : tail)));
}

/** Parses an address with a prefix length, such as `10.0.0.1/24`. */
export function parseCidr(text: string) {
  const [, address = "", length] = /^([^/%]+)\/(0|[1-9]\d*)$/.exec(text) ?? [];
  const family = address.includes(":") ? 6 : 4;
  const hostBits = (family === 4 ? 32 : 128) - Number(length);
  return isGoIp(address) && hostBits >= 0 ? { address, family, length: Number(length), hostBits } : undefined;
}

/** Splits `host:port` or `[ipv6]:port`, without validating the parts. */
export function parseHostPort(text: string) {
  const [, ipv6, host = "", port] = /^(?:\[([^[\]]*)\]|([^:[\]]*)):([^:[\]]*)$/.exec(text) ?? [];
  return port === undefined ? undefined : { host: ipv6 ?? host, port };
}

/** Captures the scheme, authority and path of `https://me@host:443/path?query`. Each can be missing. */
const urlParts = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)/i;
/** Captures the host and port of `me@host:443` or `[fd00::1]:443`. */
const authorityParts = /^(?:[^\s]*@)?(\[[^\]@]+\]|[^\s:@[\\^`{|}]*)(?::(\d*))?$/;
const controlCharacter = /\p{Cc}/u;
const invalidEscape = /%(?![\da-f]{2})/i;
const colonInFirstSegment = /^[^/]*:/;

/**
 * Splits a URL as Go does.
 *
 * `URL.parse` is unsuitable, because it rejects relative URLs, repairs malformed ones and drops default ports.
 */
export function parseUrl(text: string) {
  const [, scheme = "", authority = "", path = ""] = urlParts.exec(text) ?? [];
  const [, host, port = ""] = authorityParts.exec(authority) ?? [];
  const isMalformed = controlCharacter.test(text) || invalidEscape.test(authority + path);
  if (host === undefined || isMalformed || (scheme === "" && colonInFirstSegment.test(path))) return undefined;
  return { scheme: scheme.toLowerCase(), host, port, path };
}
