/** Proposes settings that manage only a cluster's versions, which works for any repository layout. */

import type { Node, VersionSource } from "../../desired/cluster/cluster.ts";
import type { Proposal } from "../../desired/layouts/proposal.ts";
import type { Product } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { VersionMention } from "./find-versions.ts";
import { renovateComments } from "./versions-file.ts";

export interface LiveCluster {
  /** The talosconfig's context. */
  readonly context: string;
  readonly nodes: readonly Node[];
  /** The versions that the first control plane node runs. */
  readonly versions: Readonly<Record<Product, string | undefined>>;
}

export interface KnownCluster extends Pick<Proposal, "name" | "folder"> {
  /** The nodes found in the repository. Empty unless every node's role and address is known. */
  readonly nodes: readonly Node[];
  readonly mentions: readonly VersionMention[];
  readonly live: LiveCluster | undefined;
  /** The path for a new versions file, in case one is needed. */
  readonly newFile: string;
  /**
   * Only set when existing settings are updated: the version sources to keep. `unset` leaves a version unmanaged, and a
   * product without an entry needs a new source.
   */
  readonly kept?: Partial<Record<"talos" | "kubernetes", VersionSource | "unset">>;
}

export interface VersionsProposal {
  readonly proposal: Proposal;
  /** The versions file to add if the repository has no suitable key. */
  readonly newFile?: { readonly path: string; readonly text: string };
}

/** Proposes a source for each version: the only suitable key in the repository, or else a new file. */
export function proposeVersions(input: KnownCluster): VersionsProposal {
  const cluster = isOtherCluster(input) ? { ...input, live: undefined } : input;
  const { name, folder, live, newFile: path } = cluster;
  const [talos, kubernetes] = [chooseSource("Talos", cluster), chooseSource("Kubernetes", cluster)];
  const usesLiveNodes = cluster.nodes.length === 0 && live !== undefined;
  const nodes = usesLiveNodes ? live.nodes : cluster.nodes;

  const remarks = [
    "With `versions`, only upgrades are managed, and each node keeps its current config. See docs/guides/layouts.md.",
  ];
  if (usesLiveNodes) remarks.push(`The nodes were discovered through the context ${live.context} in your talosconfig.`);
  remarks.push(...[talos, kubernetes].flatMap(({ remark }) => remark ?? []));

  const todo = [...(nodes.length === 0 ? [askForNodes] : []), ...[talos, kubernetes].flatMap(({ todo }) => todo ?? [])];
  const versions = { talos: talos.source, kubernetes: kubernetes.source };
  const text = [talos, kubernetes].map(({ lines = "" }) => lines).join("");
  return {
    proposal: { name, folder, remarks, versions, config: { todo }, nodes },
    newFile: text === "" ? undefined : { path, text },
  };
}

/** Checks whether the live cluster has none of the known nodes. The current context may be for another cluster. */
function isOtherCluster({ nodes, live }: KnownCluster): boolean {
  const isLive = (node: Node) => live?.nodes.some(({ address }) => address === node.address);
  return nodes.length > 0 && !nodes.some(isLive);
}

const askForNodes =
  "Run init again with your talosconfig, or list each node under nodes, such as talos-m01: { role: controlplane, address: 192.0.2.11 }.";

/** Where the desired version of one product is read from. */
interface Choice {
  readonly source?: VersionSource;
  /** The lines to add to the new versions file. */
  readonly lines?: string;
  readonly remark?: string;
  readonly todo?: string;
}

/**
 * Chooses the file and key that define a product's desired version.
 *
 * A new file contains the running version or a TODO, because a version found in Git may be for something else.
 */
function chooseSource(product: Product, { mentions: all, live, newFile, kept }: KnownCluster): Choice {
  const keptSource = product === "Talos" ? kept?.talos : kept?.kubernetes;
  if (keptSource === "unset") return {};
  if (keptSource !== undefined) return { source: keptSource };

  const mentions = all.filter((mention) => mention.product === product);
  const running = live?.versions[product];

  // When updating settings, don't switch to another key, because the existing settings didn't choose that key.
  const isUpdate = kept !== undefined;
  const onlyKey = isUpdate ? undefined : findOnlyKey(mentions);
  if (onlyKey?.source !== undefined)
    return { source: onlyKey.source, todo: versionMismatchTodo(onlyKey, mentions, running) };

  const key = `${product.toLowerCase()}Version`;
  const others = shortList([...new Set(mentions.map(({ file }) => file))], 3);
  const remark = `The desired ${product} version is read from ${newFile}, not from ${others}.`;
  return {
    source: { file: newFile, key },
    lines: `${renovateComments[product]}\n${key}: ${running ?? "TODO"}\n`,
    remark: mentions.length > 0 ? remark : undefined,
    todo: running === undefined ? `Set ${key} in ${newFile} to the version that the nodes run.` : undefined,
  };
}

/**
 * Finds the only suitable key, preferring files of `init`, and then files of talhelper or topf.
 *
 * Two candidates return undefined even if they have the same value, because one may be for a test cluster.
 */
function findOnlyKey(mentions: readonly VersionMention[]): VersionMention | undefined {
  const keys = mentions.filter(({ source }) => source !== undefined);
  const { init, tool, other = [] } = Object.groupBy(keys, ({ owner }) => owner);
  const candidates = init ?? tool ?? other;
  return candidates.length === 1 ? candidates[0] : undefined;
}

/**
 * Returns a TODO if the chosen version differs from the running version, or else from other versions in Git.
 *
 * Many versions in a repository were only used to create the machines.
 */
function versionMismatchTodo(chosen: VersionMention, mentions: readonly VersionMention[], running: string | undefined) {
  if (chosen.version === running) return undefined;

  const check = `Check that ${chosen.file} has the ${chosen.product} version that the nodes should run.`;
  if (running !== undefined) return `${check} The file specifies ${chosen.version}, but the nodes run ${running}.`;

  // A version in a file of `init`, talhelper or topf is always meant for the nodes.
  if (chosen.owner !== "other") return undefined;

  const otherVersions = mentions.filter(({ version }) => version !== chosen.version);
  if (otherVersions.length === 0) return undefined;

  const places = otherVersions.map(({ version, file }) => `${version} in ${file}`);
  return `${check} The repository also contains ${shortList(places, 3)}.`;
}
