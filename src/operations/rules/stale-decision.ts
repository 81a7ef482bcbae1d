/**
 * Says when the decision to start a node is too old to act on.
 *
 * For example, the checks pass and m02 starts, but its image takes five minutes to pull. By then, Ceph may be unhealthy
 * or the maintenance window closed. So `decide` is asked again before m02 is cordoned.
 */

import { type Cluster, hasChecks } from "../../desired/cluster/cluster.ts";
import { isWindowOpen } from "../../desired/cluster/windows.ts";

const checksValidMs = 10_000;
/** Without checks, another node may still have failed, or a user may have aborted the operation. */
const validMs = 60_000;

/** Checks whether `decide` has to be asked again, before a node that was started this long ago is disturbed. */
export function isStale(ageMs: number, cluster: Pick<Cluster, "checks" | "jobs">): boolean {
  return ageMs > (hasChecks(cluster) ? checksValidMs : validMs);
}

/** Checks whether the maintenance window has closed since the decision. Both times are Unix milliseconds. */
export function hasWindowClosed(decidedAt: number, now: number, { windows }: Pick<Cluster, "windows">): boolean {
  return isWindowOpen(windows, decidedAt) && !isWindowOpen(windows, now);
}
