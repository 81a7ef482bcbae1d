/** Proposes a cluster that has only versions in Git. That works for any repository. */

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
  /** What existing settings have chosen. `unset` leaves that version alone. */
  readonly kept?: Partial<Record<"talos" | "kubernetes", VersionSource | "unset">>;
}

export interface VersionsProposal {
  readonly proposal: Proposal;
  /** The file to add, if Git has no key to follow. */
  readonly newFile?: { readonly path: string; readonly text: string };
}

/** Takes each version from its only key in Git, or else puts it into a new file. */
export function proposeVersions(given: KnownCluster): VersionsProposal {
  const known = isOtherCluster(given) ? { ...given, live: undefined } : given;
  const { name, folder, live, newFile: path } = known;
  const [talos, kubernetes] = [chooseSource("Talos", known), chooseSource("Kubernetes", known)];
  const nodes = known.nodes.length > 0 ? known.nodes : (live?.nodes ?? []);

  const remarks = [
    "With `versions`, only upgrades are managed, and each node keeps its current config. See docs/guides/layouts.md.",
  ];
  if (live?.nodes === nodes)
    remarks.push(`The nodes were discovered through the context ${live.context} in your talosconfig.`);
  remarks.push(...[talos, kubernetes].flatMap(({ remark }) => remark ?? []));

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
  "Run init again with your talosconfig, or list each node under nodes, such as talos-m01: { role: controlplane, address: 192.0.2.11 }.";

interface Choice {
  readonly source?: VersionSource;
  /** For the new file. */
  readonly lines?: string;
  readonly remark?: string;
  readonly todo?: string;
}

/** A new file gets only a version that was read from a node, because one from Git may be for anything else. */
function chooseSource(product: Product, { mentions: all, live, newFile, kept }: KnownCluster): Choice {
  const chosen = product === "Talos" ? kept?.talos : kept?.kubernetes;
  if (chosen !== undefined) return chosen === "unset" ? {} : { source: chosen };

  const mentions = all.filter((mention) => mention.product === product);
  const running = live?.versions[product];

  // Existing settings have passed over the other keys.
  const only = kept === undefined ? findOnlyKey(mentions) : undefined;
  if (only?.source !== undefined) return { source: only.source, todo: doubtSource(only, mentions, running) };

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

/** Returns nothing for two keys, even with the same value: one of them can be for a test cluster. */
function findOnlyKey(mentions: readonly VersionMention[]): VersionMention | undefined {
  const keys = mentions.filter(({ source }) => source !== undefined);
  const { init, tool, other = [] } = Object.groupBy(keys, ({ owner }) => owner);
  const candidates = init ?? tool ?? other;
  return candidates.length === 1 ? candidates[0] : undefined;
}

/** Asks about a version that the nodes don't run, or that has rivals. Many were only used to create the machines. */
function doubtSource(chosen: VersionMention, mentions: readonly VersionMention[], running: string | undefined) {
  if (chosen.version === running) return undefined;

  const check = `Check that ${chosen.file} has the ${chosen.product} version that the nodes should run.`;
  if (running !== undefined) return `${check} The file specifies ${chosen.version}, but the nodes run ${running}.`;

  const rivals = mentions.filter(({ version }) => version !== chosen.version);
  return chosen.owner !== "other" || rivals.length === 0
    ? undefined
    : `${check} The repository also contains ${listMentions(rivals)}.`;
}

function listMentions(mentions: readonly VersionMention[]): string {
  return shortList(
    mentions.map(({ version, file }) => `${version} in ${file}`),
    3,
  );
}
