/** The resolv.conf that a kubelet writes for a new pod. The pod keeps it, whatever config its node gets later. */
import { textsIn, valueAt, viewConfig } from "../../config-view.ts";
import { asText } from "../objects/json.ts";
import type { MachineView } from "./machine-view.ts";

export interface ResolvConf {
  /** Empty stands for the address of the DNS Service. */
  readonly nameservers: readonly string[];
  /** Three domains of the cluster, then those of the node. */
  readonly search: readonly string[];
}

export function describeResolvConf(machine: MachineView, namespace: string): ResolvConf {
  const kubelet = viewConfig(machine.activeConfig).section("KubeletConfig", "machine.kubelet");
  const settings = kubelet["config"] ?? kubelet["extraConfig"];
  const domain = asText(valueAt(settings, "clusterDomain")) || dnsDomainOf(machine);
  return {
    nameservers: textsIn(valueAt(settings, "clusterDNS") ?? kubelet["clusterDNS"]),
    search: [`${namespace}.svc.${domain}`, `svc.${domain}`, domain, ...(machine.searchDomains ?? [])],
  };
}

/** Returns the cluster's domain, as the machine's config has it. */
export function dnsDomainOf({ activeConfig }: MachineView): string {
  const { dnsDomain } = viewConfig(activeConfig).section("KubeNetworkConfig", "cluster.network");
  return asText(dnsDomain) || "cluster.local";
}
