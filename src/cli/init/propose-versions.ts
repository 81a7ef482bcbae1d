/** Proposes a cluster that has only versions in Git. That works for any repository. */

import type { Node, VersionSource } from "../../desired/cluster/cluster.ts";
import type { Proposal } from "../../desired/layouts/proposal.ts";
import type { Product } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { VersionMention } from "./find-versions.ts";

export interface LiveCluster {
  /** The talosconfig's context. */
  readonly context: string;
  readonly nodes: readonly Node[];
  /** As the first control plane node runs them. */
  readonly versions: Readonly<Record<Product, string | undefined>>;
}

export interface KnownCluster extends Pick<Proposal, "name" | "folder"> {
  /** From the repository. Empty unless it has the role and address of each. */
  readonly nodes: readonly Node[];
  readonly mentions: readonly VersionMention[];
  readonly live: LiveCluster | undefined;
  /** A path that the repository doesn't have yet. */
  readonly newFile: string;
}

export interface VersionsProposal {
  readonly proposal: Proposal;
  /** The file to add, if Git lacks a version. */
  readonly newFile?: { readonly path: string; readonly text: string };
}

/** Takes each version from the best place in Git, or else puts it into a new file. */
export function proposeVersions(given: KnownCluster): VersionsProposal {
  const known = isOtherCluster(given) ? { ...given, live: undefined } : given;
  const { name, folder, live, newFile: path } = known;
  const [talos, kubernetes] = [chooseSource("Talos", known), chooseSource("Kubernetes", known)];
  const nodes = known.nodes.length > 0 ? known.nodes : (live?.nodes ?? []);

  const remarks = [`Cluster ${name} has only versions, so each node keeps its config. See docs/guides/versions.md.`];
  if (live?.nodes === nodes) remarks.push(`Its nodes are those of the context ${live.context} in your talosconfig.`);

  const todo = [...(nodes.length === 0 ? [askForNodes] : []), ...[talos, kubernetes].flatMap(({ todo }) => todo ?? [])];
  const versions = { talos: talos.source, kubernetes: kubernetes.source };
  const text = [talos, kubernetes].map(({ lines = "" }) => lines).join("");
  return {
    proposal: { name, folder, remarks, versions, config: { todo }, nodes },
    newFile: text === "" ? undefined : { path, text },
  };
}

/** The talosconfig's current context can be any cluster of its owner. */
function isOtherCluster({ nodes, live }: KnownCluster): boolean {
  const isLive = (node: Node) => live?.nodes.some(({ address }) => address === node.address);
  return nodes.length > 0 && !nodes.some(isLive);
}

const askForNodes =
  "Run init --force with your talosconfig, or list each node under nodes, such as talos-m01: { role: controlplane, address: 192.0.2.11 }.";

interface Choice {
  readonly source: VersionSource;
  /** For the new file. */
  readonly lines?: string;
  readonly todo?: string;
}

/** Talos needs the kubelet's image, which is published later than the Kubernetes release. */
const renovateComments: Readonly<Record<Product, string>> = {
  Talos: "# renovate: datasource=github-releases depName=siderolabs/talos",
  Kubernetes: "# renovate: datasource=docker depName=ghcr.io/siderolabs/kubelet",
};

/** Checks whether a file has nothing but what `proposeVersions` writes into a new one. */
export function isWrittenByInit(text: string): boolean {
  const isOurs = (line: string) =>
    Object.values(renovateComments).includes(line) || /^(talos|kubernetes)Version: \S+$/.test(line);
  return text.startsWith("# renovate: ") && text.trim().split("\n").every(isOurs);
}

function chooseSource(product: Product, { mentions: all, live, newFile }: KnownCluster): Choice {
  const mentions = all.filter((mention) => mention.product === product);
  const running = live?.versions[product];
  const named = mentions.filter(({ source }) => source !== undefined);

  const best = named.find(({ version }) => version === running) ?? named[0];
  if (best?.source !== undefined) return { source: best.source, todo: doubtSource(best, named, running) };

  const key = `${product.toLowerCase()}Version`;
  const version = running ?? mentions[0]?.version;
  return {
    source: { file: newFile, key },
    lines: `${renovateComments[product]}\n${key}: ${version ?? "TODO"}\n`,
    todo: running === undefined ? `Check that ${key} in ${newFile} is the version that the nodes run.` : undefined,
  };
}

/** Asks about a version that the nodes don't run, or that has rivals. Many were only used to create the machines. */
function doubtSource(best: VersionMention, named: readonly VersionMention[], running: string | undefined) {
  if (best.version === running) return undefined;

  const check = `Check that ${best.file} has the ${best.product} version that the nodes should run.`;
  if (running !== undefined) return `${check} It has ${best.version}, but they run ${running}.`;

  const rivals = named.filter(({ version }) => version !== best.version).map(({ file }) => file);
  return rivals.length === 0 ? undefined : `${check} Another version is in ${shortList([...new Set(rivals)], 3)}.`;
}
