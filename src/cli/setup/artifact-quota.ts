import type { SetupState } from "./setup-state.ts";

/** What GitHub Free stores for all private repositories of an account. Public repositories have no limit. */
const artifactQuotaMB = 500;

/** A database of 300 MB, compressed, with a margin. docs/status.md has the measurement. */
const snapshotMB = 100;

/** `keep` never leaves fewer. */
export const minLast = 2;

/**
 * Returns the `keep.last` with which the artifacts of this many clusters fit into the quota, or undefined if none does.
 *
 * The snapshots before upgrades are among those kept. A new snapshot is stored before the oldest is deleted,
 * and a manual run deletes nothing, so each cluster leaves room for one more if it can.
 */
export function lastWithinQuota(clusters: number): number | undefined {
  const besideNew = artifactQuotaMB / snapshotMB - 1;
  const each = Math.floor(besideNew / clusters);
  return each < minLast ? undefined : Math.max(minLast, each - 1);
}

/** Names the quota in brackets, to follow the word "artifacts". Empty for a public repository. */
export function describeQuota({ remote }: SetupState): string {
  return remote?.branch.isPublic ? "" : ` (quota: ${artifactQuotaMB} MB on GitHub Free)`;
}
