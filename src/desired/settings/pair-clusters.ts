/** Pairs the clusters of two revisions without settings, to determine what an offline diff compares. */

import { UserError } from "../../shared/errors.ts";
import { isIpAddress } from "../../talos/fields/ip-address.ts";
import { hasNodes } from "../cluster/choose-cluster.ts";
import { type Cluster, type NodeEntry, unknownLayoutName } from "../cluster/cluster.ts";
import { findChangedFiles } from "../cluster/find-changed-files.ts";
import { configPaths } from "../cluster/neighbors.ts";
import { layerPath } from "../cluster/node-sources.ts";
import type { RepositoryFiles, Revisions } from "../cluster/repository-files.ts";
import { cannotAffectNodes, mayBeTalosFile } from "../config/talos-files.ts";
import { findPrograms } from "../layouts/programs/find-programs.ts";
import { formatSettings } from "../layouts/proposal.ts";
import { layoutOf } from "../layouts/table.ts";
import { detectClusters } from "./detect-clusters.ts";
import { type ClusterMatch, matchClusters } from "./match-clusters.ts";
import { readProposed } from "./propose-clusters.ts";

/** A cluster in the head and base revisions. If a revision lacks the cluster, that side has no nodes. */
export interface ClusterPair {
  readonly cluster: Cluster;
  readonly baseCluster: Cluster;
}

interface PairOptions {
  /** Only the cluster with this name, on either side. */
  readonly name?: string;
  readonly selectors: readonly string[];
  readonly signal: AbortSignal;
}

/**
 * Detects the clusters of both revisions, each on its own, and pairs them.
 *
 * Guessed clusters, and nodes that only one side understands, are left out, so that their files are compared
 * one by one. Without any known layout, the result is one pair without nodes.
 * @throws UserError `cluster_unknown` if no cluster has the given name
 */
export async function pairClusters(revisions: Revisions, options: PairOptions): Promise<readonly ClusterPair[]> {
  const { signal } = options;
  const [bases, heads] = await Promise.all([
    detectClusters(revisions.base, signal),
    detectClusters(revisions.head, signal),
  ]);

  const pairs: ClusterPair[] = [];
  for (const match of matchClusters(heads, bases).filter(hasNoGuess)) {
    const pair = await completePair(match, revisions, signal);
    const isTaken = pairs.some(({ cluster }) => cluster.name === pair.cluster.name);
    const name = isTaken ? `${pair.cluster.name}-${pairs.length + 1}` : pair.cluster.name;
    if (pair.cluster.nodes.length + pair.baseCluster.nodes.length > 0)
      pairs.push({ ...pair, cluster: { ...pair.cluster, name } });
  }

  if (pairs.length === 0) return [await withoutLayout(revisions.head)];

  const complete = pairs.map((pair) => withNeighbors(pair, pairs)).map((pair) => withoutMoved(pair, heads, bases));
  return choosePairs(complete, options);
}

const sidesOf = ({ cluster, baseCluster }: ClusterPair) => [cluster, baseCluster];

/** Sets `neighborPaths` to the other pairs' files. A diff skips those files, so each neighbor needs its own diff. */
function withNeighbors(pair: ClusterPair, pairs: readonly ClusterPair[]): ClusterPair {
  const others = pairs.filter((other) => other !== pair);
  const neighborPaths = others.flatMap(sidesOf).flatMap(configPaths);
  return { ...pair, cluster: { ...pair.cluster, neighborPaths } };
}

/**
 * Takes the nodes that move to another cluster out of the base, so that the diff doesn't show them as removed.
 *
 * For example, `plum` leaves `east`, and its IP address appears in `west`. The diff of `east` then says "Moved to the
 * cluster west: plum". If `west` already had that address, the clusters only share a subnet, and `plum` is removed.
 */
function withoutMoved(pair: ClusterPair, heads: readonly Cluster[], bases: readonly Cluster[]): ClusterPair {
  const { cluster, baseCluster } = pair;
  const targetOf = (node: NodeEntry) => {
    const stays = hasAddressOf(cluster, node) || cluster.nodes.some(({ name }) => name === node.name);
    const wasInSeveral = bases.filter((base) => hasAddressOf(base, node)).length > 1;
    if (stays || wasInSeveral) return undefined;
    return heads.find((head) => head.name !== cluster.name && hasAddressOf(head, node))?.name;
  };

  const byTarget = Map.groupBy(baseCluster.nodes, targetOf);
  const unmovedNodes = byTarget.get(undefined) ?? [];
  const moves = [...byTarget].flatMap(([target, nodes]) =>
    target === undefined ? [] : `Moved to the cluster ${target}: ${nodes.map(({ name }) => name).join(", ")}`,
  );
  if (moves.length === 0) return pair;
  return {
    cluster: { ...cluster, detected: { doubts: [], ...cluster.detected, moves } },
    baseCluster: { ...baseCluster, nodes: unmovedNodes },
  };
}

function hasAddressOf({ nodes }: Cluster, node: NodeEntry): boolean {
  const addressOf = ({ name, address = name }: NodeEntry) => address;
  return isIpAddress(addressOf(node)) && nodes.some((other) => addressOf(other) === addressOf(node));
}

/** Checks that neither side was guessed. Otherwise, a difference might not be a real change to the nodes. */
function hasNoGuess({ head, base }: ClusterMatch): boolean {
  return [head, base].every((side) => !side?.detected?.isGuess);
}

