import { type OpenDiff, saveOpenDiff } from "../job/open-diff.ts";
import type { JobRepository } from "../job/repository.ts";

/**
 * Runs work that reads a pull request's files within the limit of a diff.
 *
 * @param places where to show an overrun before the first cluster's diff has begun
 */
export async function limitDiff<Result>(work: () => Promise<Result>, places: OpenDiff, { limit }: JobRepository) {
  saveOpenDiff(places);
  try {
    return await limit.run(work);
  } finally {
    saveOpenDiff(undefined);
  }
}
