/** Applies the retention policy. Only snapshots that this cluster has signed are counted or deleted. */
import type { SnapshotSettings } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { Retry } from "../../operations/ports/clock.ts";
import { UserError } from "../../shared/errors.ts";
import { findDailySnapshots, isIntact } from "./daily-snapshots.ts";
import { listOrphanedSignatures, listSigned, type SnapshotFile, type SnapshotPlace } from "./list-snapshots.ts";

type Retention = NonNullable<SnapshotSettings["keep"]>;

const dayMs = 86_400_000;
/**
 * The default for `keep.last`.
 * With only `days`, the first snapshot after a long outage would delete all earlier ones.
 */
const defaultLast = 7;
/** The minimum for `keep.last`, because all of today's snapshots may come from an empty or broken cluster. */
const minLast = 2;

/** Deletes the snapshots that have expired. A failure is only a warning, because the new snapshot is safe. */
export async function deleteOld(
  newSnapshotName: string,
  keep: Retention,
  { retry, ...place }: SnapshotPlace & { readonly retry: Retry },
  abortable: Abortable,
) {
  let deleted = 0;
  const deleteExpired = async () => {
    for (const { file, signatures } of await findExpired(newSnapshotName, keep, place, abortable)) {
      // Delete the snapshot first. Without its signature, a leftover snapshot would never be deleted.
      for (const stored of [file, ...signatures]) await stored.remove(abortable);
      deleted += 1;
    }
    // The store has room again. Remove the leftover signatures, which stop `freeSpace` from deleting a second time.
    for (const signature of await listOrphanedSignatures(place, abortable)) await signature.remove(abortable);
  };

  try {
    await retry(deleteExpired);
    return { deleted };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { deleted, warning: error.message };
  }
}

/**
 * Lists the signed snapshots that have expired, oldest first.
 *
 * The newest snapshot stays, as do all that are at most `days` old, and the first of each of the `last` latest days.
 * Days without a snapshot don't count. With `last: 2` and snapshots from Monday at 02:00 and 15:00 and from Friday at
 * 02:00, 18:00 and 19:00, only those from 15:00 and 18:00 expire.
 */
async function findExpired(
  newSnapshotName: string,
  { last = defaultLast, days = 0 }: Retention,
  place: SnapshotPlace,
  abortable: Abortable,
) {
  const signed = await listSigned(newSnapshotName, place, abortable);
  const [newest] = signed;
  // Delete nothing unless the store lists the new snapshot with a valid signature.
  if (newest?.snapshot.name !== newSnapshotName) return [];

  const timeOf = ({ snapshot }: SnapshotFile) => Date.parse(snapshot.takenAt ?? "");
  // Age counts from the new snapshot, which is therefore recent even with `days: 0`.
  const isRecent = (stored: SnapshotFile) => timeOf(newest) - timeOf(stored) <= days * dayMs;

  // If a day's first snapshot is recent, the whole day stays, so there is no need to download it.
  const daily = await findDailySnapshots(signed, async (stored) => isRecent(stored) || isIntact(stored, abortable));
  const keptDaily = daily.slice(0, Math.max(last, minLast));
  return signed.filter((stored) => !isRecent(stored) && !keptDaily.includes(stored)).toReversed();
}