/** Turns a match into a pair by filling in a missing side, and keeps only the nodes that can be compared. */
async function completePair(match: ClusterMatch, revisions: Revisions, signal: AbortSignal): Promise<ClusterPair> {
  if (match.kind === "only-base") {
    const { found, inferred } = await inferMissingSide(match.base, revisions.base, revisions.head, signal);
    return { cluster: inferred, baseCluster: found };
  }
  if (match.kind === "only-head") {
    const { found, inferred } = await inferMissingSide(match.head, revisions.head, revisions.base, signal);
    return { cluster: found, baseCluster: inferred };
  }

  const [cluster, baseCluster] = await Promise.all([
    withoutUndetected(match.head, match.base, revisions.base, signal),
    withoutUndetected(match.base, match.head, revisions.head, signal),
  ]);
  return { cluster, baseCluster };
}

/**
 * Decides what to compare if only the revision `own` has a cluster. For example, only the base has one:
 *
 * | The head | Sides with nodes | The diff shows |
 * |---|---|---|
 * | has a `topf.yaml` with a syntax error | both | the error |
 * | still has a node's patches, but no known layout | none | the changed files |
 * | has a new `talos.tf` instead | none | the changed files |
 * | has none of these | the base | removed nodes |
 */
async function inferMissingSide(cluster: Cluster, own: RepositoryFiles, other: RepositoryFiles, signal: AbortSignal) {
  const { config } = cluster;
  const withoutNodes = { ...cluster, nodes: [], config: { ...config, todo: [] } };
  const otherPaths = new Set(await other.list("", { signal }));

  // If the cluster's main file, such as topf.yaml, still exists, keep the nodes so that rendering reports the error.
  const borrowed = { ...cluster, detected: { doubts: [], ...cluster.detected, isBorrowed: true } };
  if (layoutOf(config).hasNodeList && otherPaths.has(config.base)) return { found: cluster, inferred: borrowed };

  const hasItsFiles = cluster.nodes.some((node) => filesOf(cluster, node).every((path) => otherPaths.has(path)));
  const mayStillExist = hasItsFiles || (await mayBeReplaced(own, other, signal));
  return { found: mayStillExist ? withoutNodes : cluster, inferred: withoutNodes };
}

/** Checks for a file that only the other revision has, and that may build the same nodes with another tool. */
async function mayBeReplaced(own: RepositoryFiles, other: RepositoryFiles, signal: AbortSignal): Promise<boolean> {
  const { builders, mayBeInput } = await findPrograms(other, signal);
  const isTalosFile = (path: string) => mayBeTalosFile(path) && /talos/i.test(path);
  const isProgramInput = (path: string) => mayBeInput(path) || builders.some(({ isInput }) => isInput(path));
  const includes = (path: string) => isTalosFile(path) || (!cannotAffectNodes(path) && isProgramInput(path));

  const ownPaths = new Set(await own.list("", { signal }));
  return (await findChangedFiles(other, own, { includes, signal })).some((path) => !ownPaths.has(path));
}

/**
 * Removes the nodes that weren't detected on the other side even though their files exist there.
 *
 * For example, a pull request overwrites `nodes/plum.yaml` with a Kubernetes manifest, so `plum` is no longer detected.
 * The file is still there, so the diff must not say that `plum` is removed.
 */
async function withoutUndetected(cluster: Cluster, other: Cluster, otherFiles: RepositoryFiles, signal: AbortSignal) {
  const paths = new Set(await otherFiles.list("", { signal }));
  const hasOwnFiles = cluster.config.patches.some(({ path, optional }) => !optional && path.includes("{node}"));
  const hasItsFiles = (node: NodeEntry) => hasOwnFiles && filesOf(cluster, node).every((path) => paths.has(path));
  const isUndetected = (node: NodeEntry) => !other.nodes.some(({ name }) => name === node.name) && hasItsFiles(node);
  return { ...cluster, nodes: cluster.nodes.filter((node) => !isUndetected(node)) };
}

/** Lists a node's required patches, or the base if there are none. */
function filesOf({ config }: Cluster, node: NodeEntry): readonly string[] {
  const { name, fileName = name, role = "controlplane" } = node;
  const patterns = config.patches.filter(({ optional }) => !optional).map(({ path }) => path);
  const paths = patterns.map((path) => layerPath(path, { name: fileName, role }, config.roleNames));
  return paths.length > 0 ? paths : [config.base];
}

/** Keeps the pairs that have the name and the selected nodes. If no pair has those nodes, only the name counts. */
function choosePairs(pairs: readonly ClusterPair[], { name, selectors }: PairOptions): readonly ClusterPair[] {
  const named = pairs.filter((pair) => name === undefined || sidesOf(pair).some((side) => side.name === name));
  if (named.length === 0) {
    throw new UserError(`Cannot find cluster ${JSON.stringify(name)} in the repository`, {
      code: "cluster_unknown",
      hint: `Available clusters: ${pairs.map(({ cluster }) => cluster.name).join(", ")}.`,
    });
  }

  const matching = named.filter((pair) => sidesOf(pair).some((side) => hasNodes(side, selectors)));
  return matching.length > 0 ? matching : named;
}

/** Returns a pair without nodes, whose diff compares the files one by one. */
async function withoutLayout(files: RepositoryFiles): Promise<ClusterPair> {
  // Settings must name a base and a node. Neither is ever read.
  const nodes = [{ name: "none", role: undefined, address: undefined }];
  const [emptyCluster] = await readProposed(
    formatSettings([{ name: unknownLayoutName, folder: "", remarks: [], config: { base: "none" }, nodes }]),
    files,
  );
  if (emptyCluster === undefined) throw new Error("the settings lost their cluster");

  const cluster = { ...emptyCluster, nodes: [], detected: { doubts: [] } };
  return { cluster, baseCluster: cluster };
}
