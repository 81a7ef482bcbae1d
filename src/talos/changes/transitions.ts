/** Reads the settings whose delay depends on their values, in whichever form a config has them. */

import { flagOf } from "../forms/values.ts";
import { type ConfigNode, childrenOf, meaning, nodeAt } from "../tree/config-node.ts";
import type { MachineConfig } from "../tree/machine-config.ts";

/** The documents that a diff changes, before and after. */
export interface Transition {
  readonly live: MachineConfig;
  readonly desired: MachineConfig;
}

/** The sysctl of any interface. Talos accepts dots and slashes in its name. */
export const ipv6Key = /[./]disable_ipv6$/;

/** Checks whether a `disable_ipv6` sysctl is added, removed or gets another value. */
export function changesIpv6({ live, desired }: Transition): boolean {
  return listIpv6Sysctls(live).join() !== listIpv6Sysctls(desired).join();
}

function listIpv6Sysctls(config: MachineConfig): readonly string[] {
  return [...sectionsOf(config, undefined, "machine.sysctls"), ...sectionsOf(config, "SysctlConfig", "params")]
    .flatMap((sysctls) => [...childrenOf(sysctls)])
    .filter(([key]) => ipv6Key.test(String(key)))
    .map(([key, value]) => `${key}=${meaning(value)}`)
    .sort();
}

/** Checks whether the host's DNS cache answers CoreDNS. Both flags are off by default. */
export function forwardsPodDns(config: MachineConfig): boolean {
  const sections = [
    ...sectionsOf(config, undefined, "machine.features.hostDNS"),
    ...sectionsOf(config, "ResolverConfig", "hostDNS"),
  ];
  return sections.some((hostDns) => flagOf(hostDns, "enabled") && flagOf(hostDns, "forwardKubeDNSToHost"));
}

function sectionsOf({ documents }: MachineConfig, kind: string | undefined, path: string): readonly ConfigNode[] {
  return documents.filter(({ id }) => id.kind === kind).flatMap(({ root }) => nodeAt(root, path) ?? []);
}
