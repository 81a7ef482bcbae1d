import type { SetupState } from "./setup-state.ts";

/** GitHub Free's artifact storage for all private repositories of an account. Public repositories have no limit. */
const artifactQuotaMB = 500;

/** The assumed snapshot size: a compressed 300 MB database, plus a margin. See docs/internals/performance.md. */
const snapshotMB = 100;

/** The smallest number of days for which `snapshots.keep` retains snapshots. */
export const minRetentionDays = 2;

/**
 * Returns the largest `keep.last` at which all clusters' artifacts fit the quota, or undefined if they never fit.
 *
 * Each cluster keeps one snapshot per day, plus its newest snapshot. One more must fit, because a new snapshot is
 * stored before an old snapshot is deleted.
 */
export function retentionDaysWithinQuota(clusterCount: number): number | undefined {
  const storableSnapshots = artifactQuotaMB / snapshotMB - 1;
  const days = Math.floor(storableSnapshots / clusterCount) - 1;
  return days < minRetentionDays ? undefined : days;
}

/** Describes the quota in parentheses, for use after the word "artifacts". Empty for a public repository. */
export function describeQuota({ remote }: SetupState): string {
  return remote?.branch.isPublic ? "" : ` (quota: ${artifactQuotaMB} MB on GitHub Free)`;
}
