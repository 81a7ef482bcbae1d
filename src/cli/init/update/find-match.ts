import { isDeepStrictEqual } from "node:util";
import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import { folderBefore } from "../../../desired/layouts/file-names.ts";
import type { Proposal } from "../../../desired/layouts/proposal.ts";
import { createFinder, type ReadRemoval, sourceOf } from "./follow-moves.ts";

/** A cluster that was detected in the repository's current files. */
export interface Detected {
  readonly proposal: Proposal;
  /** The settings that a first `init` would write for the cluster. */
  readonly settings: RawCluster;
}

interface Matching {
  /** All clusters of the settings. */
  readonly clusters: readonly RawCluster[];
  readonly detected: readonly Detected[];
  /** The configured cluster's source file (see `sourceOf`) no longer exists. */
  readonly isGone: boolean;
  readonly readRemoval: ReadRemoval;
}

/**
 * Finds the detected cluster that corresponds to a configured cluster, by its files, name or folder.
 *
 * @param own the cluster as it is in the user's settings
 * @returns undefined if there is no unambiguous match
 */
export async function findMatch(name: string, own: RawCluster, matching: Matching): Promise<Detected | undefined> {
  const { clusters, detected, isGone } = matching;
  const sameSource = detected.filter((found) => hasSource(found, own));
  const candidates = sameSource.length > 0 ? sameSource : listFree(own, matching);

  // `main` is the default name of a detected cluster, so it doesn't identify a cluster.
  const hasName = ({ proposal }: Detected) => proposal.name === name && name !== "main";
  const hasPatches = ({ settings }: Detected) => isDeepStrictEqual(settings.config?.patches, own.config?.patches);
  const certain = only(sameSource.filter(hasPatches)) ?? only(candidates.filter(hasName));
  const sharesSource = clusters.some((other) => other !== own && sourceOf(other) === sourceOf(own));
  if (certain !== undefined || sharesSource) return certain;
  if (sameSource.length > 0) return only(sameSource);

  const near = only(candidates.filter(({ proposal }) => proposal.folder === folderBefore(sourceOf(own))));
  return near ?? (isGone ? findSuccessor(own, candidates, matching) : undefined);
}

const hasSource = ({ settings }: Detected, cluster: RawCluster) => sourceOf(settings) === sourceOf(cluster);

const only = (found: readonly Detected[]) => (found.length === 1 ? found[0] : undefined);

/**
 * Lists the detected clusters whose source file no configured cluster uses. Excludes two doubtful cases:
 * - a detected base if the user has `generate`, whose patches can look like a base
 * - several layouts in one folder, because we can't tell which layout is in use
 */
function listFree(own: RawCluster, { clusters, detected }: Matching): readonly Detected[] {
  return detected
    .filter((found) => !clusters.some((cluster) => hasSource(found, cluster)))
    .filter(({ settings }) => !(own.config?.generate && settings.config?.base))
    .filter(({ proposal }, _, all) => only(all.filter((other) => other.proposal.folder === proposal.folder)));
}

/**
 * Pairs the only unmatched detected cluster with the only unmatched configured cluster, unless Git's history shows that
 * both existed at the same time.
 *
 * The exception prevents a deleted `production` from getting the files of a `staging` that was never in the settings.
 */
async function findSuccessor(
  own: RawCluster,
  free: readonly Detected[],
  { clusters, detected, readRemoval }: Matching,
) {
  const unmatched = clusters.filter((cluster) => !detected.some((found) => hasSource(found, cluster)));
  const last = only(free);
  if (last === undefined || unmatched.length > 1) return undefined;

  const removal = await readRemoval(sourceOf(own));
  if (removal === undefined) return last;
  return createFinder(removal.added, last.settings.config)(sourceOf(last.settings)).length > 0 ? last : undefined;
}
