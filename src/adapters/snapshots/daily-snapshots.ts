/** Chooses one snapshot per day to retain longer than the day's other snapshots. */
import type { Abortable } from "../../health/probes.ts";
import { UnreadableFileError } from "../../shared/errors.ts";
import type { SnapshotFile } from "./list-snapshots.ts";
import { isBeforeRestore } from "./parse-file-name.ts";
import { hashFile } from "./snapshot-signature.ts";

type Check = (stored: SnapshotFile) => Promise<boolean>;

/**
 * Returns the first usable snapshot of each UTC day. If no earlier one is usable, the day's last snapshot is returned
 * unchecked. Both the input and the result are sorted newest first.
 *
 * The first snapshot predates whatever went wrong that day, and no number of later snapshots can displace it.
 * The snapshot that a restore takes of the broken cluster is never chosen.
 */
export async function findDailySnapshots(signed: readonly SnapshotFile[], isUsable: Check) {
  const oldestFirst = signed.filter(({ snapshot }) => !isBeforeRestore(snapshot.name)).toReversed();
  const daily: SnapshotFile[] = [];
  for (const [index, stored] of oldestFirst.entries()) {
    const isDayCovered = dayOf(stored) === dayOf(daily.at(-1));
    if (isDayCovered) continue;

    // The check can download the file, so it is skipped if the day has no alternative.
    const isLastOfDay = dayOf(stored) !== dayOf(oldestFirst[index + 1]);
    if (isLastOfDay || (await isUsable(stored))) daily.push(stored);
  }
  return daily.toReversed();
}

function dayOf(stored: SnapshotFile | undefined): string | undefined {
  return stored?.snapshot.takenAt?.split("T")[0];
}

/**
 * Checks that the file is readable and matches its signature. This reads the whole file, but needs no private key.
 *
 * @throws UserError if the store is unavailable, because that says nothing about the file
 */
export async function isIntact({ file, signedHash }: SnapshotFile, abortable: Abortable): Promise<boolean> {
  try {
    return (await hashFile(file, abortable)) === signedHash;
  } catch (error) {
    if (!(error instanceof UnreadableFileError)) throw error;
    return false;
  }
}
