/**
 * Finds the hostnames, addresses and object names that may have come from a secret store, without asking the store.
 *
 * A name is *private* if it comes from a machine config, and the default branch doesn't have it in plain text. For
 * example, Git has `hostname: m01.ak://talos/DOMAIN` and the node has `m01.plum.example`. Then `m01.plum.example` and
 * `plum.example` are private, and `m01` isn't. A hostname from DHCP or the name of an app is in no config.
 */

import type { IdentifiedNode } from "../desired/layouts/identify-nodes.ts";
import { type ConfigNode, childrenOf } from "../talos/tree/config-node.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import type { ClusterObservation } from "./observation.ts";

/** What the default branch says. `configs` lacks the nodes that can't be rendered. */
export interface NamesInGit {
  readonly nodes: readonly IdentifiedNode[];
  readonly configs: readonly MachineConfig[];
}

interface ConfigNames {
  readonly hostnames: ReadonlySet<string>;
  readonly others: ReadonlySet<string>;
}

const builtInNames = [
  ...["default", "kube-system"],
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
  const [live, git] = [readNames(liveConfigs), readNames(configs)];
  const settings = nodes.flatMap((node) => ("error" in node ? [node.name] : [node.name, node.address]));
  const publicHosts = [...git.hostnames, ...settings].flatMap(partsOfHostname);
  const publicNames = new Set([...builtInNames, ...publicHosts, ...git.others].map((name) => name.toLowerCase()));
  const isPrivate = (name: string) => !publicNames.has(name.toLowerCase());

  // Kubernetes and etcd also have the hostnames of machines that are down, or were removed.
  const isGitUnknown = configs.length < Math.max(nodes.length, 1);
  const hasReference = [...git.hostnames].some((hostname) => hostname.includes("://"));
  const hidesHostnames = isGitUnknown || hasReference || [...live.hostnames].some(isPrivate);
  const hostnames = [...live.hostnames, ...(hidesHostnames ? listHostnames(observation) : [])];

  const names = [
    ...hostnames.filter(isPrivate).flatMap(partsOfHostname),
    ...live.others,
    ...listStaticPods(observation),
  ];
  return [...new Set(names.filter(isPrivate))];
}

/** The fields whose values reports can show: the names of objects and links, addresses and the cluster's endpoint. */
const nameKeys = new Set(["name", "namespace", "ip", "address", "addresses", "endpoint"]);
/** A name in an inline manifest, which is YAML or JSON. */
const nameInText = /\b(?:name|namespace)"?: *["']?([\w.:-]+)/g;

function readNames(configs: readonly (MachineConfig | undefined)[]): ConfigNames {
  const [hostnames, others] = [new Set<string>(), new Set<string>()];
  // The nodes share most of their config.
  const visited = new Set<ConfigNode>();

  const visit = (node: ConfigNode, key: string): void => {
    if (node.kind !== "scalar" && visited.has(node)) return;
    visited.add(node);
    for (const [step, child] of childrenOf(node)) visit(child, typeof step === "string" ? step : key);
    if (node.kind !== "scalar" || node.value === null) return;

    if (key === "hostname") hostnames.add(node.text);
    else if (nameKeys.has(key)) others.add(hostOf(node.text));
    else for (const [, name = ""] of node.text.matchAll(nameInText)) others.add(name);
  };

  for (const config of configs) for (const { root } of config?.documents ?? []) visit(root, "");
  return { hostnames, others };
}

/** Returns the host of `https://k8s.lan:6443` or `192.0.2.1/24`, and any other text as it is. */
function hostOf(text: string): string {
  return text.startsWith("https://") ? (URL.parse(text)?.hostname ?? text) : text.replace(/\/\d+$/, "");
}

/** Talos splits `m01.plum.example` into the hostname `m01` and the domain `plum.example`. */
function partsOfHostname(hostname: string): readonly string[] {
  if (/^[\d.]+$/.test(hostname)) return [hostname];

  const [first = "", ...domain] = hostname.split(".");
  return [hostname, first, ...(domain.length > 1 ? [domain.join(".")] : [])];
}

function listHostnames({ nodes, kubernetes }: ClusterObservation): readonly string[] {
  const machines = nodes.flatMap(({ reading }) => (reading.kind === "read" ? [reading.facts] : []));
  return [
    ...machines.flatMap(({ hostname, kubernetesName = hostname }) => [hostname, kubernetesName]),
    ...machines.flatMap(({ etcd }) => etcd?.members ?? []).map(({ hostname }) => hostname),
    ...(kubernetes.kind === "read" ? kubernetes.facts.nodes.map(({ name }) => name) : []),
  ];
}

/** Lists the names of static pods, which come from a config even if their node can't be read. */
function listStaticPods({ kubernetes }: ClusterObservation): readonly string[] {
  const pods = kubernetes.kind === "read" ? kubernetes.facts.pods.filter(({ mirror }) => mirror) : [];
  return pods.flatMap(({ namespace, name, node }) => [namespace, name.replace(`-${node}`, "")]);
}
