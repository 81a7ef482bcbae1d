/** The conditions for the rules in delay-rules.ts. They read both the root document and typed documents. */

import { isDeepStrictEqual } from "node:util";
import { isInSubnet } from "../fields/ip-address.ts";
import { effectiveConfig, effectiveSettings } from "../forms/effective-config.ts";
import { etcdForms } from "../forms/kubernetes-forms.ts";
import { flagOf, revealText, without, writtenAt } from "../forms/values.ts";
import { childrenOf, comparisonKey, isEmpty, nodeAt, type ScalarNode, scalarsOf } from "../tree/config-node.ts";
import { type ConfigDocument, type MachineConfig, rootDocument } from "../tree/machine-config.ts";
import { toPlain } from "../tree/to-plain.ts";

/** The documents that a diff changes, before and after. */
export interface Transition {
  readonly live: MachineConfig;
  readonly desired: MachineConfig;
  /** The addresses that the node's etcd member advertises, if known. */
  readonly etcdAddresses?: readonly string[];
}

/**
 * Matches the `disable_ipv6` sysctl of any interface. Talos accepts dots and slashes as separators.
 * See Talos v1.13.9, pkg/machinery/kernel/kernel.go.
 */
export const ipv6Key = /[./]disable_ipv6$/;

/** Checks whether a `disable_ipv6` sysctl is added, removed or changed. */
export function changesIpv6({ live, desired }: Transition): boolean {
  return listIpv6Sysctls(live).join() !== listIpv6Sysctls(desired).join();
}

function listIpv6Sysctls(config: MachineConfig): readonly string[] {
  const sysctls = nodeAt(effectiveSettings(config, "SysctlConfig"), "params");
  return [...(sysctls ? childrenOf(sysctls) : [])]
    .filter(([key]) => ipv6Key.test(String(key)))
    .map(([key, value]) => `${key}=${comparisonKey(value)}`)
    .sort();
}

/**
 * Checks whether CoreDNS forwards queries to the host's DNS cache. Both flags default to false.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/types/network/resolver.go.
 */
export function forwardsPodDns(config: MachineConfig): boolean {
  const hostDns = nodeAt(effectiveSettings(config, "ResolverConfig"), "hostDNS");
  return flagOf(hostDns, "enabled") === true && flagOf(hostDns, "forwardKubeDNSToHost") === true;
}

/**
 * Checks whether workloads run in separate namespaces from the host. Isolation is disabled by default.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/sandboxd/enabled.go.
 */
export function isolatesWorkloads(config: MachineConfig): boolean {
  // `effectiveSettings` fills in the default, so only an unreadable flag is undefined. It counts as enabled.
  return flagOf(effectiveSettings(config, "SecurityProfileConfig"), "workloadIsolation") !== false;
}

/** Lists for each changed volume whether it is a tmpfs both before and after the change. */
export function stayInMemory({ live, desired }: Transition): readonly boolean[] {
  const isTmpfs = ({ root }: ConfigDocument) => writtenAt(root, "volumeType") === "tmpfs";
  const before = new Set(live.documents.filter(isTmpfs).map(({ id }) => id.name));
  const volumes = desired.documents.filter(({ id }) => id.kind?.endsWith("VolumeConfig"));
  return volumes.map((volume) => isTmpfs(volume) && before.has(volume.id.name));
}

const subnetKeys = ["subnet", "advertisedSubnets", "listenSubnets"];

/** Checks whether etcd's effective settings change. Moving settings to typed documents doesn't count. */
export function changesEtcd(transition: Transition): boolean {
  return !isDeepStrictEqual(readEtcd(transition.live), readEtcd(transition.desired)) || !keepsEtcdAddresses(transition);
}

/** Reads etcd's settings, except the subnets. The result contains the CA's key, so use it only for comparison. */
function readEtcd(config: MachineConfig): readonly unknown[] {
  return effectiveConfig(config, etcdForms)
    .documents.map(({ id, root }) => (id.kind?.startsWith("Etcd") ? root : nodeAt(root, "cluster.etcd")))
    .flatMap((section) => (section?.kind === "map" ? without(section, ...subnetKeys) : []))
    .filter((section) => !isEmpty(section))
    .map(toPlain);
}

/**
 * Checks whether etcd's subnets are unchanged, or are newly set to subnets that the member is already in.
 *
 * For a member at 192.0.2.11, adding `advertisedSubnets: [192.0.2.0/24]` returns true. A second subnet, `0.0.0.0/0` or
 * any edit of an existing list returns false, because the member could get another address.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/etcd/spec.go.
 */
export function keepsEtcdAddresses({ live, desired, etcdAddresses = [] }: Transition): boolean {
  const matchCurrentAddresses = (subnets: readonly string[]) =>
    etcdAddresses.every((address) => subnets.some((subnet) => isInSubnet(address, subnet))) &&
    subnets.every((subnet) => !subnet.endsWith("/0") && etcdAddresses.some((address) => isInSubnet(address, subnet)));

  return subnetKeys.every((key) => {
    const [before, after] = [subnetsAt(live, key), subnetsAt(desired, key)];
    if (before.length > 0) return before.map(revealText).join() === after.map(revealText).join();

    // For a secret, `text` is the reference. Using the value would let a pull request probe the secret.
    return after.length === 0 || matchCurrentAddresses(after.map(({ text }) => text));
  });
}

function subnetsAt(config: MachineConfig, key: string): readonly ScalarNode[] {
  const value =
    nodeAt(effectiveSettings(config, "EtcdMemberConfig"), key) ??
    nodeAt(rootDocument(config)?.root, `cluster.etcd.${key}`);
  return value === undefined ? [] : scalarsOf(value);
}
