import type { Abortable } from "../../health/probes.ts";
import type { ClusterSigner } from "../../operations/ports/cluster-signer.ts";
import type { Destination, StoredFile, StoredSnapshot } from "../../operations/ports/snapshot-store.ts";
import { parseFileName } from "./parse-file-name.ts";
import { checkSignatures, type SignatureCheck, signatureSuffix } from "./snapshot-signature.ts";

export interface SnapshotPlace {
  readonly cluster: string;
  readonly destination: Destination;
  readonly signer: ClusterSigner;
}

export interface SnapshotFile extends SignatureCheck {
  readonly snapshot: StoredSnapshot;
  readonly file: StoredFile;
  /** Several artifacts can have the same name. */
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

/** Describes a file, and looks for its signature among its neighbors. */
export async function examineFile(
  file: StoredFile,
  neighbors: readonly StoredFile[],
  signer: ClusterSigner,
  abortable: Abortable,
): Promise<SnapshotFile> {
  const signatures = neighbors.filter(({ name }) => name === file.name + signatureSuffix);
  const { signedHash, unreadable } = await checkSignatures(file, signatures, signer, abortable);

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
  return { snapshot, file, signatures, signedHash, unreadable };
}
