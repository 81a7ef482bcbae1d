/** Finds the "followed" versions, which the nodes are set to run, and warns about version edits that don't affect them. */

import type { Cluster } from "../desired/cluster/cluster.ts";
import { ownerOf } from "../desired/cluster/neighbors.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import { hasConfigs } from "../desired/cluster/require-configs.ts";
import type { DesiredNode } from "../desired/config/desired-node.ts";
import { readVersions } from "../desired/layouts/versions/read-versions.ts";
import { readVersion } from "../diff/compare-kubernetes.ts";
import { type FileChange, versionsOf } from "../diff/files/compare-file.ts";
import { findNewVersions, type NewVersion } from "../diff/files/find-version-changes.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import { talosVersionOf } from "../diff/offline/compare-desired-images.ts";
import { ignoreUserError, type Note, type Product } from "../shared/errors.ts";
import { shortList } from "../shared/plain-text.ts";
import { imagePlace } from "../talos/images/kubernetes-images.ts";
import { atLeast, parseTalosVersion } from "../talos/images/talos-version.ts";

/** The head revision, and the nodes that were rendered from it. */
export interface BuiltCluster {
  readonly cluster: Cluster;
  readonly files: RepositoryFiles;
  readonly nodes: readonly DesiredNode[];
  /** The paths of the files that were read to render the nodes. */
  readonly read: ReadonlySet<string>;
  /** How the nodes differ from the base, in an offline plan. */
  readonly diffs?: readonly NodeDiff[];
  readonly signal: AbortSignal;
}

/** A new version in a changed file that differs from `followed`, the version that the nodes are set to run. */
export interface StrayVersion extends NewVersion {
  readonly followed: string;
}

/** Lists the new versions in a changed file that won't be applied to the nodes. */
export async function findStrayVersions(change: FileChange, built: BuiltCluster): Promise<readonly StrayVersion[]> {
  const { head, base } = change;
  // Skip a file that may belong to another cluster.
  if (head === undefined || ownerOf(built.cluster, head.path) !== "own") return [];
  if (head.kind === "secrets" || head.kind === "job") return [];

  // A rendered file's versions reach the nodes through their configs.
  const isRendered = hasConfigs(built.cluster) && built.read.has(head.path);
  if (isRendered && head.kind !== "tuppr") return [];

  // In tuppr's objects, an added version counts too. In other files, only a version that replaces another does.
  const versions = head.kind === "tuppr" ? findNewVersions(head.path, base?.text ?? "", head.text) : versionsOf(change);
  const strays: StrayVersion[] = [];
  for (const version of versions) {
    const followed = (await listFollowed(version.product, built)).find((other) => other !== version.to);
    if (followed !== undefined) strays.push({ ...version, followed });
  }
  return strays;
}

/** Lists the followed versions, without a leading `v`. */
async function listFollowed(product: Product, built: BuiltCluster): Promise<readonly string[]> {
  if (hasConfigs(built.cluster)) return listVersions(product, built.nodes);

  const versions = await readVersions(built.cluster.config.versions ?? {}, built).catch(ignoreUserError);
  const desired = versions?.[settingOf[product]];
  return desired === undefined ? [] : [desired.version.slice(1)];
}

const settingOf = { Talos: "talos", Kubernetes: "kubernetes" } as const;

/** Lists the versions in the nodes' configs, without a leading `v`. */
export function listVersions(product: Product, nodes: readonly DesiredNode[]): readonly string[] {
  const versionOf = (node: DesiredNode) =>
    product === "Talos" ? talosVersionOf(node) : readVersion(imagePlace(node.config, "kubelet").node);
  const versions = nodes.map((node) => versionOf(node) ?? "").filter(parseTalosVersion);
  return [...new Set(versions.map((version) => version.replace(/^v/, "")))];
}

/** Warns that a new version won't be applied, and points to the file that sets the nodes' version. */
export async function noteStrayVersion(stray: StrayVersion, built: BuiltCluster): Promise<Note> {
  const { product, to, followed, location } = stray;
  const warning = { code: "version_differs", severity: "warning" } as const;

  const source = built.cluster.config.versions?.[settingOf[product]];
  if (source !== undefined) {
    const message = `This change to ${to} won't upgrade the nodes: their version comes from ${source.file}, which has ${product} ${followed}`;
    return {
      ...warning,
      message,
      hint: `If the nodes should run ${to}, set ${source.key} in ${source.file}.`,
      location,
    };
  }

  const files = await findFilesWith(stray, built);
  const place = files.length > 0 ? `in ${shortList(files, 3)}` : "there";
  const message = `The configs ${atLeast(`v${followed}`, `v${to}`) ? "specify" : "still specify"} ${product} ${followed}`;
  const effect =
    product === "Talos" ? "A node that you install or upgrade from them will run" : "Applying them moves the nodes to";
  return { ...warning, message, hint: `${effect} that version, so set ${to} ${place} too.` };
}

/** Finds the files that set the followed version. Searches all inputs, as an image's origin can be a template. */
async function findFilesWith({ product, followed }: StrayVersion, { files, read, signal }: BuiltCluster) {
  const found: string[] = [];
  for (const file of [...read].sort()) {
    const text = (await files.read(file, { signal }).catch(ignoreUserError)) ?? "";
    if (findNewVersions(file, "", text).some((one) => one.product === product && one.to === followed)) found.push(file);
  }
  return found;
}

/** Notes which keys set the versions of a cluster without configs, to explain why other edits have no effect. */
export function noteFollowedKeys({ config: { versions = {} } }: Cluster): readonly Note[] {
  const keys = [versions.talos, versions.kubernetes].flatMap((source) =>
    source ? `${source.key} in ${source.file}` : [],
  );
  if (keys.length === 0) return [];
  return [{ code: "versions_followed", severity: "info", message: `Node versions come from ${keys.join(" and ")}` }];
}
