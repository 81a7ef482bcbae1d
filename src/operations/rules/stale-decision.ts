/** The decision to start a node rests on what the checks said then. A slow pull or snapshot makes that old news. */

import { type Cluster, hasChecks } from "../../desired/cluster/cluster.ts";

const validMs = 10_000;

/** Checks whether `decide` has to be asked again, before a node that was started this long ago is disturbed. */
export function isStale(ageMs: number, cluster: Pick<Cluster, "checks" | "jobs">): boolean {
  return hasChecks(cluster) && ageMs > validMs;
}
