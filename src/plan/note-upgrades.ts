/** Says what a new version means if it isn't in the configs: tuppr, or some program, takes it to the nodes. */
import { posix } from "node:path";
import type { Cluster } from "../desired/cluster/cluster.ts";
import { ownerOf } from "../desired/cluster/neighbors.ts";
import { standsForRole } from "../desired/cluster/node-group.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import type { DesiredNode } from "../desired/config/desired-node.ts";
import { templateEnding } from "../desired/config/talos-files.ts";
import { findPrograms } from "../desired/layouts/programs/find-programs.ts";
import { codeOf } from "../desired/layouts/programs/program.ts";
import { findTupprFiles, kustomizationOf } from "../desired/layouts/programs/tuppr.ts";
import { readVersion } from "../diff/compare-kubernetes.ts";
import type { FileChange } from "../diff/files/compare-file.ts";
import { findNewVersions, type NewVersion } from "../diff/files/find-version-changes.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import { talosVersionOf } from "../diff/offline/compare-desired-images.ts";
import { ignoreUserError, type Note, type Product } from "../shared/errors.ts";
import { imagePlace } from "../talos/images/kubernetes-images.ts";
import { atLeast, parseTalosVersion } from "../talos/images/talos-version.ts";
import { kubernetesRange } from "../talos/validation/kubernetes-matrix.ts";

/** The head, and the nodes that were built from it. */
export interface BuiltCluster {
  readonly cluster: Cluster;
  readonly files: RepositoryFiles;
  readonly nodes: readonly DesiredNode[];
  /** How those differ from the base, in an offline plan. */
  readonly diffs?: readonly NodeDiff[];
}

/** Notes what tuppr does after the merge, and warns if a changed file and the configs name different versions. */
export async function noteUpgrades(
  changes: readonly FileChange[],
  built: BuiltCluster,
  signal: AbortSignal,
): Promise<readonly Note[]> {
  const notes = (await Promise.all(changes.map((change) => noteFile(change, built, signal)))).flat();
  const isTupprChanged = changes.some(({ head, base }) => (head ?? base)?.kind === "tuppr");
  return isTupprChanged ? notes : [...notes, ...(await noteUnchangedTuppr(built, signal))];
}

async function noteFile({ head, base }: FileChange, built: BuiltCluster, signal: AbortSignal) {
  if (head?.kind !== "tuppr" && head?.kind !== "program") return [];

  const { path, text } = head;
  // A file that is as near to another cluster may be that cluster's.
  const nodes = ownerOf(built.cluster, path) === "own" ? built.nodes : [];
  const versions = findNewVersions(path, base?.text ?? "", text);
  if (head.kind === "program" || !(await isApplied(path, built.files, signal))) {
    return versions.flatMap((version) => (version.from ? checkConfigs(version, nodes) : []));
  }

  // A new object most often names the version that already runs.
  const isNews = ({ product, from, to }: NewVersion) => from || listVersions(product, nodes).some((one) => one !== to);
  return versions
    .filter(isNews)
    .flatMap((version) => [
      noteTuppr(version, text, built),
      ...checkSupport(version, nodes),
      ...checkConfigs(version, nodes),
    ]);
}

/** Flux applies no template, and no file that a kustomization leaves out. */
async function isApplied(path: string, files: RepositoryFiles, signal: AbortSignal): Promise<boolean> {
  const list = await files.read(kustomizationOf(path), { signal }).catch(ignoreUserError);
  return !templateEnding.test(path) && (list === undefined || codeOf(list).includes(posix.basename(path)));
}

/** Compares the configs' new versions with tuppr's. They may follow an upgrade that it has made, or be ahead of it. */
async function noteUnchangedTuppr({ cluster, files, nodes, diffs = [] }: BuiltCluster, signal: AbortSignal) {
  const isRaised = (product: Product) =>
    diffs.some((diff) =>
      product === "Talos"
        ? "image" in diff && diff.image?.upgrade.startsWith("version")
        : "notes" in diff && diff.notes.some(({ code }) => code === "kubernetes_change"),
    );
  if (!isRaised("Talos") && !isRaised("Kubernetes")) return [];

  const { texts } = await findPrograms(files, signal);
  const versions = findTupprFiles(texts)
    .filter((file) => ownerOf(cluster, file) === "own")
    .flatMap((file) => findNewVersions(file, "", texts.get(file) ?? ""))
    .filter(({ product }) => isRaised(product));
  const notes = versions.map(async (version) =>
    (await isApplied(version.location.file, files, signal)) ? compareWithTuppr(version, nodes) : [],
  );
  return (await Promise.all(notes)).flat();
}

function compareWithTuppr({ product, to, location }: NewVersion, nodes: readonly DesiredNode[]): readonly Note[] {
  const [desired] = listVersions(product, nodes);
  if (desired === to) {
    const message = `tuppr already has this version for ${product === "Talos" ? "the nodes" : product}`;
    return [{ code: "tuppr_upgrade", severity: "info", message, subject: { kind: "tuppr", product } }];
  }

  const message = `tuppr's object has ${product} ${to}, and the configs have ${desired}`;
  const hint = "tuppr installs the version in its object, so set the same version in both.";
  return desired === undefined ? [] : [{ code: "version_differs", severity: "warning", message, hint, location }];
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
  const owner = ownerOf(built.cluster, location.file) === "own" ? "" : " in the cluster that applies this file";
  const isUpgrade = from !== undefined && atLeast(`v${to}`, `v${from}`);
  const action = isUpgrade ? `upgrades ${target}` : `brings ${target} to v${to}`;
  const message = `tuppr ${action}${owner} after the merge`;
  const upgrades = isUpgrade ? target + owner : undefined;
  return { code: "tuppr_upgrade", severity: "info", message, subject: { kind: "tuppr", product, upgrades } };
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
