/** Retention. It counts and deletes only snapshots that this cluster has signed. */
import type { SnapshotSettings } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { Retry } from "../../operations/ports/clock.ts";
import { UserError } from "../../shared/errors.ts";
import { listLoneSignatures, listSigned, type SnapshotFile, type SnapshotPlace } from "./list-snapshots.ts";

type Retention = NonNullable<SnapshotSettings["keep"]>;

const dayMs = 86_400_000;
/** With only `days`, the first snapshot after a long outage would delete all earlier ones. */
const defaultLast = 7;
/** The new snapshot may be that of an empty cluster. */
const minLast = 2;

/** Deletes the snapshots that have expired. A failure is only a warning, because the new snapshot is safe. */
export async function deleteOld(
  saved: string,
  keep: Retention,
  { retry, ...place }: SnapshotPlace & { readonly retry: Retry },
  abortable: Abortable,
) {
  let deleted = 0;
  const deleteExpired = async () => {
    for (const { file, signatures } of await findExpired(saved, keep, place, abortable)) {
      for (const stored of [file, ...signatures]) await stored.remove(abortable);
      deleted += 1;
    }
    // The store has room again, so `freeSpace` may act the next time that it is full.
    for (const signature of await listLoneSignatures(place, abortable)) await signature.remove(abortable);
  };

  try {
    await retry(deleteExpired);
    return { deleted };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { deleted, warning: error.message };
  }
}

/** Lists the signed snapshots that have expired, oldest first. */
async function findExpired(
  saved: string,
  { last = defaultLast, days = 0 }: Retention,
  place: SnapshotPlace,
  abortable: Abortable,
) {
  const signed = await listSigned(saved, place, abortable);
  const [newest] = signed;
  if (newest?.snapshot.name !== saved) return [];

  const timeOf = ({ snapshot }: SnapshotFile) => Date.parse(snapshot.takenAt ?? "");
  const older = signed.slice(Math.max(last, minLast));
  return older.filter((stored) => timeOf(newest) - timeOf(stored) > days * dayMs).toReversed();
}
