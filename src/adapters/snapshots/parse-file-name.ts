/** Matches `<cluster>-<UTC time>[-before-restore].db[.gz][.age]`. The first group is the name without extensions. */
const pattern = /^((.+)-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z(?:-before-restore)?)\.db(?:\.gz)?(?:\.age)?$/;

/** Reads a name such as `main-20261123T084026Z.db.gz.age`. Returns undefined for any other form. */
export function parseFileName(fileName: string) {
  const [, name = "", cluster, year, month, day, hour, minute, second] = pattern.exec(fileName) ?? [];
  const takenAt = `${year}-${month}-${day}T${hour}:${minute}:${second}Z`;
  return Number.isNaN(Date.parse(takenAt)) ? undefined : { name, cluster, takenAt };
}

/** Checks whether a restore took this snapshot of the data that it was about to replace. */
export function isBeforeRestore(snapshotName: string): boolean {
  return snapshotName.endsWith("-before-restore");
}
