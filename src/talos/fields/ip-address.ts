/**
 * Parses IP addresses and prefixes, as the base of Go's rules in parse-scalar.ts.
 *
 * `node:net` differs from Go's `netip`: its `BlockList` finds `10.0.0.1` in the IPv6 prefix `::/0`, and it can't tell
 * whether a prefix has host bits.
 */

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
