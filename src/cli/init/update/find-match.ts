import { isDeepStrictEqual } from "node:util";
import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import { folderBefore } from "../../../desired/layouts/file-names.ts";
import type { Proposal } from "../../../desired/layouts/proposal.ts";
import { createFinder, type ReadRemoval, sourceOf } from "./follow-moves.ts";

export interface Detected {
  readonly proposal: Proposal;
  /** As a first `init` would write it. */
  readonly settings: RawCluster;
}

interface Matching {
  /** All clusters of the settings. */
  readonly clusters: readonly RawCluster[];
  readonly detected: readonly Detected[];
  /** The file that this cluster's configs start from is missing. */
  readonly isGone: boolean;
  readonly readRemoval: ReadRemoval;
}

/** Finds the detected cluster that one of the settings means: by its files, its name or its folder. In doubt, none. */
export async function findMatch(name: string, own: RawCluster, matching: Matching): Promise<Detected | undefined> {
  const { clusters, detected, isGone } = matching;
  const sameSource = detected.filter((found) => hasSource(found, own));
  const candidates = sameSource.length > 0 ? sameSource : listFree(own, matching);

  // `main` is what a detected cluster is called if it has no name.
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

/** The patches of `generate` can look like a base. Two layouts in one folder leave open which one is in use. */
function listFree(own: RawCluster, { clusters, detected }: Matching): readonly Detected[] {
  return detected
    .filter((found) => !clusters.some((cluster) => hasSource(found, cluster)))
    .filter(({ settings }) => !(own.config?.generate && settings.config?.base))
    .filter(({ proposal }, _, all) => only(all.filter((other) => other.proposal.folder === proposal.folder)));
}

/**
 * Takes the last detected cluster for the last one of the settings, unless both have existed side by side.
 *
 * So a deleted `production` can't get the files of a `staging` that the settings never had.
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
