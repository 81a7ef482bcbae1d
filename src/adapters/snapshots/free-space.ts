/** Makes room in a full store. */
import type { Abortable } from "../../health/probes.ts";
import { type StoreFullError, UserError } from "../../shared/errors.ts";
import { plural } from "../../shared/plain-text.ts";
import { findDailySnapshots, isIntact } from "./daily-snapshots.ts";
import { listOrphanedSignatures, listSigned, type SnapshotFile, type SnapshotPlace } from "./list-snapshots.ts";
import { isBeforeRestore } from "./parse-file-name.ts";

/**
 * Deletes some of this cluster's snapshots, and returns the store's error with a summary of what was deleted.
 *
 * Space is only freed once until the next successful snapshot, because a store can stay full for weeks whatever we
 * delete: others share the store, and GitHub accumulates usage over a month. The deleted snapshots' signatures are left
 * as a marker, which `deleteOld` removes.
 *
 * @param newSnapshotName the snapshot that didn't fit
 */
export async function freeSpace(
  storeFullError: StoreFullError,
  newSnapshotName: string,
  place: SnapshotPlace,
  abortable: Abortable,
) {
  const sentences = [storeFullError.message];
  let deleted = 0;
  try {
    const wasAlreadyFreed = (await listOrphanedSignatures(place, abortable)).length > 0;
    if (wasAlreadyFreed)
      sentences.push("Old snapshots were already deleted since the last backup, so the remaining ones are kept");

    const expendable = wasAlreadyFreed ? [] : await findExpendable(newSnapshotName, place, abortable);
    for (const { file } of expendable) {
      await file.remove(abortable);
      deleted += 1;
    }
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    sentences.push(error.message);
  }

  if (deleted > 0) sentences.push(`Deleted ${plural(deleted, "old snapshot")} to make room`);
  return new UserError(sentences.join(". "), { code: storeFullError.code, hint: storeFullError.hint });
}

/**
 * Lists the snapshots to delete, oldest first. Each is older than a snapshot that can be restored.
 *
 * These are the snapshots that aren't the first of their day or, if there are none, the older half of the days.
 */
async function findExpendable(newSnapshotName: string, place: SnapshotPlace, abortable: Abortable) {
  const signed = await listSigned(newSnapshotName, place, abortable);
  const candidates = await listOlderThanRestorable(signed, abortable);
  const dailyNewestFirst = await findDailySnapshots(signed, (stored) => isIntact(stored, abortable));

  const notFirstOfDay = candidates.filter((stored) => !dailyNewestFirst.includes(stored));
  if (notFirstOfDay.length > 0) return notFirstOfDay;

  const olderDays = dailyNewestFirst.slice(Math.ceil(dailyNewestFirst.length / 2));
  return candidates.filter((stored) => olderDays.includes(stored));
}

/** Lists the snapshots before the newest one that `restore latest` would accept, oldest first. */
async function listOlderThanRestorable(signed: readonly SnapshotFile[], abortable: Abortable) {
  // `signed` is sorted newest first. Don't download the oldest snapshot, because nothing is older.
  for (const [index, stored] of signed.slice(0, -1).entries()) {
    if (isBeforeRestore(stored.snapshot.name)) continue;
    if (await isIntact(stored, abortable)) return signed.slice(index + 1).toReversed();
  }
  return [];
}
