import { posix } from "node:path";
import type { Cluster, NodeEntry } from "../cluster/cluster.ts";

export type ClusterMatch =
  | { readonly kind: "both"; readonly head: Cluster; readonly base: Cluster }
  | { readonly kind: "only-head"; readonly head: Cluster; readonly base?: undefined }
  | { readonly kind: "only-base"; readonly head?: undefined; readonly base: Cluster };

/** Matches head and base clusters, the most similar first. If each side has only one cluster, the two always match. */
export function matchClusters(heads: readonly Cluster[], bases: readonly Cluster[]): readonly ClusterMatch[] {
  const isOnlyPair = heads.length === 1 && bases.length === 1;
  const candidates = heads
    .flatMap((head) => bases.map((base) => ({ head, base, score: similarity(head, base) })))
    .filter(({ score }) => score > 0 || isOnlyPair)
    .toSorted((a, b) => b.score - a.score);

  const baseOf = new Map<Cluster, Cluster>();
  const isPaired = (base: Cluster) => [...baseOf.values()].includes(base);
  for (const { head, base } of candidates) if (!baseOf.has(head) && !isPaired(base)) baseOf.set(head, base);

  return [
    ...heads.map((head): ClusterMatch => {
      const base = baseOf.get(head);
      return base ? { kind: "both", head, base } : { kind: "only-head", head };
    }),
    ...bases.filter((base) => !isPaired(base)).map((base): ClusterMatch => ({ kind: "only-base", base })),
  ];
}

/**
 * Scores how likely two clusters are the same. With 0, they have nothing in common.
 *
 * Clusters often use the same node names, so files and the cluster's name count more. `main` is only a default name.
 * For example, the base has the cluster `west` in `west/topf.yaml`, with the node `fig`:
 *
 * | File in the head | Cluster | Node | Score |
 * |---|---|---|---|
 * | `west/topf.yaml` | `orchard` | `plum` | 6, for the file and its folder |
 * | `sunset/topf.yaml` | `west` | `plum` | 2, for the name |
 * | `north/topf.yaml` | `north` | `fig` | 1, for the node |
 */
function similarity(head: Cluster, base: Cluster): number {
  const isShared = (node: NodeEntry) =>
    base.nodes.some(({ name, address }) => name === node.name || (address !== undefined && address === node.address));

  let score = 0;
  if (head.config.base === base.config.base) score += 4;
  if (posix.dirname(head.config.base) === posix.dirname(base.config.base)) score += 2;
  if (head.name === base.name && head.name !== "main") score += 2;
  if (head.nodes.some(isShared)) score += 1;
  return score;
}
