import { basename } from "node:path";
import type { Abortable } from "../../health/probes.ts";
import type { ClusterSigner } from "../../operations/ports/cluster-signer.ts";
import type { Destination, StoredFile, StoredSnapshot } from "../../operations/ports/snapshot-store.ts";
import { parseFileName } from "./parse-file-name.ts";
import { checkSignatures, isOwnSignature, type SignatureCheck, signatureSuffix } from "./snapshot-signature.ts";

/** Where a cluster's snapshots are stored, and the signer that verifies them. */
export interface SnapshotPlace {
  readonly cluster: string;
  readonly destination: Destination;
  readonly signer: ClusterSigner;
}

export interface SnapshotFile extends SignatureCheck {
  readonly snapshot: StoredSnapshot;
  readonly file: StoredFile;
  /** The snapshot's signature files. There can be several, because artifacts can have the same name. */
  readonly signatures: readonly StoredFile[];
}

/** Yields the files that are named like this cluster's snapshots, newest first. Each costs one small download. */
export async function* listSnapshots(place: SnapshotPlace, abortable: Abortable): AsyncGenerator<SnapshotFile> {
  const files = await place.destination.list(abortable);
  const named = files.filter(({ name }) => parseFileName(name)?.cluster === place.cluster);
  for (const file of named.toSorted((a, b) => (a.name < b.name ? 1 : -1))) {
    yield await examineFile(file, files, place.signer, abortable);
  }
}

/**
 * Lists the snapshots that this cluster has signed, newest first.
 * Names sort by time. Skips those after the new snapshot, so that one from a wrong clock can't push out the others.
 */
export async function listSigned(newSnapshotName: string, place: SnapshotPlace, abortable: Abortable) {
  // By name, so that copies of an artifact count once.
  const byName = new Map<string, SnapshotFile>();
  for await (const stored of listSnapshots(place, abortable)) {
    // If we can't read what we just wrote, we can't read the older signatures either.
    if (stored.snapshot.name === newSnapshotName && stored.unreadable) throw stored.unreadable;
    if (stored.snapshot.signed && stored.snapshot.name <= newSnapshotName) byName.set(stored.snapshot.name, stored);
  }
  return [...byName.values()];
}

/** Lists this cluster's signatures whose snapshots were deleted. */
export async function listOrphanedSignatures({ cluster, destination, signer }: SnapshotPlace, abortable: Abortable) {
  const files = await destination.list(abortable);
  const names = new Set(files.map(({ name }) => name));

  const orphaned: StoredFile[] = [];
  for (const file of files) {
    const snapshotFileName = basename(file.name, signatureSuffix);
    // This also skips files that aren't signatures, because their names have no suffix to remove.
    if (names.has(snapshotFileName) || parseFileName(snapshotFileName)?.cluster !== cluster) continue;
    if (await isOwnSignature(file, signer, abortable)) orphaned.push(file);
  }
  return orphaned;
}

/** Describes a snapshot file, and verifies its signature. `neighbors` are the files to search for the signature. */
export async function examineFile(
  file: StoredFile,
  neighbors: readonly StoredFile[],
  signer: ClusterSigner,
  abortable: Abortable,
): Promise<SnapshotFile> {
  const signatures = neighbors.filter(({ name }) => name === file.name + signatureSuffix);
  const { signedHash, newerFormat, unreadable } = await checkSignatures(file, signatures, signer, abortable);

  const { name = file.name, takenAt } = parseFileName(file.name) ?? {};
  const { location, bytes } = file;
  const snapshot = {
    name,
    location,
    takenAt,
    bytes,
    encrypted: file.name.endsWith(".age"),
    signed: signedHash !== undefined,
  };
  return { snapshot, file, signatures, signedHash, newerFormat, unreadable };
}
