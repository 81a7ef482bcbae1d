import { type OpenDiff, saveOpenDiff } from "../job/open-diff.ts";
import type { JobRepository } from "../job/repository.ts";

/**
 * Runs work on a pull request's files under the diff's resource limit (`DiffLimit`).
 *
 * @param places where to report an exceeded limit, until the first cluster's diff has started
 */
export async function limitDiff<Result>(work: () => Promise<Result>, places: OpenDiff, { limit }: JobRepository) {
  saveOpenDiff(places);
  try {
    return await limit.run(work);
  } finally {
    saveOpenDiff(undefined);
  }
}
