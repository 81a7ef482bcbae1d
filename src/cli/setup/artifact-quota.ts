import type { SetupState } from "./setup-state.ts";

/** What GitHub Free stores for all private repositories of an account. Public repositories have no limit. */
const artifactQuotaMB = 500;

/** A database of 300 MB, compressed, with a margin. docs/status.md has the measurement. */
const snapshotMB = 100;

/** `keep` never leaves fewer days. */
export const minLast = 2;

/**
 * Returns the `keep.last` with which the artifacts of this many clusters fit into the quota, or undefined if none does.
 *
 * Each cluster stores one snapshot per day, plus its newest one. A new snapshot is stored before an old one is deleted.
 */
export function lastWithinQuota(clusters: number): number | undefined {
  const besideNew = artifactQuotaMB / snapshotMB - 1;
  const days = Math.floor(besideNew / clusters) - 1;
  return days < minLast ? undefined : days;
}

/** Names the quota in brackets, to follow the word "artifacts". Empty for a public repository. */
export function describeQuota({ remote }: SetupState): string {
  return remote?.branch.isPublic ? "" : ` (quota: ${artifactQuotaMB} MB on GitHub Free)`;
}
