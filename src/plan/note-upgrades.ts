/** Says what a new version means if it isn't in the configs: tuppr, or some program, takes it to the nodes. */
import type { Cluster } from "../cluster/cluster.ts";
import { ownerOf } from "../cluster/neighbors.ts";
import { standsForRole } from "../cluster/node-group.ts";
import type { DesiredNode } from "../config/desired-node.ts";
import { imagePlace } from "../config/images/kubernetes-images.ts";
import { atLeast, parseTalosVersion } from "../config/images/talos-version.ts";
import { templateEnding } from "../config/talos-files.ts";
import { kubernetesRange } from "../config/validation/kubernetes-matrix.ts";
import { readVersion } from "../diff/compare-kubernetes.ts";
import type { FileChange } from "../diff/files/compare-file.ts";
import { findNewVersions, type NewVersion, type Product } from "../diff/files/find-version-changes.ts";
import { talosVersionOf } from "../diff/offline/compare-desired-images.ts";
import type { Note } from "../shared/errors.ts";

/** The nodes that were built from the head. */
export interface BuiltCluster {
  readonly cluster: Cluster;
  readonly nodes: readonly DesiredNode[];
}

/** Notes what tuppr does after the merge, and warns if the configs name another version than the file. */
export function noteUpgrades(change: FileChange, built: BuiltCluster): readonly Note[] {
  const { kind, path = "", text = "" } = change.head ?? {};
  if (kind !== "tuppr" && kind !== "program") return [];

  // Flux applies only what is rendered from a template.
  const isApplied = kind === "tuppr" && !templateEnding.test(path);
  const versions = findNewVersions(path, change.base?.text ?? "", text).filter(({ from }) => isApplied || from);
  return versions.flatMap((version) => [
    ...(isApplied ? [noteTuppr(version, text, built), ...checkSupport(version, built.nodes)] : []),
    ...checkConfigs(version, built.nodes),
  ]);
}

/** Lists the versions that the nodes' configs name, without a leading `v`. */
export function listVersions(product: Product, nodes: readonly DesiredNode[]): readonly string[] {
  const versionOf = (node: DesiredNode) =>
    product === "Talos" ? talosVersionOf(node) : readVersion(imagePlace(node.config, "kubelet").node);
  const versions = nodes.map((node) => versionOf(node) ?? "").filter(parseTalosVersion);
  return [...new Set(versions.map((version) => version.replace(/^v/, "")))];
}

function noteTuppr({ product, from, to, location }: NewVersion, text: string, built: BuiltCluster): Note {
  const target = product === "Talos" ? nameTargets(location.file, text, built) : "Kubernetes";
  // A new object may name the version that already runs.
  const action = from === undefined ? `brings ${target} to v${to}` : `upgrades ${target}`;
  return { code: "tuppr_upgrade", severity: "info", message: `tuppr ${action} after the merge` };
}

/** Counts the nodes only if all are known, and if the file is for this cluster. */
function nameTargets(file: string, text: string, { cluster, nodes }: BuiltCluster): string {
  if (/^ *nodeSelector:/m.test(text)) return "the nodes that it selects";

  const count = cluster.nodes.length;
  const isCounted = nodes.length === count && count > 0 && !cluster.nodes.some(standsForRole);
  if (!isCounted || ownerOf(cluster, file) !== "own") return "the nodes";
  return count === 1 ? "1 node" : `${count} nodes`;
}

/** A pull request that raises Talos in the configs too is checked against that version. */
function checkSupport({ product, to, location }: NewVersion, nodes: readonly DesiredNode[]): readonly Note[] {
  const [talos] = product === "Talos" ? [to] : listVersions("Talos", nodes);
  const [kubernetes] = product === "Talos" ? listVersions("Kubernetes", nodes) : [to];
  const range = kubernetesRange(`v${talos}`);
  const minor = parseTalosVersion(`v${kubernetes}`)?.minor;
  if (range === undefined || minor === undefined || (minor >= range.oldest && minor <= range.newest)) return [];

  const message = `Talos ${talos} supports Kubernetes 1.${range.oldest} to 1.${range.newest}, but not ${kubernetes}`;
  const hint = "Check which versions the nodes run, and upgrade in steps that both support.";
  return [{ code: "kubernetes_unsupported", severity: "warning", message, hint, location }];
}

function checkConfigs({ product, to }: NewVersion, nodes: readonly DesiredNode[]): readonly Note[] {
  const [other] = listVersions(product, nodes).filter((version) => version !== to);
  if (other === undefined) return [];

  const message = `The configs ${atLeast(`v${other}`, `v${to}`) ? "name" : "still name"} ${product} ${other}`;
  const effect = product === "Talos" ? "A node that you install from them gets" : "Applying them takes the nodes to";
  return [
    { code: "version_differs", severity: "warning", message, hint: `${effect} that version, so set ${to} there too.` },
  ];
}
