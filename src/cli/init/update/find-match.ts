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
 * Finds the detected cluster that corresponds to a configured cluster.
 *
 * A cluster's source is the file that its configs are built from, such as `talos/topf.yaml`. The evidence is tried
 * from strongest to weakest: source and patches, name, source alone, folder, and finally elimination. If configured
 * clusters share a source, only the first two can tell them apart.
 * @param configured the cluster as it is in the user's settings
 * @returns undefined if there is no unambiguous match
 */
export async function findMatch(
  name: string,
  configured: RawCluster,
  matching: Matching,
): Promise<Detected | undefined> {
  const { clusters, detected, isGone } = matching;
  const sameSource = detected.filter((found) => hasSource(found, configured));
  const candidates = sameSource.length > 0 ? sameSource : listUnclaimed(configured, matching);

  // `main` is the default name of a detected cluster, so it doesn't identify a cluster.
  const hasName = ({ proposal }: Detected) => proposal.name === name && name !== "main";
  const hasPatches = ({ settings }: Detected) =>
    isDeepStrictEqual(settings.config?.patches, configured.config?.patches);
  const exactMatch = soleItem(sameSource.filter(hasPatches)) ?? soleItem(candidates.filter(hasName));
  if (exactMatch !== undefined) return exactMatch;

  const sharesSource = clusters.some((other) => other !== configured && sourceOf(other) === sourceOf(configured));
  if (sharesSource) return undefined;
  if (sameSource.length > 0) return soleItem(sameSource);

  const folder = folderBefore(sourceOf(configured));
  const inSameFolder = soleItem(candidates.filter(({ proposal }) => proposal.folder === folder));
  return inSameFolder ?? (isGone ? findSuccessor(configured, candidates, matching) : undefined);
}

const hasSource = ({ settings }: Detected, cluster: RawCluster) => sourceOf(settings) === sourceOf(cluster);

const soleItem = (found: readonly Detected[]) => (found.length === 1 ? found[0] : undefined);

/**
 * Lists the detected clusters whose source file no configured cluster uses. Excludes two doubtful cases:
 * - a detected base if the user has `generate`, whose patches can look like a base
 * - several layouts in one folder, because we can't tell which layout is in use
 */
function listUnclaimed(configured: RawCluster, { clusters, detected }: Matching): readonly Detected[] {
  const unclaimed = detected
    .filter((found) => !clusters.some((cluster) => hasSource(found, cluster)))
    .filter(({ settings }) => !(configured.config?.generate && settings.config?.base));
  const byFolder = Map.groupBy(unclaimed, ({ proposal }) => proposal.folder);
  return [...byFolder.values()].flatMap((inFolder) => soleItem(inFolder) ?? []);
}

/**
 * Pairs the only unmatched detected cluster with the only unmatched configured cluster, unless Git's history shows that
 * both existed at the same time.
 *
 * The exception prevents a deleted `production` from getting the files of a `staging` that was never in the settings.
 */
async function findSuccessor(
  configured: RawCluster,
  unclaimed: readonly Detected[],
  { clusters, detected, readRemoval }: Matching,
) {
  const unmatched = clusters.filter((cluster) => !detected.some((found) => hasSource(found, cluster)));
  const candidate = soleItem(unclaimed);
  if (candidate === undefined || unmatched.length > 1) return undefined;

  const removal = await readRemoval(sourceOf(configured));
  if (removal === undefined) return candidate;

  const findAdded = createFinder(removal.added, candidate.settings.config);
  const isNewSource = findAdded(sourceOf(candidate.settings)).length > 0;
  return isNewSource ? candidate : undefined;
}
