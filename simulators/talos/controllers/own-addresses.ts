/** Chooses among a machine's addresses, as the controllers of the kubelet and etcd do. */
import { asText } from "../../kubernetes/objects/json.ts";
import { inSubnet } from "../state/in-subnet.ts";
import type { ControllerContext } from "./controller.ts";

export function listOwnAddresses({ machine, outputs }: ControllerContext): readonly string[] {
  const configured = outputs.list("AddressStatuses.net.talos.dev").map(({ spec }) => hostOf(asText(spec["address"])));
  return [machine.address, ...configured];
}

export const hostOf = (prefix: string): string => prefix.replace(/\/\d+$/, "");

/** The last subnet that contains the address decides. One that starts with `!` excludes it. */
export function matchesSubnets(address: string, subnets: readonly string[]): boolean {
  return subnets.findLast((subnet) => inSubnet(address, subnet.replace("!", "")))?.startsWith("!") === false;
}
