/** Checks `after`, the clusters to sync first, and `soak`, how long those clusters must have run a commit. */

import type { Problem } from "../../shared/errors.ts";
import { nearestName } from "../../shared/nearest-name.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { isBranchApproval } from "../cluster/is-branch-approval.ts";
import { type SettingsDocument, settingsError } from "./settings-problem.ts";

/** How long a merge counts as an approval: two weekly maintenance windows. */
export const approvalDays = 14;

/** Throws `settings_invalid` if a cluster would wait forever, or if `soak` has no effect. */
export function checkOrder(source: SettingsDocument, clusters: readonly Cluster[]): void {
  const throwIfProblem = ({ name }: Cluster, key: string, problem: Problem | undefined) => {
    if (problem) throw settingsError(source, { path: ["clusters", name, key], ...problem });
  };

  for (const cluster of clusters) throwIfProblem(cluster, "after", findWrongAfter(cluster, clusters));
  // Soak times are summed along `after`, so all cycles must be ruled out first.
  for (const cluster of clusters) throwIfProblem(cluster, "soak", findWrongSoak(cluster, clusters));
}

function findWrongAfter(cluster: Cluster, clusters: readonly Cluster[]): Problem | undefined {
  const { name, after = [] } = cluster;
  const others = clusters.filter((other) => other !== cluster).map((other) => other.name);
  if (after.includes(name))
    return { message: "refers to the cluster itself", hint: "Specify the cluster that should be synced first." };

  const unknown = after.find((earlier) => !others.includes(earlier));
  if (unknown !== undefined) {
    const nearest = nearestName(unknown, others);
    const hint = nearest ? `Did you mean ${nearest}?` : "Specify another cluster from this file.";
    return { message: `refers to an unknown cluster: ${unknown}`, hint };
  }

  const cycle = findCycle([cluster], clusters, new Set());
  if (cycle)
    return {
      message: `is a cycle: ${cycle.join(" after ")}`,
      hint: "Remove after from the cluster that should be synced first.",
    };

  if (after.length === 0) return undefined;
  const unsynced = [cluster, ...clustersBefore(cluster, clusters)].find(({ onMerge }) => onMerge === "plan");
  if (unsynced === undefined) return undefined;
  return {
    message: `requires automatic sync, which is disabled for ${unsynced.name}`,
    hint: `Set onMerge of ${unsynced.name} to sync or ask.`,
  };
}

/** Searches along `after` for a cycle back to `path[0]`, and returns the names of the clusters in the cycle. */
function findCycle(path: readonly Cluster[], clusters: readonly Cluster[], seen: Set<Cluster>): string[] | undefined {
  for (const earlier of clustersBefore(path.at(-1) ?? {}, clusters)) {
    if (earlier === path[0]) return [...path, earlier].map(({ name }) => name);
    if (seen.has(earlier)) continue;

    seen.add(earlier);
    const cycle = findCycle([...path, earlier], clusters, seen);
    if (cycle) return cycle;
  }
  return undefined;
}

function findWrongSoak(cluster: Cluster, clusters: readonly Cluster[]): Problem | undefined {
  if (cluster.soakSeconds === undefined) return undefined;
  if (cluster.after === undefined)
    return { message: "has no effect without after", hint: "Set after, or remove soak." };

  const reliesOnMergeApproval = cluster.onMerge === "sync" && !isBranchApproval(cluster);
  if (!reliesOnMergeApproval || totalSoakSeconds(cluster, clusters) < approvalDays * 86_400) return undefined;
  return {
    message: `would delay a sync until its approval expires, after ${approvalDays} days`,
    hint: "Shorten it. The soak times of a chain add up.",
  };
}

function totalSoakSeconds(cluster: Cluster, clusters: readonly Cluster[]): number {
  const earlier = clustersBefore(cluster, clusters).map((other) => totalSoakSeconds(other, clusters));
  return (cluster.soakSeconds ?? 0) + Math.max(0, ...earlier);
}

function clustersBefore({ after }: Pick<Cluster, "after">, clusters: readonly Cluster[]): readonly Cluster[] {
  return clusters.filter(({ name }) => after?.includes(name));
}
