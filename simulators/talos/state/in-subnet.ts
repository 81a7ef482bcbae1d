import { BlockList, isIP } from "node:net";

/** Whether `subnet`, such as `192.0.2.0/24` or a single address, contains the address. */
export function inSubnet(address: string, subnet: string): boolean {
  const [network = "", length] = subnet.split("/");
  if (isIP(network) === 0 || isIP(network) !== isIP(address)) return false;

  const [family, bits] = isIP(network) === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
  const list = new BlockList();
  list.addSubnet(network, Math.min(Number(length) || (length === "0" ? 0 : bits), bits), family);
  return list.check(address, family);
}
