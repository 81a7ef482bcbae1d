/**
 * Finds the hostnames, addresses and object names that may have come from a secret store, without asking the store.
 *
 * A name is *private* if it comes from a machine config, and the default branch doesn't have it in plain text. For
 * example, Git has `hostname: m01.ak://talos/DOMAIN` and the node has `m01.plum.example`. Then `m01.plum.example` and
 * `plum.example` are private, and `m01` isn't. A hostname from DHCP or the name of an app is in no config.
 *
 * If a manifest that may have private names can't be read, any object could come from it. Every object name that Git
 * lacks is then *suspect*.
 */

import { builtOf, configsOf, type DesiredResult } from "../desired/layouts/desire-nodes.ts";
import type { IdentifiedNode } from "../desired/layouts/identify-nodes.ts";
import { splitHostname } from "../diff/redaction/split-hostname.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import type { ClusterObservation, ObservedNode } from "./observation.ts";
import { listHostnames, listObservedObjects, listPods } from "./observed-names.ts";
import { listObjectNames, readConfigNames } from "./read-config-names.ts";

/** What the default branch says. Both lists are empty if it can't be read. */
export interface NamesInGit {
  readonly nodes: readonly IdentifiedNode[];
  readonly built: readonly DesiredResult[];
}

interface PrivateNames {
  readonly names: readonly string[];
  /** Undefined if the names in the manifests are known. */
  readonly suspectNames: readonly string[] | undefined;
}

/** The names that Talos, Kubernetes and our own messages use. */
const builtInNames = [
  ...["default", "kube-system", "node", "etcd", "kubelet", "kubernetes", "talos", "talos-chatops"],
  ...["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"],
];

/**
 * Lists the private and the suspect names.
 *
 * @param liveConfigs the config of each node, or undefined if it couldn't be read
 */
export function findPrivateNames(
  observation: ClusterObservation,
  liveConfigs: readonly (MachineConfig | undefined)[],
  { nodes, built }: NamesInGit,
): PrivateNames {
  const configs = configsOf(built);
  const [live, git] = [readConfigNames(liveConfigs), readConfigNames(configs)];
  const settings = nodes.flatMap((node) => ("error" in node ? [node.name] : [node.name, node.address]));
  const publicHosts = [...git.hostnames, ...settings].flatMap(partsOfHostname);
  // Manifests can be large, so they are only parsed if one differs from Git.
  const changedManifests = [...live.manifests].filter((text) => !git.manifests.has(text));
  const changedObjects = changedManifests.map(listObjectNames);
  const isGitUnknown = configs.length < Math.max(nodes.length, 1);
  const readNodes = observation.nodes.filter((_, index) => liveConfigs[index] !== undefined);
  const lacksManifest =
    changedObjects.includes(undefined) ||
    (isGitUnknown && !readNodes.some(isControlPlane)) ||
    listUnreadManifests(built, readNodes).some(mayHaveSecretName);

  const comparedManifests = changedManifests.length > 0 || lacksManifest ? [...git.manifests] : [];
  const publicObjects = comparedManifests.flatMap((manifest) => listObjectNames(manifest) ?? []);
  const publicNames = new Set(
    [...builtInNames, ...publicHosts, ...git.others, ...publicObjects].map((name) => name.toLowerCase()),
  );
  const isPrivate = (name: string) => !publicNames.has(name.toLowerCase());

  // Kubernetes and etcd also have the hostnames of machines that are down, or were removed.
  const hidesHostnames = isGitUnknown || [...git.hostnames].some(hasReference) || [...live.hostnames].some(isPrivate);
  const hostnames = [...live.hostnames, ...(hidesHostnames ? listHostnames(observation) : [])];

  const names = [
    ...hostnames.filter(isPrivate).flatMap(partsOfHostname),
    ...live.others,
    ...changedObjects.flatMap((objects) => objects ?? []),
    ...listStaticPods(observation),
    ...observation.nodes.flatMap(({ reading }) => (reading.kind === "read" ? reading.facts.virtualAddresses : [])),
  ];
  const suspectNames = lacksManifest ? listPossibleObjects(observation).filter(isPrivate) : undefined;
  return { names: [...new Set(names.filter(isPrivate))], suspectNames };
}

const hasReference = (text: string) => text.includes("://");

const isControlPlane = ({ reading }: ObservedNode) => reading.kind === "read" && reading.facts.role === "controlplane";

/** Lists the manifests in Git that only belong to nodes whose live config is missing. */
function listUnreadManifests(built: readonly DesiredResult[], readNodes: readonly ObservedNode[]): readonly string[] {
  // A pull request can give a node the name of another node, so only the address shows which machine was read.
  const addresses = new Set(readNodes.map(({ node }) => node.address));
  const { read = [], unread = [] } = Object.groupBy(built.flatMap(builtOf), ({ node }) =>
    addresses.has(node.address) ? "read" : "unread",
  );
  if (unread.length === 0) return [];

  const manifestsOf = (states: typeof read) => readConfigNames(states.map(({ config }) => config)).manifests;
  const readManifests = manifestsOf(read);
  return [...manifestsOf(unread)].filter((manifest) => !readManifests.has(manifest));
}

function mayHaveSecretName(manifest: string): boolean {
  return hasReference(manifest) && (listObjectNames(manifest)?.some(hasReference) ?? true);
}

/** Lists the observed objects, and the labels that repeat a part of their pod's name, such as `app=plum` on `plum-0`. */
function listPossibleObjects(observation: ClusterObservation): readonly string[] {
  const labelValues = listPods(observation).flatMap(({ name, labels }) =>
    Object.values(labels).filter((value) => /[a-z]/.test(value) && name.includes(value)),
  );
  return [...listObservedObjects(observation), ...labelValues];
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
