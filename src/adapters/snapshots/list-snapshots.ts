import type { Waiting } from "../../health/probes.ts";
import type { Destination, StoredFile, StoredSnapshot } from "../../lifecycle/snapshot-store.ts";

export interface SnapshotFile {
  readonly snapshot: StoredSnapshot;
  readonly file: StoredFile;
}

const fileName = /^((.+)-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z(?:-before-restore)?)\.db(\.age)?$/;

/** Newest first. Ignores all other files, so that clusters can share a destination. */
export async function listSnapshots(
  destination: Destination,
  cluster: string,
  waiting: Waiting,
): Promise<readonly SnapshotFile[]> {
  const found = (await destination.list(waiting)).flatMap((file) => {
    const [, name = "", owner, year, month, day, hour, minute, second, age] = fileName.exec(file.name) ?? [];
    const takenAt = `${year}-${month}-${day}T${hour}:${minute}:${second}Z`;
    if (owner !== cluster || Number.isNaN(Date.parse(takenAt))) return [];
    const { location, bytes } = file;
    return [{ file, snapshot: { name, location, takenAt, bytes, encrypted: age !== undefined } }];
  });
  return found.toSorted((a, b) => Date.parse(b.snapshot.takenAt) - Date.parse(a.snapshot.takenAt));
}
