/** The ports that store etcd snapshots and read them back. */

import type { Abortable } from "../../health/probes.ts";
import type { UserError } from "../../shared/errors.ts";
import type { Retry } from "./clock.ts";

export interface SnapshotRequest {
  /** `main-20261123T084026Z`, without extension. If it ends in `-before-restore`, it is never `latest`. */
  readonly name: string;
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Skips the retention, which could delete the snapshot that is about to be restored. */
  readonly keepsOld?: boolean;
  /** For each upload, and for the retention. */
  readonly retry?: Retry;
}

export interface KeptSnapshot {
  readonly name: string;
  /** A path or a URL. */
  readonly location: string;
  /** Size before compression. */
  readonly bytes: number;
  /** Hexadecimal SHA-256 of the database, as etcd appends it to the snapshot. */
  readonly sha256: string;
  readonly encrypted: boolean;
  /** The file is in a folder that will be emptied. */
  readonly temporary?: boolean;
  /** The temporary file was deleted when the operation ended. */
  readonly discarded?: boolean;
  /** How many old snapshots were deleted. */
  readonly deleted?: number;
  /** Why old snapshots couldn't be deleted. */
  readonly warning?: string;
}

export interface SnapshotStore {
  /** Stores nothing if the snapshot is truncated or damaged. @throws UserError `snapshot_invalid` */
  keep(request: SnapshotRequest, abortable: Abortable): Promise<KeptSnapshot>;
  /** Deletes a temporary snapshot. */
  discard(snapshot: KeptSnapshot): Promise<void>;
}

export interface StoredSnapshot {
  readonly name: string;
  /** A path or a URL. */
  readonly location: string;
  /** ISO 8601. Undefined if the file's name has no time. */
  readonly takenAt: string | undefined;
  /** Whether a credential of this cluster has signed it. `find` and `fetch` also compare the content. */
  readonly signed: boolean;
  /** Only for `latest`: how many newer files it skipped, because their signature is missing, invalid or unreadable. */
  readonly newerUnsigned?: number;
  /** Size of the stored file. */
  readonly bytes: number;
  readonly encrypted: boolean;
}

export interface HashedSnapshot extends StoredSnapshot {
  /** SHA-256 of the stored file. Anyone can encrypt another database to the public key. */
  readonly fileHash: string;
}

export interface VerifiedSnapshot extends HashedSnapshot {
  readonly sha256: string;
  /** Reads the plaintext again. Throws instead of ending if it is no longer the verified one. */
  chunks(abortable: Abortable): AsyncIterable<Uint8Array>;
}

/** `name` is from the list, or `latest`. In the CLI, it can also be a path. */
export interface SnapshotSource {
  /** This cluster's snapshots, newest first. */
  list(abortable: Abortable): Promise<readonly StoredSnapshot[]>;
  /** Reads the whole file, but needs no private key. @throws UserError `snapshot_unknown` */
  find(name: string, abortable: Abortable): Promise<HashedSnapshot>;
  /** Decrypts the snapshot and verifies its hash. @throws UserError `snapshot_unknown`, `snapshot_key_invalid`, `snapshot_invalid` */
  fetch(name: string, abortable: Abortable): Promise<VerifiedSnapshot>;
}

/** Lets a plan find what would stop the operation later. */
export interface SnapshotChecks {
  whyNotSaved(): Promise<SnapshotProblem | undefined>;
  whyNotRestored(snapshot: StoredSnapshot, abortable: Abortable): Promise<SnapshotProblem | undefined>;
}

export interface SnapshotProblem {
  readonly error: UserError;
  /** False for a missing secret that the approved job may get. */
  readonly isCertain: boolean;
}

/** A place that holds snapshot files: a folder, a bucket, or a repository's artifacts. */
export interface Destination {
  /** For messages. */
  readonly location: string;
  list(abortable: Abortable): Promise<readonly StoredFile[]>;
  /** Stores a local file under its own name, and returns its URL. A folder doesn't need it. @throws StoreFullError */
  upload?(path: string, abortable: Abortable): Promise<string>;
}

export interface StoredFile {
  readonly name: string;
  readonly location: string;
  readonly bytes: number;
  read(abortable: Abortable): AsyncIterable<Uint8Array>;
  remove(abortable: Abortable): Promise<void>;
}
