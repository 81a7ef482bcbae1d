/** Parses scalars by Go's rules. The `parse` functions return undefined for text that Go rejects. */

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

interface IpAddress {
  readonly value: bigint;
  readonly bits: 32 | 128;
}

/** Checks for a plain IPv4 or IPv6 address. Unlike `isGoIp`, it allows leading zeros, but no zone or IPv4 ending. */
export function isIpAddress(text: string): boolean {
  return parseAddress(text) !== undefined;
}

/** Checks whether an address is in a prefix such as `10.0.0.0/8`. False if either is invalid. */
export function isInPrefix(address: string, prefix: string): boolean {
  const [network = "", length = ""] = prefix.split("/");
  const [host, subnet] = [parseAddress(address), parseAddress(network)];
  if (host === undefined || subnet === undefined || host.bits !== subnet.bits || !/^\d{1,3}$/.test(length))
    return false;
  const hostBits = BigInt(host.bits - Number(length));
  return hostBits >= 0n && host.value >> hostBits === subnet.value >> hostBits;
}

/** Checks whether an address is in a subnet, which may be written as a single address. */
export function isInSubnet(address: string, subnet: string): boolean {
  if (subnet.includes("/")) return isInPrefix(address, subnet);
  return isInPrefix(address, `${subnet}/${subnet.includes(":") ? 128 : 32}`);
}

function parseAddress(text: string): IpAddress | undefined {
  return text.includes(":") ? parseIpv6(text) : parseIpv4(text);
}

function parseIpv4(text: string): IpAddress | undefined {
  const parts = text.split(".");
  if (parts.length !== 4 || !parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) <= 255)) return undefined;
  return { value: parts.reduce((value, part) => (value << 8n) | BigInt(part), 0n), bits: 32 };
}

function parseIpv6(text: string): IpAddress | undefined {
  const halves = text.split("::");
  if (halves.length > 2) return undefined;

  const [head = [], tail = []] = halves.map((half) => (half === "" ? [] : half.split(":")));
  const missing = 8 - head.length - tail.length;
  const hasValidLength = halves.length === 1 ? missing === 0 : missing >= 1;
  if (!hasValidLength) return undefined;

  const groups = [...head, ...Array.from({ length: missing }, () => "0"), ...tail];
  if (!groups.every((group) => /^[0-9A-Fa-f]{1,4}$/.test(group))) return undefined;
  return { value: groups.reduce((value, group) => (value << 16n) | BigInt(`0x${group}`), 0n), bits: 128 };
}

/** Checks whether a prefix has bits set after its length, like `10.0.0.1/8`. */
export function hasHostBits(prefix: string): boolean {
  const [, network = "", length] = /^([^/]*)\/(\d{1,3})$/.exec(prefix) ?? [];
  const address = parseAddress(network);
  if (address === undefined) return false;
  const hostBits = Math.max(address.bits - Number(length), 0);
  return BigInt.asUintN(hostBits, address.value) !== 0n;
}
