/**
 * Says when the decision to start a node is too old to act on.
 *
 * For example, the checks pass and m02 starts, but its image takes five minutes to pull. By then, a check may fail
 * or the maintenance window closed. So `decide` is asked again before m02 is cordoned.
 */

import { type Cluster, hasChecks } from "../../desired/cluster/cluster.ts";
import { isWindowOpen } from "../../desired/cluster/windows.ts";

/** How long a decision stays valid in a cluster with checks. */
const checksValidMs = 10_000;
/** How long a decision stays valid without checks. Another node can still fail, or a user can abort. */
const validMs = 60_000;

/** Checks whether a decision of this age must be made again before the node is disrupted. */
export function isStale(ageMs: number, cluster: Pick<Cluster, "checks" | "jobs">): boolean {
  return ageMs > (hasChecks(cluster) ? checksValidMs : validMs);
}

/** Checks whether the maintenance window has closed since the decision. Both times are Unix milliseconds. */
export function hasWindowClosed(decidedAt: number, now: number, { windows }: Pick<Cluster, "windows">): boolean {
  return isWindowOpen(windows, decidedAt) && !isWindowOpen(windows, now);
}
