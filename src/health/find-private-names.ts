/**
 * Finds the hostnames, addresses and object names that may have come from a secret store, without asking the store.
 *
 * A name is *private* if it comes from a machine config, and the default branch doesn't have it in plain text. For
 * example, Git has `hostname: m01.ak://talos/DOMAIN` and the node has `m01.plum.example`. Then `m01.plum.example` and
 * `plum.example` are private, and `m01` isn't. A hostname from DHCP or the name of an app is in no config.
 */

import type { IdentifiedNode } from "../desired/layouts/identify-nodes.ts";
import { splitHostname } from "../diff/redaction/split-hostname.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import type { ClusterObservation } from "./observation.ts";
import { listHostnames, listPods } from "./observed-names.ts";
import { listObjectNames, readConfigNames } from "./read-config-names.ts";

/** What the default branch says. `configs` lacks the nodes that can't be rendered. */
export interface NamesInGit {
  readonly nodes: readonly IdentifiedNode[];
  readonly configs: readonly MachineConfig[];
}

/** The names that Talos and Kubernetes use themselves. */
const builtInNames = [
  ...["default", "kube-system", "node", "etcd", "kubelet"],
  ...["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"],
];

/**
 * Lists the private names.
 *
 * @param liveConfigs the config of each node, or undefined if it couldn't be read
 */
export function findPrivateNames(
  observation: ClusterObservation,
  liveConfigs: readonly (MachineConfig | undefined)[],
  { nodes, configs }: NamesInGit,
): readonly string[] {
  const [live, git] = [readConfigNames(liveConfigs), readConfigNames(configs)];
  const settings = nodes.flatMap((node) => ("error" in node ? [node.name] : [node.name, node.address]));
  const publicHosts = [...git.hostnames, ...settings].flatMap(partsOfHostname);
  // Manifests can be large, so they are only parsed if one differs from Git.
  const changedManifests = [...live.manifests].filter((text) => !git.manifests.has(text));
  const publicObjects = changedManifests.length === 0 ? [] : [...git.manifests].flatMap(listObjectNames);
  const publicNames = new Set(
    [...builtInNames, ...publicHosts, ...git.others, ...publicObjects].map((name) => name.toLowerCase()),
  );
  const isPrivate = (name: string) => !publicNames.has(name.toLowerCase());

  // Kubernetes and etcd also have the hostnames of machines that are down, or were removed.
  const isGitUnknown = configs.length < Math.max(nodes.length, 1);
  const hasReference = [...git.hostnames].some((hostname) => hostname.includes("://"));
  const hidesHostnames = isGitUnknown || hasReference || [...live.hostnames].some(isPrivate);
  const hostnames = [...live.hostnames, ...(hidesHostnames ? listHostnames(observation) : [])];

  const names = [
    ...hostnames.filter(isPrivate).flatMap(partsOfHostname),
    ...live.others,
    ...changedManifests.flatMap(listObjectNames),
    ...listStaticPods(observation),
    ...observation.nodes.flatMap(({ reading }) => (reading.kind === "read" ? reading.facts.virtualAddresses : [])),
  ];
  return [...new Set(names.filter(isPrivate))];
}

/** Lists a name, its hostname, and its domain unless that is a single label such as `lan`. */
function partsOfHostname(name: string): readonly string[] {
  const { hostname, domain } = splitHostname(name);
  return domain.includes(".") ? [name, hostname, domain] : [name, hostname];
}

/** Lists the names of static pods, which come from a config even if their node can't be read. */
function listStaticPods(observation: ClusterObservation): readonly string[] {
  const pods = listPods(observation).filter(({ mirror }) => mirror);
  return pods.flatMap(({ namespace, name, node }) => [namespace, name.replace(`-${node}`, "")]);
}
